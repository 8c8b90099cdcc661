"""Each field that podlaw reads in a built-in object is damaged in several ways, and a real API server judges it."""

import copy
import json
import ssl
from collections import Counter
from contextlib import closing
from http.client import HTTPSConnection

import pytest

from podlaw.manifests.json_path import changed, steps_of
from podlaw.manifests.objects.kinds import shipped_kinds

pytestmark = pytest.mark.cluster

CONTAINER = {"name": "app", "image": "app", "resources": {"limits": {"cpu": "1"}}}
TEMPLATE = {"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [CONTAINER]}}
SELECTED = {"selector": {"matchLabels": {"app": "web"}}, "template": TEMPLATE}
EXPRESSION = {"selector": {"matchExpressions": [{"key": "app", "operator": "In", "values": ["web"]}]}}
JOB = {"template": changed(TEMPLATE, ("spec", "restartPolicy"), "Never")}
CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
TARGET = {"type": "Utilization", "averageUtilization": 50}
SCALED = {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}, "maxReplicas": 3}
METRICS = [
    {"type": "Resource", "resource": {"name": "cpu", "target": TARGET}},
    {"type": "ContainerResource", "containerResource": {"name": "cpu", "container": "app", "target": TARGET}},
]

ANY = [None, "", "3", "word", "Two words", -1, 0, 3, 1.5, True, [], {}, ["a"], {"a": "b"}]
NUMBERS = [*ANY, 1, 2**31 - 1, 2**31, 2**63]
STEPS = [*NUMBERS, "1", "0%", "25%", "25 %", "100%", "101%", "0100%", "-1%", "2.5%"]
LABELS = [*ANY, {"app": "web", "a": 1}, {"app": "web", "a b": "c"}, {"app": "web", "a": "1+2"}, {"app": "web", "a": ""}]
NAMES = [*ANY, "Web", "a.b", "a_b", "a-", *("a" * length for length in (52, 53, 63, 64, 253, 254))]
STRATEGIES = [*ANY, "RollingUpdate", "Recreate", "OnDelete", "recreate", "RECREATE"]
SCHEDULES = [*ANY, "@daily", "@every 1h", "@every day", "@reboot", "TZ=UTC 0 0 * * *", "* * * *", "* * * * * *"]
SCHEDULES += ["60 * * * *", "0 24 * * *", "0 0 0 * *", "0 0 * 13 *", "0 0 * * 7", "*/0 * * * *", "5-1 * * * *"]
SCHEDULES += [
    "0 0 * * sat-sun",
    "0 0 ? jan-DEC mon-fri",
    "0,30 1-5/2 * * *",
    "0 0 L * *",
    " 0  0 * * * ",
    "5/10 * * * *",
]

METADATA = {"metadata.name": NAMES, "metadata.labels": LABELS, "metadata.annotations": [*ANY, {"a": 1}, {"a b": ""}]}
REPLICAS = {"spec.replicas": NUMBERS, "spec.minReadySeconds": [*NUMBERS, 599, 600]}
HISTORY = {"spec.revisionHistoryLimit": NUMBERS}
SELECTOR = {"spec.selector": ANY[:-1], "spec.selector.matchLabels": LABELS}
OF_TEMPLATE = {
    "metadata.labels": LABELS,
    "metadata.annotations": METADATA["metadata.annotations"],
    "spec.restartPolicy": [*ANY, "Always", "Never", "OnFailure", "NEVER"],
    "spec.activeDeadlineSeconds": ANY,
    "spec.terminationGracePeriodSeconds": ANY,
    "spec.containers": ANY,
    "spec.containers[0].name": ANY,
    "spec.containers[0].resources.limits.cpu": ANY,
}
OF_JOB = dict.fromkeys(("parallelism", "completions", "backoffLimit", "ttlSecondsAfterFinished"), NUMBERS)
OF_JOB |= {"activeDeadlineSeconds": NUMBERS, "completionMode": [*ANY, "Indexed", "NonIndexed", "indexed"]}


def below(prefix, fields):
    return {f"{prefix}.{path}": values for path, values in fields.items()}


def strategy(name, *steps):
    fields = {"type": STRATEGIES, "rollingUpdate": ANY[:-1]} | {f"rollingUpdate.{step}": STEPS for step in steps}
    return {f"spec.{name}": ANY[:-1]} | below(f"spec.{name}", fields)


PODS = METADATA | below("spec.template", OF_TEMPLATE)
OBJECTS = [
    ("apps/v1", "Deployment", SELECTED, PODS | SELECTOR | REPLICAS | HISTORY),
    ("apps/v1", "Deployment", SELECTED, strategy("strategy", "maxSurge", "maxUnavailable")),
    ("apps/v1", "Deployment", SELECTED, {"spec.progressDeadlineSeconds": NUMBERS, "spec.paused": ANY}),
    ("apps/v1", "Deployment", SELECTED | {"strategy": {"type": "Recreate"}}, {"spec.strategy.rollingUpdate": ANY[:-1]}),
    ("apps/v1", "Deployment", SELECTED | EXPRESSION, below("spec.selector.matchExpressions[0]", {
        "key": ANY, "operator": [*ANY, "NotIn", "Exists", "DoesNotExist"], "values": [*ANY, [1], ["a", "web"]]})),
    ("apps/v1", "ReplicaSet", SELECTED, PODS | SELECTOR | REPLICAS),
    ("v1", "ReplicationController", {"template": TEMPLATE}, PODS | REPLICAS | {"spec.selector": ANY}),
    ("apps/v1", "DaemonSet", SELECTED, PODS | SELECTOR | HISTORY | {"spec.minReadySeconds": NUMBERS}),
    ("apps/v1", "DaemonSet", SELECTED, strategy("updateStrategy", "maxSurge", "maxUnavailable")),
    ("apps/v1", "DaemonSet", SELECTED | {"updateStrategy": {"type": "OnDelete"}},
        strategy("updateStrategy", "maxSurge")),
    ("apps/v1", "StatefulSet", SELECTED, PODS | SELECTOR | REPLICAS | HISTORY
        | strategy("updateStrategy", "partition")),
    ("apps/v1", "StatefulSet", SELECTED | {"updateStrategy": {"type": "OnDelete"}}, strategy("updateStrategy")),
    ("apps/v1", "StatefulSet", SELECTED | {"volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": CLAIM}]}, {
        "spec.podManagementPolicy": [*ANY, "Parallel", "parallel"], "spec.ordinals.start": NUMBERS,
        "spec.serviceName": NAMES,
        "spec.volumeClaimTemplates": ANY[:-1], "spec.volumeClaimTemplates[0].spec.resources.requests.storage": ANY}),
    ("batch/v1", "Job", JOB, PODS | below("spec", OF_JOB) | {"spec.suspend": ANY, "spec.managedBy": [*ANY, "a.io/b"]}),
    ("batch/v1", "Job", JOB | {"completionMode": "Indexed", "completions": 2, "parallelism": 2}, below("spec", OF_JOB)),
    ("batch/v1", "CronJob", {"schedule": "0 0 * * *", "jobTemplate": {"spec": JOB}}, METADATA
        | below("spec.jobTemplate.spec", OF_JOB | below("template", OF_TEMPLATE))
        | {"spec.schedule": SCHEDULES, "spec.suspend": ANY, "spec.concurrencyPolicy": [*ANY, "Forbid", "forbid"]}
        | dict.fromkeys(("spec.successfulJobsHistoryLimit", "spec.failedJobsHistoryLimit"), NUMBERS)),
    ("v1", "Pod", TEMPLATE["spec"], {path: OF_TEMPLATE[path] for path in OF_TEMPLATE if path.startswith("spec")}),
    ("v1", "PersistentVolumeClaim", CLAIM, {"spec.resources.requests.storage": ANY, "spec.accessModes": ANY}),
    ("autoscaling/v1", "HorizontalPodAutoscaler", SCALED, {"spec.minReplicas": NUMBERS, "spec.maxReplicas": NUMBERS}),
    ("autoscaling/v2", "HorizontalPodAutoscaler", SCALED | {"metrics": METRICS}, METADATA | below("spec", {
        "minReplicas": NUMBERS, "maxReplicas": NUMBERS, "scaleTargetRef": ANY[:-1], "scaleTargetRef.kind": ANY,
        "scaleTargetRef.name": ANY, "metrics": ANY, "metrics[0].type": [*ANY, "Pods"], "metrics[0].resource.name": ANY,
        "metrics[0].resource.target.averageUtilization": NUMBERS, "metrics[1].containerResource.container": ANY,
        "metrics[1].containerResource.name": ANY, "metrics[1].containerResource.target.averageUtilization": NUMBERS})),
    ("v1", "Service", {"type": "LoadBalancer", "ports": [{"port": 80}]}, {
        "spec.type": [*ANY, "NodePort", "Nodeport"], "spec.allocateLoadBalancerNodePorts": ANY, "spec.ports": ANY,
        "spec.ports[0].nodePort": [*ANY, 30001]}),
]  # fmt: skip
QUOTA = {
    "apiVersion": "v1",
    "kind": "ResourceQuota",
    "metadata": {"name": "q"},
    "spec": {"hard": {"services.nodeports": "9"}},
}
"""It makes the input something to evaluate, and Services are only read under a quota."""


def damaged(kind):
    """Yield a description and an object; the first of each base is whole."""
    for version, _, spec, fields in (entry for entry in OBJECTS if entry[1] == kind):
        whole = {"apiVersion": version, "kind": kind, "metadata": {"name": "web"}, "spec": copy.deepcopy(spec)}
        yield "whole", whole
        for path, values in fields.items():
            yield from ((f"{path}={json.dumps(value)[:40]}", changed(whole, steps_of(path), value)) for value in values)
    entry = shipped_kinds().built_in.get(kind)
    yield from (
        (version, whole | {"apiVersion": version}) for version in (entry.entry.get("removed", ()) if entry else ())
    )


@pytest.fixture(scope="module")
def dry_run(api_server):
    """Return the message with which the server rejects an object, "" if it admits it."""
    token = json.loads(api_server.kubeconfig.read_text())["users"][0]["user"]["token"]
    context = ssl.create_default_context(cadata=api_server.authority.cert_pem.bytes().decode())
    headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
    with closing(HTTPSConnection("127.0.0.1", api_server.port, context=context, timeout=60)) as connection:

        def create(value):
            root = "api" if value["apiVersion"] == "v1" else "apis"
            path = f"/{root}/{value['apiVersion']}/namespaces/default/{value['kind'].lower()}s?dryRun=All"
            connection.request("POST", path, json.dumps(value), headers)
            response = connection.getresponse()
            text = response.read().decode()
            return "" if response.status == 201 else text[:400]

        yield create


@pytest.mark.parametrize("kind", dict.fromkeys(entry[1] for entry in OBJECTS))
def test_podlaw_rejects_what_the_api_server_rejects(api_server, dry_run, podlaw, tmp_path, kind):
    cases, minor = list(damaged(kind)), api_server.minor()
    wrong, outcomes = [], Counter()
    for number, (description, value) in enumerate(cases):
        file = tmp_path / f"{number}.json"
        file.write_text(json.dumps(value) + json.dumps(QUOTA))
        ran = podlaw("evaluate", "--allow-empty", "--kubernetes", minor, "-f", str(file))
        message = dry_run(value)
        outcomes[bool(message), ran.status] += 1
        if bool(message) != bool(ran.status):
            wrong.append(f"{description}: status {ran.status} {ran.err}; the server says {message!r}")
    print(kind, len(cases), dict(outcomes))  # noqa: T201 - the counts, for `pytest -s`
    assert not wrong, "\n".join(wrong)
    assert outcomes[False, 0] and outcomes[True, 1]  # noqa: PT018

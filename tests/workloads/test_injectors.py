"""What commands say about Pods that an injector changes. The expectations follow the source of each injector."""

import json

import pytest

from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.messages.requests.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, limit_range, pod, quota

SMALL = {"cpu": "200m", "memory": "128Mi"}
APP = container(requests=SMALL | {"cpu": "100m"}, limits=SMALL)
AUTO = {"name": "istio-proxy", "image": "auto"}
QUOTA = quota({"requests.cpu": "10", "limits.memory": "10Gi"})
BOUNDS = limit_range(max={"cpu": "1"}, default={"cpu": "200m"})
ISTIO = {"sidecar.istio.io/inject": "true"}
GATEWAY = {"inject.istio.io/templates": "gateway"}
JAVA = "instrumentation.opentelemetry.io/inject-java"
DOUBT = "will add a container that was not checked"


def injected(*containers, labels=ISTIO, annotations=None, **spec):
    return pod(*containers, **spec) | {"metadata": {"name": "web", "labels": labels, "annotations": annotations or {}}}


def annotated(key, value, **spec):
    return injected(APP, labels={}, annotations={key: value}, **spec)


def job(of):
    template = {"metadata": of["metadata"], "spec": of["spec"] | {"restartPolicy": "Never"}}
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "web"}, "spec": {"template": template}}


@pytest.fixture
def run(podlaw, tmp_path):
    def run_command(command, *objects):
        items = [item | {"metadata": item["metadata"] | {"namespace": "shop"}} for item in objects]
        file = tmp_path / "all.json"
        file.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        ran = podlaw(*command.split(), "-f", file)
        return ran.status, " ".join(ran.out.split())

    return run_command


COMPLETED = {
    "no amounts": (QUOTA, injected(APP, AUTO)),
    "an unknown Namespace": (QUOTA, injected(APP, AUTO, labels={})),
    "before the application": (QUOTA, injected(AUTO, APP)),
    "a native sidecar": (QUOTA, injected(APP, initContainers=[AUTO | {"restartPolicy": "Always"}])),
    "only requests": (QUOTA, injected(APP, AUTO | {"resources": {"requests": SMALL}})),
    "less room than Istio's defaults need": (quota({"limits.cpu": "1"}), injected(APP, AUTO)),
    "a ratio": (limit_range(maxLimitRequestRatio={"cpu": "4"}), injected(APP, AUTO)),
    "annotated amounts": (
        quota({"requests.cpu": "10"}),
        injected(APP, AUTO, annotations={"sidecar.istio.io/proxyCPU": "50m"}),
    ),
}
REJECTED = {
    "a gateway": injected(APP, AUTO, annotations=GATEWAY),
    "a real image": injected(APP, AUTO | {"image": "proxyv2:1"}),
    "another name": injected(APP, AUTO | {"name": "proxy"}),
    "no injection": injected(APP, AUTO, labels={"sidecar.istio.io/inject": "false"}),
    "host network": injected(APP, AUTO, hostNetwork=True),
    "the application lacks amounts": injected(AUTO, container()),
    "a written amount is too large": injected(APP, AUTO | {"resources": {"requests": {"cpu": "11"}}}),
    "a written amount is malformed": injected(APP, AUTO | {"resources": {"requests": {"cpu": "much"}}}),
    "an annotation replaces all defaults": injected(APP, AUTO, annotations={"sidecar.istio.io/proxyCPU": "50m"}),
}
COMMANDS = ["evaluate", pytest.param("audit", marks=pytest.mark.long)]


@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.parametrize("name", COMPLETED)
def test_a_placeholder_is_not_rejected_for_amounts_that_istio_fills_in(run, command, name):
    constraint, manifest = COMPLETED[name]
    status, text = run(command, constraint, job(manifest))
    assert status == 0, text
    assert "Istio fills in the amounts that container istio-proxy lacks" in text


@pytest.mark.parametrize("command", COMMANDS)
def test_such_a_pod_does_not_count_as_admitted(run, command):
    assert run(f"{command} --strict", QUOTA, job(injected(APP, AUTO)))[0] == 1


@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.parametrize("name", REJECTED)
def test_a_near_miss_is_rejected_beside_a_placeholder(run, command, name):
    placeholder = job(injected(APP, AUTO)) | {"metadata": {"name": "first"}}
    status, text = run(command, QUOTA, placeholder, job(REJECTED[name]))
    assert status == 1, text


@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.parametrize(("labels", "status"), [({"istio-injection": "enabled"}, 0), ({}, 1)])
def test_a_known_namespace_decides_about_a_placeholder(run, command, labels, status):
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop", "labels": labels}}
    assert run(command, namespace, QUOTA, job(injected(APP, AUTO, labels={})))[0] == status


def test_a_call_rejects_the_pod_as_it_is_and_says_what_istio_would_do(policy):
    cache = ResponseCache(1_000_000)
    for manifest, warns in [(injected(APP, AUTO), True), *((manifest, False) for manifest in REJECTED.values())]:
        request = request_with({"pod": manifest, "resourceQuotas": [QUOTA]}, pb.EvaluateRequest())
        response = evaluate(request, policy, None, cache)
        assert response.outcome == pb.ADMISSION_REJECTED
        assert ("injectors/placeholder" in [finding.name for finding in response.verdict.findings]) == warns


UNDER_STRICT = {
    "a sidecar": (injected(APP), True, 1),
    "a placeholder": (injected(APP, AUTO), True, 0),
    "a gateway": (injected(APP, AUTO, annotations=GATEWAY), False, 0),
    "Istio on the host network": (injected(APP, hostNetwork=True), False, 0),
    "Linkerd on the host network": (annotated("linkerd.io/inject", "enabled", hostNetwork=True), False, 0),
    "Linkerd on the Pod network": (annotated("linkerd.io/inject", "enabled", hostNetwork=False), True, 1),
    "Vault on the host network": (annotated("vault.hashicorp.com/agent-inject", "true", hostNetwork=True), True, 1),
    "instrumentation": (annotated(JAVA, "true"), True, 0),
    "a named instrumentation": (annotated(JAVA, "ops/java"), True, 0),
    "no instrumentation": (annotated(JAVA, "false"), False, 0),
    "only variables": (annotated("instrumentation.opentelemetry.io/inject-sdk", "true"), False, 0),
    "instrumented already": (
        annotated(JAVA, "true", initContainers=[APP | {"name": "opentelemetry-auto-instrumentation-java"}]),
        False,
        0,
    ),
}


@pytest.mark.parametrize("command", COMMANDS)
@pytest.mark.parametrize("name", UNDER_STRICT)
def test_a_workload_under_a_limit_range(run, command, name):
    manifest, warns, expected_status = UNDER_STRICT[name]
    status, text = run(f"{command} --strict", BOUNDS, job(manifest))
    assert (DOUBT in text) == warns, text
    assert status == expected_status, text


@pytest.mark.parametrize("name", UNDER_STRICT)
def test_a_lone_pod_under_a_limit_range(run, name):
    manifest, warns, expected_status = UNDER_STRICT[name]
    status, text = run("evaluate --strict", BOUNDS, manifest)
    assert (DOUBT in text) == warns, text
    assert status == expected_status, text


def test_a_variable_for_the_host_network_leaves_a_workload_checked(run):
    status, text = run("evaluate --strict", BOUNDS, job(pod(APP, hostNetwork="${HOST_NETWORK}")))
    assert status == 0, text


def test_a_stored_pod_is_not_told(run):
    stored = injected(APP)
    stored["metadata"]["uid"] = "1"
    assert DOUBT not in run("evaluate --strict", BOUNDS, stored)[1]


@pytest.mark.parametrize("command", ["evaluate --strict -o junit", "quota --strict"])
def test_a_note_fails_nothing(run, command):
    status, text = run(command, QUOTA, job(annotated(JAVA, "true")))
    assert status == 0, text
    assert DOUBT in text
    assert "<failure" not in text

"""For a rejection, ``reason`` is the whole message of a real API server."""

import json

import pytest

from podlaw.cluster.connection import connect
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import claim, container, limit_range, limit_range_of, manifest, pod, quota, within
from tests.cluster.sending import sent, surroundings

pytestmark = pytest.mark.cluster

BOUNDS = limit_range_of(
    {"type": "Container", "default": {"cpu": "300m"}, "max": {"cpu": "1"}},
    {"type": "Pod", "max": {"cpu": "1500m"}},
    {"type": "PersistentVolumeClaim", "max": {"storage": "2Gi"}},
)
NAMESPACES = {
    "reasons": {"limitRanges": [BOUNDS]},
    "reasons-full": {"resourceQuotas": [quota({"limits.memory": "1Gi", "requests.storage": "1Gi"})]},
}
CPU = {"cpu": "2"}


def resizable(*policies, **spec):
    entries = [{"resourceName": name, "restartPolicy": restart} for name, restart in policies]
    return pod(container() | {"resizePolicy": entries}, **spec)


def written_quota(**spec):
    return manifest("ResourceQuota", "new", spec=spec)


def selecting(**expression):
    return written_quota(scopeSelector={"matchExpressions": [expression]})


REJECTED = [
    pod(container(limits={"cpu": "1200m"})),
    pod(container(limits=CPU), container("proxy", limits=CPU)),
    pod(container(requests={"cpu": "0.35"})),
    pod(container(requests=CPU), container("proxy", requests=CPU)),
    pod(container(requests={"memory": "-1"})),
    pod(container(limits={"memory": "1GB"})),
    pod(container(limits={"gpu": "1"})),
    pod(container(limits={"example.com/gpu": "0.5"})),
    pod(container(requests={"example.com/gpu": "1"})),
    pod(container(limits={"hugepages-2Mi": "3Mi"})),
    pod(container(claims=[{"name": "gpu"}])),
    pod(container(claims=[{"name": "gpu"}] * 2), resourceClaims=[{"name": "gpu", "resourceClaimName": "gpu"}]),
    pod(container(), container()),
    pod(container("App")),
    pod(name="Web"),
    pod(name=""),
    pod(restartPolicy="Sometimes"),
    pod(activeDeadlineSeconds=0),
    pod(resources={"limits": {"cpu": "100m"}}),
    pod(container(limits={"memory": "1Gi"}), resources={"limits": {"memory": "512Mi"}}),
    pod(resources={"limits": {"ephemeral-storage": "1Gi"}}),
    resizable(("cpu", "NotRequired"), ("cpu", "Later")),
    resizable(("disk", "NotRequired")),
    resizable(("cpu", "RestartContainer"), restartPolicy="Never"),
    claim("3Gi"),
    claim("0"),
    claim(accessModes=["Sometimes"]),
    claim(name="Data"),
    limit_range("new", min=CPU, max={"cpu": "1"}),
    limit_range("new", min={"cpu": "1"}, default={"cpu": "500m"}),
    limit_range("new", maxLimitRequestRatio={"cpu": "500m"}),
    limit_range("new", max={"gpu": "1"}),
    limit_range_of({"type": "container"}, {"type": "Pod"}, {"type": "Pod"}, name="new"),
    written_quota(hard={"pods": "-1.5"}),
    written_quota(hard={"gpus": "1"}),
    written_quota(hard=CPU, scopes=["BestEffort", "NotBestEffort"]),
    written_quota(scopes=["Foo"]),
    selecting(scopeName="Foo", operator="Inn"),
    selecting(scopeName="PriorityClass", operator="Exists", values=["high"]),
    selecting(scopeName="BestEffort", operator="In", values=["high"]),
]
OVER_QUOTA = [pod(), pod(container(limits={"memory": "2Gi"})), claim("2Gi")]
FIELDS = {"Pod": "pod", "PersistentVolumeClaim": "persistent_volume_claim"}
LISTS = {"LimitRange": "limit_ranges", "ResourceQuota": "resource_quotas"}


@pytest.fixture(scope="module")
def cluster(api_server):
    connection = connect(str(api_server.kubeconfig))
    for name, given in NAMESPACES.items():
        assert not surroundings(connection, name, given)
    return connection


def text(value):
    return {"text": json.dumps(value)}


def request_for(cluster, value, **fields):
    """A Pod or claim comes with the LimitRanges and quotas of the whole cluster."""
    kind = value["kind"]
    if kind in LISTS:
        return pb.EvaluateRequest(**{LISTS[kind]: [text(value)]}, **fields)
    for listed, field in LISTS.items():
        fields[field] = [text(sent(cluster, "GET", f"/api/v1/{listed.lower()}s", None)[1])]
    return pb.EvaluateRequest(**{FIELDS[kind]: text(value)}, **fields)


def test_creations(policy, api_server, cluster):
    admitted = [within(name, pod(container(limits={"memory": "1Gi"}))) for name in NAMESPACES]
    rejected = [within("reasons", one) for one in REJECTED] + [within("reasons-full", one) for one in OVER_QUOTA]
    minor, differences = api_server.minor(), []
    for value in (*admitted, *rejected):
        path = f"/api/v1/namespaces/{value['metadata']['namespace']}/{value['kind'].lower()}s"
        status, answer = sent(cluster, "POST", path, value, dryRun="All")
        assert (status == 201) == (value in admitted), value
        response = evaluate(request_for(cluster, value, kubernetes=minor, facets=["decision"]), policy)
        real, own = (status, answer.get("message", "")), (response.verdict.code or 201, response.reason)
        if own != real:
            differences.append((real, own))
    assert differences == []


@pytest.mark.parametrize("cpu", ["100m", "2"])
def test_resizes(policy, api_server, cluster, cpu):
    path = "/api/v1/namespaces/reasons/pods"
    guaranteed = pod(container(limits={"cpu": "1", "memory": "1Gi"}), name=f"resized-{cpu}")
    _, old = sent(cluster, "POST", path, within("reasons", guaranteed))
    new = json.loads(json.dumps(old))
    resources = new["spec"]["containers"][0]["resources"]
    resources["requests"]["cpu"] = cpu
    resources["limits"]["cpu"] = "1" if cpu == "100m" else cpu
    _, answer = sent(cluster, "PUT", f"{path}/resized-{cpu}/resize", new, dryRun="All")
    update = {"operation": pb.OPERATION_UPDATE, "subresource": "resize", "old_object": text(old)}
    response = evaluate(request_for(cluster, new, kubernetes=api_server.minor(), **update), policy)
    assert response.reason == answer["message"]

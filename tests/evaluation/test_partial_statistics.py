"""A missing statistic or an unknown field causes a doubt only if it can hide something."""

import pytest

from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, MI, container, node, pod
from tests.slips.gaps import DISK, SHORT_DISK, TWO_LIMITS, limited, measured, request_for, running, state

YES, NO, UNKNOWN = pb.DECISION_YES, pb.DECISION_NO, pb.DECISION_UNKNOWN
APP, LOG = TWO_LIMITS["spec"]["containers"]
WITH_SIDECAR = running(LOG, initContainers=[APP | {"restartPolicy": "Always"}])


def using(total=1100 * MI, **files):
    return measured(**({"layers": {}} | files)) | {"ephemeral-storage": {"usedBytes": total}}


def with_status(subject, name, container_state, field="containerStatuses"):
    status = {"phase": "Running", field: [{"name": name, "state": {container_state: {}}}]}
    return subject | {"metadata": subject["metadata"] | {"uid": "1"}, "status": status}


# The container `app` may use 1Gi, and `log` 5Gi.
CASES = {
    "measured": (TWO_LIMITS, state(using(layers={"app": 1100 * MI})), YES),
    "missing": (TWO_LIMITS, state(using()), UNKNOWN),
    "misnamed": (TWO_LIMITS, state(using(layers={"apq": 1100 * MI})), UNKNOWN),
    "total at the limit": (TWO_LIMITS, state(using(GI)), NO),
    "another container explains it": (TWO_LIMITS, state(using(layers={"log": 76 * MI})), NO),
    "a volume explains it": (
        running(APP, LOG, volumes=[{"name": "cache", "emptyDir": {}}]),
        state(using(volumes={"cache": GI})),
        NO,
    ),
    "no limit": (running(limited("app", "0"), LOG), state(using()), NO),
    "waiting": (with_status(TWO_LIMITS, "app", "waiting"), state(using()), NO),
    "another container waits": (with_status(TWO_LIMITS, "log", "waiting"), state(using()), UNKNOWN),
    "init container": (running(LOG, initContainers=[APP]), state(using()), NO),
    "layers have their own disk": (
        TWO_LIMITS,
        state(
            using() | {"containers": [{"name": "app", "logs": {"usedBytes": 1}}]},
            runtime={"imageFs": DISK | {"capacityBytes": 90 * GI}},
        ),
        NO,
    ),
}


@pytest.mark.parametrize("name", CASES)
def test_a_container_without_statistics(policy, name):
    subject, node_state, evicted = CASES[name]
    on_node = evaluate(request_for(subject, node_state), policy).verdict.on_node
    assert on_node.eviction.evicted == evicted
    assert any("container app" in unknown.reason for unknown in on_node.unknown) == (evicted == UNKNOWN)


@pytest.mark.long
@pytest.mark.parametrize(
    ("subject", "version", "evicted"),
    [
        (WITH_SIDECAR, "1.35", NO),
        (WITH_SIDECAR, "1.37", UNKNOWN),
        (with_status(WITH_SIDECAR, "app", "terminated", "initContainerStatuses"), "1.37", NO),
    ],
)
def test_a_sidecar_counts_where_the_kubelet_enforces_its_limit(policy, subject, version, evicted):
    request = request_for(subject, state(using()))
    request.kubernetes = version
    assert evaluate(request, policy).verdict.on_node.eviction.evicted == evicted


@pytest.mark.parametrize(("total", "warnings"), [(50 * GI, ["partial-statistics/ranked-too-late"]), (4096, [])])
def test_missing_parts_matter_for_the_order_only_if_the_total_is_large(policy, total, warnings):
    verdict = evaluate(request_for(running(), state(using(total), disk=SHORT_DISK)), policy).verdict
    assert [finding.name for finding in verdict.findings] == warnings


def test_similar_fields_of_kubernetes_are_no_misspellings(policy):
    other = running(name="other", resourceClaims=[{"name": "gpu"}], ephemeralContainers=[container("debug")])
    settings = {"evictionMaxPodGracePeriod": 9, "evictionSoftGracePeriod": {"memory.available": "1m"}}
    request = request_for(pod(), {"node": node(), "pods": [other], "kubelet_config": settings})
    assert list(evaluate(request, policy).verdict.findings) == []

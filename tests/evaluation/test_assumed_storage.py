"""An assumed ephemeral storage can lie only in volumes on the disk (``util.IsLocalEphemeralVolume``)."""

import json

import pytest

from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, pod


def eviction_report(policy, version, empty_dir):
    sent = pod(container(), volumes=[{"name": "shm", "emptyDir": empty_dir}])
    state = {"assumed_usage": {"ephemeral-storage": "2Gi"}}
    request = pb.EvaluateRequest(pod={"text": json.dumps(sent)}, node=state, facets=["onNode"], kubernetes=version)
    on_node = evaluate(request, policy).verdict.on_node
    return on_node.eviction.evicted, [unknown.reason for unknown in on_node.unknown]


@pytest.mark.parametrize("medium", ["Memory", "HugePages-2Mi"])
@pytest.mark.parametrize("every_version", [False, pytest.param(True, marks=pytest.mark.long)])
def test_the_size_of_a_volume_off_the_disk_changes_nothing(policy, medium, every_version):
    for version in policy.minors if every_version else [""]:
        sized = eviction_report(policy, version, {"medium": medium, "sizeLimit": "1Gi"})
        assert sized == eviction_report(policy, version, {"medium": medium}), version


@pytest.mark.parametrize("every_version", [False, pytest.param(True, marks=pytest.mark.long)])
def test_a_smaller_volume_on_the_disk_leaves_the_eviction_open(policy, every_version):
    for version in policy.minors if every_version else [""]:
        _, reasons = eviction_report(policy, version, {"sizeLimit": "1Gi"})
        assert "more than 1Gi in volume shm" in " ".join(reasons), version

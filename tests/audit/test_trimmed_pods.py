"""Running Pods without a UID count as new only if some quota has yet to count them."""

import json

import pytest

from podlaw.manifests.json_path import changed
from tests.builders import container, pod, quota

OWNER = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "u", "controller": True}
FULL = quota({"pods": "2"}, {"pods": "2"}, "full")
ROOMY = quota({"pods": "9"}, {"pods": "2"}, "roomy")


def without_status(hard):
    return changed(quota(hard), ("status",), None)


def scoped(manifest, scope):
    return changed(manifest, ("spec", "scopes"), [scope])


CASES = {
    "only ConfigMaps in use": (
        [quota({"configmaps": "9"}, {"configmaps": "1"}, "cm"), without_status({"pods": "1"})],
        1,
    ),
    "new quota": ([ROOMY, without_status({"pods": "1"})], 1),
    "new scoped quota": ([ROOMY, scoped(without_status({"pods": "1"}), "NotTerminating")], 1),
    "new key": ([changed(ROOMY, ("spec", "hard", "cpu"), "1")], 1),
    "outdated usage": ([ROOMY, quota({"requests.cpu": "1"})], 1),
    "outdated usage of a scope": ([ROOMY, scoped(quota({"pods": "1"}), "NotTerminating")], 1),
    "new quota with room": ([ROOMY, without_status({"pods": "2"})], 0),
    "unrelated quota": ([FULL, without_status({"configmaps": "1", "requests.storage": "1Gi"})], 0),
    "idle resource": ([FULL, quota({"requests.nvidia.com/gpu": "1"})], 0),
    "idle scope": ([FULL, scoped(quota({"pods": "1"}), "Terminating")], 0),
    "new quota with another scope": ([FULL, scoped(without_status({"pods": "1"}), "Terminating")], 0),
}


def export_with(quotas, folder):
    bound = [pod(container(requests={"cpu": "1"}), name=name, nodeName="n1") for name in "ab"]
    pods = [changed(value, ("metadata", "ownerReferences"), [OWNER]) for value in bound]
    file = folder / "export.yaml"
    file.write_text("\n---\n".join(map(json.dumps, [*quotas, *pods])))
    return str(file)


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(("quotas", "status"), CASES.values(), ids=list(CASES))
def test_each_quota_counts_trimmed_pods(podlaw, tmp_path, command, quotas, status):
    ran = podlaw(command, "--strict", "-f", export_with(quotas, tmp_path))
    assert ran.status == status, ran.out


@pytest.mark.parametrize(("used", "status"), [({"pods": "2"}, 1), ({"pods": "2", "cpu": "2"}, 0)])
def test_a_key_that_the_usage_lacks_is_not_counted(podlaw, tmp_path, used, status):
    partly_counted = changed(quota({"pods": "9", "cpu": "2"}), ("status", "used"), used)
    ran = podlaw("evaluate", "-f", export_with([partly_counted], tmp_path))
    assert ran.status == status, ran.out

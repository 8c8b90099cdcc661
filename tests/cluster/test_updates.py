"""On a full Node, podlaw warns about exactly those edits for which a real controller creates an extra Pod."""

import pytest

from podlaw.manifests.json_path import changed
from tests.builders import manifest
from tests.cluster.control_plane import control_plane
from tests.serving import wait_until
from tests.workloads.template_edits import NO_UPDATES, REMOVALS, UPDATES, WEB
from tests.workloads.workers import NO_ROOM, place, warnings_of, worker

pytestmark = pytest.mark.cluster

EDITS = UPDATES | REMOVALS | NO_UPDATES


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with control_plane(tmp_path_factory.mktemp("updates")) as started:
        yield started


def is_observed(deployment):
    return deployment["status"].get("observedGeneration") == deployment["metadata"]["generation"]


@pytest.mark.parametrize("name", EDITS)
def test_an_edit_beside_the_real_pod(cluster, policy, name):
    namespace = name.lower().replace(" ", "-")
    before, after = (changed(one, ("metadata", "namespace"), namespace) for one in (WEB, EDITS[name]))
    running = f"/api/v1/namespaces/{namespace}/pods?fieldSelector=status.phase=Running"
    apps = f"/apis/apps/v1/namespaces/{namespace}"

    cluster.apply(manifest("Namespace", namespace), before)
    wait_until(lambda: cluster.items(running))
    (pod,) = cluster.items(running)
    pod = {"apiVersion": "v1", "kind": "Pod"} | changed(pod, ("spec", "nodeName"), "a")
    (replica_set,) = cluster.items(f"{apps}/replicasets")
    replica_set |= {"apiVersion": "apps/v1", "kind": "ReplicaSet"}

    assert cluster.call("PUT", f"{apps}/deployments/web", after)[0] == 200
    wait_until(lambda: is_observed(*cluster.items(f"{apps}/deployments")))
    has_new_revision = len(cluster.items(f"{apps}/replicasets")) > 1

    assert has_new_revision == (name not in NO_UPDATES)
    assert has_new_revision == bool(warnings_of(place(policy, worker("a"), pod, replica_set, after)[-1]) & NO_ROOM)
    if name not in REMOVALS:
        assert has_new_revision == bool(warnings_of(place(policy, worker("a"), pod, after)[-1]) & NO_ROOM)

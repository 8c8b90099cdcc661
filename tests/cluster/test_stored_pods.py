"""What updates, subresources and controllers add to a Pod does not get it rejected as a new one."""

from http import HTTPStatus

import pytest

from podlaw.cli.main import main
from tests.builders import container, limit_range, manifest, namespace, pod, within
from tests.cluster.control_plane import connect

pytestmark = pytest.mark.cluster

RESIZED = container(requests={"cpu": "800m"}, limits={"cpu": "1"})
GATED = {"schedulingGates": [{"name": "wait"}]}
BINDING = {"kind": "Binding", "apiVersion": "v1", "metadata": {"name": "web"}, "target": {"name": "node-1"}}

# The spec of the new Pod, then the method, subresource and body of the change.
CHANGES = {
    "debug": ({}, "PATCH", "/ephemeralcontainers", {"spec": {"ephemeralContainers": [{"name": "sh", "image": "sh"}]}}),
    "resize": ({}, "PATCH", "/resize", {"spec": {"containers": [RESIZED]}}),
    "binding": ({}, "POST", "/binding", BINDING),
    "gates": (GATED, "PATCH", "", {"spec": {"schedulingGates": None, "nodeSelector": {"zone": "a"}}}),
    "deadline": ({}, "PATCH", "", {"spec": {"activeDeadlineSeconds": 3600}}),
    "grace": ({"terminationGracePeriodSeconds": -1}, "PATCH", "", {"spec": {"terminationGracePeriodSeconds": 1}}),
    "toleration": (
        {"tolerations": [{"operator": "Exists"}]},
        "PATCH",
        "",
        {"spec": {"tolerations": [{"operator": "Exists"}, {"key": "a", "operator": "Exists"}]}},
    ),
    "metadata": ({}, "PATCH", "", {"metadata": {"labels": {"a": "b"}, "finalizers": ["example.com/keep"]}}),
    "status": ({}, "PATCH", "/status", {"status": {"phase": "Running", "nominatedNodeName": "node-1"}}),
    "deletion": ({"nodeName": "node-1"}, "DELETE", "", {"gracePeriodSeconds": 3600}),
}


@pytest.mark.parametrize("name", CHANGES)
def test_a_changed_pod_stays_admitted(api_server, tmp_path, capsys, name):
    spec, method, subresource, body = CHANGES[name]
    place = f"stored-{name}"
    objects = [manifest("ServiceAccount", "default"), limit_range(default={"cpu": "500m"})]
    original = within(place, pod(container(requests={"cpu": "100m"}), **spec))
    api_server.apply(namespace(place), *(within(place, value) for value in objects), original)

    with connect(api_server) as cluster:
        pods = f"/api/v1/namespaces/{place}/pods"
        if name == "resize":  # a merge patch replaces the whole list
            (running,) = cluster.call("GET", f"{pods}/web")[1]["spec"]["containers"]
            body = {"spec": {"containers": [running | RESIZED]}}
        status, response = cluster.call(method, f"{pods}/web{subresource}", body)
        assert status in (HTTPStatus.OK, HTTPStatus.CREATED), response

        if name == "gates":  # no scheduler runs, which would replace the condition about them
            cluster.call("PATCH", f"{pods}/web/status", {"status": {"conditions": None}})

        # The Pod that replaces it is admitted. A copy of the stored one is too, except after `kubectl debug`.
        new_name = {"metadata": {"name": "new"}}
        assert cluster.call("POST", f"{pods}?dryRun=All", original | new_name)[0] == HTTPStatus.CREATED
        status, response = cluster.call("POST", f"{pods}?dryRun=All", cluster.call("GET", f"{pods}/web")[1] | new_name)
        assert (status == HTTPStatus.CREATED) == (name != "debug"), response

    export = tmp_path / "export.json"
    export.write_text(api_server.kubectl("get", "pods,limits", "-n", place, "-o", "json").stdout)
    live = ["--kubeconfig", str(api_server.kubeconfig), "-n", place]
    for words in (
        ["evaluate", "--strict", "-f", str(export)],
        ["audit", "--strict", "-f", str(export)],
        ["audit", "--strict", "--context", "test", *live],
        ["why", "pod/web", *live],
    ):
        assert main(words) == 0, (words, capsys.readouterr().out)

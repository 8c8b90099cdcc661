"""A control plane with a scheduler, default classes and some injectors, and a namespace for each test."""

import json
from itertools import count

import pytest

from podlaw.cli.main import main
from tests.cli.situations import CLASSES, manifest
from tests.cluster.control_plane import control_plane
from tests.cluster.why.objects import mutation, node, pod
from tests.serving import wait_until

FLAGS = (
    "--feature-gates=MutatingAdmissionPolicy=true",
    "--runtime-config=admissionregistration.k8s.io/v1beta1=true",
)
TWO_CPUS = 'Object.spec.containers.resources{limits: {"cpu": "2"}}'
NUMBERS = count()


@pytest.fixture(scope="package")
def cluster(tmp_path_factory):
    with control_plane(tmp_path_factory.mktemp("why"), *FLAGS, scheduler=True) as plane:
        plane.apply(
            node("large", "1000", "1000Gi"),
            *(item | {"allowVolumeExpansion": True} if item["kind"] == "StorageClass" else item for item in CLASSES),
            *mutation("complete", 'name: "app", resources: Object.spec.containers.resources{limits: {"cpu": "1"}}'),
            *mutation("large", 'name: "large", image: "p:1", resources: ' + TWO_CPUS),
            *mutation("inject", 'name: "proxy", image: "proxy:1"'),
        )
        probe = pod() | {"metadata": {"name": "probe", "annotations": {"inject": "yes"}}}
        wait_until(lambda: "proxy:1" in str(plane.call("POST", "/api/v1/namespaces/default/pods?dryRun=All", probe)))
        yield plane


class Namespace:
    def __init__(self, cluster, capsys, folder):
        self.cluster, self.name, self._capsys, self._folder = cluster, f"team-{next(NUMBERS)}", capsys, folder
        self.output = ""
        cluster.call("POST", "/api/v1/namespaces", {"metadata": {"name": self.name}})

    def _path(self, value):
        base = "api" if value["apiVersion"] == "v1" else "apis"
        return f"/{base}/{value['apiVersion']}/namespaces/{self.name}/{value['kind'].lower()}s"

    def create(self, *objects):
        for value in objects:
            status, body = self.cluster.call("POST", self._path(value), value)
            assert status == 201, body

    def get(self, value):
        return self.cluster.call("GET", f"{self._path(value)}/{value['metadata']['name']}")[1]

    def patch(self, value, patch, subresource=""):
        status, body = self.cluster.call(
            "PATCH", f"{self._path(value)}/{value['metadata']['name']}{subresource}", patch
        )
        assert status == 200, body

    def quota(self, hard, **spec):
        quota = manifest("v1", "ResourceQuota", "budget", spec={"hard": hard, **spec})
        self.create(quota)
        wait_until(lambda: self.get(quota)["status"].get("used"))
        return quota

    def pods(self, number, phase="Running"):
        """Wait for a number of Pods on nodes."""
        path = f"{self._path(pod())}?fieldSelector=status.phase={phase},spec.nodeName!="
        wait_until(lambda: len(self.cluster.items(path)) == number)
        return [pod() | item for item in self.cluster.items(path)]

    def wait_for(self, value, text):
        """Wait until the status of an object, as JSON, contains a text."""
        wait_until(lambda: text in json.dumps(self.get(value).get("status")))

    def event(self, reason):
        wait_until(lambda: self.cluster.items(f"/api/v1/namespaces/{self.name}/events?fieldSelector=reason={reason}"))

    def file(self, *objects):
        file = self._folder / "objects.json"
        file.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
        return str(file)

    def apply(self, *objects):
        return self.cluster.kubectl("apply", "-n", self.name, "-f", self.file(*objects))

    def run(self, *words):
        """Return the exit status of podlaw, and its output as one line."""
        status = main([*words, "--kubeconfig", str(self.cluster.kubeconfig), "-n", self.name])
        self.output = "".join(self._capsys.readouterr())
        return status, " ".join(self.output.split())

    def failure(self, *words):
        status, text = self.run("why", *words)
        assert "✓" not in text, self.output
        assert status == 1, self.output
        return text

    def answer(self, *words, status=1, group="pods"):
        """Return what ``why -o json`` says about the only workload, or the only object of another group."""
        assert self.run("why", *words, "-o", "json")[0] == status, self.output
        (answer,) = json.loads(self.output)[group]
        return answer

    def assert_quiet(self, *words):
        status, text = self.run("why", "--strict", *words)
        assert text[0] == "✓", self.output
        assert status == 0, self.output


@pytest.fixture
def namespace(cluster, capsys, tmp_path):
    return Namespace(cluster, capsys, tmp_path)


@pytest.fixture
def twin(cluster, capsys, tmp_path):
    """A second namespace, for the same objects without the problem."""
    return Namespace(cluster, capsys, tmp_path)

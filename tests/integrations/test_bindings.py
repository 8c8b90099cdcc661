"""The Go webhook for bindings, with a real API server and scheduler. tests/kubelet compares it with a real kubelet."""

import json
from concurrent.futures import ThreadPoolExecutor

import grpc
import pytest
import trustme

from podlaw.v1 import policy_pb2 as pb
from tests.builders import MI, container, pod
from tests.cluster.control_plane import control_plane
from tests.integrations.fake_kubelet import kubelet, node_at, summary_of
from tests.integrations.webhooks import ASSUMED_USAGE, bind, go_webhook, wait_for_answers
from tests.kubelet.replay import capture
from tests.serving import started, wait_until

pytestmark = pytest.mark.cluster

PODS = "/api/v1/namespaces/default/pods"
UNREAD = "not-for-podlaw"


def new_pod(name, usage="", memory="64Mi", **spec):
    app = container(requests={"memory": memory}) | {"env": [{"name": "PASSWORD", "value": UNREAD}]}
    annotations = {"note": UNREAD} | ({ASSUMED_USAGE: usage} if usage else {})
    return pod(app, **spec) | {"metadata": {"name": name, "namespace": "default", "annotations": annotations}}


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    """On `node-1`, the Pod `batch` uses 500Mi, and 300Mi are left above the guest's threshold of 1000Mi.

    Its disk has room for 81Mi and 942 files, and 290Mi of it may be unused images.
    """
    with control_plane(tmp_path_factory.mktemp("bindings"), "--authorization-mode=RBAC", scheduler=True) as plane:
        plane.apply(new_pod("batch", nodeName="node-1"))
        settings = capture("memory-ranking")["configz"]["kubeletconfig"]
        thresholds = settings["evictionHard"] | {"nodefs.available": "600Mi", "nodefs.inodesFree": "64000"}
        documents = {
            "/configz": {"kubeletconfig": settings | {"evictionHard": thresholds}},
            "/stats/summary": summary_of("node-1", plane.items(PODS), 500 * MI, 1300 * MI),
        }
        with kubelet(plane.authority, documents) as port:
            plane.apply(node_at("node-1", port))
            yield plane


@pytest.fixture(scope="module")
def podlaw():
    """The address of a server, and the requests that it has received."""
    received = []

    def passed_on(request, context):
        received.append(pb.EvaluateRequest.FromString(request))
        try:
            return real.unary_unary("/podlaw.v1.PolicyService/Evaluate")(request, timeout=30)
        except grpc.RpcError as error:
            return context.abort(error.code(), error.details())

    with started() as server, server.channel() as real, ThreadPoolExecutor(1) as pool:
        server.wait_for("serving")
        front = grpc.server(pool)
        handlers = {"Evaluate": grpc.unary_unary_rpc_method_handler(passed_on)}
        front.add_registered_method_handlers("podlaw.v1.PolicyService", handlers)
        port = front.add_insecure_port("127.0.0.1:0")
        front.start()
        yield f"127.0.0.1:{port}", received
        front.stop(None).wait()


def tried(cluster, manifest, node_name="node-1"):
    """Return what the API server says about a binding, which it does not store."""
    manifest["spec"]["schedulerName"] = "none"
    cluster.apply(manifest)
    status, body = bind(cluster, manifest["metadata"]["name"], node_name, dry_run=True)
    return status, body.get("message", "")


@pytest.fixture(scope="class")
def logged(cluster, podlaw, tmp_path_factory):
    with go_webhook(tmp_path_factory.mktemp("deny"), cluster, podlaw[0], "pods/binding", "-deny-bindings") as lines:
        wait_for_answers(cluster, lines, "node-1")
        yield lines


@pytest.mark.usefixtures("logged")
class TestDenying:
    def test_the_scheduler_reports_the_victim(self, cluster):
        cluster.apply(new_pod("hungry", "memory=400Mi", memory="512Mi"))
        (condition,) = wait_until(lambda: cluster.call("GET", f"{PODS}/hungry")[1]["status"].get("conditions"))
        cluster.call("DELETE", f"{PODS}/hungry")
        assert condition["status"] == "False"
        assert "denied the request" in condition["message"]
        assert "batch" in condition["message"]

    @pytest.mark.parametrize(
        ("manifest", "words"),
        [(new_pod("too-large", memory="5Gi"), "does not fit"), (new_pod("first", "memory=900Mi"), "evict")],
        ids=["does not fit", "is evicted"],
    )
    def test_it_denies(self, cluster, manifest, words):
        status, message = tried(cluster, manifest)
        assert status == 403
        assert words in message

    @pytest.mark.parametrize("usage", ["", "memory=290Mi", " memory = 290Mi, ephemeral-storage=1Mi,"])
    def test_a_harmless_pod_is_bound(self, cluster, logged, usage):
        assert tried(cluster, new_pod("harmless", usage)) == (201, "")
        assert logged()[-1]["findings"] is None

    def test_a_pod_that_deleting_images_may_save_is_bound(self, cluster, logged):
        assert tried(cluster, new_pod("writer", "memory=1Mi,ephemeral-storage=100Mi")) == (201, "")
        assert logged()[-1]["evicted"] == "DECISION_UNKNOWN"

    @pytest.mark.parametrize("usage", ["memory=much", "450Mi", "memroy=450Mi"])
    def test_an_invalid_usage_is_an_error(self, cluster, usage):
        status, message = tried(cluster, new_pod("invalid", usage))
        assert status == 500
        assert "assumedUsage" in message

    def test_it_trusts_only_kubelets_of_the_cluster(self, cluster):
        with kubelet(trustme.CA(), {}) as port:
            cluster.apply(node_at("foreign", port) | {"spec": {"unschedulable": True}})
            status, message = tried(cluster, new_pod("elsewhere"), "foreign")
        assert status == 500
        assert "certificate signed by unknown authority" in message

    def test_it_sends_only_what_rules_read(self, cluster, podlaw):
        tried(cluster, new_pod("harmless"))
        request = podlaw[1][-1]
        (neighbour,) = (json.loads(one.manifest) for one in request.node.pods)
        assert neighbour["spec"]["containers"][0]["resources"] == {"requests": {"memory": "64Mi"}}
        assert "workingSetBytes" in request.node.summary
        assert (request.control_plane, request.kubernetes) == (cluster.minor(), "")
        assert "evictionHard" in request.node.kubelet_config
        for unread in (UNREAD, "managedFields", "pageFaults", "daemonEndpoints", "cgroupDriver"):
            assert unread.encode() not in request.SerializeToString()


@pytest.fixture(scope="class")
def protecting(cluster, podlaw, tmp_path_factory):
    with go_webhook(tmp_path_factory.mktemp("protect"), cluster, podlaw[0], "pods/binding", "-protect-disks") as lines:
        wait_for_answers(cluster, lines, "node-1")
        yield lines


@pytest.mark.usefixtures("protecting")
class TestProtectingDisks:
    @pytest.mark.parametrize(
        ("usage", "resource"),
        [
            ("ephemeral-storage=82Mi", "disk space"),
            ("memory=1Mi,ephemeral-storage=82Mi", "disk space"),
            ("inodes=943", "inodes"),
        ],
    )
    def test_it_denies_although_deleting_images_may_be_enough(self, cluster, protecting, usage, resource):
        status, message = tried(cluster, new_pod("writer", usage))
        assert (status, protecting()[-1]["evicted"]) == (403, "DECISION_UNKNOWN")
        assert f"short of {resource}" in message

    def test_it_denies_what_the_other_option_denies(self, cluster):
        assert tried(cluster, new_pod("first", "memory=900Mi"))[0] == 403

    @pytest.mark.parametrize("usage", ["", "cpu=1", "ephemeral-storage=81Mi,inodes=942"])
    def test_room_or_a_missing_usage_lets_the_pod_through(self, cluster, usage):
        assert tried(cluster, new_pod("harmless", usage)) == (201, "")

    def test_so_does_a_doubt_about_memory(self, cluster, protecting):
        manifest = new_pod("killed-first", "memory=400Mi,ephemeral-storage=1Mi")
        resources = {"memory": "64Mi"}
        manifest["spec"]["containers"][0]["resources"] = {"requests": resources, "limits": resources}
        assert tried(cluster, manifest) == (201, "")
        assert any("short of memory" in finding for finding in protecting()[-1]["findings"])

    def test_the_annotations_of_other_pods_do_not_count(self, cluster, annotate_batch):
        annotate_batch("ephemeral-storage=1Gi")
        assert tried(cluster, new_pod("writer", "ephemeral-storage=81Mi")) == (201, "")


@pytest.fixture
def annotate_batch(cluster):
    """States the usage of `batch`, which has written 20Mi and 16Ki so far, in 8 files."""

    def annotate(usage):
        assert cluster.kubectl("annotate", "--overwrite", "pod", "batch", f"{ASSUMED_USAGE}={usage}").returncode == 0

    yield annotate
    annotate("")


@pytest.fixture(scope="class")
def reserving(cluster, podlaw, tmp_path_factory):
    with go_webhook(tmp_path_factory.mktemp("reserve"), cluster, podlaw[0], "pods/binding", "-reserve-disks") as lines:
        wait_for_answers(cluster, lines, "node-1")
        yield lines


@pytest.mark.usefixtures("reserving")
class TestReservingDisks:
    @pytest.mark.parametrize(
        ("of_batch", "usage", "words"),
        [
            ("ephemeral-storage=70Mi", "memory=1Mi,ephemeral-storage=32Mi", "yet to write 50Mi"),
            ("ephemeral-storage=10Gi", "ephemeral-storage=1Mi", "yet to write 10220Mi"),  # more than the disk holds
            ("inodes=908", "inodes=43", "yet to write 900 files"),
            ("ephemeral-storage=1Mi", "ephemeral-storage=82Mi", "short of disk space"),
            ("", "memory=900Mi", "evict"),
        ],
    )
    def test_it_denies(self, cluster, annotate_batch, of_batch, usage, words):
        annotate_batch(of_batch)
        status, message = tried(cluster, new_pod("writer", usage))
        assert status == 403
        assert words in message

    @pytest.mark.parametrize(
        ("of_batch", "usage"),
        [
            ("ephemeral-storage=70Mi,inodes=908", "ephemeral-storage=31Mi,inodes=42"),
            ("ephemeral-storage=20Mi", "ephemeral-storage=81Mi"),
            ("ephemeral-storage=much", "ephemeral-storage=81Mi"),
            ("memory=10Gi", "memory=1Mi,ephemeral-storage=81Mi"),
            ("ephemeral-storage=10Gi", "memory=1Mi,ephemeral-storage=0"),
            ("ephemeral-storage=10Gi", ""),
        ],
    )
    def test_it_allows(self, cluster, annotate_batch, of_batch, usage):
        annotate_batch(of_batch)
        assert tried(cluster, new_pod("harmless", usage)) == (201, "")

    @pytest.mark.parametrize(("usage", "status"), [("31Mi", 201), ("32Mi", 403)])
    def test_the_limit_of_the_new_pod_does_not_apply_to_the_sum(self, cluster, annotate_batch, usage, status):
        annotate_batch("ephemeral-storage=70Mi")
        manifest = new_pod("limited", f"ephemeral-storage={usage}")
        resources = {"requests": {"ephemeral-storage": "0"}, "limits": {"ephemeral-storage": "40Mi"}}
        manifest["spec"]["containers"][0]["resources"] = resources
        assert tried(cluster, manifest)[0] == status

    def test_a_dry_run_reserves_nothing(self, cluster):
        for name in ("writer", "harmless"):
            assert tried(cluster, new_pod(name, "ephemeral-storage=81Mi")) == (201, "")


@pytest.mark.usefixtures("reserving")
class TestParallelBindings:
    """The webhook remembers these bindings, so it is not shared with other tests."""

    def test_only_as_many_replicas_are_bound_as_the_disk_holds(self, cluster):
        names = [f"replica-{number}" for number in range(5)]
        cluster.apply(*(new_pod(name, "ephemeral-storage=40Mi", schedulerName="none") for name in names))
        with ThreadPoolExecutor(len(names)) as pool:
            statuses = sorted(pool.map(lambda name: bind(cluster, name, "node-1")[0], names))
        for name in names:
            cluster.call("DELETE", f"{PODS}/{name}?gracePeriodSeconds=0")
        assert statuses == [201, 201, 403, 403, 403]


def test_by_default_it_warns(cluster, podlaw, tmp_path):
    with go_webhook(tmp_path, cluster, podlaw[0], "pods/binding") as logged:
        wait_for_answers(cluster, logged, "node-1")
        cluster.apply(new_pod("warned", "memory=400Mi", memory="512Mi", schedulerName="none"))
        binding = {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": "warned"}, "target": {"name": "node-1"}}
        ran = cluster.kubectl(
            "create", "--raw", f"{PODS}/warned/binding?dryRun=All", "-f", "-", stdin=json.dumps(binding)
        )
        assert ran.returncode == 0
        assert ran.stderr.startswith("Warning: ")
        assert "batch" in ran.stderr
        assert logged()[-1]["victims"] == ["default/batch"]

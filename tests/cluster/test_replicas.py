"""With two replicas, no creation fails while one is cut off from the API server, is slow or restarts.

The test moves the clock of the replicas. It stands in for the kubelet's probes, with Kubernetes' default settings.
"""

from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from itertools import count

import pytest

from tests.builders import container, deployment, limit_range, manifest, namespace, pod, within
from tests.cluster.chart_release import CONFIGURATIONS, release
from tests.cluster.control_plane import control_plane
from tests.cluster.replicas import is_ready, linked, registered_paths, send, serving_pod
from tests.cluster.service_proxy import service_proxy
from tests.serving import wait_until
from tests.webhook.in_process import review_of

pytestmark = pytest.mark.cluster

PROBE_SECONDS, FAILURE_THRESHOLD = 10, 3
MINUTE = 60
DENY = {"podlaw.dev/mode": "deny"}
PODS = "/api/v1/namespaces/shop/pods?dryRun=All"
WORKLOADS = "/apis/apps/v1/namespaces/shop/deployments?dryRun=All"
SMALL = container(requests={"cpu": "100m", "memory": "1Gi"}, limits={"memory": "1Gi"})
TOO_LARGE = container(limits={"memory": "9Gi"})
POLICY = """
policy: house
version: 1.0.0
extends: kubernetes-resources >=0.1.0 <1.0.0
stages: [{stage: houseRules, after: runtimeClassCheck, code: 403}]
"""
MEMORY = """
ruleset: memory
version: 1.0.0
stage: houseRules
rules:
- name: large limit
  for each: {container: pod.containers}
  when: (container.limits["memory"] otherwise 0) > 8Gi
  deny: more than 8Gi
- name: agent
  when: pod.labels["agent"] is present and (owner.kind otherwise "") != "Deployment"
  deny: an agent needs a Deployment
"""
RULES = {"locked": False, "files": {"policy.yaml": POLICY, "memory.yaml": MEMORY}}


class Installation:
    """The chart with a house rule and both webhooks, and its replicas."""

    def __init__(self, cluster, proxy, folder, clock, stack):
        self.cluster, self.proxy, self.folder, self.clock, self.stack = cluster, proxy, folder, clock, stack
        self.replicas = []
        self.numbers = count()
        self.failed_probes = Counter()

    def start_replica(self):
        link, seen = self.stack.enter_context(linked(self.cluster, self.folder))
        replica = self.stack.enter_context(serving_pod(seen, self.proxy, self.folder, clock=self.clock))
        replica.link = link
        replica.wait_for("path renewed", 2)
        self.replicas.append(replica)
        return replica

    def pass_time(self, seconds):
        """Move the clock on. An API server ends its watches by its own clock, so give them something to report."""
        self.clock.advance(seconds)
        label = {"metadata": {"labels": {"time": str(int(self.clock.now()))}}}
        for path in ("", "/limitranges/pulse", "/resourcequotas/pulse"):
            assert self.cluster.call("PATCH", f"/api/v1/namespaces/policy{path}", label)[0] == 200
        wait_until(lambda: all(is_ready(replica.port) for replica in self.replicas if not replica.link.is_cut))

    def probe(self):
        for replica in self.replicas:
            self.failed_probes[replica] = 0 if is_ready(replica.port) else self.failed_probes[replica] + 1
        self.proxy.ports = [one.port for one in self.replicas if self.failed_probes[one] < FAILURE_THRESHOLD]

    def create(self):
        """Create several objects at once, so that the API server needs several connections; check each answer."""
        (replica_set,) = self.cluster.items("/apis/apps/v1/namespaces/shop/replicasets")
        reference = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "controller": True}
        reference |= {key: replica_set["metadata"][key] for key in ("name", "uid")}
        owned = pod(SMALL)
        owned["metadata"]["ownerReferences"] = [reference]
        agent = owned | {"metadata": owned["metadata"] | {"labels": {"agent": "yes"}}}
        allowed = [(PODS, pod(SMALL)), (PODS, owned), (PODS, agent), (WORKLOADS, deployment(SMALL, name="new"))]
        forbidden = [(PODS, pod(TOO_LARGE)), (WORKLOADS, deployment(TOO_LARGE, name="new"))]
        with ThreadPoolExecutor(8) as threads:
            admitted = threads.map(self.post, [*allowed, self.add_namespace(SMALL)])
            rejected = threads.map(self.post, [*forbidden, self.add_namespace(TOO_LARGE)])
        assert set(admitted) == {"admitted"}
        for message in rejected:
            assert "more than 8Gi" in message

    def add_namespace(self, wanted):
        """Create a namespace, which a replica that is cut off cannot know; return the creation of a workload in it."""
        name = f"new-{next(self.numbers)}"
        assert self.cluster.call("POST", "/api/v1/namespaces", namespace(name, **DENY))[0] == 201
        return WORKLOADS.replace("shop", name), within(name, deployment(wanted))

    def post(self, creation):
        return self.cluster.call("POST", *creation)[1].get("message", "admitted")

    def create_until_reviewed_by(self, replica):
        before = len(replica.log("review"))
        wait_until(lambda: self.create() or len(replica.log("review")) > before)

    def wait_for_renewal(self, paths):
        wait_until(lambda: not paths & registered_paths(self.cluster))


@pytest.fixture
def installation(tmp_path, clock):
    with ExitStack() as stack:
        proxy = stack.enter_context(service_proxy())
        cluster = stack.enter_context(control_plane(tmp_path, "--authorization-mode=RBAC", proxy.flag))
        cluster.apply(namespace("policy"), namespace("shop", **DENY))
        pulse = [limit_range(max={"cpu": "8"}), manifest("ResourceQuota", "pulse", spec={})]
        pulse[0]["metadata"]["name"] = "pulse"
        cluster.apply(*(within("policy", value) for value in pulse), within("shop", deployment(SMALL)))
        wait_until(lambda: cluster.items("/api/v1/namespaces/shop/pods"))
        release(cluster, "install", values={"rules": RULES, "webhook": {"houseDefaults": True}})
        for path in CONFIGURATIONS:  # so that a busy machine fails no creation
            (configuration,) = cluster.items(path)
            for entry in configuration["webhooks"]:
                entry["timeoutSeconds"] = 30
            assert cluster.call("PUT", f"{path}/podlaw", configuration)[0] == 200

        installation = Installation(cluster, proxy, tmp_path, clock, stack)
        first = installation.start_replica()
        installation.start_replica()
        wait_until(lambda: "more than 8Gi" in installation.post((PODS, pod(TOO_LARGE))))
        installation.create_until_reviewed_by(first)
        yield installation


def test_a_replica_is_cut_off_for_five_minutes_while_its_peer_renews_the_path(installation):
    first, _ = installation.replicas
    paths = registered_paths(installation.cluster)
    installation.pass_time(9.5 * MINUTE)
    first.link.is_cut = True
    installation.pass_time(31)
    installation.wait_for_renewal(paths)
    installation.create_until_reviewed_by(first)

    for _ in range(27):
        installation.pass_time(PROBE_SECONDS)
        installation.probe()
        installation.create()
    assert first.port not in installation.proxy.ports
    assert send(first.port, "GET", "/healthz")[0] == 200
    for path in paths:  # an error may have quoted it, and the replica has read no other
        assert send(first.port, "POST", path, review_of(pod(SMALL)))[0] == 403

    first.link.is_cut = False
    installation.pass_time(PROBE_SECONDS)
    installation.probe()
    assert first.port in installation.proxy.ports


def test_the_error_names_the_cause_if_all_replicas_are_cut_off(installation):
    for replica in installation.replicas:
        replica.link.is_cut = True
    assert "cannot be reached" in installation.post(installation.add_namespace(SMALL))
    assert "more than 8Gi" in installation.post((PODS, pod(TOO_LARGE)))


def test_a_replica_is_slow_while_its_peer_restarts(installation):
    first, second = installation.replicas
    first.link.delay = 1.5
    installation.replicas.remove(second)
    installation.probe()
    second.process.terminate()
    wait_until(lambda: installation.create() or second.process.poll() is not None)

    installation.pass_time(1)
    paths = registered_paths(installation.cluster)
    with ThreadPoolExecutor(1) as thread:
        starting = thread.submit(installation.start_replica)
        wait_until(lambda: installation.create() or starting.done())
    assert starting.result()
    installation.wait_for_renewal(paths)
    installation.create_until_reviewed_by(first)


def test_a_path_is_renewed_every_ten_minutes_and_then_expires(installation):
    for _ in range(2):
        paths = registered_paths(installation.cluster)
        installation.pass_time(10 * MINUTE + 1)
        wait_until(lambda paths=paths: installation.create() or not paths & registered_paths(installation.cluster))
        installation.create()

    installation.pass_time(MINUTE)
    for replica in installation.replicas:
        for path in paths:
            assert send(replica.port, "POST", path, review_of(pod(SMALL)))[0] == 403

"""What `why --dry-run` and `audit` say about sidecars and rejected Pods is what the controllers then do."""

import pytest

from tests.cluster.why.objects import container, limit_range, pod, workload
from tests.serving import wait_until

pytestmark = pytest.mark.cluster


def web(kind="Deployment", image="app:1", *, is_injected=True, **spec):
    """With its sidecar, each Pod has a cpu limit of 2500m."""
    annotations = {"large" if is_injected else "plain": "yes"}
    template = pod(container(image=image, limits={"cpu": "500m"}))
    return workload(kind, template, annotations, **spec)


def dry_run(namespace, value):
    return namespace.run("why", "--strict", "--dry-run", "-f", namespace.file(value))


def deploy(namespace, value, quota, used):
    assert namespace.apply(value).returncode == 0
    namespace.wait_for(value, f'"availableReplicas": {value["spec"]["replicas"]}')
    wait_until(lambda: namespace.get(quota)["status"]["used"] == {"limits.cpu": used})


def test_a_new_deployment(namespace):
    labels = {"metadata": {"labels": {"istio-injection": "enabled"}}}
    namespace.cluster.call("PATCH", f"/api/v1/namespaces/{namespace.name}", labels)
    quota = namespace.quota({"limits.cpu": "4"})
    status, text = namespace.run("why", "--strict", "-f", namespace.file(web(replicas=3)))
    assert "asks for a sidecar" in text
    assert status == 0

    status, text = dry_run(namespace, web(replicas=3))
    assert "allows 1 of 3 replicas. Raise limits.cpu of quota budget to 10 " in text
    assert status == 1
    namespace.apply(web(replicas=3))
    namespace.wait_for(web(), "exceeded quota")
    namespace.pods(1)

    namespace.patch(quota, {"spec": {"hard": {"limits.cpu": "10"}}})
    deploy(namespace, web(replicas=3), quota, used="7500m")
    context = namespace.cluster.kubectl("config", "current-context").stdout.strip()
    for words in (["why"], ["audit", "--context", context]):
        status, text = namespace.run(*words, "--strict")
        assert "asks for a sidecar" in text
        assert status == 0, text


@pytest.mark.parametrize("kind", ["Deployment", "StatefulSet"])
def test_running_sidecars_count_once(namespace, kind):
    quota = namespace.quota({"limits.cpu": "7500m"})
    deploy(namespace, web(kind, replicas=2), quota, used="5")
    for value in (web(kind, replicas=2), web(kind, "app:2", replicas=2)):
        namespace.assert_quiet("--dry-run", "-f", namespace.file(value))
    namespace.assert_quiet("--dry-run")

    status, text = dry_run(namespace, web(kind, replicas=4))
    assert "allows 3 of 4 replicas" in text
    assert status == 1
    namespace.apply(web(kind, replicas=4))
    namespace.event("FailedCreate")
    namespace.pods(3)


def test_an_update_that_turns_injection_on(namespace):
    quota = namespace.quota({"limits.cpu": "4"})
    deploy(namespace, web(is_injected=False, replicas=2), quota, used="1")
    status, text = dry_run(namespace, web(replicas=2))
    assert "allows 1 of 2 replicas" in text
    assert status == 1
    namespace.apply(web(replicas=2))
    namespace.wait_for(web(), "exceeded quota")


@pytest.mark.parametrize(
    "kind", ["Job", "CronJob", "StatefulSet", "DaemonSet", "Deployment", "ReplicaSet", "ReplicationController"]
)
def test_an_export_shows_the_rejected_pod(namespace, podlaw, tmp_path, kind):
    namespace.create(limit_range(max={"cpu": "1"}), web(kind))
    if kind == "CronJob":
        namespace.cluster.kubectl("create", "job", "now", "--from=cronjob/web", "-n", namespace.name)
    namespace.event("FailedCreate")
    if kind == "DaemonSet":
        namespace.wait_for(web(kind), "observedGeneration")

    export = tmp_path / "export.json"
    export.write_text(namespace.cluster.kubectl("get", "all,limits,events", "-ojson", "-n", namespace.name).stdout)
    for command in ("evaluate", "audit"):
        ran = podlaw(command, "--strict", "-f", export)
        assert "the cluster rejected a Pod" in " ".join(ran.out.split())
        assert ran.status == 1
    assert "maximum cpu usage" in namespace.failure()

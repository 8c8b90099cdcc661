"""``why -f`` and ``--dry-run`` foresee what ``kubectl apply`` then does."""

from datetime import UTC, datetime

import pytest

from tests.cli.situations import manifest
from tests.cluster.why.objects import claim, container, limit_range, pod, workload
from tests.command_line import amounts_in
from tests.serving import wait_until

pytestmark = pytest.mark.cluster


def assert_foreseen(namespace, *objects, status):
    for words in (("--dry-run",), ()):
        assert namespace.run("why", *words, "-f", namespace.file(*objects))[0] == status, namespace.output
        assert "disagree" not in namespace.output
    assert namespace.apply(*objects).returncode == status


def test_what_exists_counts_once(namespace):
    quota = namespace.quota({"requests.storage": "10Gi", "services": "1", "secrets": "1", "pods": "1"})
    service = manifest("v1", "Service", "web", spec={"ports": [{"port": 80}]})
    objects = quota, claim("6Gi"), claim("4Gi", "archive"), service, manifest("v1", "Secret", "web"), pod()
    assert_foreseen(namespace, *objects, status=0)
    assert_foreseen(namespace, *objects, status=0)
    assert_foreseen(namespace, *objects, manifest("v1", "Secret", "more"), status=1)


def test_the_expansion_of_a_claim_of_the_default_class(namespace):
    namespace.quota({"fast.storageclass.storage.k8s.io/requests.storage": "8Gi"})
    answer = namespace.answer("--dry-run", "-f", namespace.file(claim("9Gi")), group="persistentVolumeClaims")
    assert answer["verdict"]["allowed"] is False
    assert answer["dryRun"]["accepted"] is False
    assert_foreseen(namespace, claim("3Gi"), status=0)
    namespace.patch(claim("3Gi"), {"status": {"phase": "Bound", "capacity": {"storage": "3Gi"}}}, "/status")
    for size, status in (("2Gi", 1), ("10Gi", 1), ("7Gi", 0)):
        assert_foreseen(namespace, claim(size), status=status)


@pytest.mark.parametrize(("kind", "spec"), [("StatefulSet", {}), ("Deployment", {"strategy": {"type": "Recreate"}})])
def test_an_update_without_an_extra_pod(namespace, kind, spec):
    def version(image, memory):
        return workload(kind, pod(container(image=image, limits={"memory": memory})), replicas=2, **spec)

    namespace.quota({"limits.memory": "2Gi"})
    namespace.create(web := version("app:1", "1Gi"))
    namespace.wait_for(web, '"availableReplicas": 2')
    namespace.assert_quiet("--dry-run")
    assert "4Gi" in amounts_in(namespace.failure("-f", namespace.file(version("app:2", "2Gi"))))
    assert_foreseen(namespace, version("app:2", "1Gi"), status=0)
    wait_until(lambda: {item["spec"]["containers"][0]["image"] for item in namespace.pods(2)} == {"app:2"})


def test_the_update_of_a_pod(namespace):
    limits = {"cpu": "500m", "memory": "128Mi"}
    assert_foreseen(namespace, pod(container(limits=limits)), status=0)
    namespace.pods(1)
    assert_foreseen(namespace, pod(container(image="app:2", limits=limits)), status=0)
    assert_foreseen(namespace, pod(container(limits=limits, requests={"cpu": "250m"})), status=1)
    assert "resize" in namespace.output
    assert "--subresource" not in namespace.output
    larger = pod(container(image="app:2", limits=limits | {"cpu": "1"}, requests=limits | {"cpu": "1"}))
    assert_foreseen(namespace, larger, status=1)
    assert "--subresource" in namespace.output
    namespace.patch(larger, larger, "/resize")


def test_a_file_that_fixes_a_failure(namespace):
    broken, fixed = (workload("Deployment", pod(container(limits={"cpu": cpu}))) for cpu in ("2", "1"))
    namespace.create(limit_range(max={"cpu": "1"}), broken)
    namespace.wait_for(broken, "ReplicaFailure")
    namespace.failure("-f", namespace.file(broken))
    for objects in ([fixed], [limit_range(max={"cpu": "2"}), broken]):
        answer = namespace.answer("-f", namespace.file(*objects), status=0)
        assert {symptom["failure"] for symptom in answer["symptoms"]} == {False}
        assert len(answer["notes"]) == 1


def test_the_default_priority_class(namespace):
    scope = {"matchExpressions": [{"scopeName": "PriorityClass", "operator": "NotIn", "values": ["usual"]}]}
    namespace.quota({"pods": "0"}, scopeSelector=scope)
    assert_foreseen(namespace, pod(priorityClassName="spare"), status=1)
    assert_foreseen(namespace, workload("Deployment"), status=0)
    namespace.wait_for(workload("Deployment"), '"availableReplicas": 1')
    namespace.assert_quiet("--dry-run")


def test_a_webhook_adds_what_is_missing(namespace, twin):
    web = workload("Deployment", annotations={"complete": "yes"})
    created = namespace.get(namespace.quota({"limits.cpu": "4"}))["metadata"]["creationTimestamp"]
    wait_until(lambda: (datetime.now(UTC) - datetime.fromisoformat(created)).seconds)
    namespace.create(web)
    namespace.wait_for(web, '"availableReplicas": 1')
    for words in ((), ("--dry-run",)):
        answer = namespace.answer(*words, status=0)
        assert len(answer["notes"]) == 1
        assert "webhook" in answer["notes"][0]
        assert answer["commands"] == []
    twin.create(workload("Deployment"))
    twin.wait_for(web, '"availableReplicas": 1')
    twin.quota({"limits.cpu": "4"})
    answer = twin.answer()
    assert answer["outcome"] == "rejected"
    assert len(answer["notes"]) == 1
    assert "--dry-run" in answer["notes"][0]

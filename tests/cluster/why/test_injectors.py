"""An injector causes the rejection. `why` names its part, and the remedy gets the Pod created."""

import pytest

from tests.cluster.why.objects import container, limit_range, pod, workload
from tests.serving import wait_until

pytestmark = pytest.mark.cluster

SMALL = container(limits={"cpu": "100m"})


def rejected(namespace, injector, **spec):
    """Create a Deployment whose Pods get a container; return it with the note of `why`."""
    web = workload("Deployment", pod(SMALL, **spec), annotations={injector: "yes"})
    namespace.create(web)
    namespace.wait_for(web, "ReplicaFailure")
    for words in ((), ("--dry-run",)):
        (note,) = (note for note in namespace.answer(*words)["notes"] if "injector" in note)
    return web, note


def assert_created(namespace, web):
    tries = iter(range(10_000))

    def has_pod():
        namespace.patch(web, {"metadata": {"annotations": {"try": str(next(tries))}}})  # ends the back-off
        return namespace.get(web)["status"].get("replicas")

    wait_until(has_pod)


def test_a_container_without_the_amounts_of_a_quota(namespace):
    namespace.quota({"limits.cpu": "4"})
    web, note = rejected(namespace, "inject")
    assert all(name in note for name in ("proxy", "limits.cpu", "ResourceQuota budget"))
    namespace.create(limit_range(default={"cpu": "200m"}))
    assert_created(namespace, web)


def test_a_container_above_a_maximum(namespace):
    bounds = limit_range(max={"cpu": "1"})
    namespace.create(bounds)
    web, note = rejected(namespace, "large")
    assert all(name in note for name in ("max.cpu", "LimitRange bounds"))
    namespace.patch(bounds, limit_range(max={"cpu": "2"}))
    assert_created(namespace, web)


def test_a_container_that_exceeds_a_quota(namespace):
    quota = namespace.quota({"limits.cpu": "1"})
    web, note = rejected(namespace, "large")
    assert all(name in note for name in ("2100m", "100m", "ResourceQuota budget"))
    namespace.patch(quota, {"spec": {"hard": {"limits.cpu": "3"}}})
    assert_created(namespace, web)


def test_a_container_above_the_limit_of_the_pod(namespace):
    web, _ = rejected(namespace, "large", resources={"limits": {"cpu": "1"}})
    raised = {"requests": {"cpu": "3"}, "limits": {"cpu": "3"}}
    namespace.patch(web, {"spec": {"template": {"spec": {"resources": raised}}}})
    assert_created(namespace, web)

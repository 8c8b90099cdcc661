"""Which ReplicaSets the webhook asks for. ``test_idle_and_injected.py`` tries the selectors on a cluster."""

import pytest

from podlaw.webhook.replica_sets import replica_set_selectors


def deployment(name, wanted=2, **status):
    return {
        "metadata": {"name": name, "generation": 2},
        "spec": {"replicas": wanted},
        "status": {"observedGeneration": 2, "replicas": wanted, "updatedReplicas": wanted} | status,
    }


def rows(**desired):
    return [{"Name": f"web-{template_hash}", "Desired": count} for template_hash, count in desired.items()]


def test_a_finished_rollout_is_not_read():
    assert replica_set_selectors(rows(a=0, b=2), [deployment("web")]) == ["!pod-template-hash"]


@pytest.mark.parametrize(
    "other",
    [
        deployment("web", observedGeneration=1),
        deployment("web", replicas=3),
        deployment("web", updatedReplicas=1),
        deployment("web", replicas=1, updatedReplicas=1),
        deployment("web", wanted=0),
        deployment("api"),
    ],
)
def test_replicas_that_no_finished_rollout_explains_are_read(other):
    assert replica_set_selectors(rows(a=0, b=2), [other]) == ["!pod-template-hash", "pod-template-hash in (b)"]


def test_an_orphan_of_the_same_name_is_read():
    assert "pod-template-hash in (a,b)" in replica_set_selectors(rows(a=2, b=2, c=0), [deployment("web")])

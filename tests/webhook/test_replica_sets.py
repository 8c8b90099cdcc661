"""Which ReplicaSets the webhook asks for. ``test_idle_and_injected.py`` tries the selectors on a cluster."""

import pytest

from podlaw.webhook.replica_sets import replica_set_selectors


def deployment(name, **status):
    labels = {"app": name, "release": "shop"}
    return {
        "metadata": {"generation": 2},
        "spec": {"replicas": 2, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}}},
        "status": {"observedGeneration": 2, "replicas": 2, "updatedReplicas": 2} | status,
    }


@pytest.mark.parametrize(
    "status",
    [{"observedGeneration": 1}, {"replicas": 3}, {"updatedReplicas": 1}, {"replicas": 1, "updatedReplicas": 1}],
)
def test_an_unfinished_rollout_is_read(status):
    unfinished = deployment("web", **status)
    assert replica_set_selectors([unfinished]) == [""]
    assert replica_set_selectors([deployment("api"), deployment("cart"), unfinished]) == [
        "!pod-template-hash",
        "pod-template-hash,app notin (api,cart)",
    ]

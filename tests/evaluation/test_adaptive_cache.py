"""The response cache of the workers follows the traffic."""

import pytest

from podlaw.evaluation.caching.response_cache import AdaptiveResponseCache, ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb


@pytest.mark.long
def test_a_memory_without_hits_takes_samples_until_requests_repeat(policy, monkeypatch):
    monkeypatch.setattr(AdaptiveResponseCache, "_credit", 0)
    adaptive, plain = AdaptiveResponseCache(1 << 20), ResponseCache(1 << 20)

    def ask(cpu):
        text = "{metadata: {name: a}, spec: {containers: [{name: a, image: a, resources: {limits: {cpu: %d}}}]}}"
        message = pb.EvaluateRequest(pod=pb.KubernetesObject(text=text % cpu))
        assert evaluate(message, policy, cache=adaptive) == evaluate(message, policy, cache=plain)

    for cpu in range(100, 250):
        ask(cpu)
    assert adaptive.counts == (0, 150)
    assert adaptive.size * 50 == plain.size
    for _ in range(130):
        ask(1)
    assert adaptive.counts[0] >= 30

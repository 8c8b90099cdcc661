"""Kubernetes applies LimitRanges in a random order. Every caller is told if that changes an amount."""

import json
import random
from itertools import permutations

import pytest

from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.ignoring import drop_ignored
from tests.builders import container, limit_range, pod
from tests.webhook.asking import changed
from tests.webhook.in_process import View, answered

ORDER = "default-limits/order-of-the-limitranges-decides"
AMOUNTS = {"default": ["500m", "1"], "defaultRequest": ["100m", "400m"], "max": ["1", "2"], "min": ["50m", "100m"]}


def sent(value):
    return {"text": json.dumps(value)}


def request(ranges, resources=None, facets=("decision",), **fields):
    subject = pod(container(**resources or {}))
    return pb.EvaluateRequest(pod=sent(subject), limit_ranges=map(sent, ranges), facets=facets, **fields)


def defaults(name, cpu_request, cpu_limit):
    return limit_range(name, defaultRequest={"cpu": cpu_request}, default={"cpu": cpu_limit})


def names(response):
    return [finding.name for finding in response.verdict.findings]


def random_range(dice, name):
    item = {key: {"cpu": dice.choice(amounts)} for key, amounts in AMOUNTS.items() if dice.random() < 0.5}
    return limit_range(name, **item)


@pytest.mark.parametrize("facets", [(), ("decision",), ("decision", "jsonPatch")], ids=str)
def test_exactly_the_pods_whose_amounts_depend_on_the_order_get_it(policy, facets):
    dice = random.Random(1)  # noqa: S311
    cache, seen = ResponseCache(1 << 20), set()
    for _ in range(40):
        ranges = [random_range(dice, name) for name in dice.choice(["a", "ab", "ab", "abc"])]
        resources = dice.choice([{}, {}, {"requests": {"cpu": "700m"}}, {"limits": {"cpu": "1"}}])
        verdicts = [evaluate(request(order, resources, ["values"]), policy).verdict for order in permutations(ranges)]
        amounts = {frozenset((value.path, value.value) for value in verdict.values) for verdict in verdicts}

        is_warned = ORDER in names(evaluate(request(ranges, resources, facets), policy, None, cache))
        assert is_warned == (len(amounts) > 1), (ranges, resources)
        seen.add(is_warned)
    assert seen == {True, False}


@pytest.mark.parametrize(("other_limit", "side"), [("1", "request"), ("2", "limit")])
def test_its_next_step_ends_it(policy, other_limit, side):
    ranges = defaults("a", "100m", "1"), defaults("b", "400m", other_limit)
    (warning,) = evaluate(request(ranges), policy).verdict.findings
    assert f"the cpu {side} of container app" in warning.summary
    assert warning.summary.endswith("Set it in the container, or make the defaults equal")

    assert names(evaluate(request(ranges, {f"{side}s": {"cpu": "400m"}}), policy)) == []
    assert names(evaluate(request([ranges[0], defaults("b", "100m", "1")]), policy)) == []


def test_it_follows_a_rejection_that_another_order_avoids(policy):
    ranges = defaults("a", "100m", "200m"), defaults("b", "100m", "1")
    response = evaluate(request(ranges, {"requests": {"cpu": "500m"}}), policy)
    assert response.outcome == pb.ADMISSION_REJECTED
    assert names(response) == ["resource-requirements/request-within-limit", ORDER]


def test_a_resize_gets_it_too(policy):
    ranges = defaults("a", "100m", "1"), defaults("b", "100m", "2")
    stored = sent(pod(container(requests={"cpu": "100m"})))
    resize = {"operation": pb.OPERATION_UPDATE, "subresource": "resize", "old_object": stored}
    response = evaluate(request(ranges, {"requests": {"cpu": "200m"}}, **resize), policy)
    assert response.outcome == pb.ADMISSION_ADMITTED
    assert names(response) == [ORDER]
    assert drop_ignored(response.verdict, {"storage/lone-limit"}, is_resize=True).findings
    assert not drop_ignored(response.verdict, {"order/random"}, is_resize=True).findings


@pytest.mark.parametrize(("other_request", "is_warned"), [("400m", True), ("100m", False)])
def test_the_webhook_warns_with_the_next_step_and_admits(policy, other_request, is_warned):
    review = changed("Deployment web", spec__template__spec__containers=[container()])
    answer = answered(policy, review, View(defaults("a", "100m", "1"), defaults("b", other_request, "1")))
    assert not answer.denied
    assert ("Set it in the container" in " ".join(answer.warnings)) == is_warned

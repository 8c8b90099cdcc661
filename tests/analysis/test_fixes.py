"""Fixes: a search over all bounding values finds none where podlaw finds none, and none that keeps a higher limit."""

import json
import random
from collections import Counter
from itertools import islice, product

import pytest

from podlaw.analysis.fixes import find_fix
from podlaw.analysis.fixes import search as fix_search
from podlaw.analysis.orders import try_orders
from podlaw.engine import Request
from podlaw.engine.values.quantity import parse
from tests import builders
from tests.analysis.evaluations import record_evaluations
from tests.places import CASES
from tests.repetition import search_except

AMOUNTS = ("100m", "200m", "500m", "1", "2", "4")
BOUNDS = ("min", "max", "default", "defaultRequest", "maxLimitRequestRatio")
LISTS = ("requests", "limits")
INPUTS = ("pod", "persistentVolumeClaim", "limitRanges")


def pod(containers):
    resources = [{kind: {"cpu": text} for kind, text in zip(LISTS, one, strict=True) if text} for one in containers]
    return builders.pod(*(builders.container(f"c{number}", **one) for number, one in enumerate(resources)))


def limit_ranges(chance):
    """Make one or two LimitRanges with bounds for containers, Pods, or both."""

    def item(kind):
        of_kind = BOUNDS if kind == "Container" else ("min", "max", "maxLimitRequestRatio")
        texts = {name: chance.choice(AMOUNTS[3:] if "Ratio" in name else AMOUNTS) for name in of_kind}
        return {"type": kind, **{name: {"cpu": text} for name, text in texts.items() if chance.random() < 0.4}}

    kinds = (chance.sample(("Container", "Pod"), chance.choice((1, 1, 2))) for _ in range(chance.choice((1, 1, 2))))
    return [builders.limit_range_of(*map(item, one), name=f"l{number}") for number, one in enumerate(kinds)]


def admitted(policy, containers, ranges):
    """Tell whether a Pod is admitted in every order of the LimitRanges."""
    request = Request({"pod": pod(containers), "limitRanges": ranges})
    return all(one.verdict.allowed for one in try_orders(policy, request).outcomes)


def limit_kept(containers, new):
    """Return how much of the first container's limit is left; 0 if it has none."""
    before, after = containers[0][1], new[0][1]
    return min(parse(before).exact, parse(after).exact) if before and after else 0


def amounts_after(fix, request, limit):
    """Return the request and the limit of the only container after a fix."""
    for change in fix.changes:
        if "limits" in change.path:
            limit = change.after
        else:
            request = change.after
    return request, limit


def most_kept(policy, containers, ranges):
    """Return the most that can be kept, by trying all combinations of all amounts; None if none is admitted."""
    items = [item for one in ranges for item in one["spec"]["limits"]]
    bounds = {bound["cpu"] for item in items for name, bound in item.items() if name in BOUNDS[:4]}
    texts = sorted({"", *bounds, *(text for one in containers for text in one)})
    tried = sorted(
        product(product(texts, repeat=2), repeat=len(containers)), key=lambda new: -limit_kept(containers, new)
    )
    return next((limit_kept(containers, one) for one in tried if admitted(policy, one, ranges)), None)


@pytest.mark.parametrize(
    ("containers", "count"),
    [(1, 60), pytest.param(1, 400, marks=pytest.mark.long), pytest.param(2, 5, marks=pytest.mark.long)],
)
@pytest.mark.long
@pytest.mark.slowest
def test_a_search_over_all_bounds_finds_nothing_better(policy, containers, count):
    chance = random.Random(containers)  # noqa: S311 - the same cases each time
    found = Counter()
    while found.total() < count:
        ranges = limit_ranges(chance)
        texts = [(chance.choice(("", *AMOUNTS)), chance.choice(("", *AMOUNTS))) for _ in range(containers)]
        request = Request({"pod": pod(texts), "limitRanges": ranges})
        verdict = policy.evaluate(request)
        if verdict.allowed:
            continue
        fix = find_fix(policy, request, verdict)
        needed = most_kept(policy, texts, ranges)
        found["fixed" if fix.changes else "not fixed"] += 1
        if needed is None:
            continue
        assert fix.changes, (texts, ranges)
        if containers == 1:
            new = [amounts_after(fix, *texts[0])]
            assert admitted(policy, new, ranges), (texts, ranges)
            assert limit_kept(texts, new) >= needed, (texts, ranges)
    assert found.keys() == {"fixed", "not fixed"}


def refused_cases(first, every):
    lines = (line for file in sorted(CASES.glob("admission-*.jsonl")) for line in file.read_text("utf-8").splitlines())
    for line in islice(lines, first, None, every):
        case = json.loads(line)
        created = case["input"].get("operation", "CREATE") == "CREATE"
        if created and not case["expect"].get("admission", {}).get("allowed", True):
            yield case


@pytest.mark.parametrize("part", search_except([(0, 100), (0, 3), (1, 3), (2, 3)], [(0, 100)]), ids=str)
def test_recorded_refusals_have_a_fix_or_a_reason(policy, part):
    fixed = 0
    for case in refused_cases(*part):
        inputs = {name: case["input"][name] for name in INPUTS if name in case["input"]}
        request = Request(inputs, case["kubernetes"])
        fix = find_fix(policy, request, policy.evaluate(request))
        assert bool(fix.changes) != bool(fix.conflict), case["id"]
        for change in fix.changes:
            assert ".resources." in change.path
            assert change.before != change.after
        fixed += bool(fix.changes)
    assert fixed


def test_containers_share_what_their_total_may_be(policy):
    ranges = [builders.limit_range("l", type="Pod", max={"cpu": "2"})]
    request = Request({"pod": pod([("", "3"), ("", "3")]), "limitRanges": ranges})
    fix = find_fix(policy, request, policy.evaluate(request))
    assert [(change.before, change.after) for change in fix.changes] == [("3", "1"), ("3", "1")]


def test_containers_share_a_total_that_cannot_be_divided_evenly(policy):
    ranges = [builders.limit_range("l", type="Pod", max={"cpu": "250m"})]
    request = Request({"pod": pod([("", "3")] * 3), "limitRanges": ranges})
    fix = find_fix(policy, request, policy.evaluate(request))
    assert [change.after for change in fix.changes] == ["83m"] * 3


def test_a_container_that_does_not_fit_its_pod_is_changed(policy):
    """The Pod's own amounts cannot grow, so that of the container must shrink."""
    ranges = [builders.limit_range("l", type="Pod", max={"cpu": "2"})]
    value = pod([("3", "")])
    value["spec"]["resources"] = {"limits": {"cpu": "2"}}
    request = Request({"pod": value, "limitRanges": ranges})
    fix = find_fix(policy, request, policy.evaluate(request))
    assert [(change.path, change.after) for change in fix.changes] == [
        ("spec.containers[0].resources.requests[cpu]", "2")
    ]


def test_what_is_alike_is_changed_alike(policy, monkeypatch):
    """Twenty containers are no reason to try twenty times as much."""
    item = {"type": "Container", "max": {"cpu": "2"}, "min": {"cpu": "1"}}
    ranges = [builders.limit_range_of(item, name="l")]
    request = Request({"pod": pod([("10m", str(3 + number)) for number in range(20)]), "limitRanges": ranges})
    verdict = policy.evaluate(request)
    asked = record_evaluations(policy, monkeypatch)
    assert len(find_fix(policy, request, verdict).changes) == 40
    assert len(asked) < 40


@pytest.mark.long
def test_a_thousand_containers_need_few_evaluations(policy, monkeypatch):
    request = Request({"pod": pod([("2", "1")] * 1000)})
    verdict = policy.evaluate(request)
    asked = record_evaluations(policy, monkeypatch)
    assert len(find_fix(policy, request, verdict).changes) == 1000
    assert len(asked) < 10


def test_the_search_ends_if_every_container_needs_another_change(policy, monkeypatch):
    monkeypatch.setattr(fix_search, "MAX_READ", 400)
    request = Request({"pod": pod([("9", f"{3000 - number}m") for number in range(20)])})
    verdict = policy.evaluate(request)
    asked = record_evaluations(policy, monkeypatch)
    assert not find_fix(policy, request, verdict).changes
    assert len(asked) <= 11


def test_amounts_of_the_object_itself_are_no_contradiction(policy, monkeypatch):
    """Its request and limit can both change, so a search that finds nothing does not prove that nothing helps."""
    monkeypatch.setattr(fix_search, "MAX_EVALUATIONS", 7)
    monkeypatch.setattr(fix_search, "MAX_COMBINATIONS", 0)
    ranges = [builders.limit_range("l", type="Pod", max={"cpu": "2"})]
    value = pod([("3", "")])
    value["spec"]["resources"] = {"limits": {"cpu": "2"}}
    request = Request({"pod": value, "limitRanges": ranges})
    assert len(find_fix(policy, request, policy.evaluate(request)).conflict) == 1


def test_amounts_of_the_pod_and_of_a_container_change_together(policy):
    """No single change brings this Pod nearer to all bounds, so every combination is tried."""
    items = [
        {"type": "Container", "max": {"cpu": "100m"}, "maxLimitRequestRatio": {"cpu": "1"}},
        {"type": "Pod", "min": {"cpu": "200m"}, "maxLimitRequestRatio": {"cpu": "4"}},
    ]
    value = pod([("100m", "2")])
    value["spec"]["resources"] = {"requests": {"cpu": "2"}}
    request = Request({"pod": value, "limitRanges": [builders.limit_range_of(*items, name="l")]})
    assert find_fix(policy, request, policy.evaluate(request)).changes

"""What is commonly explained about LimitRanges, as a gRPC client sees it."""

import json

import pytest

from tests.builders import container, limit_range, pod
from tests.server.statements import evaluate, names, rejections, sent

BOUNDS = limit_range(
    defaultRequest={"cpu": "120m", "memory": "384Mi"},
    default={"cpu": "300m", "memory": "512Mi"},
    min={"cpu": "50m", "memory": "64Mi"},
    max={"cpu": "1500m", "memory": "768Mi"},
    maxLimitRequestRatio={"cpu": "4"},
)
MEMORY = {"memory": "768Mi"}


def cpu(**amounts):
    return {field: {"cpu": amount} for field, amount in amounts.items()}


def merged(verdict, name="app"):
    """Request and limit of cpu, then of memory."""
    values = {(value.resource, value.list): value.value for value in verdict.values if value.subject == name}
    return " ".join(values.get((key, side), "-") for key in ("cpu", "memory") for side in ("requests", "limits"))


@pytest.mark.parametrize(
    ("declared", "amounts", "message"),
    [
        ({}, "120m 300m 384Mi 512Mi", ""),
        ({"limits": {"cpu": "600m", "memory": "700Mi"}}, "600m 600m 700Mi 700Mi", ""),
        (cpu(requests="200m"), "200m 300m 384Mi 512Mi", ""),
        (cpu(requests="100m", limits="400m"), "100m 400m 384Mi 512Mi", ""),
        (cpu(requests="350m"), "350m 300m 384Mi 512Mi", "must be less than or equal to cpu limit of 300m"),
        (cpu(requests="100m", limits="900m"), "100m 900m 384Mi 512Mi", "is 4, but provided ratio is 9.000000"),
        ({"limits": {"memory": "1Gi"}}, "120m 300m 1Gi 1Gi", "usage per Container is 768Mi, but limit is 1Gi"),
        (cpu(limits="40m"), "40m 40m 384Mi 512Mi", "minimum cpu usage per Container is 50m, but request is 40m"),
    ],
)
def test_defaults_fill_gaps_and_bounds_check_the_result(stub, declared, amounts, message):
    verdict = evaluate(stub, pod(container(**declared)), BOUNDS).verdict
    assert merged(verdict) == amounts
    assert verdict.allowed == (not message)
    assert message in rejections(verdict)


def test_init_containers_get_defaults_and_bounds(stub):
    verdict = evaluate(stub, pod(initContainers=[container("setup", **cpu(limits="2"))]), BOUNDS).verdict
    assert merged(verdict, "setup") == "2 2 384Mi 512Mi"
    assert rejections(verdict) == "maximum cpu usage per Container is 1500m, but limit is 2"


@pytest.mark.parametrize(
    ("item", "amounts"),
    [
        pytest.param(cpu(max="3"), "3 3", id="max"),
        pytest.param(cpu(max="3", min="1"), "3 3", id="max and min"),
        pytest.param(cpu(max="3", default="2", min="1"), "2 2", id="max, default and min"),
        pytest.param(cpu(min="1"), "1 -", id="min"),
    ],
)
def test_a_limit_range_gets_defaults_itself(stub, item, amounts):
    assert merged(evaluate(stub, pod(), limit_range(**item)).verdict) == f"{amounts} - -"


def test_a_lone_max_is_reserved_by_each_container_without_a_request(stub):
    subject = pod(container(), container("log"), container("modest", requests={"memory": "64Mi"}))
    verdict = evaluate(stub, subject, limit_range(max=MEMORY)).verdict
    assert verdict.allowed
    assert names(verdict) == ["lone-max/container-reserves-the-max"] * 2
    assert [finding.summary.partition(",")[0] for finding in verdict.findings] == [
        "container app reserves 768Mi of memory",
        "container log reserves 768Mi of memory",
    ]


def test_a_lone_max_is_a_warning_about_the_limit_range_alone(stub):
    (finding,) = evaluate(stub, None, limit_range(max=MEMORY)).verdict.findings
    assert finding.name == "lone-max/max-becomes-the-default-request"
    assert "reserves 768Mi" in finding.summary


@pytest.mark.parametrize("subject", [None, pod()])
def test_a_max_with_a_default_request_is_no_warning(stub, subject):
    assert names(evaluate(stub, subject, limit_range(max=MEMORY, defaultRequest={"memory": "64Mi"})).verdict) == []


@pytest.mark.parametrize(
    ("item", "message"),
    [
        (cpu(min="2", defaultRequest="1"), "min value 2 is greater than default request value 1"),
        (cpu(defaultRequest="2", default="1"), "default request value 2 is greater than default limit value 1"),
        (cpu(default="2", max="1"), "default value 2 is greater than max value 1"),
        (cpu(maxLimitRequestRatio="500m"), "ratio 500m is less than 1"),
        (cpu(min="1", max="2", maxLimitRequestRatio="3"), "ratio 3 is greater than max/min"),
        ({"type": "Pod", **cpu(default="1")}, "may not be specified when `type` is 'Pod'"),
        ({"type": "Pod", **cpu(defaultRequest="1")}, "may not be specified when `type` is 'Pod'"),
        ({"type": "PersistentVolumeClaim"}, "either minimum or maximum storage value is required"),
    ],
)
def test_an_inconsistent_limit_range_is_rejected(stub, item, message):
    assert message in rejections(evaluate(stub, None, limit_range(**item)).verdict)


def test_a_type_appears_once(stub):
    twice = limit_range()
    twice["spec"]["limits"] *= 2
    verdict = evaluate(stub, None, twice).verdict
    assert verdict.allowed is False
    assert verdict.findings[0].type == "FieldValueDuplicate"


@pytest.mark.parametrize(
    ("item", "declared", "message"),
    [
        (cpu(maxLimitRequestRatio="4"), {}, "no request is specified or request is 0"),
        (cpu(maxLimitRequestRatio="4"), cpu(requests="0", limits="1"), "no request is specified or request is 0"),
        (cpu(maxLimitRequestRatio="4"), cpu(requests="1"), "no limit is specified or limit is 0"),
        ({"type": "Pod", **cpu(min="1")}, {}, "No request is specified"),
        ({"type": "Pod", **cpu(max="1")}, {}, "No limit is specified"),
    ],
)
def test_a_bound_needs_its_values(stub, item, declared, message):
    assert message in rejections(evaluate(stub, pod(container(**declared)), limit_range(**item)).verdict)


@pytest.mark.parametrize(
    ("item", "message"),
    [
        (cpu(min="2", max="4"), ""),
        (cpu(max="3"), "maximum cpu usage per Pod is 3, but limit is 4"),
        (cpu(min="3"), "minimum cpu usage per Pod is 3, but request is 2"),
        (cpu(maxLimitRequestRatio="1"), "cpu max limit to request ratio per Pod is 1, but provided ratio is 2.000000"),
    ],
)
def test_a_pod_item_checks_totals(stub, item, message):
    subject = pod(*(container(name, **cpu(requests="1", limits="2")) for name in ("app", "log")))
    assert rejections(evaluate(stub, subject, limit_range(type="Pod", **item)).verdict) == message


@pytest.mark.parametrize(
    ("requests", "code"),
    [
        pytest.param({"storage": "2Gi"}, 0, id="within the max"),
        pytest.param({"storage": "3Gi"}, 403, id="above it"),
        pytest.param({}, 422, id="no request"),
    ],
)
def test_a_claim_item_checks_the_request_and_adds_none(stub, requests, code):
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": requests, "limits": {"storage": "9Gi"}}}
    claim = sent({"kind": "PersistentVolumeClaim", "metadata": {"name": "data"}, "spec": spec})
    sizes = limit_range(type="PersistentVolumeClaim", max={"storage": "2Gi"}, defaultRequest={"storage": "1Gi"})
    verdict = evaluate(stub, None, sizes, persistent_volume_claim=claim).verdict
    assert verdict.code == code
    assert json.loads(verdict.json_patch) == []


@pytest.mark.parametrize(("limit", "allowed"), [("1", False), ("2", True), ("4", False)])
def test_the_bounds_of_all_limit_ranges_apply(stub, limit, allowed):
    ranges = limit_range("low", **cpu(max="3")), limit_range("high", **cpu(min="2"))
    assert evaluate(stub, pod(container(**cpu(limits=limit))), *ranges).verdict.allowed is allowed


@pytest.mark.parametrize("defaults", ["12", "21"])
def test_the_first_default_wins(stub, defaults):
    verdict = evaluate(stub, pod(), *(limit_range(f"cpu-{n}", **cpu(default=n)) for n in defaults)).verdict
    assert merged(verdict) == f"{defaults[0]} {defaults[0]} - -"
    assert names(verdict) == ["default-limits/order-of-the-limitranges-decides"]

"""Fixes do the least harm, say what they risk, hold for all replicas and keep the author's units."""

import shutil

import pytest

from podlaw.analysis.fixes import find_fix
from podlaw.engine import Policy
from podlaw.messages.responses.fix_notes import add_notes
from podlaw.v1 import policy_pb2 as pb
from tests.analysis.evaluations import record_evaluations
from tests.analysis.fix_cases import RATIO, changes, fix_for, request_for
from tests.places import RULES


@pytest.mark.parametrize(
    ("resource", "containers", "bounds", "expected"),
    [
        pytest.param("memory", [("250M", "16G")], {RATIO: "2"}, "requests 8G", id="ratio in decimal units"),
        pytest.param("memory", [("128Mi", "512Mi")], {RATIO: "2"}, "requests 256Mi", id="ratio in binary units"),
        pytest.param("memory", [("128Mi", "1Gi")], {RATIO: "3"}, "requests 342Mi", id="rounded up"),
        pytest.param("memory", [("0.5Gi", "1.5Gi")], {RATIO: "2"}, "requests 0.75Gi", id="fraction"),
        pytest.param("memory", [("2Gi", "1Gi")], {}, "limits 2Gi", id="request above the limit"),
        pytest.param("memory", [("2Gi", "")], {"default": "1Gi"}, "limits 2Gi", id="request above the default"),
        pytest.param("memory", [("", "32Mi")], {"min": "67108864"}, "limits 64Mi", id="min in bytes"),
        pytest.param(
            "memory", [("1Gi", "1288490188800m")], {RATIO: "1"}, "limits 1229Mi, requests 1229Mi", id="exported limit"
        ),
        pytest.param("memory", [("0", "")], {"min": "64Mi"}, "requests 64Mi", id="request of 0"),
        pytest.param("memory", [("33554432", "")], {"min": "64Mi"}, "requests 67108864", id="request in bytes"),
        pytest.param(
            "memory",
            [("1Mi", "1Gi"), ("1Mi", "8Gi")],
            {RATIO: "2"},
            "requests 4Gi, requests 512Mi",
            id="two containers",
        ),
        pytest.param(
            "memory",
            [("1Gi", "8Gi"), ("1Gi", "1Gi")],
            {"type": "Pod", RATIO: "3"},
            "requests 2Gi",
            id="ratio of the Pod",
        ),
        pytest.param("cpu", [("100m", "900m")], {RATIO: "4"}, "requests 225m", id="cpu ratio"),
        pytest.param("cpu", [("0.1", "0.9")], {RATIO: "3"}, "requests 0.3", id="cpu as a fraction"),
        pytest.param("memory", [("", "4GB")], {"default": "512Mi"}, "limits 4G", id="GB"),
        pytest.param("memory", [("512 MiB", "4gi")], {}, "limits 4Gi, requests 512Mi", id="MiB and gi"),
        pytest.param("memory", [("1G", "4GB")], {RATIO: "2"}, "limits 4G, requests 2G", id="GB and a ratio"),
        pytest.param("memory", [("", "512m")], {"min": "64Mi"}, "limits 512Mi", id="m for memory"),
        pytest.param("cpu", [("", "1,5")], {"default": "200m"}, "limits 1.5", id="decimal comma"),
        pytest.param("cpu", [("500Mi", "1")], {}, "requests 500m", id="Mi for cpu"),
        pytest.param("cpu", [("", "${CPU}")], {"default": "200m"}, "", id="variable"),
        pytest.param("memory", [("", "1,500Gi")], {"default": "512Mi"}, "", id="ambiguous comma"),
    ],
)
def test_nothing_is_cut_without_need(policy, resource, containers, bounds, expected):
    fix = fix_for(policy, resource, containers, bounds)
    assert changes(fix) == expected
    assert fix.alternative.texts == ()
    assert [risk for risk in fix.risks if " grows from " not in risk] == []


def test_a_cut_is_no_deeper_than_needed_and_names_its_risk_and_an_alternative(policy):
    fix = fix_for(policy, "memory", [("250M", "32G")], {"max": "16G", RATIO: "2"})
    assert changes(fix) == "limits 16G, requests 8G"
    assert fix.risks == (
        "the memory limit falls from 32G to 16G: a container that needs more is killed (OOMKilled)",
        *fix.alternative.risks,
    )
    assert fix.alternative.risks == ("the memory request grows from 250M to 8G: that much is reserved, used or not",)
    assert fix.alternative.texts == (
        "raise max.memory in LimitRange l0 to 32G",
        f"raise {RATIO}.memory in LimitRange l0 to 4",
        "set default.memory in LimitRange l0 to 16G so that it does not follow max",
        "set requests.memory to 8G",
    )


@pytest.mark.parametrize(
    ("containers", "rest"),
    [
        pytest.param([("1G", "4G")], (), id="nothing else"),
        pytest.param([("1G", "4GB")], ("set limits.memory to 4G",), id="limit is no quantity"),
        pytest.param([("4G", "1G")], ("set limits.memory to 4G",), id="request above the limit"),
        pytest.param([("1M", "4G")], ("set requests.memory to 100M",), id="request too small"),
        pytest.param(
            [("1G", "4G"), ("1M", "1G")],
            ("set requests.memory of c1 to 100M",),
            id="request of another container too small",
        ),
    ],
)
def test_the_way_around_a_cut_solves_the_other_rejections_too(policy, containers, rest):
    fix = fix_for(policy, "memory", containers, {"min": "100M", "default": "1G", "max": "2G"})
    assert fix.alternative.texts == ("raise max.memory in LimitRange l0 to 4G", *rest)


def test_a_pod_is_not_shrunk_to_what_a_quota_has_left(policy):
    fix = fix_for(policy, "memory", [("", "3Gi")], quota={"limits.memory": "2Gi"}, replicas=3)
    assert (fix.changes, fix.quota_needs) == ((), ("raise limits.memory of ResourceQuota q to 9Gi",))


@pytest.mark.parametrize(
    ("bounds", "quota"), [pytest.param({RATIO: "2"}, None, id="ratio"), pytest.param({}, {"memory": "8Gi"}, id="quota")]
)
def test_neither_a_ratio_nor_a_quota_becomes_an_amount(policy, bounds, quota):
    assert not fix_for(policy, "memory", [("", "")], bounds, quota=quota).changes


@pytest.mark.parametrize(
    ("limit", "replicas", "expected", "needs"),
    [
        ("3Gi", 2, "requests 1536Mi", ()),
        ("3Gi", 3, "limits 2Gi", ()),
        ("32Gi", 3, "requests 16Gi", ("raise requests.memory of ResourceQuota q to 48Gi",)),
    ],
)
def test_a_fix_holds_for_all_replicas(policy, limit, replicas, expected, needs):
    fix = fix_for(policy, "memory", [("1Gi", limit)], {RATIO: "2"}, quota={"requests.memory": "3Gi"}, replicas=replicas)
    assert changes(fix) == expected
    assert fix.quota_needs == needs
    instead = ("set requests.memory to 1536Mi", "raise requests.memory of ResourceQuota q to 4608Mi")
    assert fix.alternative.texts + fix.alternative.quota_needs == (instead if "limits" in expected else ())


@pytest.mark.parametrize("count", [2, 5, 12])
def test_no_evaluation_repeats_and_not_every_order_is_tried(policy, monkeypatch, count):
    """The second container takes a default, and that of the last LimitRange is too small for it."""
    ranges = [{"default": str(count - number)} for number in range(count)]
    request = request_for("cpu", [("2", "1"), ("1500m", "")], *ranges)
    verdict = policy.evaluate(request)
    requests = record_evaluations(policy, monkeypatch)
    fix = find_fix(policy, request, verdict)
    asked = [repr(evaluated) for evaluated in (request, *requests)]
    assert [change.path for change in fix.changes] == [f"spec.containers[{at}].resources.limits[cpu]" for at in (0, 1)]
    assert len(set(asked)) == len(asked)
    assert len(asked) <= 5 * count + 5


@pytest.mark.long
def test_the_preferences_are_rules(tmp_path):
    folder = shutil.copytree(RULES, tmp_path / "rules")
    harm = folder / "fixes" / "fix-harm.yaml"
    harm.write_text(harm.read_text().replace("{harm: 0}", "{harm: 9}"))
    assert changes(fix_for(Policy.load(folder), "memory", [("1Gi", "8Gi")], {RATIO: "2"})) == "limits 2Gi"


@pytest.mark.parametrize("zero", ["0", "0.0", "0m"])
def test_a_request_of_zero_does_not_choose_the_unit_of_a_limit(policy, zero):
    fix = fix_for(policy, "memory", [(zero, ""), (zero, "")], {"type": "Pod", "max": "2Gi"}, {"default": "2Gi"})
    assert changes(fix) == "limits 1Gi, limits 1Gi"


@pytest.mark.parametrize(
    ("resource", "limit", "maximum", "expected"),
    [
        ("memory", "1288490188800m", "1Gi", "limits 1Gi"),
        ("memory", "1288490188800m", "1G", "limits 1G"),
        ("ephemeral-storage", "1288490188800m", "512Mi", "limits 512Mi"),
        ("cpu", "2500m", "2", "limits 2000m"),
    ],
)
def test_only_cpu_is_written_in_thousandths(policy, resource, limit, maximum, expected):
    assert changes(fix_for(policy, resource, [("", limit)], {"max": maximum})) == expected


def test_an_alternative_step_has_no_thousandths_of_a_byte(policy):
    finding = pb.Finding()
    add_notes(finding, fix_for(policy, "memory", [("", "2Gi")], {"max": "1288490188800m"}))
    assert [step.after for step in finding.alternative_steps] == ["2Gi", "1229Mi"]

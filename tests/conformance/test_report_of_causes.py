"""After a failure, the report of ``cases replay`` shows different inputs, and which feature fails."""

import json

import pytest

from podlaw.conformance.case_files.format import TAGS
from podlaw.conformance.case_files.tags import FEATURES
from podlaw.conformance.comparison import differences
from tests import builders
from tests.versions import MINORS

SIDECAR = {"initContainers": [builders.container("log") | {"restartPolicy": "Always"}]}
INIT = {"initContainers": [builders.container("setup")]}
OVERHEAD = {"overhead": {"cpu": "1"}}
PREFIX = "LimitRanger plugin set: "


def case(name, *, fails=False, minor="1.35", **spec):
    """Return a case that podlaw passes, or one that expects a wrong class."""
    given = {"pod": builders.pod(**spec), "stored": True}
    return {"id": name, "kubernetes": minor, "input": given, "expect": {"qosClass": "None" if fails else "BestEffort"}}


@pytest.fixture
def replay(podlaw, tmp_path):
    def run(cases, *options):
        (tmp_path / "cases.jsonl").write_text("\n".join(map(json.dumps, cases)))
        return podlaw("cases", "replay", tmp_path / "cases.jsonl", *options).out

    return run


def features(out):
    return [" ".join(line.split()) for line in out.partition("\n\nBy the ")[2].partition("\n\n")[0].splitlines()]


def test_cases_with_one_feature_are_counted_with_their_shortest_failure(replay):
    cases = [
        case("plain"),
        case("init", **INIT),
        case("long", fails=True, hostname="a-long-name", **SIDECAR),
        case("a short one", fails=True, **SIDECAR),
        case("right", hostname="a", **SIDECAR),
        case("three", fails=True, priority=2_000_000_000, **INIT, **OVERHEAD),
        case("two", fails=True, hostname="a-long-name-that-makes-it-longer", **INIT, **OVERHEAD),
    ]
    out = replay(cases)
    assert features(out) == [
        "features that a case uses:",
        "no feature 1 pass 0 fail",
        "only init-containers 1 pass 0 fail",
        "only sidecars 1 pass 2 fail",
        "shortest: '--id=a short one'",
        "several features 0 pass 2 fail",
        "shortest: --id=two",
        "it uses: init-containers, overhead",
    ]
    assert out.endswith("\n3 passed, 4 failed\n")


def test_a_feature_that_all_cases_use_does_not_hide_the_others(replay):
    assert features(replay([case("alone", **OVERHEAD), case("both", fails=True, **OVERHEAD, **INIT)])) == [
        "features that a case uses besides overhead:",
        "no feature 1 pass 0 fail",
        "only init-containers 0 pass 1 fail",
        "shortest: --id=both",
    ]


def test_features_are_not_counted_without_a_failure_or_for_one_case(replay, tmp_path):
    cases = [case("plain"), case("sidecar", fails=True, **SIDECAR), case("init", **INIT)]
    (tmp_path / "known").write_text("sidecar")
    assert features(replay(cases))
    assert features(replay(cases, "--exclude-tags", "sidecars")) == []
    assert features(replay(cases, "--expected-failures", tmp_path / "known")) == []
    assert features(replay(cases, "--id", "sidecar")) == []


def test_every_tag_about_the_input_is_a_feature():
    about_answers = {tag for tag, meaning in TAGS.items() if meaning.startswith("Checks ")} | {"whole-call"}
    assert TAGS.keys() - about_answers - {"may-be-unchecked", "real-kubelet", "statements"} == FEATURES


@pytest.mark.long
def test_the_failures_shown_have_different_inputs(replay):
    cases = [case(f"{name}@{minor}", fails=True, minor=minor, hostname=name) for name in "abc" for minor in MINORS[:3]]
    out = replay(cases, "--show", "2")
    assert [line.split()[0] for line in out.splitlines() if line.endswith(" differs")] == ["a@1.33", "b@1.33"]
    assert "  the same for 1.34: a@1.34\n  the same for 1.35: a@1.35\n" in out
    assert "\nand 3 more cases (--show N shows more)\n" in out
    assert "--show N" not in replay(cases, "--show", "3")


@pytest.mark.parametrize("facet", ["admission", "limitRangerInject"])
@pytest.mark.parametrize("answered", ["", f"{PREFIX}cpu limit for container a", f"{PREFIX}cpu request for container a"])
def test_an_annotation_differs_as_its_text(facet, answered):
    recorded = {"resources": {}, "annotation": f"{PREFIX}memory, cpu request for container a"}
    (found,) = differences(facet, recorded, recorded | {"annotation": answered}, {})
    assert found.place == f"{facet}.annotation"
    assert (json.loads(found.recorded), json.loads(found.answered)) == (recorded["annotation"], answered)


def test_a_long_annotation_is_printed_whole(replay):
    annotation = PREFIX + "; ".join(f"cpu request for container app-{number}" for number in range(20))
    admission = {"allowed": True, "stage": "", "errors": [], "annotation": annotation}
    failing = {"id": "one", "kubernetes": "1.35", "input": {"pod": builders.pod()}, "expect": {"admission": admission}}
    assert f'  admission.annotation: recorded "{annotation}", answered ""\n' in replay([failing])


def test_a_case_that_shares_its_input_with_another_is_named(replay):
    given = {"kubernetes": "1.35", "input": {"pod": builders.pod()}}
    rejected = {"id": "verdict", "expect": {"admission": {"allowed": False}}} | given
    guaranteed = {"id": "class", "expect": {"qosClass": "Guaranteed"}} | given
    out = replay([rejected, guaranteed, guaranteed | {"id": "twin"}])
    assert ": admission differs\n" in out.partition("\nverdict  [")[2]
    assert (
        '  qosClass: recorded "Guaranteed", answered "BestEffort"\n  the same for 1.35: twin\n'
        in out.partition("\nclass  [")[2]
    )

"""``cases replay`` compares less if asked: parts of facets, and amounts by value."""

import json
import shlex
import sys
from decimal import Decimal

import pytest

from podlaw.conformance.case_files.format import Case
from podlaw.conformance.comparison import differences
from podlaw.conformance.replaying import compare_answers, loosen
from tests import builders

ANSWERING = (
    "import json, sys; answer = {'expect': json.loads(sys.argv[1])}; "
    "[print(json.dumps(answer | {'id': json.loads(line)['id']}), flush=True) for line in sys.stdin]"
)


def resources(name="app", **lists):
    return {"containers": {name: {"requests": {}, "limits": {}} | lists}, "initContainers": {}, "pod": {}}


CLAIM = {"allowed": False, "stage": "limitRanger", "errors": ["too large", "too large"]}
REJECTED = CLAIM | {"resources": resources(requests={"memory": "1Gi"}), "annotation": ""}
TOTAL = {"cpu": "1", "memory": "1Gi", "nvidia.com/gpu": "1"}
RECORDED = {"admission": REJECTED, "podRequests": TOTAL, "steps": [{"met": ["a"], "observed": ["a"]}]}


@pytest.fixture
def replay(podlaw, tmp_path):
    """Replay one case for each recorded answer, against a program that always gives the same answer."""

    def run(answer, *options, recorded=(RECORDED,)):
        cases = [
            {"id": f"case-{number}", "kubernetes": "1.35", "input": {"pod": builders.pod()}, "expect": expect}
            for number, expect in enumerate(recorded)
        ]
        (tmp_path / "cases.jsonl").write_text("\n".join(map(json.dumps, cases)))
        program = shlex.join([sys.executable, "-S", "-c", ANSWERING, json.dumps(answer)])
        return podlaw("cases", "replay", tmp_path / "cases.jsonl", "--program", program, *options)

    return run


def places(parts, answers, recorded=RECORDED):
    case = Case("one", "1.35", {}, recorded, "", 0)
    target = loosen(lambda case, facets: compare_answers(case, facets, answers), parts.split(","), by_value=False)
    return [one.place for found in target(case, sorted(answers)).differing.values() for one in found]


@pytest.mark.parametrize(
    ("parts", "answers", "differing"),
    [
        ("admission.allowed", {"admission": {"allowed": False}}, []),
        ("admission.allowed", {"admission": {"allowed": False, "errors": 7, "annotation": None}}, []),
        ("admission.allowed", {"admission": {"allowed": True}}, ["admission.allowed"]),
        ("admission.allowed", {"admission": {"stage": "limitRanger"}}, ["admission.allowed"]),
        ("admission.allowed", {"admission": False}, ["admission"]),
        ("admission.allowed,admission.stage", {"admission": {"allowed": False}}, ["admission.stage"]),
        ("admission.allowed,admission", {"admission": REJECTED | {"stage": ""}}, ["admission.stage"]),
        ("admission.errors", {"admission": {"errors": ["too large"]}}, ["admission.errors"]),
        ("admission.errors", {"admission": {"errors": ["too large"], "distinctErrors": True}}, []),
        ("admission.resources.pod", {"admission": {"resources": {"pod": {}}}}, []),
        ("admission.resources.pod", {"admission": {}}, ["admission.resources.pod"]),
        ("admission.resources.pod", {"admission": {"resources": None}}, ["admission.resources"]),
        ("podRequests.cpu", {"podRequests": {"cpu": "1", "cpus": "7"}}, []),
        ("podRequests.cpu", {"podRequests": {"cpu": "1000m"}}, ["podRequests.cpu"]),
        ("podRequests.pids", {"podRequests": {"pids": "1"}}, ["podRequests.pids"]),
        ("podRequests.nvidia.com/gpu", {"podRequests": {"nvidia.com/gpu": "1"}}, []),
        ("podRequests.nvidia.com/gpu", {"podRequests": {}}, ["podRequests.nvidia.com/gpu"]),
        ("steps.met", {"steps": [{"met": ["a"]}]}, []),
        ("steps.met", {"steps": [{"met": []}]}, ["steps[0].met"]),
        ("steps.met", {"steps": []}, ["steps"]),
    ],
)
def test_only_the_named_parts_are_compared(parts, answers, differing):
    assert places(parts, answers) == differing


def test_a_program_passes_the_part_that_it_has(replay):
    answer = {"admission": {"allowed": False}}
    assert replay(answer, "--facets", "admission.allowed").status == 0
    assert replay(answer, "--facets", "admission").status == 1


def test_a_case_that_does_not_record_the_part_is_left_out(replay):
    recorded = {"admission": REJECTED}, {"admission": CLAIM}
    ran = replay({"admission": REJECTED}, "--facets", "admission.resources", recorded=recorded)
    assert "cases: 1 of 2 ran\n" in ran.out
    assert ran.out.endswith("\n1 passed, 0 failed\n")


def test_an_amount_that_must_be_absent_is_compared(replay):
    recorded = {"onNode": {"requests": {"cpu": "1"}}}, {"onNode": {"requests": {}}}, {"onNode": {"admitted": False}}
    ran = replay(recorded[0], "--facets", "onNode.requests.cpu", recorded=recorded)
    assert ran.out.endswith("\n1 passed, 1 failed\n")


def test_a_part_that_the_target_cannot_show_does_not_pass():
    def dry_run(_, facets):
        return compare_answers(Case("one", "1.35", {}, {"admission": CLAIM}, "", 0), facets, {"admission": CLAIM})

    case = Case("one", "1.35", {}, RECORDED, "", 0)
    assert loosen(dry_run, ["admission.resources"], by_value=False)(case, ["admission"]).skipped
    assert not loosen(dry_run, ["admission.allowed"], by_value=False)(case, ["admission"]).skipped


@pytest.mark.parametrize(
    ("parts", "message"),
    [
        ("admission.stage,admission.alowed", "no case has the part admission.alowed; did you mean admission.allowed?"),
        ("podRequests.cpus", "no case has the part podRequests.cpus; did you mean podRequests.cpu?"),
        ("podRequests.nvidia", "no case has the part podRequests.nvidia;"),
        ("admission.", "no case has the part admission.;"),
        ("qosClass.name", "no case has the part qosClass.name\n"),
        ("admision.allowed", "no facet is called admision;"),
    ],
)
@pytest.mark.parametrize("options", [(), ("--id", "case-0")])
def test_a_part_that_no_case_has_is_an_error(replay, parts, message, options):
    ran = replay({}, "--facets", parts, *options)
    assert (ran.status, ran.out) == (2, "")
    assert message in ran.err


def test_a_failure_can_be_repeated_if_only_another_file_has_the_part(podlaw, tmp_path):
    for name, total in {"plain": {"cpu": "1"}, "device": TOTAL}.items():
        case = {"id": name, "kubernetes": "1.35", "input": {"pod": builders.pod()}, "expect": {"podRequests": total}}
        (tmp_path / f"{name}.jsonl").write_text(json.dumps(case))
    program = shlex.join([sys.executable, "-S", "-c", ANSWERING, json.dumps({"podRequests": TOTAL})])
    ran = podlaw("cases", "replay", tmp_path, "--program", program, "--facets", "podRequests.nvidia.com/gpu")

    again = podlaw(*shlex.split(ran.out.partition("again: podlaw ")[2].partition("\n")[0]))
    assert 'podRequests.nvidia.com/gpu: recorded (absent), answered "1"' in again.out
    assert again.out.endswith("\n0 passed, 1 failed\n")


def admission(name="app", **lists):
    return {"resources": resources(name, **lists)}


@pytest.mark.parametrize(
    ("facet", "recorded", "answered"),
    [
        ("podRequests", {"memory": "1Gi"}, {"memory": "1024Mi"}),
        ("podRequests", {"memory": "1Gi"}, {"memory": 1073741824}),
        ("podRequests", {"cpu": "300m"}, {"cpu": 0.3}),
        ("podRequests", {"cpu": "1m"}, {"cpu": Decimal("1e-3")}),
        ("podRequests", {"cpu": "0"}, {}),
        ("podRequests", {}, {"cpu": 0, "memory": "0Mi"}),
        ("podLimits", {"cpu": "2"}, {"cpu": "2000m"}),
        ("limitRangerPodRequests", {"cpu": "2"}, {"cpu": 2}),
        ("emptyDirMemorySize", {"shm": "1Ki", "disk": ""}, {"shm": 1024, "disk": ""}),
        ("admission", admission(limits={"cpu": "500m"}), admission(limits={"cpu": "0.5"})),
        ("admission", admission("limits", requests={"cpu": "1"}), admission("limits", requests={"cpu": 1})),
        ("onNode", {"requests": {"cpu": "0"}, "storageBudget": "1k"}, {"requests": {}, "storageBudget": 1000}),
        ("onNode", {"containers": {"a": {"limits": {"cpu": "1"}}}}, {"containers": {"a": {"limits": {"cpu": 1}}}}),
        ("thresholds", [{"value": {"quantity": "1Ki"}}], [{"value": {"quantity": "1024"}}]),
    ],
)
def test_the_spelling_matters_unless_amounts_are_compared_by_value(facet, recorded, answered):
    assert differences(facet, recorded, answered, {}, by_value=True) == []
    assert differences(facet, recorded, answered, {})


@pytest.mark.parametrize(
    ("facet", "recorded", "answered"),
    [
        ("podRequests", {"memory": "1Gi"}, {"memory": "1G"}),
        ("podRequests", {"memory": "1Ti"}, {"memory": float(2**40 + 1)}),
        ("podRequests", {"cpu": "300m"}, {"cpu": 0.1 + 0.2}),
        ("podRequests", {"cpu": "300m"}, {"cpu": 300}),
        ("podRequests", {"cpu": "1"}, {"cpu": True}),
        ("podRequests", {"cpu": "1"}, {"cpu": "one"}),
        ("podRequests", {"cpu": "1"}, {"cpu": Decimal("1e999999")}),
        ("podRequests", {"cpu": "1"}, {"cpu": 0}),
        ("podRequests", {"cpu": "1m"}, {}),
        ("podRequests", {"cpu": "0"}, {"cpu": "1m"}),
        ("podRequests", {}, {"cpu": "1m"}),
        ("podRequests", {}, {"cpu": None}),
        ("podRequests", {}, []),
        ("podLimits", {"cpu": "0"}, {}),
        ("admission", admission(requests={"cpu": "0"}), admission()),
        ("onNode", {"storageBudget": ""}, {"storageBudget": 0}),
        ("onNode", {"cgroup": {"memory.max": "1024"}}, {"cgroup": {"memory.max": "1Ki"}}),
        ("oomScoreAdj", {"limits": 1000}, {"limits": "1k"}),
        ("evicted", "1000", "1k"),
    ],
)
def test_other_values_differ_by_value_too(facet, recorded, answered):
    assert differences(facet, recorded, answered, {}, by_value=True)


def test_the_command_of_a_failure_compares_in_the_same_way(replay, podlaw):
    answer = {"podRequests": {"cpu": 1.5, "memory": 2**30}}
    ran = replay(answer, "--by-value", "--facets", "podRequests.cpu,podRequests.memory")
    assert "selection: --facets podRequests.cpu,podRequests.memory --by-value\n" in ran.out
    command = ran.out.partition("again: podlaw ")[2].partition("\n")[0]
    for out in (ran.out, podlaw(*shlex.split(command)).out):
        assert [line for line in out.splitlines() if ": recorded " in line] == [
            '  podRequests.cpu: recorded "1", answered 1.5'
        ]

"""Exit status 0 means that every case was answered, and answered as recorded, whatever the case and the target."""

import gzip
import json
import shlex
import sys
from compression import zstd
from xml.etree import ElementTree

import pytest

from podlaw.api import load_rules
from podlaw.authoring.testing.policy_tests import run_tests
from podlaw.testing import Server, read_cases, replay
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, pod
from tests.conformance.logged_calls import exchange, text, write_log
from tests.conformance.mock_servers import Honest, listening
from tests.places import ROOT
from tests.rule_folders import house, write

NEEDS_NAMESPACE = {
    "name": "team label in production",
    "when": 'namespace.labels["env"] != "dev" and pod.labels["team"] is absent',
    "deny": "no team",
    "examples": [{"given": {"container": {}, "namespace": {}}, "denies": ["no team"]}],
}
MEMORY_CAP = {
    "name": "memory cap",
    "for each": {"container": "pod.containers"},
    "when": '(container.limits["memory"] otherwise 0) > 700Mi',
    "deny": "too much",
    "examples": [{"given": {"container": {"limits": {"memory": "1Gi"}}}, "denies": ["too much"]}],
}
ADMITTED = {"admission": {"allowed": True, "stage": "", "errors": []}}
DEFAULTED = "statement/limit-range/nothing-declared-gets-both-defaults"
DEPENDS_ON_ORDER = "admission/gen-0054"
GAP = '{"time": "2020-12-24T18:00:01Z", "level": "warning", "event": "gap", "count": 5, "total": 5, "serverId": "a"}\n'
CUT = '{"id":"2020-12-24T18:00:07.0'


@pytest.fixture(scope="module")
def undecided(tmp_path_factory):
    """Rules that cannot check a Pod without its Namespace."""
    return house(tmp_path_factory.mktemp("undecided"), NEEDS_NAMESPACE)


def write_case(folder, expect, subject=None):
    case = {"id": "web", "kubernetes": "1.35", "input": {"pod": subject or pod(container())}, "expect": expect}
    return write(folder, {"cases.jsonl": json.dumps(case) + "\n"}) / "cases.jsonl"


@pytest.fixture
def log(policy, tmp_path):
    write_log(tmp_path / "log.jsonl", policy, [exchange(policy, pb.EvaluateRequest(pod=text(pod(container()))))])
    return tmp_path / "log.jsonl"


@pytest.mark.parametrize(
    "expect",
    [ADMITTED, {"admission": {"allowed": True}}, ADMITTED | {"outcome": "admitted"}, {"qosClass": "BestEffort"}],
)
def test_not_checked_fails_unless_the_case_records_it(podlaw, tmp_path, undecided, expect):
    file = write_case(tmp_path, expect)
    assert podlaw("cases", "replay", file).status == 0

    ran = podlaw("cases", "replay", file, "--rules", undecided)
    assert ran.status == 1
    assert ran.out.endswith("0 passed, 1 failed; 1 not checked\n")
    assert "not checked" in replay(read_cases(file)[0], undecided)[0]


def test_a_recorded_not_checked_passes_and_is_counted(podlaw, tmp_path, undecided):
    file = write_case(tmp_path, ADMITTED | {"outcome": "not checked"})
    ran = podlaw("cases", "replay", file, "--rules", undecided)
    assert (ran.status, ran.out.splitlines()[-1]) == (0, "1 passed, 0 failed; 1 not checked")
    assert podlaw("cases", "replay", file).status == 1


@pytest.mark.parametrize(("facets", "status"), [("admission.allowed", 1), ("admission", 1), ("qosClass", 0)])
def test_the_outcome_counts_if_the_decision_is_selected(podlaw, tmp_path, undecided, facets, status):
    file = write_case(tmp_path, ADMITTED | {"qosClass": "BestEffort"})
    assert podlaw("cases", "replay", file, "--rules", undecided, "--facets", facets).status == status


def test_rules_that_check_no_pod_fail_a_shipped_case(podlaw, undecided):
    assert podlaw("cases", "replay", "shipped/statements.jsonl", "--id", DEFAULTED, "--rules", undecided).status == 1


@pytest.mark.long
def test_a_program_that_says_not_checked_fails(podlaw, tmp_path, undecided):
    program = shlex.join([sys.executable, "-m", "podlaw", "cases", "answer", "--rules", str(undecided)])
    ran = podlaw("cases", "replay", write_case(tmp_path, ADMITTED), "--program", program, "--timeout", "300")
    assert (ran.status, ran.out.splitlines()[-1]) == (1, "0 passed, 1 failed; 1 not checked")


class NeverAdmits(Honest):
    def ask(self, request):
        response = super().ask(request)
        response.outcome, response.reason, response.verdict.allowed = pb.ADMISSION_NOT_CHECKED, "not yet", False
        return response


class WithoutOutcome(Honest):
    def ask(self, request):
        response = super().ask(request)
        response.ClearField("outcome")
        return response


@pytest.mark.parametrize(("server", "status"), [(Honest, 0), (NeverAdmits, 1), (WithoutOutcome, 1)])
def test_a_server_must_admit_what_a_case_allows(podlaw, policy, tmp_path, server, status):
    file = write_case(tmp_path, ADMITTED)
    with listening(server(policy)) as address:
        assert podlaw("cases", "replay", file, "--server", address).status == status
        assert bool(replay(read_cases(file)[0], Server(address))) == bool(status)


class Silent(Honest):
    def ask(self, _):
        return pb.EvaluateResponse()


@pytest.mark.parametrize(("server", "status"), [(Honest, 0), (Silent, 1)])
@pytest.mark.parametrize(
    ("given", "expect"),
    [
        ({"pod": pod(container(requests={"cpu": "2"}, limits={"cpu": "1"}))}, {"admission": {"allowed": False}}),
        ({"limitRanges": [{"metadata": {"name": "none"}, "spec": {"limits": []}}]}, {"limitRangeValidation": [[]]}),
    ],
)
def test_an_empty_response_answers_no_case(podlaw, policy, tmp_path, given, expect, server, status):  # noqa: PLR0913, PLR0917 - fixtures
    write(tmp_path, {"cases.jsonl": json.dumps({"id": "one", "kubernetes": "1.35", "input": given, "expect": expect})})
    with listening(server(policy)) as address:
        assert podlaw("cases", "replay", tmp_path / "cases.jsonl", "--server", address).status == status


class AdmitsWithObject(Honest):
    def ask(self, request):
        if request.facets == ["decision", "object"]:
            return pb.EvaluateResponse(outcome=pb.ADMISSION_ADMITTED, verdict={"allowed": True, "pod": request.pod})
        return super().ask(request)


@pytest.mark.parametrize(("server", "status"), [(Honest, 0), (AdmitsWithObject, 1)])
def test_a_server_must_reject_under_every_facet(podlaw, policy, tmp_path, server, status):
    amounts = {"requests": {"cpu": "2"}, "limits": {"cpu": "1"}}
    resources = {"containers": {"app": amounts}, "initContainers": {}, "pod": {}}
    subject = pod({"name": "app", "image": "nginx", "resources": amounts})
    file = write_case(tmp_path, {"admission": {"allowed": False, "resources": resources}}, subject)
    with listening(server(policy)) as address:
        assert podlaw("cases", "replay", file, "--server", address).status == status


class AlwaysDecides(Honest):
    """It takes the LimitRanges in the order of the request, as the recorder does."""

    def ask(self, request):
        response = super().ask(request)
        if response.outcome == pb.ADMISSION_NOT_CHECKED:
            response.outcome, response.reason, response.verdict.allowed = pb.ADMISSION_ADMITTED, "", True
            response.verdict.ClearField("findings")
        return response


@pytest.mark.long
@pytest.mark.parametrize(("server", "totals"), [(Honest, "; 1 not checked"), (AlwaysDecides, "")])
def test_a_shipped_case_can_allow_both_outcomes(podlaw, policy, server, totals):
    with listening(server(policy)) as address:
        arguments = "shipped/admission-generated.jsonl", "--id", DEPENDS_ON_ORDER, "--server", address
        assert podlaw("cases", "replay", *arguments).out.endswith(f"1 passed, 0 failed{totals}\n")


@pytest.mark.parametrize("end", [GAP, CUT])
def test_a_log_that_has_lost_calls_is_replayed_and_ends_with_2(podlaw, log, tmp_path, end):
    assert podlaw("cases", "replay", log).status == 0
    log.write_text(log.read_text() + end)

    ran = podlaw("cases", "replay", log, "--junit", tmp_path / "report.xml")
    assert ran.status == 2
    assert "1 request replayed, 0 answered differently" in ran.out
    report = ElementTree.parse(tmp_path / "report.xml")  # noqa: S314 - podlaw wrote it
    assert "missing from the decision log" in report.find(".//error").get("message")

    call, missing = read_cases(log)
    assert replay(call) == []
    assert "missing from the decision log" in replay(missing)[0]
    assert podlaw("cases", "replay", log, "--id", call.id).status == 0


@pytest.mark.parametrize("compress", [gzip.compress, zstd.compress])
def test_a_compressed_log_that_is_cut_off_is_replayed_too(podlaw, log, compress):
    whole = compress(log.read_bytes())
    log.write_bytes(whole)
    assert podlaw("cases", "replay", log).status == 0

    log.write_bytes(whole + whole[:20])
    ran = podlaw("cases", "replay", log)
    assert ran.status == 2
    assert "1 request replayed, 0 answered differently" in ran.out
    assert "missing from the decision log" in replay(read_cases(log)[1])[0]


def accept(podlaw, file, rules):
    ran = podlaw("cases", "record", "--requests", file, "--rules", rules)
    file.write_text(ran.out)
    return ran


@pytest.mark.parametrize("expect", [ADMITTED, ADMITTED | {"outcome": "admitted"}, {"qosClass": "BestEffort"}])
def test_accepting_records_not_checked(podlaw, tmp_path, undecided, expect):
    file = write_case(tmp_path, expect)
    ran = accept(podlaw, file, undecided)
    assert ran.status == 0
    assert '1 case is recorded as "not checked"' in ran.err
    assert "Namespace" in ran.err
    assert json.loads(ran.out)["expect"]["outcome"] == "not checked"
    assert podlaw("cases", "replay", file, "--rules", undecided).status == 0
    assert accept(podlaw, file, undecided).err == ran.err


def test_accepting_a_log_says_how_many_calls_are_not_checked(podlaw, log, undecided):
    ran = accept(podlaw, log, undecided)
    assert ran.status == 0
    assert '1 case is recorded as "not checked"' in ran.err
    assert "Namespace" in ran.err

    ran = podlaw("cases", "replay", log, "--rules", undecided)
    assert (ran.status, ran.out) == (0, "1 request replayed, 0 answered differently; 1 not checked\n")


def test_accepting_checked_cases_says_nothing(podlaw, log):
    assert accept(podlaw, log, "shipped").err == ""


@pytest.mark.long
def test_the_commands_of_the_manual_record_accept_and_replay(podlaw, tmp_path, monkeypatch):
    page = (ROOT / "docs" / "conformance.md").read_text("utf-8")
    (tmp_path / "examples").symlink_to(ROOT / "examples")
    house(tmp_path / "new-rules", NEEDS_NAMESPACE)
    monkeypatch.chdir(tmp_path)

    def run(command, status):
        assert f"    {command}\n" in page
        words, _, file = command.partition(" &&")[0].partition(" > ")
        ran = podlaw(*words.split()[1:])
        assert ran.status == status, ran.err
        if file:
            (tmp_path / "cases.jsonl").write_text(ran.out)

    run("podlaw cases record -f examples > cases.jsonl", 0)
    assert not any(replay(case, load_rules()) for case in read_cases("cases.jsonl"))
    run("podlaw cases replay cases.jsonl --rules new-rules", 1)
    run("podlaw cases record --requests cases.jsonl --rules new-rules > new.jsonl && mv new.jsonl cases.jsonl", 0)
    run("podlaw cases replay cases.jsonl --rules new-rules", 0)


@pytest.mark.long
@pytest.mark.parametrize(
    ("given", "expect", "status"),
    [
        ({}, {"allowed": True}, 1),
        ({}, {"allowed": False}, 1),
        ({}, {"denies": []}, 1),
        ({}, {"outcome": "admitted"}, 1),
        ({}, {"outcome": "not checked"}, 0),
        ({}, {"allowed": True, "outcome": "not checked"}, 0),
        ({"namespace": {"metadata": {"labels": {"env": "dev"}}}}, {"allowed": True}, 0),
        ({"namespace": {"metadata": {"labels": {"env": "dev"}}}}, {"outcome": "not checked"}, 1),
    ],
)
def test_a_rule_test_compares_the_outcome_too(podlaw, tmp_path, undecided, given, expect, status):  # noqa: PLR0913, PLR0917 - fixtures
    test = {"name": "plain", "given": {"container": {}, **given}, "expect": expect}
    write(tmp_path, {"tests.yaml": json.dumps({"tests": "labels", "cases": [test]})})
    ran = podlaw("rules", "test", undecided, "--tests", tmp_path / "tests.yaml")
    assert ran.status == status, ran.out


def limit_range(name, kind, **bounds):
    return {"metadata": {"name": name}, "spec": {"limits": [{"type": kind, **bounds}]}}


def with_sidecar(inject):
    subject = pod({"name": "app", "image": "nginx", "resources": {"limits": {"cpu": "100m"}}})
    subject["metadata"]["labels"] = {"sidecar.istio.io/inject": inject}
    return {"pod": subject, "limitRanges": [limit_range("cap", "Container", max={"cpu": "500m"})]}


def with_defaults(second):
    cpus = {"a": "500m", "b": second}
    defaults = [limit_range(name, "Container", default={"cpu": cpu}) for name, cpu in cpus.items()]
    return {"pod": pod(container()), "limitRanges": [*defaults, limit_range("c", "Pod", max={"cpu": "1"})]}


@pytest.mark.parametrize(
    ("given", "doubt"),
    [
        (with_sidecar("true"), "Istio will add a container"),
        (with_sidecar("false"), ""),
        (with_defaults("2"), "random order"),
        (with_defaults("1"), ""),
    ],
)
def test_a_rule_test_has_the_doubts_of_a_replay(policy, tmp_path, given, doubt):
    expectations = {"allowed": True}, {"denies": []}, {"outcome": "not checked"}
    tests = [{"name": "web", "kubernetes": "1.35", "given": given, "expect": expect} for expect in expectations]
    write(tmp_path, {"tests.yaml": json.dumps({"tests": "doubts", "cases": tests})})
    failures = [result.failure for result in run_tests(policy, tmp_path)]
    assert list(map(bool, failures)) == [bool(doubt), bool(doubt), not doubt]
    assert doubt in failures[0]

    case = {"id": "web", "kubernetes": "1.35", "input": given, "expect": ADMITTED}
    write(tmp_path, {"cases.jsonl": json.dumps(case)})
    assert bool(replay(read_cases(tmp_path / "cases.jsonl")[0])) == bool(doubt)


def test_not_checked_also_fails_a_case_that_is_too_large_for_a_call(podlaw, tmp_path, undecided):
    ranges = [limit_range(f"range-{number}", "Container") for number in range(257)]
    case = {"id": "web", "kubernetes": "1.35", "input": {"pod": pod(container()), "limitRanges": ranges}}
    file = write(tmp_path, {"cases.jsonl": json.dumps(case | {"expect": ADMITTED})}) / "cases.jsonl"
    assert podlaw("cases", "replay", file).status == 0
    assert podlaw("cases", "replay", file, "--rules", undecided).out.endswith("0 passed, 1 failed; 1 not checked\n")

    assert '1 case is recorded as "not checked"' in accept(podlaw, file, undecided).err
    assert podlaw("cases", "replay", file, "--rules", undecided).status == 0


@pytest.fixture(scope="module")
def capped(tmp_path_factory):
    """Its only example makes the comparison true, so it lacks a small container for full coverage."""
    return house(tmp_path_factory.mktemp("capped"), MEMORY_CAP)


@pytest.mark.long
@pytest.mark.parametrize(("least", "status"), [("100", 1), ("75", 0)])
def test_least_implies_coverage(podlaw, capped, least, status):
    ran = podlaw("rules", "test", capped, "--least", least)
    assert ran.status == status
    assert "75.0 %" in ran.out


@pytest.mark.long
@pytest.mark.parametrize(("is_allowed", "status"), [(True, 0), (False, 1)])
def test_only_a_passing_case_covers_a_rule(podlaw, tmp_path, capped, is_allowed, status):
    file = write_case(tmp_path, {"admission": {"allowed": is_allowed}})
    assert podlaw("rules", "test", capped, "--coverage", "--least", "100", "--cases", file).status == status


@pytest.mark.long
@pytest.mark.parametrize(("is_allowed", "status", "coverage"), [(True, 0, "100.0 %"), (False, 1, "75.0 %")])
def test_a_failing_case_fails_the_rule_tests(podlaw, tmp_path, capped, is_allowed, status, coverage):  # noqa: PLR0913, PLR0917 - fixtures
    file, report = write_case(tmp_path, {"admission": {"allowed": is_allowed}}), tmp_path / "report.xml"
    ran = podlaw("rules", "test", capped, "--cases", file, "--junit", report)
    assert ran.status == status
    assert coverage in ran.out
    assert ("1 failing case" in ran.out) == ("1 failing case" in report.read_text()) == bool(status)


@pytest.mark.long
def test_a_log_with_a_gap_ends_the_rule_tests_with_2(podlaw, log, capped):
    assert podlaw("rules", "test", capped, "--cases", log).status == 0
    log.write_text(log.read_text() + GAP)
    ran = podlaw("rules", "test", capped, "--cases", log)
    assert ran.status == 2
    assert "5 calls are missing" in ran.out


@pytest.mark.long
def test_coverage_lists_only_what_the_author_wrote(podlaw, tmp_path):
    exception = {"when": 'pod.namespace = "old"', "until": "2099-01-01", "reason": "moving", "owner": "shop"}
    ran = podlaw("rules", "test", house(tmp_path, MEMORY_CAP | {"except": [exception]}), "--coverage")
    assert '`pod.namespace = "old"` never held' in ran.out
    assert "time(" not in ran.out


def test_the_report_as_json(podlaw, tmp_path, undecided):
    file = write_case(tmp_path, ADMITTED | {"qosClass": "Burstable"})
    ran = podlaw("cases", "replay", file, "--rules", undecided, "-o", "json")
    report = json.loads(ran.out)
    assert (ran.status, report["conforms"], report["kubernetes"]) == (1, False, ["1.35"])
    assert report["totals"] == {
        "passed": 0,
        "failed": 1,
        "skipped": 0,
        "notChecked": 1,
        "notAsked": 0,
        "missingCalls": 0,
    }
    (case,) = report["cases"]
    assert (case["id"], case["line"], case["result"]) == ("web", 1, "failed")
    assert NEEDS_NAMESPACE["name"].replace(" ", "-") in case["notChecked"].replace(" ", "-")
    assert case["differences"] == [{"place": "qosClass", "recorded": '"Burstable"', "answered": '"BestEffort"'}]


def test_the_report_on_a_log_as_json(podlaw, log):
    log.write_text(log.read_text() + GAP)
    totals = json.loads(podlaw("cases", "replay", log, "-o", "json").out)["totals"]
    assert (totals["passed"], totals["missingCalls"]) == (1, 5)

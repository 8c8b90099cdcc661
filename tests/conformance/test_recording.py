"""What `cases record` writes, `cases replay` reads."""

import gzip
import io
import json
import re
import shlex
from contextlib import redirect_stdout

import pytest

from podlaw.v1 import policy_pb2 as pb
from tests.builders import claim, container, pod
from tests.conformance.audit_logs import NAMESPACE, event
from tests.conformance.logged_calls import exchange, seeded_exchanges, text, write_log
from tests.places import CASES, ROOT
from tests.rule_folders import write

UNREADABLE = pod(container(limits={"memory": "512MB"}))


def record(podlaw, folder, option, content):
    (folder / "input.json").write_text(json.dumps(content))
    ran = podlaw("cases", "record", option, folder / "input.json")
    (folder / "cases.jsonl").write_text(ran.out)
    return ran


def test_facets_without_an_answer_are_left_out(podlaw, tmp_path):
    ran = record(podlaw, tmp_path, "-f", UNREADABLE)
    assert list(json.loads(ran.out)["expect"]) == ["admission", "outcome", "defaults"]
    assert podlaw("cases", "replay", tmp_path / "cases.jsonl").status == 0


def test_the_nulls_of_earlier_releases_are_skipped(podlaw, tmp_path):
    case = json.loads(record(podlaw, tmp_path, "-f", UNREADABLE).out)
    case["expect"] |= {"qosClass": None, "podRequests": None}
    (tmp_path / "cases.jsonl").write_text(json.dumps(case))
    assert "1 passed, 0 failed" in podlaw("cases", "replay", tmp_path / "cases.jsonl").out


def test_a_patch_version_is_recorded_as_its_minor(podlaw, tmp_path):
    request = {"kubernetes": "v1.35.4", "facets": ["qosClass"], "input": {"pod": pod()}}
    assert json.loads(record(podlaw, tmp_path, "--requests", request).out)["kubernetes"] == "1.35"


NO_CASES = {
    "no answer": ({"facets": ["qosClass"], "input": {"pod": UNREADABLE}}, "there is no answer to qosClass"),
    "not decoded": ({"facets": ["limitRangerInject"], "input": {"pod": UNREADABLE}}, "quantities must match"),
    "no Pod": ({"facets": ["limitRangerInject"], "input": {"persistentVolumeClaim": claim()}}, "needs a `pod`"),
    "no facet": ({"facets": [], "input": {"pod": pod()}}, "cannot be a case: expect"),
    "unknown input": ({"facets": ["qosClass"], "input": {"pod": pod(), "limitRange": []}}, "'limitRange'"),
    "long id": ({"id": "a" * 201, "facets": ["qosClass"], "input": {"pod": pod()}}, "cannot be a case: id"),
}


@pytest.mark.parametrize(("line", "error"), NO_CASES.values(), ids=NO_CASES)
def test_a_request_that_makes_no_valid_case_is_an_error(podlaw, tmp_path, line, error):
    ran = record(podlaw, tmp_path, "--requests", line)
    assert error in ran.err
    assert ran.out == ""
    assert ran.status == 2


def case(name, expect, **more):
    """A Pod without requests and limits is BestEffort."""
    return {"id": name, "kubernetes": "1.34", "input": {"pod": pod()}, "expect": expect} | more


RIGHT = case("right", {"admission": {"allowed": True}, "qosClass": "BestEffort"}, source="a colleague")
OUTDATED = case("outdated", {"qosClass": "Guaranteed"}, note="café", tags=["qos", "x-shop"], source="a colleague")
LINES = f"{json.dumps(RIGHT)}\n{json.dumps(OUTDATED, ensure_ascii=False)}\n"


def record_again(podlaw, file, content, *options):
    file.write_bytes(content)
    return podlaw("cases", "record", "--requests", file, *options)


def house_rule(folder, condition):
    policy = "policy: own\nversion: 1.0.0\nextends: kubernetes-resources\n"
    policy += "stages: [{stage: houseRules, after: runtimeClassCheck, code: 403}]"
    rule = {"name": "own", "for each": {"container": "pod.spec.containers"}, "when": condition, "deny": "not here"}
    rules = {"ruleset": "own", "version": "1.0.0", "stage": "houseRules", "rules": [rule]}
    return write(folder, {"policy.yaml": policy, "own.yaml": json.dumps(rules)})


def test_a_case_gets_the_new_answer_and_keeps_the_rest(podlaw, tmp_path):
    ran = record_again(podlaw, tmp_path / "cases.jsonl", json.dumps(OUTDATED).encode(), "--kubernetes", "1.36")
    recorded = json.loads(ran.out)
    assert ran.status == 0
    assert recorded.pop("source").startswith("answered by podlaw")
    assert recorded == case("outdated", {"qosClass": "BestEffort"}, note="café", tags=["qos", "x-shop"])


def test_a_case_that_passes_stays_as_it_is(podlaw, tmp_path):
    ran = record_again(podlaw, tmp_path / "cases.jsonl", LINES.encode())
    assert ran.out.splitlines()[0] == json.dumps(RIGHT)


def test_recording_again_changes_nothing(podlaw, tmp_path):
    recorded = podlaw("cases", "record", "-f", "examples/limit-range.yaml", "examples/ratio-nine.yaml").out
    recorded += (CASES / "statements.jsonl").read_text("utf-8")
    assert record_again(podlaw, tmp_path / "cases.jsonl", recorded.encode()) == (0, recorded, "")


def test_cases_with_the_same_id_keep_it(podlaw, tmp_path):
    ran = record_again(podlaw, tmp_path / "cases.jsonl", (LINES * 2).encode())
    assert [json.loads(line)["id"] for line in ran.out.splitlines()] == ["right", "outdated", "right", "outdated"]


def test_a_line_with_facets_is_a_request_whatever_else_it_has(podlaw, tmp_path):
    ran = record(podlaw, tmp_path, "--requests", RIGHT | {"facets": ["podRequests"], "time": "noon"})
    assert json.loads(ran.out)["expect"] == {"podRequests": {}}


def test_the_guide_accepts_a_changed_answer(podlaw, tmp_path, monkeypatch):
    files = "examples/nothing-declared.yaml", "examples/node-state"
    (tmp_path / "cases.jsonl").write_text(podlaw("cases", "record", "-f", *files).out)
    house_rule(tmp_path / "new-rules", 'pod.name = "nothing-declared"')
    monkeypatch.chdir(tmp_path)
    replay = "cases", "replay", "cases.jsonl", "--rules", "new-rules"
    assert podlaw(*replay).out.endswith("3 passed, 1 failed\n")

    page = (ROOT / "docs" / "conformance.md").read_text("utf-8")
    command, output = re.search(r"podlaw (cases record --requests .*) > (\S+) && mv \2 cases.jsonl\n", page).groups()
    (tmp_path / output).write_text(podlaw(*shlex.split(command)).out)
    (tmp_path / output).replace("cases.jsonl")
    assert podlaw(*replay).out.endswith("4 passed, 0 failed\n")


@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("crlf.jsonl", LINES.replace("\n", "\r\n").encode()),
        ("bom.jsonl", LINES.encode("utf-8-sig")),
        ("bom-and-blank-line.jsonl", f"\n{LINES}".encode("utf-8-sig")),
        ("powershell.jsonl", LINES.replace("\n", "\r\n").encode("utf-16")),
        ("cases.jsonl.gz", gzip.compress(LINES.encode(), mtime=0)),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_cases_are_read_as_people_save_them(podlaw, tmp_path, name, content):
    clean = record_again(podlaw, tmp_path / "clean.jsonl", LINES.encode())
    assert clean.status == 0
    assert record_again(podlaw, tmp_path / name, content) == clean


@pytest.mark.parametrize(
    ("name", "content", "error"),
    [
        ("cases.jsonl", json.dumps(RIGHT | {"notes": "a"}).encode(), "cases.jsonl:1: the case: Additional properties"),
        ("cases.jsonl", json.dumps(case("a", {"qos": "Burstable"})).encode(), "cases.jsonl:1: expect: "),
        ("cases.jsonl", json.dumps(OUTDATED, ensure_ascii=False).encode("cp1252"), "cases.jsonl:1: is not UTF-8"),
        ("cases.jsonl.gz", gzip.compress(LINES.encode(), mtime=0)[:-20], "cases.jsonl.gz: cannot be decompressed"),
        ("cases.json", json.dumps(RIGHT, indent=2).encode(), "cases.json:1: this JSON spans several lines"),
    ],
    ids=["unknown key", "unknown facet", "not UTF-8", "cut off", "indented"],
)
def test_a_damaged_case_is_an_error(podlaw, tmp_path, name, content, error):
    ran = record_again(podlaw, tmp_path / name, content)
    assert error in ran.err
    assert (ran.status, ran.out) == (2, "")


def test_cases_are_written_in_utf_8_in_any_locale(podlaw, tmp_path):
    output = io.TextIOWrapper(io.BytesIO(), "cp1252", write_through=True)
    with redirect_stdout(output):
        record_again(podlaw, tmp_path / "cases.jsonl", LINES.encode())
    assert '"note":"café"'.encode() in output.buffer.getvalue()


def test_a_decision_log_is_recorded_again_with_its_masks(podlaw, policy, tmp_path):
    log, rules = tmp_path / "log.jsonl", house_rule(tmp_path / "new", 'pod.name != "call-1" and container.name != ""')
    before = write_log(log, policy, seeded_exchanges(policy, seed=1))
    assert podlaw("cases", "replay", log, "--rules", rules).status == 1

    ran = podlaw("cases", "record", "--requests", log, "--rules", rules)
    assert ran.status == 0, ran.err
    after = [json.loads(line) for line in ran.out.splitlines()]
    replaced = {"expect": None, "policy": None}
    assert [case | replaced for case in after] == [case | replaced for case in before]
    assert "masked 1" in ran.out
    assert json.dumps(next(case for case in before if "call-1" in json.dumps(case))) in ran.out.splitlines()

    log.write_text(ran.out)
    assert podlaw("cases", "replay", log, "--rules", rules).status == 0
    assert podlaw("cases", "replay", log).status == 1


def test_the_output_of_kubectl_logs_is_recorded(podlaw, policy, tmp_path):
    write_log(tmp_path / "log.jsonl", policy, [exchange(policy, pb.EvaluateRequest(pod=text(pod())))])
    call = (tmp_path / "log.jsonl").read_text()
    event = '{"time":"2026-01-05T10:00:00Z","level":"info","event":"serving"}\n'
    printed = "".join(f"[pod/podlaw-0/service] {line}" for line in (event, call, call[:50]))
    ran = record_again(podlaw, tmp_path / "printed.log", printed.encode())
    assert (ran.status, ran.out) == (0, call)
    assert "1 call is missing from the decision log" in ran.err


def test_a_logged_call_is_not_recorded_for_rules_that_read_a_masked_value(podlaw, policy, tmp_path):
    sent = pod(container() | {"workingDir": "/root"})
    write_log(tmp_path / "log.jsonl", policy, [exchange(policy, pb.EvaluateRequest(pod=text(sent)))])
    rules = house_rule(tmp_path / "new", '(container.workingDir otherwise "") = "/root"')
    ran = podlaw("cases", "record", "--requests", tmp_path / "log.jsonl", "--rules", rules)
    assert "the rules read pod.spec.containers.workingDir, which the log has masked" in ran.err
    assert (ran.status, ran.out) == (2, "")


@pytest.mark.parametrize(
    ("condition", "status", "error"),
    [
        ('(container.workingDir otherwise "") = "/root"', 2, "the rules read pod.spec.containers.workingDir"),
        ('container.name = "app"', 0, ""),
    ],
)
def test_a_case_from_an_audit_log_needs_the_values_that_the_rules_read(podlaw, tmp_path, condition, status, error):
    admitted = pod(container() | {"workingDir": "/root"})
    events = NAMESPACE, event(9, "create", "pods", admitted, requestObject=admitted)
    (tmp_path / "audit.log").write_text("".join(f"{json.dumps(line)}\n" for line in events))
    masked = podlaw("cases", "record", "--audit-log", tmp_path / "audit.log", "--kubernetes", "1.35").out

    rules = house_rule(tmp_path / "rules", condition)
    ran = record_again(podlaw, tmp_path / "cases.jsonl", masked.encode(), "--rules", rules)
    assert error in ran.err
    assert ran.status == status
    assert ('"rejected"' in ran.out) == (status == 0)

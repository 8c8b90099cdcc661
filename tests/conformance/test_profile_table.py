"""The table that the profiles share, and the profile of quantities: right programs pass, and planted bugs fail."""

import sys
from contextlib import closing
from pathlib import Path

import pytest

from podlaw.conformance.case_files.format import read_cases
from podlaw.conformance.comparison import differences
from podlaw.conformance.program import Program
from tests.conformance import quantities_program
from tests.conformance.mock_servers import Honest, listening
from tests.conformance.planted_bugs import PROGRAMS, failures, plant

QUANTITY = {"valid": True, "value": "1.500", "canonical": "1500m"}


@pytest.fixture(scope="module")
def table():
    return read_cases([Path("shipped/profile-table.jsonl")])


@pytest.fixture(scope="module")
def quantities():
    return read_cases([Path("shipped/quantities.jsonl")])


@pytest.mark.long
@pytest.mark.parametrize("profile", PROGRAMS)
def test_a_program_that_follows_the_page_passes(table, profile):
    assert any(case.id.startswith(f"profile/{profile}/") for case in table)
    assert failures(profile, PROGRAMS[profile][1], table) == {}


DIGITS = "Math.round(digits * units[unit])"
PODS = 'if at(pod, "status", "phase") not in ("Succeeded", "Failed")]'


@pytest.mark.long
@pytest.mark.parametrize(
    ("profile", "right", "wrong"),
    [
        ("qos", DIGITS, '(digits.startsWith(".") ? 0 : @)'),
        ("qos", DIGITS, '(unit.endsWith("i") ? Math.trunc(digits) * units[unit] : @)'),
        ("qos", "[own] : all)", "[own] : all.filter(c => !c.sidecar || c.limits.cpu))"),
        ("limit-range", DIGITS, '(unit.endsWith("i") ? Math.ceil(@ / 1000) * 1000 : @)'),
        ("limit-range", "all.slice(0, i)", "all.slice(i - 1, i)"),
        ("limit-range", "lists({requests: claim.spec.resources.requests})", "lists(claim.spec.resources)"),
        ("limit-range", "claim ? {} : i.maxLimitRequestRatio", "i.maxLimitRequestRatio"),
        ("local-storage", "steps.append(own + sidecars)", "@; sidecars = []"),
        ("eviction", "steps.append(own + sidecars)", "steps.append(own)"),
        ("eviction", PODS, '@; pods = list({pod["metadata"]["name"]: pod for pod in pods}.values())'),
        ("requests", 'Decimal(text.rstrip("mkKMGTi"))', "int(@)"),
    ],
)
def test_a_planted_bug_fails(table, tmp_path, profile, right, wrong):
    failed = failures(profile, plant(profile, right, wrong, tmp_path), table)
    assert all(failed[minor].differing for minor in ("1.35", "1.36")), "the program must answer wrongly, not crash"


@pytest.mark.parametrize(("ranking", "is_right"), [(["a/db", "web", "b/db"], True), (["db", "a/web", "db"], False)])
def test_only_an_ambiguous_name_may_have_a_namespace(ranking, is_right):
    expect = {"ranking": ["db", "web", "db"]}
    assert (differences("ranking", expect["ranking"], ranking, expect) == []) is is_right


def test_a_program_that_follows_the_page_reads_every_quantity(quantities):
    with closing(Program([sys.executable, quantities_program.__file__], 60)) as program:
        cases = [case for case in quantities if case.kubernetes == "1.35"]
        assert [case.id for case in cases if not program.outcome(case, ["quantity"]).agrees] == []
    assert {case.expect["quantity"]["valid"] for case in cases} == {True, False}


@pytest.mark.parametrize(("value", "is_right"), [("1.5", True), (1.5, True), ("1500m", False), ("1.5000001", False)])
def test_the_value_of_a_quantity_is_a_plain_and_exact_number(value, is_right):
    assert (differences("quantity", QUANTITY, QUANTITY | {"value": value}, {}) == []) is is_right


@pytest.mark.long
def test_the_service_passes_both(podlaw, policy):
    files = "shipped/profile-table.jsonl", "shipped/quantities.jsonl"
    with listening(Honest(policy)) as address:
        ran = podlaw("cases", "replay", *files, "--kubernetes", "1.35", "--server", address)
    assert ran.status == 0, ran.out

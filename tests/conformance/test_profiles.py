"""Profiles, their page, the report of a replay, and the example program with planted bugs."""

import gzip
import hashlib
import json
import re
import shlex
import shutil
import sys
from collections import defaultdict
from contextlib import closing
from pathlib import Path
from xml.etree import ElementTree

import pytest

from podlaw.conformance.case_files.format import read_cases, read_corpus
from podlaw.conformance.case_files.profiles import PROFILES
from podlaw.conformance.program import Program
from podlaw.installation import installed_version
from tests.places import CASES, ROOT, RULES
from tests.recorded import recorded
from tests.versions import MINORS

FILE = CASES / "profiles.jsonl"
EXAMPLE = ROOT / "examples" / "profiles.js"
PAGE = (ROOT / "docs" / "profiles.md").read_text("utf-8")
SINGLE = [name for name in PROFILES if name not in ("all", "quantities")]
ALWAYS_BURSTABLE = """
import json, sys
for line in sys.stdin:
    print(json.dumps({"id": json.loads(line)["id"], "expect": {"qosClass": "Burstable"}}), flush=True)
"""

needs_node = pytest.mark.skipif(not shutil.which("node"), reason="needs Node.js")


@pytest.fixture(scope="module")
def cases():
    found = read_cases([Path("shipped", FILE.name)])
    return {name: [case for case in found if profile.facets_of(case)] for name, profile in PROFILES.items()}


@pytest.fixture(scope="module")
def with_realistic(cases):
    found = recorded([CASES / "realistic-profiles.jsonl"], 1)
    return {name: [*cases[name], *filter(profile.facets_of, found)] for name, profile in PROFILES.items()}


@pytest.fixture(scope="module")
def counts(with_realistic):
    others = recorded([CASES / "profile-table.jsonl", CASES / "quantities.jsonl"], 1)
    return {name: len([*with_realistic[name], *filter(one.facets_of, others)]) for name, one in PROFILES.items()}


@pytest.fixture
def replay(podlaw, monkeypatch):
    """Replay a corpus that has only the plain cases of the profiles: reading all files takes seconds."""
    monkeypatch.setattr("podlaw.conformance.case_files.format.shipped_files", lambda: {f"shipped/{FILE.name}": FILE})
    return lambda *options: podlaw("cases", "replay", "shipped", *options)


def heading(ran):
    return dict(line.split(": ", 1) for line in ran.out.partition("\n\n")[0].splitlines())


@pytest.mark.long
@pytest.mark.slowest
def test_the_report_starts_with_what_it_proves(podlaw, counts, tmp_path):
    ran = podlaw("cases", "replay", "shipped", "--profile", "qos", "--junit", tmp_path / "report.xml")
    count = counts["qos"]
    expected = {
        "corpus": f"podlaw {installed_version()}",
        "digest": f"sha256:{hashlib.sha256((CASES / 'SHA256SUMS').read_bytes()).hexdigest()}",
        "profile": "qos",
        "kubernetes": ", ".join(MINORS),
        "cases": f"{count} of {count} ran",
        "target": f"podlaw {installed_version()}",
        "result": f"conforms to qos for Kubernetes {', '.join(MINORS)}",
    }
    assert ran.status == 0
    assert list(heading(ran).items()) == list(expected.items())
    assert "\ntag " not in ran.out
    suites = ElementTree.parse(tmp_path / "report.xml").getroot()  # noqa: S314 - our own
    for suite in suites:  # one for each file
        assert {one.get("name"): one.get("value") for one in suite[0]} == expected
    assert sum(int(suite.get("tests")) for suite in suites) == count


def test_one_version_can_conform(replay, cases):
    found = heading(replay("--profile", "eviction", "--kubernetes", "1.35"))
    ran = sum(case.kubernetes == "1.35" for case in cases["eviction"])
    assert found["cases"] == f"{ran} of {len(cases['eviction'])} ran"
    assert found["result"] == "conforms to eviction for Kubernetes 1.35"


@pytest.mark.parametrize(("options", "conforms"), [((), True), (("--shard", "1/2"), False)])
def test_json_says_whether_the_target_conforms(replay, options, conforms):
    ran = replay("--profile", "qos", "--kubernetes", "1.35", "-o", "json", *options)
    assert json.loads(ran.out)["conforms"] is conforms


def test_a_list_of_versions_can_conform(replay, cases):
    found = heading(replay("--profile", "qos", "--kubernetes", "1.35, 1.34"))
    assert found["cases"] == f"{len(cases['qos']) * 2 // len(MINORS)} of {len(cases['qos'])} ran"
    assert found["selection"] == "--kubernetes 1.35,1.34"
    assert found["result"] == "conforms to qos for Kubernetes 1.34, 1.35"


def test_every_listed_version_must_run(replay):
    ran = replay("--profile", "qos", "--kubernetes", "1.35,1.53")
    assert ran.out == ""
    assert ran.status == 2
    assert "no cases for 1.53; choose from 1.33,1.34," in ran.err


@pytest.mark.parametrize(
    "options",
    ["--shard 1/2", "--facets ranking", "--exclude-tags sidecars", "--prefix profile/eviction/order", "--by-value"],
)
def test_any_other_part_is_incomplete(replay, options):
    ran = replay("--profile", "eviction", "--kubernetes", "1.35", *options.split())
    assert ran.status == 0
    assert heading(ran)["selection"] == f"--kubernetes 1.35 {options}"
    assert heading(ran)["result"].startswith("incomplete: ")


@pytest.mark.parametrize(
    ("facets", "result"),
    [
        ("localStorageEviction.evict", "incomplete: only parts of localStorageEviction were compared"),
        ("localStorageEviction.evict,localStorageEviction", "conforms to local-storage for Kubernetes 1.35"),
    ],
)
def test_a_part_of_a_facet_is_incomplete(replay, facets, result):
    assert heading(replay("--profile", "local-storage", "--kubernetes", "1.35", "--facets", facets))["result"] == result


def test_a_program_that_does_not_start_shows_nothing(replay, tmp_path):
    ran = replay("--profile", "qos", "--program", tmp_path / "absent")
    assert ran.status == 2
    assert heading(ran)["result"].startswith("incomplete: ")


def test_expected_failures_do_not_conform(replay, cases, tmp_path):
    wrong = [case.id for case in cases["qos"] if case.expect["qosClass"] != "Burstable"]
    (tmp_path / "known").write_text("\n".join(wrong))
    program = shlex.join([sys.executable, "-c", ALWAYS_BURSTABLE])
    ran = replay("--profile", "qos", "--program", program, "--expected-failures", tmp_path / "known")
    assert ran.status == 0
    assert heading(ran)["result"] == f"does not conform: {len(wrong)} cases not answered as recorded"


def test_a_profile_needs_the_shipped_cases(podlaw, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "shipped").mkdir()
    (tmp_path / "shipped" / FILE.name).write_bytes(FILE.read_bytes().splitlines()[0])
    ran = podlaw("cases", "replay", "shipped", "--profile", "all")
    assert ran.out == ""
    assert ran.status == 2
    assert "a profile needs all shipped cases" in ran.err
    assert heading(podlaw("cases", "replay", "shipped"))["corpus"] == "shipped"


def test_an_unknown_profile(podlaw):
    ran = podlaw("cases", "replay", "shipped", "--profile", "limitrange")
    assert ran.status == 2
    assert f"no profile is called limitrange; profiles: {', '.join(PROFILES)}" in ran.err


def test_the_digest_covers_content_but_not_compression(tmp_path):
    first, second = FILE.read_bytes().splitlines()[:2]
    plain, packed = tmp_path / "a.jsonl", tmp_path / "a.jsonl.gz"
    plain.write_bytes(first)
    packed.write_bytes(gzip.compress(first))
    assert read_corpus([plain], [].append).digest == read_corpus([packed], [].append).digest
    plain.write_bytes(second)
    assert read_corpus([plain], [].append).digest != read_corpus([packed], [].append).digest


@pytest.mark.long
@pytest.mark.parametrize("name", SINGLE)
def test_later_versions_keep_every_written_case(with_realistic, name):
    minors = defaultdict(set)
    for case in with_realistic[name]:
        minors[case.id.partition("@")[0]].add(case.kubernetes)
        assert sorted(case.expect) == sorted(PROFILES[name].facets_of(case))
    assert [case for case, found in minors.items() if sorted(found) != MINORS[-len(found) :]] == []
    assert set().union(*minors.values()) == set(MINORS)


@pytest.mark.long
@pytest.mark.parametrize("name", SINGLE)
def test_names_and_quantities_are_ordinary(with_realistic, name):
    lists = "requests|limits|overhead|min|max|default|defaultRequest|maxLimitRequestRatio"
    text = json.dumps([case.input for case in with_realistic[name]])
    found = [json.loads(one) for one in re.findall(rf'"(?:{lists})": ({{[^}}]*}})', text)]
    ignored = set() if name == "limit-range" else {"nvidia.com/gpu", "hugepages-2Mi"}
    assert set().union(*found) == {"cpu", "memory", "ephemeral-storage", "storage", *ignored}
    ordinary = re.compile(r"(0|[1-9]\d*)(\.\d?[1-9])?(m|[kMGT]|[KMGT]i)?")
    assert [amount for amounts in found for amount in amounts.values() if not ordinary.fullmatch(amount)] == []


@pytest.mark.long
@pytest.mark.parametrize("name", [*SINGLE, "quantities"])
def test_the_page_has_the_counts_and_the_rule_files(counts, name):
    assert re.search(rf"^\| \[?`{name}`.* \| {counts[name]:,} \|", PAGE, re.MULTILINE)
    section = PAGE.partition(f"\n## {name}\n")[2].partition("\n## ")[0]
    assert set(re.findall(r"\]\(\.\./rules/(.+?)\)", section)) == {file for file, _ in PROFILES[name].rules}


def test_the_rules_of_the_profiles_exist():
    for file, name in {rule for profile in PROFILES.values() for rule in profile.rules}:
        assert not name or re.search(rf"^(- name: {name}$|  {name}:)", (RULES / file).read_text(), re.MULTILINE), name


def first_failure(program, cases):
    with closing(Program(["node", str(program)], 60)) as running:
        results = (running.outcome(case, sorted(case.expect)) for case in cases)
        return next((result for result in results if not result.agrees), None)


@pytest.mark.long
@needs_node
@pytest.mark.parametrize("name", ["limit-range", "qos"])
def test_the_example_program_conforms(replay, name):
    ran = replay("--profile", name, "--program", shlex.join(["node", str(EXAMPLE)]))
    assert heading(ran)["result"].startswith("conforms to "), ran.out


BUGS = {
    "no min check of a limit": ("limit-range", ' || but("limit", l, l?.n < min)', ""),
    "no max check of a request": ("limit-range", ' || but("request", q, q?.n > max)', ""),
    "a limit of 0 in a ratio": ("limit-range", ": !l?.n ?", ": !l ?"),
    "an exact ratio": ("limit-range", "l.n / q.n * 1000 > ratio", "l.n * 1000 > ratio * q.n"),
    "a rounded ratio in 1.38": ("limit-range", 'kubernetes >= "1.38" ? BigInt', "false ? BigInt"),
    "max itself is too much": ("limit-range", "l?.n > max", "l?.n >= max"),
    "min itself is too little": ("limit-range", "q.n < min", "q.n <= min"),
    "min comes before max as a default": ("limit-range", "...i.min, ...i.max,", "...i.max, ...i.min,"),
    "a request of 0 gets a default": ("limit-range", "r => !c[side][r])", "r => !c[side][r]?.n)"),
    "all LimitRanges report": ("limit-range", "byRange.find(some => some.length)", "byRange.flat()"),
    "later sidecars run beside an init container": ("limit-range", "all.slice(0, i)", "all"),
    "a sum is always decimal": ("limit-range", "a.n ? a.units : b.units", "DECIMAL"),
    "pod-level requests hide all totals": ("limit-range", 'ofPod("requests")', 'whole?.requests ?? totals("requests")'),
    "pod-level limits hide all totals": ("limit-range", 'ofPod("limits")', 'whole?.limits ?? totals("limits")'),
    "a pod-level request hides the total limit": (
        "limit-range",
        "Object.keys(c[side]))",
        "Object.keys(c[side])).filter(r => !whole?.requests[r])",
    ),
    "pod-level resources in 1.33": ("qos", '< "1.34"', '< "1.33"'),
    "the rule of 1.36 in 1.37": ("qos", "(isNew ? hasAmount : spec.resources)", "spec.resources"),
    "the rule of 1.37 in 1.36": ("qos", '>= "1.37"', '>= "1.36"'),
    "a limit of 0 is enough in 1.38": ("qos", '"1.38" ? 1 : 0', '"1.38" ? 0 : 0'),
    "a limit does not become the request": ("qos", "{...c.limits, ...c.requests}", "c.requests"),
    "init containers do not count": ("qos", "[own] : all)", "[own] : all.filter(c => !c.init))"),
}


@pytest.mark.long
@needs_node
@pytest.mark.parametrize("bug", BUGS)
def test_a_planted_bug_fails(cases, tmp_path, bug):
    name, right, wrong = BUGS[bug]
    text = EXAMPLE.read_text()
    assert text.count(right) == 1
    (tmp_path / "program.js").write_text(text.replace(right, wrong))
    failed = first_failure(tmp_path / "program.js", cases[name])
    assert failed is not None
    assert failed.differing, "the program must answer wrongly, not crash"


@pytest.mark.long
@needs_node
@pytest.mark.parametrize("comparison", ["q.n < min", "l?.n < min", "q?.n > max", "l?.n > max"])
def test_a_sum_in_floating_point_fails_at_each_bound(cases, tmp_path, comparison):
    text = EXAMPLE.read_text()
    for right, wrong in (
        ("units[unit]), units}", "units[unit]), units, float: digits * units[unit] / 1000}"),
        ("n: a.n + b.n,", "n: a.n + b.n, float: a.float + b.float,"),
        (comparison, comparison.replace(".n ", ".float ") + " / 1000"),
    ):
        assert text.count(right) == 1
        text = text.replace(right, wrong)
    (tmp_path / "program.js").write_text(text)
    failed = first_failure(tmp_path / "program.js", cases["limit-range"])
    assert failed is not None
    assert "exactly-at" in failed.case.id

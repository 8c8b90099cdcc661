"""The profile ``requests``: right programs conform, and the report names the fault of others."""

import json
import re
import shlex
import sys
from pathlib import Path

import pytest

from podlaw.conformance.case_files.profiles import PROFILES
from tests.places import CASES
from tests.versions import MINORS

PROGRAM = Path(__file__).with_name("requests_program.py")
FILES = CASES / "profiles.jsonl", CASES / "realistic-profiles.jsonl"


def lines_of(*names):
    marks = [f'"id":"profile/{name}/' for name in names]
    lines = (line for file in FILES for line in file.read_text("utf-8").splitlines())
    return [line for line in lines if any(mark in line for mark in marks)]


@pytest.fixture(scope="module")
def corpus(tmp_path_factory):
    file = tmp_path_factory.mktemp("requests") / "requests.jsonl"
    file.write_text("\n".join(lines_of("requests")), "utf-8")
    return file


@pytest.fixture
def replay(podlaw, corpus, monkeypatch):
    """Replay a corpus that has only the cases of this profile: reading all files takes seconds."""
    monkeypatch.setattr(
        "podlaw.conformance.case_files.format.shipped_files", lambda: {"shipped/requests.jsonl": corpus}
    )
    return lambda *options: podlaw("cases", "replay", "shipped", "--profile", "requests", *options)


def asking(program):
    return "--program", shlex.join([sys.executable, str(program)])


def result(ran):
    return re.search(r"(?m)^result: (.*)", ran.out)[1]


@pytest.mark.long
@pytest.mark.parametrize("target", [(), asking(PROGRAM), (*asking(PROGRAM), "--by-value")])
def test_podlaw_and_a_program_that_follows_the_page_conform(replay, target):
    assert result(replay(*target)) == f"conforms to requests for Kubernetes {', '.join(MINORS)}"


@pytest.mark.long
def test_some_resources_alone_are_incomplete(replay):
    ran = replay(*asking(PROGRAM), "--kubernetes", "1.35", "--facets", "podRequests.cpu,podRequests.memory")
    assert ran.status == 0
    assert result(ran).startswith("incomplete: ")


@pytest.mark.long
def test_without_the_profile_the_spelling_counts(podlaw, corpus):
    assert podlaw("cases", "replay", corpus, *asking(PROGRAM), "--kubernetes", "1.35").status == 1


IS_SIDECAR = 'container.get("restartPolicy") == "Always"'
TOTAL = "Counter({**(running | starting), **requests(spec)}) + overhead"
FAULTS = {
    "sidecars are ordinary init containers": (IS_SIDECAR, "False", "sidecars"),
    "sidecars are left out": ("sidecars += requests(container)", "pass", "sidecars"),
    "init containers are added to the sum": (IS_SIDECAR, "True", "init-containers"),
    "init containers are left out": ("running | starting", "running", "init-containers"),
    "no overhead": (" + overhead", "", "overhead"),
    "no pod-level requests": (", **requests(spec)", "", "pod-level-resources"),
    "pod-level requests hide all totals": (
        TOTAL,
        "(requests(spec) or running | starting) + overhead",
        "pod-level-resources",
    ),
    "overhead is lost beside an init container": (
        TOTAL,
        "Counter({**running, **requests(spec)}) + overhead | starting",
        "init-containers, overhead",
    ),
    "an init container runs without sidecars": ("|= sidecars + ", "|= ", "init-containers, sidecars"),
}
"""A piece of the program, what replaces it, and the features that the report must name."""


@pytest.mark.long
@pytest.mark.parametrize("fault", FAULTS)
def test_the_report_names_the_feature_of_a_fault(replay, tmp_path, fault):
    right, wrong, features = FAULTS[fault]
    assert PROGRAM.read_text().count(right) == 1
    (tmp_path / "program.py").write_text(PROGRAM.read_text().replace(right, wrong))
    ran = replay(*asking(tmp_path / "program.py"))
    assert result(ran).startswith("does not conform: ")
    assert re.search(r"(?m)^podRequests .* 0 not answered$", ran.out), "the program must answer wrongly, not crash"

    failing = re.findall(r"(?m)^(no feature|only \S+|several features) +\d+ pass +[1-9]\d* fail$", ran.out)
    if ", " in features:
        assert failing == ["several features"]
        assert f"\n  it uses: {features}\n" in ran.out
    else:
        assert failing == [f"only {features}", "several features"]

    shortest = re.search(r"(?m)^  shortest: (.*)", ran.out)[1]
    assert "\n  input: " in replay(*asking(tmp_path / "program.py"), shortest).out


@pytest.mark.long
def test_the_pods_are_stored_and_no_status_differs_from_the_spec():
    cases = [json.loads(line) for line in lines_of("requests")]
    assert all(case["input"]["stored"] and "resize" not in case["tags"] for case in cases)
    assert {case["input"]["pod"].get("status", {}).get("phase") for case in cases} == {None, "Pending", "Running"}


def test_all_keeps_its_four_profiles():
    prefixes = {f"profile/{name}/" for name in ("limit-range", "qos", "local-storage", "eviction")}
    assert PROFILES["all"].facets_by_prefix.keys() == prefixes
    assert [name for name, profile in PROFILES.items() if profile.by_value] == ["requests"]

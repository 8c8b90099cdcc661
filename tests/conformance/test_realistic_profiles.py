"""The realistic cases of the profiles pass programs that follow the page, and fail those that read anything else."""

import json

import pytest

from podlaw.conformance.case_files.profiles import PROFILES
from tests.conformance.planted_bugs import PROGRAMS, failures, plant
from tests.places import CASES, ROOT
from tests.recorded import recorded
from tests.versions import MINORS

pytestmark = pytest.mark.long

RANGES = "ranges = limitRanges"
NO_AMOUNT = "!pairs.flat().some(Boolean)"
STAYS = "not entry or is_protected(pod)"
POD_STORAGE = 'figure(entry, STORAGE, "usedBytes")'
MEMORY = 'figure(entry, "memory", "workingSetBytes")'
IS_ACTIVE = 'not in ("Succeeded", "Failed")'
BUGS = {
    "kube-system is exempt": ("limit-range", RANGES, '@.filter(r => r.metadata.namespace !== "kube-system")'),
    "LimitRanges by name": ("limit-range", RANGES, "@.sort((a, b) => a.metadata.name < b.metadata.name ? -1 : 1)"),
    "only two LimitRanges": ("limit-range", RANGES, "@.slice(0, 2)"),
    "critical Pods are exempt": ("limit-range", RANGES, "@.filter(() => !(pod?.spec.priority >= 2e9))"),
    "the overhead counts": ("qos", NO_AMOUNT, "@ && !spec.overhead"),
    "a GPU counts": ("qos", NO_AMOUNT, '@ && !all.some(c => c.limits["nvidia.com/gpu"])'),
    "the parts are added up": ("local-storage", POD_STORAGE, 'on_disk(spec, entry, {}, "nodefs", "usedBytes")'),
    "Guaranteed Pods stay": ("local-storage", STAYS, '@ or at(pod, "status", "qosClass") == "Guaranteed"'),
    "tolerations protect": ("local-storage", STAYS, '@ or "tolerations" in spec'),
    "usageBytes": ("eviction", MEMORY, 'figure(entry, "memory", "usageBytes") or @'),
    "swap counts": ("eviction", MEMORY, '@ + figure(entry, "swap", "swapUsageBytes")'),
    "the sum of containers": ("eviction", MEMORY, 'sum(@ for entry in entry.get("containers", ())) or @'),
    "terminating Pods are left out": ("eviction", IS_ACTIVE, '@ and "deletionTimestamp" not in pod["metadata"]'),
    "projected volumes count": ("eviction", '"hostPath" in volume', '@ or "projected" in volume'),
}
"""The profile, a piece of its program, and what replaces that; ``@`` stands for the piece."""


@pytest.fixture(scope="module")
def cases():
    return recorded([CASES / "realistic-profiles.jsonl"], 1)


@pytest.mark.parametrize("profile", ["limit-range", "qos", "local-storage", "eviction"])
def test_a_program_that_follows_the_page_conforms(cases, profile):
    found = failures(profile, PROGRAMS[profile][1], [*recorded([CASES / "profiles.jsonl"], 1), *cases])
    assert [result.case.id for result in found.values()] == []


@pytest.mark.parametrize("bug", BUGS)
def test_a_planted_bug_fails_in_every_version(cases, tmp_path, bug):
    profile, right, wrong = BUGS[bug]
    found = failures(profile, plant(profile, right, wrong, tmp_path), cases)
    assert found.keys() == {case.kubernetes for case in cases}
    assert all(result.differing for result in found.values()), "the program must answer wrongly, not crash"


@pytest.mark.parametrize(
    ("profile", "right", "wrong"),
    [
        pytest.param("eviction", 'terms if minor >= "1.38"', "terms if False", id="pod-level resources hide requests"),
        pytest.param("local-storage", '== "Memory"', "is False", id="a volume in memory is checked"),
    ],
)
def test_a_planted_bug_fails_from_1_38_on(tmp_path, profile, right, wrong):
    found = failures(profile, plant(profile, right, wrong, tmp_path), recorded([CASES / "profiles.jsonl"], 1))
    assert min(found) == "1.38"
    assert found["1.38"].differing, "the program must answer wrongly, not crash"


def test_a_git_repo_counts_in_every_version(tmp_path):
    file = plant("eviction", ' or "gitRepo" in volume', "", tmp_path)
    found = failures("eviction", file, recorded([CASES / "profiles.jsonl"], 1))
    assert sorted(found) == MINORS
    assert all("/disks/git-repo@" in result.case.id for result in found.values())


def paths(value, path=""):
    if isinstance(value, list):
        return {found for item in value for found in paths(item, path)}
    if isinstance(value, dict):
        return {found for key, inner in value.items() for found in paths(inner, f"{path}.{key}")}
    return {path}


@pytest.mark.parametrize("profile", ["local-storage", "eviction"])
def test_the_summaries_have_every_figure_of_a_real_kubelet(cases, profile):
    files = (ROOT / "tests" / "kubelet" / "captures").glob("*/summary.json")
    real = paths([json.loads(file.read_bytes()) for file in files])
    assert ".pods.memory.rssBytes" in real
    assert real - paths([case.input["summary"] for case in cases if PROFILES[profile].facets_of(case)]) == set()

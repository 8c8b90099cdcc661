"""The realistic cases of the profiles pass programs that follow the page, and fail those that read anything else."""

import json
import shutil
import sys
from contextlib import closing
from pathlib import Path

import pytest

from podlaw.conformance.profiles import PROFILES
from podlaw.conformance.program import Program
from tests.places import CASES, ROOT
from tests.recorded import recorded

pytestmark = pytest.mark.long

ADMISSION = "node", ROOT / "examples" / "profiles.js"
KUBELET = sys.executable, Path(__file__).with_name("node_program.py")
PROGRAMS = {"limit-range": ADMISSION, "qos": ADMISSION, "local-storage": KUBELET, "eviction": KUBELET}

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


def failures(profile, file, cases):
    """Return the first result that differs in each version."""
    interpreter, found = PROGRAMS[profile][0], {}
    if not shutil.which(interpreter):
        pytest.skip("needs Node.js")
    with closing(Program([interpreter, str(file)], 60)) as running:
        for case in filter(PROFILES[profile].facets_of, cases):
            if case.kubernetes not in found and not (result := running.outcome(case, sorted(case.expect))).agrees:
                found[case.kubernetes] = result
    return found


@pytest.mark.parametrize("profile", PROGRAMS)
def test_a_program_that_follows_the_page_conforms(cases, profile):
    found = failures(profile, PROGRAMS[profile][1], [*recorded([CASES / "profiles.jsonl"], 1), *cases])
    assert [result.case.id for result in found.values()] == []


@pytest.mark.parametrize("bug", BUGS)
def test_a_planted_bug_fails_in_every_version(cases, tmp_path, bug):
    profile, right, wrong = BUGS[bug]
    file = PROGRAMS[profile][1]
    assert file.read_text().count(right) == 1
    (tmp_path / file.name).write_text(file.read_text().replace(right, wrong.replace("@", right)))
    found = failures(profile, tmp_path / file.name, cases)
    assert found.keys() == {case.kubernetes for case in cases}
    assert all(result.differing for result in found.values()), "the program must answer wrongly, not crash"


@pytest.mark.parametrize(
    ("profile", "right", "wrong"),
    [
        pytest.param("eviction", ' or "gitRepo" in volume', "", id="a gitRepo does not count"),
        pytest.param("eviction", 'terms if minor >= "1.38"', "terms if False", id="pod-level resources hide requests"),
        pytest.param("local-storage", '== "Memory"', "is False", id="a volume in memory is checked"),
    ],
)
def test_a_planted_bug_fails_from_1_38_on(tmp_path, profile, right, wrong):
    file = PROGRAMS[profile][1]
    assert file.read_text().count(right) == 1
    (tmp_path / file.name).write_text(file.read_text().replace(right, wrong))
    found = failures(profile, tmp_path / file.name, recorded([CASES / "profiles.jsonl"], 1))
    assert min(found) == "1.38"
    assert found["1.38"].differing, "the program must answer wrongly, not crash"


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

"""``rules diff`` finds each number that is raised or lowered in the rules of the guide, and in the starter rules."""

import re
import shutil

import pytest

from podlaw.authoring.diff.counterexamples import counterexamples
from podlaw.authoring.diff.rule_changes import rule_changes
from podlaw.engine import Policy
from tests.authoring.guide_rules import RULE_SETS
from tests.places import ROOT
from tests.rule_folders import edit, write

STARTER = ROOT / "tools/podlaw/cli/starter"
MANIFEST = (STARTER / "policy.yaml").read_text()
CAP = """\
ruleset: cap
version: 1.0.0
stage: houseRules
rules:
- name: large limit
  for each: {container: pod.allContainers}
  let:
    limit: enforcedLimit(pod, container, "memory")
  when: limit is absent or limit > 8Gi
  deny: container {container.name} needs a memory limit of at most 8Gi
  examples:
  - given: {container: {limits: {memory: 9Gi}}}
    denies: [container app needs a memory limit of at most 8Gi]
"""
TIGHTER, LOOSER = ("admitted", "rejected"), ("rejected", "admitted")


def find_differences(old, new):
    before, after = Policy.load(old), Policy.load(new)
    searched = counterexamples(before, after, rule_changes(before.rules.tree, after.rules.tree))
    return [one.example.difference for one in searched if one.example]


def outcomes(differences):
    return [(one.old.outcome, one.new.outcome) for one in differences]


def change_rule_set(tmp_path, text, before, after):
    """Replace a text in the conditions and the messages of a rule set, but not in its examples."""
    lines = [line if re.search("given:|denies:", line) else line.replace(before, after) for line in text.splitlines()]
    changed = "\n".join(lines) + "\n"
    assert changed != text
    old = write(tmp_path / "old", {"policy.yaml": MANIFEST, "rules.yaml": text})
    return old, write(tmp_path / "new", {"policy.yaml": MANIFEST, "rules.yaml": changed})


def change_parameter(tmp_path, rule, parameters, before, after):
    old = write(tmp_path / "old", {"policy.yaml": MANIFEST})
    for name in (rule, "parameters"):
        shutil.copy(STARTER / f"{name}.yaml", old)
    edit(old / "parameters.yaml", *parameters)
    new = shutil.copytree(old, tmp_path / "new")
    file = next(file for file in (new / "parameters.yaml", new / f"{rule}.yaml") if before in file.read_text())
    edit(file, before, after)
    return old, new


def test_a_lowered_cap_needs_a_major_version_although_its_message_changes_too(podlaw, tmp_path):
    old, new = change_rule_set(tmp_path, CAP, "8Gi", "4Gi")
    edit(new / "policy.yaml", "version: 1.0.0", "version: 1.0.1")
    assert (
        "the policy rejects what 1.0.0 admitted: that needs a new major version"
        in podlaw("rules", "diff", old, new).out
    )


@pytest.mark.long
def test_a_reworded_message_is_only_that(tmp_path):
    assert outcomes(find_differences(*change_rule_set(tmp_path, CAP, "needs", "must have"))) == [
        ("rejected", "rejected")
    ]


@pytest.mark.long
def test_a_reworded_message_does_not_hide_a_moved_boundary(tmp_path):
    old, new = change_rule_set(tmp_path, CAP, "at most", "less than")
    edit(new / "rules.yaml", "limit > 8Gi", "limit >= 8Gi")
    assert outcomes(find_differences(old, new)) == [TIGHTER]


@pytest.mark.long
def test_a_tightened_row_is_preferred_to_a_loosened_one(tmp_path):
    folders = change_rule_set(tmp_path, RULE_SETS["team-memory"], "64Gi, shop: 32Gi", "48Gi, shop: 40Gi")
    assert outcomes(find_differences(*folders)) == [TIGHTER]


@pytest.mark.long
@pytest.mark.sampled
@pytest.mark.parametrize(
    ("name", "before", "after", "expected"),
    [
        ("memory", "1Gi", "512Mi", [TIGHTER, TIGHTER]),
        ("memory", "1Gi", "3Gi", [LOOSER, LOOSER]),
        ("memory", "otherwise 0) > 1Gi", "otherwise 2Gi) > 1Gi", [TIGHTER]),
        ("memory-cap", "8Gi", "4Gi", [TIGHTER]),
        ("memory-cap", "8Gi", "8200Mi", [LOOSER]),
        ("sidecar-budget", "500m", "499m", [TIGHTER]),
        ("sidecar-budget", "500m", "550m", [LOOSER]),
        ("team-memory", "64Gi", "48Gi", [TIGHTER]),
        ("team-memory", "64Gi", "96Gi", [LOOSER]),
        ("team-memory", "32Gi", "8Gi", [TIGHTER]),
        ("team-memory", "32Gi", "32800Mi", [LOOSER]),
        ("team-memory", "otherwise: 8Gi", "otherwise: 4Gi", [TIGHTER]),
        ("team-memory", "otherwise: 8Gi", "otherwise: 16Gi", [LOOSER]),
        ("gpu-owner", "> 0", "> -1", [TIGHTER]),
        ("gpu-owner", "> 0", "> 2", [LOOSER]),
    ],
)
def test_a_bound_of_the_guide(tmp_path, name, before, after, expected):
    assert outcomes(find_differences(*change_rule_set(tmp_path, RULE_SETS[name], before, after))) == expected


@pytest.mark.long
@pytest.mark.sampled
@pytest.mark.parametrize(
    ("name", "before", "after", "text"),
    [
        ("cpu-advice", '"cpu"] = 0 and', '"cpu"] = 1 and', "container app has no cpu request"),
        ("cpu-advice", "otherwise 0) = 0", "otherwise 1) = 0", "container app has no cpu request"),
        ("cpu-advice", "otherwise 0) = 0", "otherwise 0) = 1", "container app has no cpu request"),
        ("memory-default", "with: 128Mi", "with: 64Mi", "64Mi"),
        ("memory-default", "with: 128Mi", "with: 256Mi", "256Mi"),
    ],
)
def test_a_warning_or_default_of_the_guide(tmp_path, name, before, after, text):
    (found,) = find_differences(*change_rule_set(tmp_path, RULE_SETS[name], before, after))
    assert text in str([*found.old.texts, *found.new.texts])


STARTER_BOUNDS = [
    ("max-requests", "#maxRequests", "cpu: 4,", "cpu: 2,", "cpu: 6,"),
    ("max-requests", "#maxRequests", "4, memory: 16Gi", "4, memory: 12Gi", "4, memory: 20Gi"),
    ("max-limits", "#maxLimits", "{memory: 16Gi}", "{memory: 12Gi}", "{memory: 20Gi}"),
    ("max-ratios", "#maxRatios", "{memory: 2}", "{memory: 1.5}", "{memory: 2.5}"),
    ("ephemeral-storage", "#maxEphemeralStorage", "Storage: 10Gi", "Storage: 5Gi", "Storage: 15Gi"),
    ("claim-size", "#maxClaimSize", "100Gi", "50Gi", "150Gi"),
    ("large-memory", "largeMemory", "8Gi", "4Gi", "8200Mi"),
]


@pytest.mark.long
@pytest.mark.sampled
@pytest.mark.parametrize("direction", [TIGHTER, LOOSER], ids=["tighter", "looser"])
@pytest.mark.parametrize("bound", STARTER_BOUNDS, ids=lambda bound: f"{bound[0]} {bound[2]}")
def test_a_bound_of_a_starter_rule(tmp_path, bound, direction):
    rule, key, before, tighter, looser = bound
    after = {TIGHTER: tighter, LOOSER: looser}[direction]
    folders = change_parameter(tmp_path, rule, (key, key.lstrip("#")), before, after)
    assert outcomes(find_differences(*folders)) == [direction]


@pytest.mark.long
@pytest.mark.sampled
@pytest.mark.parametrize(("after", "direction"), [("cpu: 3", TIGHTER), ("cpu: 5", LOOSER)])
def test_the_bound_of_one_namespace(tmp_path, after, direction):
    rows = "rows: {}", "  maxRequests: {cpu: 250m}\n    rows: {search: {maxRequests: {cpu: 4}}}"
    folders = change_parameter(tmp_path, "max-requests", rows, "cpu: 4}}}", after + "}}}")
    assert outcomes(find_differences(*folders)) == [direction]


@pytest.mark.long
@pytest.mark.sampled
@pytest.mark.parametrize(("after", "warned"), [("3", (False, True)), ("4.001", (True, False))])
def test_the_ratio_of_a_starter_warning(tmp_path, after, warned):
    folders = change_parameter(tmp_path, "memory-ratio", ("rows", "rows"), "Warning: 4", f"Warning: {after}")
    (found,) = find_differences(*folders)
    assert (bool(found.old.texts), bool(found.new.texts)) == warned


@pytest.mark.long
@pytest.mark.sampled
@pytest.mark.parametrize(
    ("rule", "before", "after"),
    [
        ("cpu-request", "cpu: 100m, memory", "cpu: 50m, memory"),
        ("cpu-request", "cpu: 100m, memory", "cpu: 150m, memory"),
        ("memory-request", "128Mi", "64Mi"),
        ("memory-request", "128Mi", "256Mi"),
        ("memory-request", "512Mi", "384Mi"),
        ("memory-request", "512Mi", "640Mi"),
        ("request-share", "limit / 2", "limit / 4"),
        ("request-share", "limit / 2", "limit / 1"),
    ],
)
def test_a_starter_default(tmp_path, rule, before, after):
    (found,) = find_differences(*change_parameter(tmp_path, rule, ("rows", "rows"), before, after))
    assert set(found.old.texts) != set(found.new.texts)


def write_rule(when, given, more=""):
    return f"""\
ruleset: bound
version: 1.0.0
stage: houseRules
rules:
- name: bound
  when: {when}
  deny: beyond BOUND
  {more}
  examples:
  - given: {given}
    denies: [beyond the bound]
"""


REQUEST, LIMIT = 'pod.totalRequests["memory"]', '(enforcedPodLimit(pod, "memory") otherwise 0)'
LARGE = "{container: {requests: {memory: 40Gi}, limits: {memory: 90Gi, nvidia.com/gpu: 2}}}"
PATIENT = "{container: {}, pod.spec: {terminationGracePeriodSeconds: 1000}}"
GRACE = "(pod.spec.terminationGracePeriodSeconds otherwise 30)"
IN_SEARCH = f'pod.metadata.labels["team"] = "search" and {REQUEST} <= BOUND'
IN_SHOP = 'pod.labels["team"] = "shop" and pod.labels["tier"] in ["free", "trial"] and pod.name != "x"'
ON_HOST = f'pod.spec.hostNetwork and pod.namespace = "edge" and {REQUEST} > 50Gi'
EXCEPTION = f"except: [{{when: '{IN_SEARCH}', until: 2099-06-30, owner: search, reason: importer}}]"
OTHER_BOUNDS = {
    "integer": (write_rule(f"{GRACE} > BOUND", PATIENT), "600", "300"),
    "list of integers": (write_rule(f"{GRACE} not in [30, BOUND]", PATIENT), "60, 3000", "60"),
    "per device": (
        write_rule(f'{REQUEST} > plain(amount(pod.totalLimits["nvidia.com/gpu"])) * BOUND', LARGE),
        "16Gi",
        "15Gi",
    ),
    "difference": (write_rule(f"{LIMIT} - {REQUEST} > BOUND", LARGE), "2Gi", "1900Mi"),
    "size": (write_rule("size(pod.containers) > BOUND", LARGE), "12", "11"),
    "count": (write_rule("(count of c in pod.containers) > BOUND", LARGE), "12", "11"),
    "percentage": (write_rule(f"{REQUEST} * 100 < {LIMIT} * BOUND", LARGE), "75", "76"),
    "two texts": (write_rule(f"{IN_SHOP} and {REQUEST} > BOUND", LARGE), "20Gi", "10Gi"),
    "text, flag and amount": (write_rule(f'{ON_HOST} and pod.totalRequests["cpu"] > BOUND', LARGE), "7", "6"),
    "computed behind two texts": (write_rule(f"{IN_SHOP} and {LIMIT} - {REQUEST} > BOUND", LARGE), "2Gi", "1900Mi"),
    "exemption": (write_rule(f"{REQUEST} > 1Gi and not ({IN_SEARCH})", LARGE), "20Gi", "10Gi"),
    "exception": (write_rule(f"{REQUEST} > 1Gi", LARGE, EXCEPTION), "20Gi", "10Gi"),
}


@pytest.mark.long
@pytest.mark.parametrize("direction", [TIGHTER, LOOSER], ids=["tighter", "looser"])
@pytest.mark.parametrize("name", OTHER_BOUNDS)
def test_a_bound_that_is_an_integer_or_computed_or_behind_a_condition(tmp_path, name, direction):
    text, loose, tight = OTHER_BOUNDS[name]
    folders = [
        write(tmp_path / side, {"policy.yaml": MANIFEST, "rules.yaml": text.replace("BOUND", bound)})
        for side, bound in (("loose", loose), ("tight", tight))
    ]
    assert outcomes(find_differences(*(folders if direction == TIGHTER else reversed(folders)))) == [direction]


@pytest.mark.long
@pytest.mark.parametrize(("condition", "is_open"), [("limit > 8Gi", False), ("8Gi < limit", True)])
def test_a_new_message_does_not_pass_for_the_whole_change(podlaw, tmp_path, condition, is_open):
    old, new = change_rule_set(tmp_path, CAP, "needs", "must have")
    edit(new / "rules.yaml", "limit > 8Gi", condition)
    assert ("no other outcome found" in podlaw("rules", "diff", old, new).out) == is_open


@pytest.mark.long
@pytest.mark.parametrize(("bound", "says_so"), [("10Gi", True), ("20Gi and true", False)])
def test_a_changed_bound_that_no_request_reaches_is_not_called_equal(podlaw, tmp_path, bound, says_so):
    text = write_rule(f'matches(pod.name, "x[0-9]+y") and {REQUEST} > 20Gi', LARGE).replace("BOUND", "it")
    printed = " ".join(podlaw("rules", "diff", *change_rule_set(tmp_path, text, "20Gi", bound)).out.split())
    assert ("a number has changed" in printed) is says_so
    assert ("no difference found" in printed) is not says_so


@pytest.mark.long
@pytest.mark.parametrize(("added", "says_so"), [(f"and {REQUEST} < 30Gi", True), ("and true", False)])
def test_nor_is_a_bound_that_was_added(podlaw, tmp_path, added, says_so):
    text = write_rule(f'matches(pod.name, "x[0-9]+y") and {REQUEST} > 20Gi', LARGE).replace("BOUND", "it")
    old, new = change_rule_set(tmp_path, text, "20Gi", f"20Gi {added}")
    for folders in ((old, new), (new, old)):
        assert ("a number has changed" in " ".join(podlaw("rules", "diff", *folders).out.split())) is says_so

"""`since` and `until` limit an example or a test to some versions of Kubernetes."""

import pytest

from podlaw.authoring.checks import check
from podlaw.authoring.testing.policy_tests import run_tests
from podlaw.engine import Policy, PolicyError
from tests.rule_folders import write

FOLDER = {
    "policy.yaml": """policy: small
version: 1.0.0
kubernetes: ["1.35", "1.34", "1.36", "1.37"]
operations: [CREATE]
stages: [{stage: only, rulesets: [sizes]}]
""",
    "facts.yaml": """facts: 1
inputs: {box: {type: Box, about: A box.}}
kinds: {Box: {about: A box., fields: {width: {type: int64, path: width, about: Its width.}}}}
""",
}
RULE = """ruleset: sizes
version: 1.0.0
rules:
- name: wide
  since: "1.35"
  when: box.width > 5
  warn: wide
  examples: [{%s given: {box: {width: 9}}, warns: [%s]}]
"""
TEST = "tests: sizes\ncases: [{name: any, %s given: {box: {width: 1}}, expect: {allowed: true}}]\n"
USELESS = [
    pytest.param('since: "1.38",', "runs on no version", id="after all versions"),
    pytest.param('kubernetes: "1.36", until: "1.37",', "cannot be used together", id="beside kubernetes"),
]


def problems_of_example(folder, versions, warning="wide"):
    write(folder, FOLDER | {"sizes.yaml": RULE % (versions, warning)})
    return [problem.message for problem in check(Policy.load(folder))]


def versions_of_test(folder, versions):
    write(folder, FOLDER | {"sizes.yaml": RULE % ("", "wide"), "tests.yaml": TEST % versions})
    return sorted(result.kubernetes for result in run_tests(Policy.load(folder), folder))


@pytest.mark.parametrize(
    ("versions", "failing"),
    [
        pytest.param('since: "1.36",', "1.36, 1.37", id="since includes its version"),
        pytest.param('until: "1.37",', "1.35, 1.36", id="until excludes it, and the range of the rule counts too"),
        pytest.param('since: "1.36", until: "1.37",', "1.36", id="both"),
    ],
)
def test_an_example_runs_within_its_range(tmp_path, versions, failing):
    (problem,) = problems_of_example(tmp_path, versions, warning="narrow")
    assert problem.startswith(f"on {failing}, rule `wide` should warn")


def test_a_right_example_with_a_range_passes(tmp_path):
    assert problems_of_example(tmp_path, 'until: "1.37",') == []


@pytest.mark.parametrize(
    ("versions", "words"), [*USELESS, pytest.param('until: "1.35",', "runs on no version", id="before its rule")]
)
def test_an_example_with_a_useless_range_is_an_error(tmp_path, versions, words):
    (problem,) = problems_of_example(tmp_path, versions)
    assert words in problem


@pytest.mark.parametrize(
    ("versions", "expected"),
    [
        pytest.param('since: "1.36",', ["1.36", "1.37"], id="since"),
        pytest.param('until: "1.36",', ["1.34", "1.35"], id="until"),
    ],
)
def test_a_test_runs_within_its_range(tmp_path, versions, expected):
    assert versions_of_test(tmp_path, versions) == expected


@pytest.mark.parametrize(("versions", "words"), USELESS)
def test_a_test_with_a_useless_range_is_an_error(tmp_path, versions, words):
    with pytest.raises(PolicyError, match=words):
        versions_of_test(tmp_path, versions)

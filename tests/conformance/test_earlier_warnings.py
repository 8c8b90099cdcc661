"""Logs and tests may have a built-in warning in the words of an earlier release, but no other difference."""

import json

import pytest

from podlaw.authoring.testing.policy_tests import run_tests
from podlaw.conformance.comparison import differences

CONFLICT = (
    "LimitRanges bounds and more-bounds have different defaults for the memory limit of container app, 512Mi and 1Gi; "
    "Kubernetes chooses at random"
)
NEXT_STEP = "Set it in the container, or make the defaults equal"
TWO_RANGES = {
    "container": {},
    "limitRange": {"default": {"memory": "512Mi"}},
    "secondLimitRange": {"default": {"memory": "1Gi"}},
}


def stored_test_passes(policy, folder, given, warning):
    case = {"name": "stored", "kubernetes": "1.35", "given": given, "expect": {"warns": [warning]}}
    (folder / "tests.yaml").write_text(json.dumps({"tests": "ours", "cases": [case]}))
    (result,) = run_tests(policy, folder)
    return not result.failure


@pytest.mark.parametrize(
    ("recorded", "answered", "differs"),
    [
        ([CONFLICT], [f"{CONFLICT}. {NEXT_STEP}"], False),
        (
            ["cpu limit 2G of the pod is in whole cores: thousandths are written about 2Mi"],
            ["cpu limit 2G of the pod is in whole cores: thousandths of a core are written m"],
            False,
        ),
        ([CONFLICT], [f"{CONFLICT}. It will be deleted tonight"], True),
        ([CONFLICT], [f"{CONFLICT}. {NEXT_STEP}"] * 2, True),
        ([f"{CONFLICT}. {NEXT_STEP}"], [CONFLICT], True),
        (["the Pod has no team"], ["the Pod has no team. It will be deleted tonight"], True),
        (["the Pod has no team"], [f"the Pod has no team. {NEXT_STEP}"], True),
    ],
)
def test_a_replay_forgives_only_what_a_release_has_added(recorded, answered, differs):
    assert bool(differences("warnings", recorded, answered, {})) is differs


@pytest.mark.parametrize(
    ("warning", "passes"),
    [
        pytest.param(CONFLICT, True, id="0.10.0"),
        pytest.param(f"{CONFLICT}\n", True, id="in a YAML block"),
        pytest.param(f"{CONFLICT}. {NEXT_STEP}", True, id="0.11.0"),
        pytest.param(CONFLICT.replace("1Gi", "2Gi"), False, id="another default"),
    ],
)
def test_a_stored_test_passes_with_either_wording(policy, tmp_path, warning, passes):
    assert stored_test_passes(policy, tmp_path, TWO_RANGES, warning) is passes


@pytest.mark.parametrize(
    ("given", "warning"),
    [
        (
            {"container": {}, "podLevel": {"requests": {"cpu": "500M"}}},
            "cpu request 500M of the pod is in whole cores: thousandths are written 500000000m",
        ),
        (
            {"limitRange": {"default": {"cpu": "500M"}}},
            "default cpu 500M of LimitRange bounds is in whole cores: thousandths are written 500000000m",
        ),
        (
            {"container": {"requests": {"cpu": "1", "memory": "2Ti"}}},
            "memory request 2Ti of container app is very large for 1 cpu: mebibytes are written Mi",
        ),
    ],
)
def test_the_advice_of_0_11_0_on_units_still_matches(policy, tmp_path, given, warning):
    assert stored_test_passes(policy, tmp_path, given, warning)

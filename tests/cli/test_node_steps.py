"""``podlaw node simulate``, which runs the kubelet's eviction over a sequence of summaries."""

import json

import pytest

from podlaw.cli.output.style import PIPED_WIDTH
from tests.cli.golden import GOLDEN, masked
from tests.cli.node_example import CONFIG, EXAMPLE, NODE, PODS, SUMMARY
from tests.golden import golden

SIMULATE = ("node", "simulate", *NODE, *PODS, *CONFIG)
STEPS = ("--steps", EXAMPLE / "steps.json")


def test_the_whole_report(podlaw):
    ran = podlaw(*SIMULATE, *STEPS)
    assert ran.err == ""
    assert ran.status == 1
    assert masked(ran.out) == golden(GOLDEN / "node-steps.txt", masked(ran.out))


def test_the_report_fits_the_width(podlaw):
    lines = podlaw(*SIMULATE, *STEPS).out.splitlines()
    assert max(map(len, lines)) <= PIPED_WIDTH


def test_the_json_has_each_step_with_the_thresholds_that_are_met(podlaw):
    steps = json.loads(podlaw(*SIMULATE, *STEPS, "-o", "json").out)
    assert [step["at"] for step in steps] == ["0s", "30s", "40s", "60s", "6m"]
    assert [step["at"] for step in steps if step["met"]] == ["30s", "40s"]


@pytest.mark.parametrize(("option", "value"), [SUMMARY, ("--signal", "memory.available")])
def test_an_option_that_has_no_effect_gets_a_warning(podlaw, option, value):
    ran = podlaw(*SIMULATE, *STEPS, option, value)
    assert ran.status == 1
    assert f"ignores {option}" in ran.err


def test_the_steps_are_required(podlaw):
    assert "needs --steps" in podlaw("node", "simulate").err


@pytest.mark.parametrize(
    ("text", "error"),
    [('[{"summary": {}}]', "not a sequence of objects with `at`"), ('{"at": "soon"}', "at: time: invalid duration")],
)
def test_a_step_needs_a_time(podlaw, tmp_path, text, error):
    (tmp_path / "steps").write_text(text)
    ran = podlaw(*SIMULATE, "--steps", tmp_path / "steps")
    assert ran.status == 2
    assert ran.out == ""
    assert error in ran.err

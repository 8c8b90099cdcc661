"""A fix for a rejection keeps each request, or says how it changes."""

from itertools import product

import pytest
import yaml

from tests.analysis.fix_cases import RATIO, changes, fix_for, request_for
from tests.builders import container, limit_range, pod

DEFAULTS = {"defaultRequest": "100m", "default": "2"}


@pytest.mark.parametrize(
    ("amounts", "ranges", "expected", "move"),
    [
        (("", ""), [DEFAULTS, {"type": "Pod", "max": "1"}], "limits 1, requests 100m", ""),
        (("200m", ""), [DEFAULTS, {"type": "Pod", "max": "1"}], "limits 1000m", ""),
        (("", ""), [DEFAULTS, {"type": "Pod", "max": "50m"}], "limits 50m", "from 100m to 50m"),
        (("", "2"), [{"max": "1"}], "limits 1", "from 2 to 1"),
        (("", ""), [{"type": "Pod", "max": "1"}], "limits 1", "from none to 1"),
    ],
)
def test_a_fix_that_sets_a_limit(policy, amounts, ranges, expected, move):
    fix = fix_for(policy, "cpu", [amounts], *ranges)
    assert changes(fix) == expected
    assert "".join(fix.request_changes).removeprefix("the cpu request of c0 changes too, ") == move


def test_the_alternative_sets_no_limit_and_so_needs_no_request(policy):
    fix = fix_for(policy, "cpu", [("", "")], DEFAULTS, {"type": "Pod", "max": "1"})
    assert [step.root for step in fix.alternative.steps] == ["limitRanges[1]"]


@pytest.mark.parametrize(
    ("bound", "words", "text"),
    [
        ({"min": {"cpu": "3"}}, [], "Note: the cpu request of app changes too, from 2 to 3"),
        ({"min": {"cpu": "3"}}, ["-o", "json"], '"requestChanges": "the cpu request of app changes too, from 2 to 3"'),
        ({"min": {"cpu": "3"}}, ["-o", "sarif"], "the cpu request of app changes too, from 2 to 3"),
        ({"min": {"cpu": "3"}}, ["--fix"], "limits.cpu 2 -> 3; with it, requests.cpu 2 -> 3"),
        ({"max": {"cpu": "1"}}, ["--diff"], "(the cpu request of app changes too, from 2 to 1)"),
    ],
)
def test_each_output_names_the_request(podlaw, tmp_path, bound, words, text):
    file = tmp_path / "web.yaml"
    file.write_text(yaml.safe_dump_all([limit_range(**bound), pod(container(limits={"cpu": "2"}))]))
    ran = podlaw("evaluate", "-f", file, *words)
    assert text in " ".join((ran.out + ran.err).split())


@pytest.mark.long
def test_no_request_changes_in_silence(policy):
    def request_in(verdict):
        return next((value.value for value in verdict.values if value.list == "requests"), "none")

    bounds = [{"min": "3"}, {"min": "500m"}, {"max": "1"}, {"max": "50m"}, {RATIO: "2"}, {"max": "1", RATIO: "2"}]
    for limit, defaults, bound in product(("", "0", "200m", "4"), ({}, DEFAULTS, {"default": "2"}), bounds):
        case = "cpu", [("", limit)], defaults, {"type": "Pod", **bound}
        fix = fix_for(policy, *case)
        if fix.changes and "requests" not in changes(fix):
            old, new = request_in(policy.evaluate(request_for(*case))), request_in(fix.after_changes)
            assert old == new or f"from {old} to {new}" in "".join(fix.request_changes), case

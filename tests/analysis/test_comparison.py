"""`upgrade`, `rules diff` and `replay` notice the same differences."""

import io
import json
import shutil
from dataclasses import replace

import pytest

from podlaw.analysis.comparison import compare
from podlaw.analysis.policy_differences import answer, are_alike, difference
from podlaw.cli.cases.changes import LogChanges
from podlaw.cli.output.style import Style
from podlaw.conformance.case_files.format import Case
from podlaw.conformance.replaying import compare_answers
from podlaw.engine import Policy, Request
from tests.builders import container, pod
from tests.places import ROOT

REQUEST = Request({"pod": {"metadata": {"name": "web"}, "spec": {"containers": [{"name": "a"}, {"name": "b"}]}}})


def rejecting(folder, code=403, error="Invalid", spared="b"):
    folder.mkdir()
    shutil.copy(ROOT / "tests/language/base/facts.yaml", folder)
    stage = {"stage": "checks", "about": "Checks.", "code": code, "rulesets": ["names"]}
    head = (ROOT / "tests/language/base/policy.yaml").read_text("utf-8").partition("stages:")[0]
    (folder / "policy.yaml").write_text(f"{head}stages: [{json.dumps(stage)}]\n", "utf-8")
    rule = {"name": "bad", "for each": {"container": "pod.containers"}, "when": f'container.name != "{spared}"'}
    rule["deny"] = {"field": "spec", "type": f"FieldValue{error}", "detail": "bad"}
    (folder / "names.yaml").write_text(f"ruleset: names\nversion: 1.0.0\nrules: [{json.dumps(rule)}]\n", "utf-8")
    return Policy.load(folder)


@pytest.mark.parametrize(
    ("change", "text"),
    [({}, ""), ({"code": 422}, "(422)"), ({"error": "Forbidden"}, "Forbidden"), ({"spared": "c"}, "spec: bad")],
)
def test_rules_diff_sees_what_upgrade_sees(tmp_path, change, text):
    old, new = rejecting(tmp_path / "old"), rejecting(tmp_path / "new", **change)
    answers = answer(old, REQUEST), answer(new, REQUEST)
    of_upgrade = [entry.after for entry in compare(old.evaluate(REQUEST), new.evaluate(REQUEST)).changes if entry.after]
    of_diff = [shown for _, shown in difference(old, new, REQUEST, answers).new.texts]
    assert are_alike(*answers) == (not change)
    assert len(of_upgrade) == len(change)
    assert len(of_diff) == len(change)
    for shown in (*of_upgrade, *of_diff):
        assert text in shown


def test_a_rule_that_draws_several_conclusions_is_named_as_the_cause(policy):
    """Its firings are equal, because they have no values."""
    request = Request({"pod": pod(container(limits={"cpu": "1"}), container(name="log"))}, trace=True)
    old, new = (policy.evaluate(replace(request, kubernetes=minor)) for minor in ("1.37", "1.38"))
    assert compare(old, new).cause.finding == "effective-totals/totals"


def replayed(recorded, answered):
    case = Case("a", "1.35", dict(REQUEST.inputs), recorded, "log", 1)
    changes = LogChanges()
    changes.add(compare_answers(case, list(recorded), answered))
    return list(changes.report(Style.of(io.StringIO()), 1))


def test_replay_sees_a_repeated_rejection():
    once, twice = ({"admission": {"allowed": False, "stage": "checks", "errors": ["bad"] * count}} for count in (1, 2))
    lines = replayed(once, twice)
    assert "  Now: bad" in lines
    assert "only warnings" not in lines[-1]


def test_replay_says_if_only_warnings_differ():
    assert replayed({"warnings": []}, {"warnings": ["new"]})[-1] == "In 1 request, only warnings differ."

"""A question runs the new stages of a folder, unless it says `as given: true`."""

import json

import pytest

from podlaw.engine import Policy, Request
from tests.rule_folders import files, write

RULE = "ruleset: own\nversion: 1.0.0\nstage: own\nrules:\n- {name: none, when: pod.priority = 1, deny: not here}\n"
TEAM = "policy: team\nversion: 1.0.0\nextends: ../base\nstages:\n- {stage: own, after: check, code: 403}\n"


@pytest.mark.parametrize(("as_given", "stage"), [(False, "own"), (True, "")], ids=["false", "true"])
def test_the_value_decides(tmp_path, as_given, stage):
    texts = files("1.0.0", 10)
    manifest = json.loads(texts["policy.yaml"])
    manifest["stages"].append({"stage": "later", "code": 403, "rulesets": []})
    manifest["questions"] = [{"question": "part", "about": "A part.", "stages": ["check"], "as given": as_given}]
    write(tmp_path / "base", texts | {"policy.yaml": json.dumps(manifest)})
    policy = Policy.load(write(tmp_path / "team", {"policy.yaml": TEAM, "own.yaml": RULE}))
    assert policy.evaluate(Request({"pod": {"spec": {"priority": 1}}}, question="part")).stage == stage

"""The output of ``podlaw rules test``."""

import json

from tests.rule_folders import files, write


def test_the_name_of_a_failed_test_cannot_control_the_terminal(podlaw, tmp_path):
    case = {"name": "a\x1b[2J\n::error::b", "given": {"pod.spec": {"priority": 2}}, "expect": {"allowed": True}}
    tests = {"tests.yaml": json.dumps({"tests": "names", "cases": [case]})}
    ran = podlaw("rules", "test", write(tmp_path / "house", files("1.0.0", 1) | tests))
    assert r"a\x1b[2J\n::error::b on 1.35" in ran.out, ran
    assert ran.status == 1

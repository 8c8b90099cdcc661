"""The cause of a difference between two Kubernetes versions is the rule as a finding names it."""

import json

import pytest

from podlaw.api import load_rules
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.versions import compare_messages
from tests.builders import container, pod
from tests.rule_folders import house


@pytest.mark.long
def test_a_house_rule_as_the_cause_is_marked_as_one(tmp_path):
    rule = {"name": "nothing new", "since": "1.36", "when": 'pod.name = "web"', "deny": "no web"}
    policy = load_rules(house(tmp_path, rule))
    verdicts = []
    for minor in ("1.35", "1.36"):
        request = pb.EvaluateRequest(kubernetes=minor, trace=pb.TRACE_LEVEL_FIRINGS)
        request.pod.manifest = json.dumps(pod(container(), name="web")).encode()
        verdicts.append(evaluate(request, policy).verdict)

    cause = compare_messages(*verdicts).cause
    assert (cause.rule, cause.house) == ("nothing new", True)

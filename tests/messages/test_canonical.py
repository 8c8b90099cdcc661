"""The canonical form of a verdict, over which its digest is, has the keys that the contract names."""

import json

from podlaw.engine.verdict import REFUSED, Comparison, Finding, Origin, RuleReference, Value
from podlaw.messages.responses.verdict_digest import canonical
from podlaw.v1 import policy_pb2 as pb
from tests.server.conftest import admitted

RULE = RuleReference("set", "1.0.0", "The rule", 1, "file", 2, "1.35", "1.36")
FINDING = Finding(REFUSED, "why", "s", "m", "f", "t", RULE, {}, (Comparison("a", ">", "b", "2", "1"),), True, "pod")
VALUE = Value("p", "s", "l", "r", "v", Origin("filled", "a", "n", RULE, Origin("declared")))


def test_the_canonical_form():
    form = json.loads(canonical(admitted(findings=(FINDING,), values=(VALUE,), conclusions={"fits": True, "none": ""})))
    assert form == {
        "allowed": True,
        "stage": "",
        "code": 0,
        "findings": [["set/the-rule", "refused", "f", "m"]],
        "values": {"p": "v"},
        "conclusions": {"fits": "true"},
        "kubernetes": "1.35",
        "policyDigest": "sha256:00",
    }
    assert form.keys() <= {field.json_name for field in pb.Verdict.DESCRIPTOR.fields}

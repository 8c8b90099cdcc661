"""Findings and values that are written as bytes are the messages that protobuf builds."""

import dataclasses
import pickle

import pytest

from podlaw.engine.verdict import Comparison, Finding, Origin, RuleReference, Value, new_comparison
from podlaw.messages.wire import with_findings, with_values
from podlaw.v1 import policy_pb2 as pb

RULE = RuleReference("set", "1.0.0", "a rule", 2, "rules/set.yaml", 7, "1.35", "1.36")
TEXTS = pytest.mark.parametrize("text", ["", "ä€😀\0", *("a" * size for size in (126, 127, 1023, 20_000))], ids=len)


@TEXTS
def test_a_finding(text):
    texts = {name: text + name[0] for name in ("summary", "stage", "message", "field", "type", "root")}
    sides = Comparison(*(text + letter for letter in "abcde"))
    roles = {"atMost": text + "1", "own": text}
    finding = Finding("warning", rule=RULE, explanation=roles, comparisons=(sides, sides), reported=True, **texts)
    expected = pb.Finding(
        name="set/a-rule",
        severity=pb.SEVERITY_WARNING,
        rule=dataclasses.asdict(RULE),
        explanation={"at_most": text + "1", "more": {"own": text}},
        comparisons=[dataclasses.asdict(sides)] * 2,
        reported=True,
        **texts,
    )
    assert pb.Verdict.FromString(with_findings([finding] * 2)) == pb.Verdict(findings=[expected] * 2)


@TEXTS
def test_a_value(text):
    texts = {name: text + name[0] for name in ("path", "subject", "list", "resource", "value")}
    value = Value(origin=Origin("filled", text, "name", RULE, Origin("copied", "source", text)), **texts)
    earlier = pb.Origin(kind=pb.ORIGIN_KIND_COPIED, source="source", source_name=text)
    rule = dataclasses.asdict(RULE)
    origin = pb.Origin(kind=pb.ORIGIN_KIND_FILLED, source=text, source_name="name", rule=rule, earlier=earlier)
    assert pb.Verdict.FromString(with_values([value])) == pb.Verdict(values=[pb.Value(origin=origin, **texts)])


def test_a_quickly_created_value_is_an_ordinary_immutable_one():
    value = new_comparison(*"abcde")
    assert pickle.dumps(value) == pickle.dumps(Comparison(*"abcde"))
    with pytest.raises(dataclasses.FrozenInstanceError):
        value.left = "other"

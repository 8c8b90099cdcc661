"""Rules share a column whether they name its value with `let` or write it out."""

from itertools import permutations

import pytest

from podlaw.engine import Request
from tests.language import small

FACTS = """
about: Things.
inputs:
  things: {type: list of Thing, about: Things.}
kinds:
  Thing:
    about: A thing.
    fields:
      size: {type: optional int64, path: size, about: Its size.}
"""
RULES = {
    "missing": "when: thing.size is absent",
    "large": "let: {value: thing.size}, when: value is present and value > 8",
    "zero": "let: {value: thing.size}, when: thing.size is present and value is present and thing.size = 0",
}


@pytest.mark.parametrize("names", [names for count in (1, 2, 3) for names in permutations(RULES, count)], ids="-".join)
def test_in_any_order(tmp_path, names):
    example = "examples: [{given: {things: []}, silent: true}]"
    rules = "".join(
        f"- {{name: {name}, source: test, for each: {{thing: things}}, {RULES[name]}, deny: {name}, {example}}}\n"
        for name in names
    )
    policy = small.load(tmp_path, FACTS, f"rules:\n{rules}")
    for name, thing in {"missing": {}, "large": {"size": 9}, "zero": {"size": 0}, "fine": {"size": 8}}.items():
        verdict = policy.evaluate(Request({"things": [thing]}))
        assert [finding.message for finding in verdict.findings] == ([name] if name in names else [])

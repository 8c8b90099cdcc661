"""Rules that share their loops, or skip columns, apply as if each ran alone."""

import pytest

from podlaw.engine import Request
from podlaw.engine.codegen.joins import SHORT_LIST
from tests.language.small import load

FACTS = """
inputs:
  items: {type: list of Item, about: Some items.}
  extra: {type: optional Item, about: One more.}
  sizes: {type: map of text, about: Texts by name.}
conclusions:
  all: {type: map of text, about: Texts by name.}
kinds:
  Item: {about: An item., fields: {name: {type: text, path: name, about: Its name.}}}
"""


def warnings(policy, names, **inputs):
    verdict = policy.evaluate(Request({"items": [{"name": name} for name in names], **inputs}))
    return [finding.message for finding in verdict.findings]


def test_effects_keep_the_order_of_the_rules(tmp_path):
    rules = """rules:
- {name: pairs, for each: {a: items, b: items where b.name != a.name}, warn: "{a.name}{b.name}"}
- {name: singles, for each: {c: items}, warn: "{c.name}"}
- {name: some, for each: {d: items where d.name = "y"}, warn: "only {d.name}"}
"""
    assert warnings(load(tmp_path, FACTS, rules), "xy") == ["xy", "yx", "x", "y", "only y"]


def test_a_value_is_not_computed_before_the_loop_that_tests_its_presence(tmp_path):
    rules = 'rules: [{name: extra, for each: {a: items where extra is present}, when: extra.name = "z", warn: extra}]'
    policy = load(tmp_path, FACTS, rules)
    assert (warnings(policy, "x"), warnings(policy, "x", extra={"name": "z"})) == ([], ["extra"])


@pytest.mark.parametrize("others", [0, SHORT_LIST])
def test_a_join_is_the_same_with_and_without_an_index(tmp_path, others):
    rules = """rules:
- {name: pairs, for each: {a: items, b: "before(items, a) where b.name = a.name"}, warn: pair}
- {name: again, for each: {a: items}, when: any b in items where b.name = a.name and b != a, warn: "{a.name}"}
"""
    assert warnings(load(tmp_path, FACTS, rules), [*"xyxx", *map(str, range(others))]) == ["pair"] * 3 + ["x"] * 3


def test_requests_do_not_share_a_missing_input(tmp_path):
    rules = """rules:
- {name: given, conclude: {all: sizes}}
- {name: more, for each: {a: items}, conclude: {"all[a.name]": a.name}, keep: last}
"""
    policy = load(tmp_path, FACTS, rules)
    for name in "xy":
        assert policy.evaluate(Request({"items": [{"name": name}]})).conclusions == {"all": {name: name}}


def test_a_separator_can_be_empty(tmp_path):
    rules = """rules:
- name: parts
  for each: {a: items}
  let: {parts: 'join(split("xyz", a.name), "+")', end: 'after("xyz", a.name)', start: 'upTo("xyz", a.name)'}
  warn: "{parts},{start},{end}"
"""
    assert warnings(load(tmp_path, FACTS, rules), ["y", ""]) == ["x+z,x,z", "x+y+z,,xyz"]  # Go's Split and Cut


def test_a_definition_of_a_text_can_use_one_without_parameters(tmp_path):
    rules = """define:
  reserved: {is: 'split("x,z", ",")'}
  isReserved: {given: {name: text}, is: name in reserved}
rules: [{name: reserved, for each: {a: items}, when: isReserved(a.name), warn: "{a.name}"}]
"""
    assert warnings(load(tmp_path, FACTS, rules), "xyz") == ["x", "z"]

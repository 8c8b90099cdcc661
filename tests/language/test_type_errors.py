"""An expression with the wrong types is rejected with a useful hint, and its corrected form is accepted."""

import json

import pytest

from podlaw.engine import PolicyError
from tests.language.small import load

FACTS = """
inputs:
  box: {type: Box, about: A box.}
conclusions:
  order: {type: list of text, about: Some names.}
  ties: {type: map of list of text, about: Names that rank the same.}
  counts: {type: map of int64, about: Numbers by name.}
kinds:
  Box:
    about: A box.
    fields:
      name: {type: text, path: name, about: Its name.}
      tags: {type: list of text, path: tags, about: Its tags.}
      sizes: {type: quantities, path: sizes, about: Its sizes.}
      weight: {type: quantity, path: weight, about: Its weight.}
      spare: {type: optional quantity, path: spare, about: What else fits in.}
  Label:
    about: A label.
    fields:
      name: {type: text, about: Its name.}
"""
EXPRESSIONS = [
    # wrong, part of the error, corrected
    ("[1Gi, absent]", "`absent` cannot stand here", "[1Gi]"),
    ('join(box.name, "")', "write `[box.name]`", 'join([box.name], "")'),
    ("value(box.sizes)", 'box.sizes["memory"]', 'value(box.sizes["memory"])'),
    ('box = "a"', "compare a field of it", 'box.name = "a"'),
    ("box.sizes > 1Gi", "name one entry", '(box.sizes["memory"] otherwise 0) > 1Gi'),
    ("true = 1Gi", "two values of one type", "box.weight = 1Gi"),
    ("box.tags.name", "name its elements", "box.name"),
    ("keys of box.tags", "only quantities and maps have keys", "keys of box.sizes"),
    ("map of k: 1 for k in [1]", "`k` must be a text", "map of k: 1 for k in box.tags"),
    ("map of k: box for k in box.tags", "cannot hold a Box", "map of k: box.name for k in box.tags"),
    ("any k in box.tags", "add `where ...`", "any k in box.tags where k is empty"),
    ("-box.weight", "`value(...)`", "-value(box.weight)"),
    ("7 / 2", "write the result", "7 div 2"),
    ("box.weight * box.name", "a number such as `0.5`", "box.weight * 0.5"),
    ("box.tags = box.tags", "write `join(box.tags, ", r'join(box.tags, "\n") = join(["a"], "\n")'),
    ("box.sizes = box.sizes", "`not differsAt(a, b, ", 'not differsAt(box, box, ["sizes"])'),
    ('duration("8 hours") > 0', "may be absent", 'duration("8h") div 1000 > bytes(box.name)'),
    ("duration(box.name) > 0", "may be absent", '(duration("8h") otherwise 0) > bytes(box.name)'),
    ('quantity("1GB") > box.weight', "may be absent", 'quantity("1G") > box.weight'),
    ('time("today") > 0', "may be absent", 'time("2027-01-01T00:00:00Z") > exact(bytes(box.name))'),
    ('float32("a") > 0', "may be absent", 'float32("0.5") > float64(bytes(box.name))'),
    ('duration("8h") div bytes(box.name) > 0', "may be absent", 'duration("8h") * bytes(box.name) > 0'),
    ("box.tags in box.tags", "looks for one element", "any one in box.tags where one in box.tags"),
    ('Label(name: "a", name: "b")', "each field only once", 'Label(name: "a")'),
]
RANKING = {"for each": {"tag": "box.tags"}, "rank": "tag", "into": "order", "by": [{"lowest": "bytes(tag)"}]}
RULES = [
    ({"remove": "box.weight"}, "cannot be absent", {"remove": "box.spare"}),
    ({"conclude": {"counts[box.weight]": "1"}}, "named by texts", {"conclude": {"counts[box.name]": "1"}}),
    (RANKING | {"ties": "counts"}, "map of list of text", RANKING | {"ties": "ties"}),
]
NEVER_TRUE = [
    ('"b" in ["a"]', 'box.name in ["a"]'),
    ("true and not (false or false) and 1 = 2", "true and not (false or false)"),
    ("box.weight < 1Gi and box.weight >= 1Gi", "box.weight <= 1Gi and box.weight >= 1Gi"),
]


def assert_rejected_until_corrected(folder, wrong, error, corrected):
    def load_rule(rule):
        return load(folder, FACTS, f"rules: [{json.dumps({'name': 'only', **rule})}]")

    with pytest.raises(PolicyError) as raised:
        load_rule(wrong)
    (problem,) = raised.value.problems
    assert error in str(problem)
    load_rule(corrected)


@pytest.mark.parametrize(("wrong", "error", "corrected"), EXPRESSIONS)
def test_an_expression(tmp_path, wrong, error, corrected):
    def rule(expression):
        return {"deny": "wrong", "explain": {"subject": expression}}

    assert_rejected_until_corrected(tmp_path, rule(wrong), error, rule(corrected))


@pytest.mark.parametrize(("wrong", "error", "corrected"), RULES)
def test_an_effect(tmp_path, wrong, error, corrected):
    assert_rejected_until_corrected(tmp_path, wrong, error, corrected)


@pytest.mark.parametrize(("wrong", "corrected"), NEVER_TRUE)
def test_a_condition_that_never_holds(tmp_path, wrong, corrected):
    def rule(condition):
        return {"when": condition, "deny": "wrong"}

    assert_rejected_until_corrected(tmp_path, rule(wrong), "never holds", rule(corrected))

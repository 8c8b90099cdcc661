"""What passes the checker runs: each operator, function and declarable type, with arguments of each type."""

import json
import random
from contextlib import suppress
from decimal import Decimal
from itertools import product

import pytest

from podlaw.engine import PolicyError, Request, RequestError
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.functions import FUNCTIONS
from podlaw.engine.checker.scope import Scope
from podlaw.engine.errors import NOWHERE
from podlaw.engine.syntax.expression_parser import parse
from podlaw.engine.syntax.expression_tree import ExpressionError
from podlaw.engine.syntax.fact_schema import READINGS
from podlaw.engine.syntax.yaml_nodes import Text
from tests.language import small

SEED = 12
SAMPLES = 2000
"""This covers every pair of operands, and a sample of the triples."""
BASIC_VALUES = {
    "text": "a",
    "boolean": True,
    "int64": 3,
    "float64": Decimal("1.5"),
    "exact": Decimal("0.1"),
    "quantity": "1Gi",
    "quantities": {"cpu": "1"},
    "Part": {"name": "a"},
}
VALUES = BASIC_VALUES | {f"list of {name}": [value, value] for name, value in BASIC_VALUES.items()}
VALUES |= {"map of text": {"a": "b"}, "map of float64": {"a": Decimal("1.5")}, "list of list of text": [["a"]]}
VALUES |= {
    f"optional {name}": VALUES[name] for name in ("text", "boolean", "int64", "quantity", "Part", "list of text")
}

LITERALS = ["0", "0.0", "2", "0.5", "-1", "2 * 3", "1Gi", '""', "true", "absent", "[]", "{}", "[1, 2]", '["a"]', "[[]]"]
OPERANDS = [*LITERALS, 'Part(name: "b")', *(f"pod.f{number}" for number in range(len(VALUES)))]
OPERATORS = ["+", "-", "*", "/", "div", "mod", "=", "!=", "<", "<=", ">", ">=", "in", "and", "or", "otherwise"]
FORMS = [
    *(f"@ {operator} @" for operator in OPERATORS),
    *(f"{name}({', '.join('@' * len(function.takes))})" for name, function in FUNCTIONS.items()),
    *(f"{word} x for x in @" for word in ("sum of", "min of", "max of", "list of")),
    *(f"{word} x in @ where x = x" for word in ("any", "every", "no", "first", "last", "count of")),
    *(f"message '{{@{form}}}'" for form in ("", " as %f", " as bytes", " as bytes rounded up")),
    *("-@", "not @", "@ is empty", "@ is present", "keys of @", "@[@]", "[@, @]", "@.name", "@.path"),
    *('differs(@, @, [""])', 'differsAt(@, @, ["name"])'),
    "if pod.f1 then @ else @",
    'map of k: @ for k in ["a"]',
    "list of t for x in [1, 2] with t as running sum of @",
]
"""Each `@` stands for an operand."""


def facts_with(declarations, inputs=""):
    fields = {f"f{n}": {"path": f"spec.f{n}", "about": "A field.", **one} for n, one in enumerate(declarations)}
    return f"""
inputs: {{pod: {{type: Pod, about: A Pod.}}, {inputs}}}
kinds:
  Part: {{about: A part., fields: {{name: {{type: text, path: name, about: Its name.}}}}}}
  Pod: {{about: A Pod., fields: {json.dumps(fields)}}}
"""


FACTS = facts_with({"type": name} for name in VALUES)
FULL_POD = {"spec": {f"f{number}": value for number, value in enumerate(VALUES.values())}}


def rules_that_show(expressions):
    rules = [
        {"name": f"r{number}", "let": {"value": f"text({expression})"}, "warn": "shown", "explain": {"bound": "value"}}
        for number, expression in enumerate(expressions)
    ]
    return "about: Rules.\nrules:\n" + "".join(f"- {json.dumps(rule)}\n" for rule in rules)


def accepted_expressions(tree, form, operands, count):
    """Yield those that the checker accepts, out of at most ``count`` ways to fill a form."""
    checker = Checker(tree, {})
    choices = list(product(operands, repeat=form.count("@")))
    for choice in random.Random(SEED).sample(choices, min(count, len(choices))):  # noqa: S311
        expression = form
        for operand in choice:
            expression = expression.replace("@", f"({operand})", 1)
        with suppress(ExpressionError):
            checker.term(parse(Text(f"text({expression})", NOWHERE)), Scope())
            yield expression


@pytest.fixture(scope="module")
def tree(tmp_path_factory):
    return small.load(tmp_path_factory.mktemp("facts"), FACTS, rules_that_show(["1"])).rules.tree


@pytest.mark.long
@pytest.mark.parametrize("form", FORMS)
def test_an_accepted_expression_runs(tmp_path, tree, form):
    expressions = ["1", *accepted_expressions(tree, form, OPERANDS, count=SAMPLES)]
    policy = small.load(tmp_path, FACTS, rules_that_show(expressions))

    assert [one.message for one in policy.evaluate(Request({"pod": FULL_POD})).warnings] == ["shown"] * len(expressions)
    assert len(policy.evaluate(Request({"pod": {}})).warnings) == len(expressions)


@pytest.mark.long
@pytest.mark.parametrize("base", BASIC_VALUES)
def test_a_declared_type_is_reported_or_reads_any_value(tmp_path, base):
    prefixes = ["", "optional ", "list of ", "optional list of ", "list of list of ", "map of ", "list of map of "]
    value = BASIC_VALUES[base]
    values = [None, *BASIC_VALUES.values(), [value], [[value]], [None], {"a": value}, [{"a": value}]]
    for type_ in (prefix + base for prefix in prefixes):
        declarations = [{"type": type_}, *({"type": type_, "reading": option} for option in READINGS)]
        names = [f"f{number}" for number in range(len(declarations))]
        facts = facts_with(declarations, f"extra: {{type: {type_}, about: An input.}}")
        try:
            policy = small.load(tmp_path, facts, rules_that_show(f"pod.{name}" for name in names))
        except PolicyError as error:
            assert type_ not in VALUES, error  # noqa: PT017 - either outcome is right for the other types
            continue
        for sent in values:
            verdict = policy.evaluate(Request({"pod": {"spec": dict.fromkeys(names, sent)}}))
            assert len(verdict.warnings) == len(names)
            assert verdict.patches["pod"] == []
            with suppress(RequestError):
                policy.evaluate(Request({"pod": {}, "extra": sent}))


@pytest.mark.parametrize(
    ("message", "shown"),
    [
        ("{-(-1)}", "1"),
        ("{-(-(-1.5))}", "-1.5"),
        ('{text(smaller(pod.f6, map of r: 500m for r in ["cpu", "memory"]))}', "cpu: 500m, memory: 500m"),
        ('{text(smaller(pod.f6, map of r: 2k for r in ["cpu"]))}', "cpu: 1"),
        ('{if pod.f1 then "runs as root" else "no"}', "runs as root"),
        ("{bytes('a as b') * 1024 as bytes}", "6Ki"),
        ('{"}" + pod.f0} isn\'t "{pod.f0}"', '}a isn\'t "a"'),
        ("{sum of t for x in [1, 2] with t as running sum of x}", "4"),
        ("{size(larger([[1], [2]], [[3]]))} {size(smaller([[1], [2]], [[3]]))}", "1 2"),
    ],
)
def test_a_message_shows(tmp_path, message, shown):
    policy = small.load(tmp_path, FACTS, f"about: Rules.\nrules: [{{name: r, warn: {json.dumps(message)}}}]")
    assert policy.evaluate(Request({"pod": FULL_POD})).warnings[0].message == shown


def test_nested_lists_of_objects_cannot_be_declared(tmp_path):
    problems = small.problems(tmp_path, facts_with([{"type": "list of list of Part"}]), rules_that_show(["1"]))
    assert problems == ["a field of an object cannot be a list of list of Part"]


def test_a_missing_input_is_empty_unless_it_is_a_quantity(tmp_path):
    facts = facts_with([{"type": "text"}], "n: {type: int64, about: A number.}, q: {type: quantity, about: A size.}")
    policy = small.load(tmp_path, facts, rules_that_show(["n + value(q)"]))
    assert policy.evaluate(Request({"q": "2"})).warnings[0].explanation == {"bound": "2"}
    with pytest.raises(RequestError, match="q: is missing"):
        policy.evaluate(Request({"n": 1}))

"""Translates match rules to the JSON of durable_rules, *the engine*, within the subset in which it is correct.

The rule "shape 3, and column 0 equals 1" becomes:

    {"all": [{"m": {"$and": [{"k": 3}, {"$eq": {"c0": 1}}]}}], "cap": 65535, "pri": 1}

Each rule becomes one ``all`` with one alias over one flat row of small numbers. Joins, negation, ``$or``, arithmetic,
texts and comparisons of two columns are never used, because each of them is wrong or crashes in some case.
"""

import json
from collections.abc import Sequence
from typing import Final

from podlaw.engine.values.records import Record

MAX_RULES: Final = 50
MAX_CONDITIONS: Final = 28
MAX_COLUMNS: Final = 200

# The engine compares names by a 32-bit hash and never by their text: two names with one hash are one name to it. So
# nothing but these names and those of columns and rules is used; a test shows that all of them have different hashes.
SHAPE_KEY: Final = "k"
ALIAS: Final = "m"
"""The name under which the engine reports a matched row."""
END_RULE: Final = "$end"
END_SHAPE: Final = -1
HEAD_SHAPE: Final = -2
"""The negative shapes belong to two marker rows, with which ``ruleset.py`` begins and ends each batch."""


class Condition(Record, frozen=True):
    """Compares a column with a number; it does not hold if the column has no value.

    ``operator`` is one of eq, neq, lt, lte, gt, gte.
    """

    column: int
    operator: str
    operand: int


class MatchRule(Record, frozen=True):
    """A conjunction: it matches each row of its ``shape`` that meets all ``conditions`` (none: every such row)."""

    shape: int
    conditions: tuple[Condition, ...] = ()


class Definition(Record, frozen=True):
    """One engine ruleset: its JSON text, the indices of its rules by the engine's names, and their shapes."""

    text: str
    rules: dict[str, int]
    shapes: frozenset[int]


def lower(rules: Sequence[MatchRule]) -> tuple[Definition, ...]:
    """Return the engine rulesets for rules with at most MAX_CONDITIONS conditions on at most MAX_COLUMNS columns."""
    order = sorted(range(len(rules)), key=lambda index: rules[index].shape)
    return tuple(_lower_group(rules, order[start : start + MAX_RULES]) for start in range(0, len(order), MAX_RULES))


def _lower_group(rules: Sequence[MatchRule], group: Sequence[int]) -> Definition:
    names = {f"r{number}": index for number, index in enumerate(group)}
    body: dict[str, object] = {name: _lower_rule(rules[index]) for name, index in names.items()}
    # The marker has the lowest priority: if it fires, the engine has read the whole batch.
    body[END_RULE] = {"all": [{ALIAS: {SHAPE_KEY: END_SHAPE}}], "pri": 2}
    text = json.dumps(body, separators=(",", ":"))
    return Definition(text, names, frozenset(rules[index].shape for index in group))


def _lower_rule(rule: MatchRule) -> dict[str, object]:
    tests = [{f"${test.operator}": {column_name(test.column): test.operand}} for test in rule.conditions]
    # cap: report all matching rows in one firing; the engine stores 16 bits of it, so this is the maximum.
    return {"all": [{ALIAS: {"$and": [{SHAPE_KEY: rule.shape}, *tests]}}], "cap": 65535, "pri": 1}


def column_name(index: int) -> str:
    """Return the name of a column in the rows that the engine reads."""
    return f"c{index}"

"""Turns the search of a list into an index lookup, so that a join of two lists takes linear time.

    any pod in pods where pod.uid = stats.uid

With `pods` in ``t0``, `stats` in ``v1``, and ``k0 = attrgetter("f_uid")``, the loop iterates over:

    (t0 if len(t0) < 12 else e.among(t0, k0, (v1.f_uid)))

``e.among`` builds the index on first use. The lookup only narrows the list down: the loop still tests its condition.
"""

from collections.abc import Collection
from operator import attrgetter
from typing import NamedTuple

from podlaw.engine.checker.functions import FUNCTIONS
from podlaw.engine.checker.reachability import named
from podlaw.engine.checker.scope import known_present
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.generator import CodeGenerator
from podlaw.engine.syntax.types import INT64, TEXT, innermost

SHORT_LIST = 12
"""A list with fewer elements is searched faster without an index."""


class _JoinKey(NamedTuple):
    """A field of a loop's variable, and the value that it must have."""

    field: str
    value: Term


def format_join(code: CodeGenerator, slot: str, source: Term, where: Term, inner_slots: Collection[str]) -> str | None:
    """Return the lookup for the loop `SLOT in SOURCE where WHERE`, or None if it cannot use an index."""
    if has_own_lookup(source):
        scan_form = FUNCTIONS[source.data].code
        lookup_form = FUNCTIONS[source.data].code_of_join
        facts, *other_arguments = source.parts
    else:
        scan_form = "{0}"
        lookup_form = "e.among({0}, {getter}, {key})"
        facts = source
        other_arguments = []
    if not _can_be_indexed(facts):
        return None

    keys = _find_join_keys(slot, where, inner_slots)
    # An index would skip the facts whose key is unreadable.
    kind = innermost(facts.type).name
    keys = [key for key in keys if (kind, key.field) not in code.module.fallible_fields]
    if not keys:
        return None

    first_use, later_use = code.reused(code.of(facts))
    operands = [later_use, *map(code.of, other_arguments)]
    attributes = [f"f_{key.field}" for key in keys]
    getter = code.constant(attrgetter(*attributes))
    values = ", ".join(code.of(key.value) for key in keys)

    scan = scan_form.format(*operands)
    lookup = lookup_form.format(*operands, getter=getter, key=f"({values})")
    return f"({scan} if len({first_use}) < {SHORT_LIST} else {lookup})"


def has_own_lookup(source: Term) -> bool:
    """Whether a list comes from a function that can use the index of its argument, as `before(list, element)` can."""
    return source.operation == "call" and bool(FUNCTIONS[source.data].code_of_join)


def _can_be_indexed(term: Term) -> bool:
    """Whether a term is a list of facts that stays the same object for a whole pass."""
    if term.optional or term.type.of is None or not term.type.of.kind:
        return False
    term = named(term)
    if term.operation == "apply":
        return len(term.parts) == 1 and term.parts[0].type.kind
    return term.operation in ("field", "notes", "input")


def _find_join_keys(slot: str, where: Term, inner_slots: Collection[str]) -> list[_JoinKey]:
    """Return the fields of a loop's variable that a condition equates with values that are known before the loop."""
    tested_for_presence = known_present(where, True)

    def is_known_before(value: Term) -> bool:
        if not value.slots().isdisjoint({slot, *inner_slots}):
            return False
        # What the condition itself tests for presence may still be absent before the loop.
        return tested_for_presence.isdisjoint(part.identity() for part in value.all())

    keys = []
    conditions = where.parts if where.operation == "and" else (where,)
    for condition in conditions:
        if condition.operation != "compare" or condition.data != "=":
            continue
        left, right = condition.parts
        for field, value in ((left, right), (right, left)):
            if _is_key_field(field, slot) and is_known_before(value):
                _, name = field.data
                keys.append(_JoinKey(name, value))
                break
    return keys


def _is_key_field(term: Term, slot: str) -> bool:
    """Whether a term is a field of a loop's variable that can be the key of an index."""
    if term.operation != "field" or term.optional:
        return False
    if not term.type.kind and term.type not in (TEXT, INT64):
        return False
    (owner,) = term.parts
    return owner.operation == "variable" and owner.data == slot

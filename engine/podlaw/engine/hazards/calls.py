"""Finds the changes of amounts that raise or lower the result of a built-in function.

A limit that goes up raises `floor(limit)`. For a function that is not listed, each change counts in both directions.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Final

from podlaw.engine.checker.functions import reads_whole_facts
from podlaw.engine.checker.terms import Term
from podlaw.engine.hazards.influences import both_ways
from podlaw.engine.hazards.presence import with_any_fallback
from podlaw.engine.hazards.values import FactPath, Value, merge, opaque, read_field, rising_with
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.field_paths import list_field_paths
from podlaw.engine.syntax.types import innermost

_CONVERSIONS: Final = frozenset(("amount", "plain", "stored", "rounded", "exact", "float64"))
"""The functions that leave a number as it is."""
_ROUNDINGS: Final = frozenset(("int64", "floor", "ceiling", "roundUp", "roundDown"))
_RISING: Final = _ROUNDINGS | {"value", "milliValue", "binaryQuantity", "decimalQuantity", "milliQuantity"}
"""Other functions whose result rises with their argument."""


def of_call(function: str, term: Term, arguments: list[Value], schema: FactSchema) -> Value:
    """Return the value of the call ``term``."""
    match function, arguments:
        case name, [number] if name in _CONVERSIONS:
            return number
        case name, [number] if name in _RISING:
            return rising_with(number)
        case "size", [elements]:  # what lengthens a list raises its size
            return Value(influences=elements.length_influences)
        case "larger", _:  # rises with either argument
            return merge(*arguments)
        case "smaller", _:
            # Likewise, but adding an entry can lower it: with {cpu: 2}, {} gives 2, and {cpu: 1} gives 1.
            return with_any_fallback(merge(*arguments))
        case "replaced", [amounts, overrides]:
            # Adding an override can go either way: {cpu: 2} falls with {cpu: 1}, and rises with {cpu: 3}.
            return merge(amounts, with_any_fallback(overrides))
        case "only" | "without", [amounts, names]:
            # Whatever changes the names can add an entry to the result, or remove one.
            on_selection = both_ways(names.all_influences())
            return amounts.influenced_by(on_selection)
    if reads_whole_facts(term):
        facts = merge(*arguments).facts
        arguments = [*arguments, *_read_all_fields(facts, schema)]
    return opaque(*arguments)


def _read_all_fields(facts: Iterable[FactPath], schema: FactSchema) -> Iterator[Value]:
    """Yield the value of each field in the objects that the facts belong to."""
    kinds = {fact.kind for fact in facts}
    for declared in list_field_paths(schema):
        kind = innermost(schema.inputs[declared.input].type).name
        if kind in kinds:
            yield read_field(FactPath(kind), replace(declared.field, path=declared.path))

"""Computes the abstract value of an operation from those of its operands: the *transfer functions* of the analysis.

A value has *influences*: the changes of amounts that raise or lower it. A limit that goes up raises `limit`, and so it
raises `limit + 1Gi`, but lowers `16Gi - limit`. Each operation combines its operands with some of these:

    merge(a, b)          the result is a or b
    rising_with(a, b)    the result is computed, and rises with both
    negate(...)          what raises the operand lowers the result
    both_ways(...)       what moves the operand can raise or lower the result
    opaque(a, b)         the result depends on both in an unknown way
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from fractions import Fraction
from typing import Final

from podlaw.engine.checker.functions import reads_whole_facts
from podlaw.engine.checker.terms import Term
from podlaw.engine.hazards.influences import Influences, both_ways, for_resource, negate
from podlaw.engine.hazards.presence import is_lowest_when_absent, presence_of, with_any_fallback
from podlaw.engine.hazards.values import FactPath, Value, element_of, merge, opaque, read_field, rising_with
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.field_paths import list_field_paths
from podlaw.engine.syntax.outline import ANY_RESOURCE
from podlaw.engine.syntax.types import TEXT, innermost
from podlaw.engine.values.quantity import Quantity

_CONVERSIONS: Final = frozenset(("amount", "plain", "stored", "rounded", "exact", "float64"))
"""The functions that leave a number as it is."""
_ROUNDINGS: Final = frozenset(("int64", "floor", "ceiling", "roundUp", "roundDown"))
_RISING: Final = _ROUNDINGS | {"value", "milliValue", "binaryQuantity", "decimalQuantity", "milliQuantity"}
"""Other functions whose result rises with their argument."""


def of_operation(term: Term, operands: list[Value]) -> Value | None:  # noqa: PLR0911 - a table of cases
    """Return the value of an operation that depends on its operands alone; None for one that is not listed."""
    match term.operation, operands:
        case "constant", []:
            return _of_constant(term)
        case "list", elements:
            return merge(*elements)
        case "keys", maps:
            return _of_keys(merge(*maps))
        case "index", [collection, key]:
            return _of_entry(term, collection, key)
        case "binary", [left, right]:
            return _of_arithmetic(term, left, right)
        case "otherwise", [value, default]:
            return _of_otherwise(term, value, default)
        case "if", [condition, *branches]:
            return _of_choice(condition, merge(*branches))
        case "not", [condition]:
            return Value(influences=negate(condition.influences))
    return None


def _of_constant(term: Term) -> Value:
    constant = term.data
    if term.type == TEXT:
        return Value(constants=frozenset((constant,)))
    if constant is None or not term.type.numeric:
        return Value()
    number = constant.exact if isinstance(constant, Quantity) else Fraction(constant)
    return Value(constants=frozenset((number,)), may_be_negative=number < 0)


def _of_keys(maps: Value) -> Value:
    """`keys of limits` gets longer if a limit of any resource is added."""
    return Value(length_influences=maps.length_influences | for_resource(presence_of(maps), ANY_RESOURCE))


def _of_entry(term: Term, collection: Value, key: Value) -> Value:
    """`limits["cpu"]` has the influences of `limits`, narrowed to that resource."""
    influences = [for_resource(collection.influences, resource) for resource in key.resources]
    # A change that selects another entry can move the value either way.
    choice = both_ways(key.influences | collection.length_influences)
    return element_of(collection, term.parts[0])._replace(influences=choice.union(*influences))


def _of_arithmetic(term: Term, left: Value, right: Value) -> Value:
    operator = term.data
    if term.type.of:  # two lists are joined
        return merge(left, right)
    if operator == "+" and term.type != TEXT:
        return rising_with(left, right)

    inverse = right._replace(influences=negate(right.influences))
    if operator == "-":
        return rising_with(left, inverse)._replace(may_be_negative=True)
    if operator in ("*", "/", "div") and not left.may_be_negative and not right.may_be_negative:
        return rising_with(left, right if operator == "*" else inverse)
    return opaque(left, right)


def _of_otherwise(term: Term, value: Value, default: Value) -> Value:
    """In `limit otherwise 0`, adding a limit raises the value. With a default of 1Gi, it can also lower it."""
    _, default_term = term.parts
    defaults_to_zero = default.number == 0 or default_term.operation == "nothing"  # `{}`
    if defaults_to_zero and is_lowest_when_absent(value):
        return merge(value, default)
    return merge(with_any_fallback(value), default)


def _of_choice(condition: Value, value: Value) -> Value:
    """Return the value of an `if`, given the merged value of its branches."""
    choice = both_ways(condition.influences)  # either branch can be the higher one
    return value._replace(influences=value.influences | choice, length_influences=value.length_influences | choice)


def combine_elements(function: str, element: Value, on_count: Influences) -> Value:
    """Return the value of an aggregate. A further element raises a sum or a maximum, and lowers a minimum.

    :param on_count: the influences on how many elements there are.
    """
    match function:
        case "list":
            return element._replace(length_influences=element.length_influences | on_count)
        case "sum" if element.may_be_negative:
            return rising_with(element.influenced_by(both_ways(on_count)))
        case "sum":
            return rising_with(element.influenced_by(on_count))
        case "max":
            return element.influenced_by(on_count)
        case "min":
            return element.influenced_by(negate(on_count))
    # `map of` can store an element under any resource.
    on_entries = for_resource(element.influences, ANY_RESOURCE) | on_count
    return rising_with(element._replace(influences=on_entries, length_influences=on_count))


def of_call(function: str, term: Term, arguments: list[Value], schema: FactSchema) -> Value:
    """Return the value of the call ``term``.

    A limit that goes up raises `floor(limit)`. For a function that is not listed, each change counts both ways.
    """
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

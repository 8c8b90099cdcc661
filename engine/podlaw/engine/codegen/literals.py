"""Generates the source of constants."""

from collections.abc import Mapping
from dataclasses import fields, is_dataclass
from typing import Any

from podlaw.engine.codegen.writer import format_tuple
from podlaw.engine.values.quantity import Quantity


def literal(value: Any) -> str:
    """Return the Python source of a rule's constant, or of a dataclass, which becomes a call of its class.

    Texts are quoted, so that none of them can become code.
    """
    if isinstance(value, str | int):  # by far the most common values
        return repr(value)
    if isinstance(value, Quantity):
        return _format_quantity(value)
    if is_dataclass(value) and not isinstance(value, type):
        arguments = [literal(getattr(value, field.name)) for field in fields(value)]
        return f"{type(value).__name__}({', '.join(arguments)})"
    if isinstance(value, Mapping):
        entries = [f"{literal(key)}: {literal(entry)}" for key, entry in value.items()]
        return "{" + ", ".join(entries) + "}"
    if isinstance(value, tuple):
        return format_tuple(map(literal, value))
    if isinstance(value, frozenset):
        elements = tuple(sorted(value))  # the order of a set differs between runs
        return f"frozenset({literal(elements)})"
    return repr(value)


def _format_quantity(quantity: Quantity) -> str:
    number = f"{quantity.mantissa}, {quantity.exponent}, {quantity.scale}, {quantity.is_big}"
    return f"Quantity(ParsedQuantity({number}, Notation({quantity.notation.value!r}), {quantity.kept!r}))"

"""Finds the terms that cannot be absent although their type allows it, such as ``duration("8h")``.

Such a term keeps that type, so that a rule may still give it a fallback or test it.
"""

from collections.abc import Callable
from typing import Final

from podlaw.engine.checker.functions import FUNCTIONS
from podlaw.engine.checker.terms import Term
from podlaw.engine.values.generated_names import NAMES

_CONVERSIONS: Final = ("duration", "quantity", "time", "float32")


def is_always_present(term: Term, find_body: Callable[[str], Term | None]) -> bool:  # noqa: PLR0911 - a table of cases
    """Whether nothing but the conversion of a valid literal lets a term be absent. ``find_body`` finds a definition."""
    if not term.optional:
        return True
    if term.definition is not None:
        return is_always_present(term.definition, find_body)
    if not all(is_always_present(part, find_body) for part in term.parts):
        return False

    match term.operation, term.data, term.parts:
        case "call", name, [Term(operation="constant", data=text)] if name in _CONVERSIONS:
            return NAMES[FUNCTIONS[name].code.removesuffix("({0})")](text) is not None
        case "call", name, _:
            return not FUNCTIONS[name].may_be_absent
        case "binary", "+" | "-" | "*", _:
            return True
        case "binary", _, [_, Term(operation="constant", data=divisor)]:
            return divisor not in ("0", 0)
        case "apply", name, ():
            body = find_body(name)
            return body is not None and is_always_present(body, find_body)
    return False

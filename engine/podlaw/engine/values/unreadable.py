"""What generated code calls to read a declared field that may have no usable value."""

from collections.abc import Callable, Iterable
from typing import Any, Final


class Undecided(Exception):
    """A rule needs a value that is not known."""


class UnreadableField(Undecided):
    """A rule reads the field ``name`` of a ``fact``, which is unreadable or missing."""

    def __init__(self, fact: Any, name: str) -> None:
        super().__init__(f"{fact.kind}.{name} cannot be read")
        self.fact = fact
        self.name = name


UNKNOWN_RESULT: Final = Undecided, IndexError, AttributeError, TypeError
"""What a test raises if its result is unknown.

The last three come from a test that runs after an unknown one: it may use an element of an unreadable list, or a value
whose presence the unknown test would have proved.
"""


def readable_fact(fact: Any, name: str, needs_value: bool) -> Any:
    """Return a fact, provided that rules can use one of its fields.

    :raises UnreadableField: if they cannot.
    """
    if fact.unreadable and name in fact.unreadable:
        raise UnreadableField(fact, name)
    if needs_value and getattr(fact, fact.attributes[name]) is None:
        raise UnreadableField(fact, name)
    return fact


def holds_for_any(elements: Iterable[Any], test: Callable[[Any], bool]) -> bool:
    """Like ``any``, for a test that raises an error if its result is unknown.

    The results "unknown, true" give true. The results "unknown, false" decide nothing, so the first error is raised.
    """
    unknown = None
    for element in elements:
        try:
            if test(element):
                return True
        except UNKNOWN_RESULT as error:
            unknown = unknown or error
    if unknown:
        raise unknown
    return False

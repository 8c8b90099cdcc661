"""Finds what an update does to the amounts at one path of an object."""

from collections.abc import Iterator
from fractions import Fraction
from typing import Any, Final, NamedTuple

from podlaw.engine.syntax.outline import Move
from podlaw.engine.values.quantity import try_parse
from podlaw.manifests.json_path import Steps, text_at

_ELEMENT: Final = Fraction(1)
"""The amount that stands for an element of a list."""


class Amount(NamedTuple):
    """One amount of an object, or one element of a list."""

    steps: Steps
    """Its path, in which an element with a name has that in place of its position."""
    owner: str
    """The name of the nearest element above it, such as its container; "" if there is none."""
    resource: str
    """Its key in a resource list; "" if it is in none."""


class Change(NamedTuple):
    """What happens to an amount. ``value`` is what it becomes, 0 if it is removed."""

    path: tuple[str, ...]
    amount: Amount
    move: str
    value: Fraction


def find_changes(old: Any, new: Any, path: tuple[str, ...]) -> Iterator[Change]:
    """Yield the changes at a path, which has no steps for the elements of lists."""
    before, after = dict(_read(old, path)), dict(_read(new, path))
    for amount in before | after:
        old_value, new_value = before.get(amount), after.get(amount)
        for move in _moves_between(old_value, new_value):
            yield Change(path, amount, move, new_value or Fraction())


def _moves_between(old: Fraction | None, new: Fraction | None) -> Iterator[str]:
    if old == new:
        return
    if old is not None and new is not None:
        yield Move.UP if new > old else Move.DOWN
    # Rules often take 0 for "not set".
    if new is not None and not old:
        yield Move.ADDED
    if old is not None and not new:
        yield Move.REMOVED


def _read(value: Any, path: tuple[str, ...], steps: Steps = (), owner: str = "") -> Iterator[tuple[Amount, Fraction]]:
    if isinstance(value, list):
        for position, element in enumerate(value):
            name = text_at(element, "name")
            if path:
                yield from _read(element, path, (*steps, name or position), name)
            else:
                yield Amount((*steps, name or position), owner, ""), _ELEMENT
    elif path:
        if isinstance(value, dict):
            yield from _read(value.get(path[0]), path[1:], (*steps, path[0]), owner)
    elif isinstance(value, dict):  # a resource list
        for resource, text in value.items():
            if (quantity := try_parse(text)) is not None:
                yield Amount(steps, owner, resource), quantity.exact
    elif (quantity := try_parse(value)) is not None:
        yield Amount(steps, owner, ""), quantity.exact

"""Generates functions that copy some parts of a JSON value, in its order. A value of an unexpected type stays whole."""

from collections.abc import Callable, Iterator, Mapping
from functools import lru_cache
from typing import Any, Final, NamedTuple

from podlaw.engine.runtime.field_readers import is_text, is_text_map


class Members(NamedTuple):
    """What matters of an object. If all its ``names`` do, the other members become null; else they are left out."""

    parts: Mapping[str, "Part"]
    names: bool = False


class Elements(NamedTuple):
    """What matters of each object in a list."""

    part: "Part"


Part = Members | Elements | Callable[[Any], bool] | None
"""What matters of a value: some of its content, everything (None), or only its validity.

Then the part is ``is_text`` or ``is_text_map``. A valid value is left out; an invalid one stays, as it is an error.
"""

Projection = Callable[[Any], Any]

_MAX_DEPTH: Final = 18
"""Deeper values stay whole: Python limits the nesting of loops."""

_NOT_EMPTY: Final = {"\0": None}
"""Stands for an object of which all members were left out."""


def joined(part: Part, other: Part) -> Part:
    """Return what matters of a value for two reasons."""
    if isinstance(part, Members) and isinstance(other, Members):
        shared = {name: joined(inner, other.parts[name]) for name, inner in part.parts.items() if name in other.parts}
        return Members({**part.parts, **other.parts, **shared}, part.names or other.names)
    if isinstance(part, Elements) and isinstance(other, Elements):
        return Elements(joined(part.part, other.part))
    return part if part is other else None


def projection(part: Part) -> Projection:
    """Return a function that returns what matters of a value."""
    return _compiled("\n ".join(("def project(v0):", *_lines(part, 0), "return v0")))


def with_changes(whole: Any, part: Any, changed: Any) -> Any:
    """Return a JSON value with the changes that rules have made to its projection, ``part``."""
    if part is whole:
        return changed
    if type(part) is list:
        return [*map(with_changes, whole, part, changed)]
    if type(part) is not dict:
        return whole
    result = {name: value for name, value in whole.items() if name in changed or name not in part}
    for name, value in changed.items():
        if name not in part:
            result[name] = value
        elif name in whole:
            result[name] = with_changes(whole[name], part[name], value)
    return result


@lru_cache(64)
def _compiled(source: str) -> Projection:
    names: dict[str, Projection] = {"is_text": is_text, "is_text_map": is_text_map}
    exec(compile(source, "<projection>", "exec"), names)  # noqa: S102 - texts are quoted
    return names["project"]


def _lines(part: Part, depth: int) -> Iterator[str]:
    """Yield the lines that replace the variable of a depth with what matters of it."""
    value, inner, kept = f"v{depth}", f"v{depth + 1}", f"kept{depth}"
    if depth > _MAX_DEPTH:
        return
    if isinstance(part, Elements):
        yield from (f"if type({value}) is list:", f" {kept} = []", f" for {inner} in {value}:")
        yield from (f"  {line}" for line in _lines(part.part, depth + 1))
        yield from (f"  {kept}.append({inner})", f" {value} = {kept}")
    elif isinstance(part, Members):
        yield f"if type({value}) is dict and {value}:"
        yield f" {kept} = dict.fromkeys({value})" if part.names else f" {kept} = {{}}"
        yield from (f" {line}" for line in _members(part, depth))
        yield f" {value} = {kept} or {_NOT_EMPTY!r}"


def _members(members: Members, depth: int) -> Iterator[str]:
    value = f"v{depth}"
    if members.names or len(members.parts) <= 1:  # the order is settled
        for name, part in members.parts.items():
            yield f"if {name!r} in {value}:"
            yield from (f" {line}" for line in _member(name, part, depth))
        return
    yield f"for name in {value}:"
    if whole := {name for name, part in members.parts.items() if part is None}:
        yield f" if name in {whole!r}: kept{depth}[name] = {value}[name]; continue"
    for name, part in members.parts.items():
        if part is not None:
            yield f" if name == {name!r}:"
            yield from (f"  {line}" for line in (*_member(name, part, depth), "continue"))


def _member(name: str, part: Part, depth: int) -> Iterator[str]:
    inner, target = f"v{depth + 1}", f"kept{depth}[{name!r}]"
    yield f"{inner} = v{depth}[{name!r}]"
    if callable(part):
        usual = f"type({inner}) is str and {inner}.isascii() or " if part is is_text else ""
        yield f"if not ({usual}{inner} is None or {part.__name__}({inner})): {target} = {inner}"
    else:
        yield from (*_lines(part, depth + 1), f"{target} = {inner}")

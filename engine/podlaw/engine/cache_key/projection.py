"""Generates *projections*: functions that copy the parts of a JSON value that matter, in their order.

    when: pod.priorityClassName is empty

For this rule, what matters of a Pod includes ``Members({"spec": Members({"priorityClassName": WHOLE})})``. Its
projection turns ``{"spec": {"priorityClassName": "high", "hostname": "a"}}`` into
``{"spec": {"priorityClassName": "high"}}``. A value of an unexpected type stays whole, so it gives the same error.

A projection runs for every request, even one with a cached response. It is generated code, which saves a call of a
function for each member of the object.

For ``Members({"name": WHOLE})``, the code is:

    def project(v0):
        if type(v0) is dict and v0:
            kept0 = {}
            if 'name' in v0:
                v1 = v0['name']
                kept0['name'] = v1
            v0 = kept0 or ...  # see _NOT_EMPTY
        return v0
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import lru_cache
from typing import Any, Final, NamedTuple

from podlaw.engine.runtime.field_readers import has_only, is_text, is_text_map
from podlaw.engine.runtime.generated_readers import indent


class Members(NamedTuple):
    """What matters of an object."""

    by_name: Mapping[str, Selection]
    keeps_all_keys: bool = False
    """If so, the other members become null; else they are left out."""
    detects_keys_besides: tuple[str, ...] = ()
    """If there are any, it also matters whether the object has a value under any other key."""


class Elements(NamedTuple):
    """What matters of each object in a list."""

    element: Selection


Validator = Callable[[Any], bool]

Selection = Members | Elements | Validator | None
"""What matters of a value: some of its content, everything (``WHOLE``), or only its validity.

In the last case, it is ``is_text`` or ``is_text_map``. A valid value is left out, and an invalid one stays.
"""

WHOLE: Final = None

Projection = Callable[[Any], Any]

_MAX_DEPTH: Final = 18
"""Deeper values stay whole: Python limits the nesting of loops."""

_NOT_EMPTY: Final = {"\0": None}
"""Stands for an object of which all members were left out: rules can tell it from an empty one."""

_OTHER_KEY: Final = "\0"
"""Stands for the keys besides ``Members.detects_keys_besides``, which may have been left out."""


def merge_selections(selection: Selection, other: Selection) -> Selection:
    """Return a selection that covers two others."""
    if isinstance(selection, Members) and isinstance(other, Members):
        members = {**selection.by_name, **other.by_name}
        for name in selection.by_name.keys() & other.by_name.keys():
            members[name] = merge_selections(selection.by_name[name], other.by_name[name])
        keeps_all_keys = selection.keeps_all_keys or other.keeps_all_keys
        known_keys = selection.detects_keys_besides or other.detects_keys_besides
        if known_keys and (keeps_all_keys or other.detects_keys_besides not in ((), known_keys)):
            return WHOLE  # one stand-in for the other keys cannot serve both
        return Members(members, keeps_all_keys, known_keys)
    if isinstance(selection, Elements) and isinstance(other, Elements):
        return Elements(merge_selections(selection.element, other.element))
    return selection if selection is other else WHOLE


def nest(selection: Selection, steps: Sequence[str]) -> Selection:
    """Return what matters of an object in which some keys lead to a selection."""
    for step in reversed(steps):
        selection = Members({step: selection})
    return selection


def compile_projection(selection: Selection) -> Projection:
    """Return a function that returns what matters of a value."""
    body = *_write_value(selection, 0), "return v0"
    return _compile("\n".join(("def project(v0):", *indent(body))))


@lru_cache(64)
def _compile(source: str) -> Projection:
    names: dict[str, Any] = {"has_only": has_only, "is_text": is_text, "is_text_map": is_text_map}
    exec(compile(source, "<projection>", "exec"), names)  # noqa: S102 - texts are quoted
    project: Projection = names["project"]
    return project


def _write_value(selection: Selection, depth: int) -> Iterator[str]:
    """Yield the lines that reduce a value. At depth 2, they collect what matters of ``v2`` in ``kept2``."""
    if depth > _MAX_DEPTH:
        return
    value, element, kept = f"v{depth}", f"v{depth + 1}", f"kept{depth}"
    if isinstance(selection, Elements):
        yield f"if type({value}) is list:"
        yield f" {kept} = []"
        yield f" for {element} in {value}:"
        yield from indent(_write_value(selection.element, depth + 1), levels=2)
        yield f"  {kept}.append({element})"
        yield f" {value} = {kept}"
    elif isinstance(selection, Members):
        yield f"if type({value}) is dict and {value}:"
        if selection.keeps_all_keys:
            yield f" {kept} = dict.fromkeys({value})"
        else:
            yield f" {kept} = {{}}"
        yield from indent(_write_members(selection, depth))
        if selection.detects_keys_besides:
            yield f" if not has_only({value}, {selection.detects_keys_besides!r}): {kept}[{_OTHER_KEY!r}] = True"
        yield f" {value} = {kept} or {_NOT_EMPTY!r}"


def _write_members(members: Members, depth: int) -> Iterator[str]:
    value = f"v{depth}"
    if members.keeps_all_keys or len(members.by_name) <= 1:  # direct lookups cannot change the order
        for name, selection in members.by_name.items():
            yield f"if {name!r} in {value}:"
            yield from indent(_write_member(name, selection, depth))
        return
    yield f"for name in {value}:"
    if whole_members := {name for name, selection in members.by_name.items() if selection is WHOLE}:
        yield f" if name in {whole_members!r}: kept{depth}[name] = {value}[name]; continue"
    for name, selection in members.by_name.items():
        if selection is not WHOLE:
            yield f" if name == {name!r}:"
            yield from indent(_write_member(name, selection, depth), levels=2)
            yield "  continue"


def _write_member(name: str, selection: Selection, depth: int) -> Iterator[str]:
    member, target = f"v{depth + 1}", f"kept{depth}[{name!r}]"
    yield f"{member} = v{depth}[{name!r}]"
    if callable(selection):
        is_valid = f"{member} is None or {selection.__name__}({member})"
        if selection is is_text:  # most texts are ASCII, and need no call
            is_valid = f"type({member}) is str and {member}.isascii() or {is_valid}"
        yield f"if not ({is_valid}): {target} = {member}"
    else:
        yield from _write_value(selection, depth + 1)
        yield f"{target} = {member}"

"""Generates a function for each kind that reads valid objects; ``fact_reader`` says what is wrong with the others."""

from collections.abc import Callable, Collection, Iterator, Mapping
from functools import lru_cache
from types import CodeType
from typing import Any, NoReturn

from podlaw.engine.runtime.facts import Reading, Record, Top
from podlaw.engine.runtime.field_readers import MAX_ENTRIES, absent_value, field_reader, is_always_read, is_own_names
from podlaw.engine.syntax.facts import FactSchema, Field
from podlaw.engine.syntax.types import INT64, QUANTITIES, QUANTITY, TEXT, map_of
from podlaw.engine.values.functions import Memo
from podlaw.engine.values.minors import covers
from podlaw.engine.values.quantity import Quantity, QuantityError, parse
from podlaw.engine.values.quantity.amount import MILLI

Read = Callable[[Any, str, str, int, Top | None], Record]
"""Takes an object, its root, path and position, and the whole object that it belongs to."""

_MAX_DEPTH = 50
"""The most steps of a path that are followed: Python limits indentation."""


class Unusual(Exception):
    """The object may be invalid, or has other types than decoded JSON."""


class _Strict(Reading):
    def wrong(self, *_: Any, **__: Any) -> NoReturn:
        raise Unusual

    refuse = too_many = wrong


def _are_ascii(texts: Collection[Any]) -> bool:
    try:
        return "".join(texts).isascii()
    except TypeError:
        return False


def _names(value: Any) -> list[str]:
    try:
        if type(value) is dict and (joined := "".join(value)).isascii() and " " not in joined:
            return [*value]
    except TypeError:
        pass
    raise Unusual


def _amounts(value: Any, top: Top) -> dict[str, Quantity] | None:
    """Return a resource list of texts that rounding does not change, else None."""
    if type(value) is not dict or len(value) > MAX_ENTRIES:
        return None
    amounts = {}
    try:
        for name in (names := sorted(value)):
            if type(text := value[name]) is not str or not str.isascii(name):
                return None
            amount = amounts[name] = parse(text)
            if not amount.is_ordinary and (amount.is_big or amount.exponent < MILLI):
                return None
            if (amount.known_text or amount.text) != text:
                top.is_respelled = True
    except (TypeError, QuantityError):
        return None
    if names != [*value]:
        top.is_reordered = True
    return amounts


@lru_cache(256)
def _compiled(source: str) -> CodeType:
    return compile(source, "<reader>", "exec")


class GeneratedReaders:
    """The functions by kind; each is generated when it is first needed."""

    def __init__(self, schema: FactSchema, classes: Mapping[str, type[Record]], minor: str, as_given: bool) -> None:
        self._functions: Mapping[str, Read] = Memo(self._generated)
        self._kinds, self._classes, self._minor, self._as_given = schema.kinds, classes, minor, as_given

    def of(self, kind: str) -> Read:
        """Return the function for a kind."""
        return self._functions[kind]

    def _generated(self, kind: str) -> Read:
        fields = self._kinds[kind].fields.values()
        later = [one for one in fields if not covers(one.since, "", self._minor)]
        known = [one for one in fields if one.path and (one.is_gated or one not in later) and not is_own_names(one)]
        lines = [
            "def read(v0, root, path, position, outer):",
            "if type(v0) is not dict: raise Unusual",
            "top = outer or Top(Kind.kind, v0, False)",
            *self._within(known, 0),
            *(self._absent(field) for field in fields if field in later or field not in known),
            f"fact = Kind(root, path, position, v0, top, {', '.join(f'f_{field.name}' for field in fields)})",
            "if outer is None: top.title = fact.title",
            "return fact",
        ]
        names: dict[str, Any] = {used.__name__: used for used in (Unusual, Top, _are_ascii, _names, _amounts)}
        names |= {"Kind": self._classes[kind], "readers": self._functions, "nowhere": Record(), "strict": _Strict()}
        plain = (field for field in known if not (field.type.of or field.type).kind)
        names |= {f"read_{field.name}": field_reader(field, self._as_given) for field in plain}
        exec(_compiled("\n ".join(lines)), names)  # noqa: S102 - names are checked, and texts are quoted
        read: Read = names["read"]
        return read

    def _within(self, fields: list[Field], depth: int) -> Iterator[str]:
        """Yield the lines for fields whose paths begin alike: each step is looked up once."""
        value = f"v{depth + 1}"
        for step in dict.fromkeys(field.path[depth] for field in fields):
            own = [field for field in fields if field.path[depth] == step]
            here = [field for field in own if len(field.path) == depth + 1]
            below = [field for field in own if len(field.path) > depth + 1]
            yield f"if ({value} := v{depth}.get({step!r})) is None:"
            yield f" {'; '.join(map(self._absent, own))}"
            yield "else:"
            if any(field.type == QUANTITIES for field in here):
                yield f" if (amounts := _amounts({value}, top)) is None: top.is_respelled = True"
            yield from (f" {line}" for line in self._all_present(here, value))
            if below and depth == _MAX_DEPTH:
                yield " raise Unusual"
            elif below:
                yield f" if type({value}) is not dict: raise Unusual"
                yield from (f" {line}" for line in self._within(below, depth + 1))

    def _all_present(self, fields: list[Field], value: str) -> Iterator[str]:
        """Yield the lines for fields at one place; a number or text that several have is checked once."""
        firsts: dict[tuple[object, ...], Field] = {}
        for field in fields:
            first = firsts.setdefault((field.type, field.reading), field)
            if first is not field and field.type in (INT64, TEXT):
                yield f"f_{field.name} = f_{first.name}"
            else:
                yield from self._present(field, value, "amounts" if field is fields[-1] else "amounts.copy()")

    def _absent(self, field: Field) -> str:
        if field.path and is_always_read(field):
            return "; ".join(self._present(field, "v0" if is_own_names(field) else "{}"))
        return f"f_{field.name} = {absent_value(field)!r}"

    def _present(self, field: Field, value: str, amounts: str = "") -> Iterator[str]:
        """Yield the lines for a field that has a value; ``amounts`` is the code of its plain resource list."""
        type_, words, target = field.type, ".".join(field.path), f"f_{field.name}"
        path = f"(path + {'.' + words!r} if path else {words!r})"
        careful = f"read_{field.name}({value}, '', nowhere, strict)"
        if type_.kind:
            yield f"{target} = readers[{type_.name!r}]({value}, root, {path}, 0, top)"
        elif type_.of and type_.of.kind:
            yield f"if type({value}) is not list or len({value}) > {MAX_ENTRIES}: raise Unusual"
            yield f"{target} = facts = []; inner = readers[{type_.of.name!r}]; at = {path}; n = 0"
            yield f"for item in {value}: facts.append(inner(item, root, f'{{at}}[{{n}}]', n, top)); n += 1"
        elif "names" in field.reading:
            yield f"{target} = _names({value})"
        elif type_ == TEXT and "with quotes" not in field.reading:
            yield f"{target} = {value} if type({value}) is str and {value}.isascii() else {careful}"
        elif type_ == INT64:
            yield f"{target} = {value} if type({value}) is int and not {value} >> 63 else {careful}"
        elif type_ == map_of(TEXT):
            is_map = f"type({value}) is dict and len({value}) <= {MAX_ENTRIES}"
            is_valid = f"{is_map} and _are_ascii([*{value}, *{value}.values()])"
            yield f"{target} = dict(sorted({value}.items())) if {is_valid} else {careful}"
        elif type_ == QUANTITIES and set(field.reading) <= {"rounded to milli"}:
            yield f"{target} = {careful} if amounts is None else {amounts}"
        else:
            yield f"{target} = {careful}{'; top.is_respelled = True' if type_ in (QUANTITY, QUANTITIES) else ''}"


def overlap(field: Field, other: Field) -> bool:
    """Whether two fields have the same place in an object, or one lies within the other."""
    return field.path[: len(other.path)] == other.path[: len(field.path)]

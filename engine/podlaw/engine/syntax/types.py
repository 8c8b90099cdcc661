"""The types of the rule language."""

from collections.abc import Collection

from podlaw.engine.values.records import Record

MAX_LISTS = 4
"""How deeply lists can be nested in a declared type."""


class Type(Record, frozen=True):
    """A basic type, a list, a map, or a kind of fact, such as ``Container``.

    A list has the type of its elements in ``of``, and a map that of its values in ``entry``. For a kind of fact,
    ``kind`` is true.
    """

    name: str
    of: Type | None = None
    kind: bool = False
    entry: Type | None = None

    def __str__(self) -> str:
        if self.entry:
            return f"map of {self.entry}"
        return f"list of {self.of}" if self.of else self.name

    @property
    def numeric(self) -> bool:
        """Whether values of the type can be ordered and added."""
        return self in NUMERIC


TEXT = Type("text")
BOOL = Type("boolean")
INT64 = Type("int64")
FLOAT64 = Type("float64")
EXACT = Type("exact")
"""A rational number, which is never rounded."""
QUANTITY = Type("quantity")
QUANTITIES = Type("quantities")
"""A resource list: quantities by the name of their resource."""
NUMBER = Type("number")
"""A number literal: it takes the numeric type of its neighbour."""
NOTHING = Type("nothing")
"""The element of an empty list: fits every type."""

NUMERIC = frozenset((INT64, FLOAT64, EXACT, QUANTITY, NUMBER))
BASIC = {t.name: t for t in (TEXT, BOOL, INT64, FLOAT64, EXACT, QUANTITY, QUANTITIES)}
_ALIASES = {"truth": BOOL}


def list_of(element: Type) -> Type:
    """Return the type of a list."""
    return Type("list", element)


def map_of(entry: Type) -> Type:
    """Return the type of a map."""
    return Type("map", entry=entry)


def entry_of(type_: Type) -> Type | None:
    """Return the type of the values of a map or resource list, None for any other type."""
    return QUANTITY if type_ == QUANTITIES else type_.entry


def innermost(type_: Type) -> Type:
    """Return the type of the elements of a list, however deep it is; any other type is returned unchanged."""
    return innermost(type_.of) if type_.of else type_


def named(words: str, kinds: Collection[str]) -> Type | None:
    """Return the type that words such as ``list of text`` name; None if they name none."""
    if words.count("list of ") > MAX_LISTS:
        return None
    if words.startswith("list of "):
        element = named(words.removeprefix("list of "), kinds)
        return list_of(element) if element else None
    if words.startswith("map of "):
        entry = named(words.removeprefix("map of "), kinds)
        return map_of(entry) if entry and _can_be_in_map(entry) else None
    if basic := BASIC.get(words) or _ALIASES.get(words):
        return basic
    return kind(words) if words in kinds else None


def _can_be_in_map(entry: Type) -> bool:
    return entry.kind or entry in (TEXT, BOOL, INT64, FLOAT64, list_of(TEXT))


def kind(name: str) -> Type:
    """Return the type of a kind of fact."""
    return Type(name, kind=True)


def fits(given: Type, wanted: Type) -> bool:
    """Whether a value of one type can be used where another type is expected."""
    if given in (wanted, NOTHING):
        return True
    if given == NUMBER:
        return wanted.numeric
    if given.entry and wanted.entry:
        return fits(given.entry, wanted.entry)
    return bool(given.of and wanted.of and fits(given.of, wanted.of))

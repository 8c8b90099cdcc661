"""Tables in rule files: typed values, looked up by one or more texts."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from typing import Any

from podlaw.engine.errors import Place
from podlaw.engine.syntax import types
from podlaw.engine.syntax.internal_words import is_offered, owner_of
from podlaw.engine.syntax.reader import Reader, nearest
from podlaw.engine.syntax.types import BOOL, INT64, NOTHING, QUANTITIES, QUANTITY, TEXT, Type, list_of
from podlaw.engine.syntax.yaml_nodes import Mapping as Keys
from podlaw.engine.syntax.yaml_nodes import Node, Sequence, Text, plain_value
from podlaw.engine.values.quantity import QuantityError
from podlaw.engine.values.quantity import parse as parse_quantity

WRITTEN = {
    TEXT: "a text",
    BOOL: "true or false",
    INT64: "a whole number of 64 bits",
    QUANTITY: "a quantity",
    QUANTITIES: "amounts by resource",
    list_of(TEXT): "a list of texts",
}
_CONTENT = "rows", "otherwise"


@dataclass(frozen=True, slots=True)
class Table:
    """A table: the names of its keys, the type of its values, its rows, and the default for missing keys.

    ``otherwise`` is None if there is no default. A table with ``columns`` has no values itself: each column is a table
    with the same keys, whose name begins with a dot. ``written`` is the YAML of the rows and the default.
    """

    name: str
    about: str
    keys: tuple[str, ...]
    gives: Type
    rows: Mapping[tuple[str, ...], Any]
    otherwise: Any
    place: Place
    internal_to: str = ""
    columns: tuple["Table", ...] = ()
    written: Keys | None = None
    is_offered: bool = False

    @property
    def column_name(self) -> str:
        """Its name after the dot; "" if it is not a column."""
        return self.name.partition(".")[2]

    @property
    def may_be_absent(self) -> bool:
        """Whether a lookup can be absent. For a column, its type decides, so that no change of values breaks a rule."""
        if self.column_name:
            return _empty(self.gives) is None
        return self.otherwise is None

    @property
    def is_typed(self) -> bool:
        """Whether its ``gives`` could be read. If not, it has no values, and that is among the reader's problems."""
        return all(each.gives != NOTHING for each in self.columns or (self,))

    def named_columns(self) -> list["Table"]:
        """Return the columns with their whole names, such as ``parameters.maxLimits``."""
        return [replace(column, name=self.name + column.name) for column in self.columns]

    def cells(self) -> Iterator[tuple[tuple[Text, ...], Node]]:
        """Yield the YAML of each value with its keys; the default has none."""
        reader = Reader()
        written = reader.mapping(self.written)
        default = written.get("otherwise")
        found = [*_cells(reader, written.get("rows"), self.keys), *([((), default)] if default is not None else [])]
        for keys, node in found:
            cell = reader.mapping(node).get(self.column_name) if self.column_name else node
            if cell is not None:
                yield keys, cell


def read_tables(reader: Reader, node: Node | None, internal_to: str = "", offered: bool = False) -> tuple[Table, ...]:
    """Read the tables of a rule file; problems go to the reader."""
    return tuple(_table(reader, name, value, internal_to, offered) for name, value in reader.mapping(node).entries)


def with_content(reader: Reader, table: Table, content: Keys) -> Table:
    """Return a table with other ``rows`` and another ``otherwise``; problems go to the reader."""
    if not table.is_typed:
        return table
    written = replace(content, entries=tuple(entry for entry in content.entries if entry[0].value in _CONTENT))
    table = replace(table, written=written)
    rows = list(_cells(reader, written.get("rows"), table.keys))
    default = written.get("otherwise")
    if not table.columns:
        values = {_texts(keys): _value(reader, node, table) for keys, node in rows}
        return replace(table, rows=values, otherwise=_value(reader, default, table) if default is not None else None)
    for node in (*(node for _, node in rows), default):
        _check_columns(reader, table, node)
    columns = tuple(_filled(reader, replace(column, written=written)) for column in table.columns)
    return replace(table, rows=dict.fromkeys(_texts(keys) for keys, _ in rows), columns=columns)


def with_changes(reader: Reader, table: Table, changes: Keys) -> Table:
    """Return a table in which the values that ``changes`` names are replaced or added."""
    return with_content(reader, table, _merged(reader.mapping(table.written), changes))


def _merged(old: Keys, new: Keys) -> Keys:
    entries = {key.value: (key, value) for key, value in old.entries}
    for key, value in new.entries:
        before = old.get(key.value)
        are_mappings = isinstance(before, Keys) and isinstance(value, Keys)
        entries[key.value] = key, _merged(Reader().mapping(before), Reader().mapping(value)) if are_mappings else value
    return replace(new, entries=tuple(entries.values()))


def _table(reader: Reader, name: Text, node: Node, around: str, offered: bool) -> Table:
    top = reader.mapping(node)
    keys, given, owner = reader.texts(top.get("by")), top.get("gives"), owner_of(top, around)
    table = Table(
        name=name.value,
        about=reader.text(top.get("about")),
        keys=keys,
        gives=NOTHING,
        rows={},
        otherwise=None,
        place=name.place,
        internal_to=owner,
    )
    table = replace(table, is_offered=is_offered(top, offered))
    if isinstance(given, Keys) and given.entries:
        columns = (
            Table(
                name=f".{key.value}",
                about="",
                keys=keys,
                gives=_type(reader, value),
                rows={},
                otherwise=None,
                place=key.place,
                internal_to=owner,
            )
            for key, value in given.entries
        )
        table = replace(table, columns=tuple(columns))
    else:
        table = replace(table, gives=_type(reader, given))
    return with_content(reader, table, top)


def _type(reader: Reader, node: Node | None) -> Type:
    """Return the type of values; ``NOTHING`` if a table cannot give it."""
    words = reader.text(node)
    gives = types.named(words, ())
    if gives in WRITTEN:
        return gives
    if node is not None:
        known = [str(type_) for type_ in WRITTEN]
        hint = nearest(words, known) or f"write one of {', '.join(known)}"
        reader.problem(node.place, f"a table cannot give `{words}`", hint, written=words)
    return NOTHING


def _check_columns(reader: Reader, table: Table, row: Node | None) -> None:
    known = [column.column_name for column in table.columns]
    if row is not None and not isinstance(row, Keys) and plain_value(row) is not None:
        reader.problem(row.place, "values by column were expected here", f"write `{known[0]}: ...` lines")
    for key, _ in reader.mapping(row).entries:
        if key.value not in known:
            hint = nearest(key.value, known) or f"known are {', '.join(known)}"
            reader.problem(key.place, f"`{table.name}` has no column `{key.value}`", hint, written=key.value)


def _filled(reader: Reader, column: Table) -> Table:
    """Return a column with its values. A row keeps the default amounts of the resources that it does not name."""
    rows = {_texts(keys): _value(reader, node, column) for keys, node in column.cells()}
    default = rows.pop((), _empty(column.gives))
    if column.gives == QUANTITIES:
        rows = {keys: {**(default or {}), **(amounts or {})} for keys, amounts in rows.items()}
    return replace(column, rows=rows, otherwise=default)


def _empty(gives: Type) -> Any:
    if gives == QUANTITIES:
        return {}
    return () if gives.of else None


def _texts(keys: tuple[Text, ...]) -> tuple[str, ...]:
    return tuple(key.value for key in keys)


def _cells(reader: Reader, node: Node | None, keys: tuple[str, ...]) -> Iterator[tuple[tuple[Text, ...], Node]]:
    if node is None or not keys:
        return
    if not isinstance(node, Keys):
        reader.problem(node.place, f"rows by {' and '.join(keys)} were expected here", f"write `{keys[0]}: ...` lines")
        return
    for key, value in node.entries:
        if len(keys) == 1:
            yield (key,), value
        else:
            yield from (((key, *rest), found) for rest, found in _cells(reader, value, keys[1:]))


def _value(reader: Reader, node: Node, table: Table) -> Any:
    gives = table.gives
    if gives == QUANTITIES:
        if isinstance(node, Keys):
            return {key.value: _amount(reader, value) for key, value in node.entries}
    elif gives.of is not None:
        if isinstance(node, Sequence) and all(isinstance(item, Text) for item in node.items):
            return reader.texts(node)
    elif isinstance(node, Text):
        found = _scalar(node, gives)
        if found is not None:
            return found
    what = f"`{table.column_name}` is" if table.column_name else "the table gives"
    reader.problem(node.place, f"{what} {WRITTEN[gives]} in every row", "write it so, or change `gives`")
    return None


def _amount(reader: Reader, node: Node) -> Any:
    found = _scalar(node, QUANTITY) if isinstance(node, Text) else None
    if found is None:
        reader.problem(node.place, "this is not a quantity", "write an amount, such as `500m` or `2Gi`")
    return found


def _scalar(node: Text, gives: Type) -> Any:
    if gives == TEXT:
        return node.value
    if gives == QUANTITY:
        try:
            return parse_quantity(node.value)
        except QuantityError:
            return None
    value = plain_value(node)
    if gives == BOOL:
        return value if isinstance(value, bool) else None
    whole = isinstance(value, int) and not isinstance(value, bool) and -(2**63) <= value < 2**63
    return value if whole else None

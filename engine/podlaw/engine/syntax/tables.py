"""Tables in rule files: typed values, looked up by one or more texts.

    tables:
      maxCpu:
        by: [team]
        gives: quantity
        rows: {shop: 4, search: 8}
        otherwise: 2

A rule reads this as ``maxCpu["shop"]``. If ``gives`` maps several names to types, the table has a column for each.
"""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any

from podlaw.engine.errors import Place
from podlaw.engine.syntax import types
from podlaw.engine.syntax.internal_words import is_offered, owner_of
from podlaw.engine.syntax.reader import Reader, nearest
from podlaw.engine.syntax.types import BOOL, INT64, NOTHING, QUANTITIES, QUANTITY, TEXT, Type, list_of
from podlaw.engine.syntax.yaml_nodes import Mapping as YamlMapping
from podlaw.engine.syntax.yaml_nodes import Node, Sequence, Text, as_mapping, as_text, as_texts, plain_value
from podlaw.engine.values.quantity import try_parse
from podlaw.engine.values.records import Record

WRITTEN = {
    TEXT: "a text",
    BOOL: "true or false",
    INT64: "a whole number of 64 bits",
    QUANTITY: "a quantity",
    QUANTITIES: "amounts by resource",
    list_of(TEXT): "a list of texts",
}
"""The types that a table can give, and what messages call them."""
_CONTENT = "rows", "otherwise"


class Table(Record, frozen=True):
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
    columns: tuple[Table, ...] = ()
    written: YamlMapping | None = None
    is_offered: bool = False

    @property
    def column_name(self) -> str:
        """Its name after the dot; "" if it is not a column."""
        return self.name.partition(".")[2]

    @property
    def may_be_absent(self) -> bool:
        """Whether a lookup can be absent. For a column, its type decides, so that no change of values breaks a rule."""
        if self.column_name:
            return _empty_value(self.gives) is None
        return self.otherwise is None

    @property
    def is_typed(self) -> bool:
        """Whether its ``gives`` could be read. If not, it has no values, and that is among the reader's problems."""
        return all(column.gives != NOTHING for column in self.columns or (self,))

    def named_columns(self) -> list[Table]:
        """Return the columns with their whole names, such as ``parameters.maxLimits``."""
        return [replace(column, name=self.name + column.name) for column in self.columns]

    def cells(self) -> Iterator[tuple[tuple[Text, ...], Node]]:
        """Yield the YAML of each value with its keys; the default has none."""
        reader = Reader()
        written = as_mapping(self.written)
        rows = list(_walk_rows(reader, written.get("rows"), self.keys))
        if default := written.get("otherwise"):
            rows.append(((), default))

        for keys, node in rows:
            cell = as_mapping(node).get(self.column_name) if self.column_name else node
            if cell is not None:
                yield keys, cell


def read_tables(reader: Reader, file: YamlMapping) -> tuple[Table, ...]:
    """Read the tables of a rule file; problems go to the reader."""
    return tuple(_read_table(reader, name, value, file) for name, value in file.mapping_at("tables").entries)


def with_content(reader: Reader, table: Table, content: YamlMapping) -> Table:
    """Return a table with other ``rows`` and another ``otherwise``; problems go to the reader."""
    if not table.is_typed:
        return table
    entries = tuple((key, value) for key, value in content.entries if key.value in _CONTENT)
    written = replace(content, entries=entries)
    rows = list(_walk_rows(reader, written.get("rows"), table.keys))
    default = written.get("otherwise")

    if not table.columns:
        values = {_texts(keys): _read_cell(reader, node, table) for keys, node in rows}
        otherwise = None if default is None else _read_cell(reader, default, table)
        return replace(table, written=written, rows=values, otherwise=otherwise)

    for _, row in rows:
        _check_columns(reader, table, row)
    _check_columns(reader, table, default)
    columns = tuple(_fill_column(reader, replace(column, written=written)) for column in table.columns)
    keys_only = dict.fromkeys(_texts(keys) for keys, _ in rows)  # the values are in the columns
    return replace(table, written=written, rows=keys_only, columns=columns)


def with_changes(reader: Reader, table: Table, changes: YamlMapping) -> Table:
    """Return a table in which the values that ``changes`` names are replaced or added."""
    return with_content(reader, table, _merge_yaml(as_mapping(table.written), changes))


def _merge_yaml(old: YamlMapping, new: YamlMapping) -> YamlMapping:
    entries = {key.value: (key, value) for key, value in old.entries}
    for key, value in new.entries:
        old_value = old.get(key.value)
        if isinstance(old_value, YamlMapping) and isinstance(value, YamlMapping):
            entries[key.value] = key, _merge_yaml(old_value, value)
        else:
            entries[key.value] = key, value
    return replace(new, entries=tuple(entries.values()))


def _read_table(reader: Reader, name: Text, node: Node, file: YamlMapping) -> Table:
    declaration = as_mapping(node)
    table = Table(
        name=name.value,
        about=declaration.text_at("about"),
        keys=declaration.texts_at("by"),
        gives=NOTHING,
        rows={},
        otherwise=None,
        place=name.place,
        internal_to=owner_of(declaration, file),
        is_offered=is_offered(declaration, file),
    )

    gives = declaration.get("gives")
    if isinstance(gives, YamlMapping) and gives.entries:
        columns = tuple(_make_column(table, key, _read_type(reader, value)) for key, value in gives.entries)
        table = replace(table, columns=columns)
    else:
        table = replace(table, gives=_read_type(reader, gives))
    return with_content(reader, table, declaration)


def _make_column(table: Table, name: Text, gives: Type) -> Table:
    return replace(table, name=f".{name.value}", about="", gives=gives, place=name.place, is_offered=False)


def _read_type(reader: Reader, node: Node | None) -> Type:
    """Return the type of values; ``NOTHING`` if a table cannot give it."""
    words = as_text(node)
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
    if row is not None and not isinstance(row, YamlMapping) and plain_value(row) is not None:
        reader.problem(row.place, "values by column were expected here", f"write `{known[0]}: ...` lines")
    for key, _ in as_mapping(row).entries:
        if key.value not in known:
            hint = nearest(key.value, known) or f"known are {', '.join(known)}"
            reader.problem(key.place, f"`{table.name}` has no column `{key.value}`", hint, written=key.value)


def _fill_column(reader: Reader, column: Table) -> Table:
    """Return a column with its values. A row keeps the default amounts of the resources that it does not name."""
    rows = {_texts(keys): _read_cell(reader, node, column) for keys, node in column.cells()}
    default = rows.pop((), _empty_value(column.gives))
    if column.gives == QUANTITIES:
        rows = {keys: {**(default or {}), **(amounts or {})} for keys, amounts in rows.items()}
    return replace(column, rows=rows, otherwise=default)


def _empty_value(gives: Type) -> Any:
    if gives == QUANTITIES:
        return {}
    return () if gives.of else None


def _texts(keys: tuple[Text, ...]) -> tuple[str, ...]:
    return tuple(key.value for key in keys)


def _walk_rows(reader: Reader, node: Node | None, keys: tuple[str, ...]) -> Iterator[tuple[tuple[Text, ...], Node]]:
    """Yield each row with its keys. The YAML has one level of nesting for each key of the table."""
    if node is None or not keys:
        return
    if not isinstance(node, YamlMapping):
        reader.problem(node.place, f"rows by {' and '.join(keys)} were expected here", f"write `{keys[0]}: ...` lines")
        return
    for key, value in node.entries:
        if len(keys) == 1:
            yield (key,), value
        else:
            for inner_keys, row in _walk_rows(reader, value, keys[1:]):
                yield (key, *inner_keys), row


def _read_cell(reader: Reader, node: Node, table: Table) -> Any:
    """Return the value of a cell; report one that does not have the type of the table, and return None."""
    gives = table.gives
    if gives == QUANTITIES:
        if isinstance(node, YamlMapping):
            return {key.value: _read_amount(reader, value) for key, value in node.entries}
    elif gives.of is not None:
        if isinstance(node, Sequence) and all(isinstance(item, Text) for item in node.items):
            return as_texts(node)
    elif isinstance(node, Text):
        scalar = _convert_scalar(node, gives)
        if scalar is not None:
            return scalar

    subject = f"`{table.column_name}` is" if table.column_name else "the table gives"
    reader.problem(node.place, f"{subject} {WRITTEN[gives]} in every row", "write it so, or change `gives`")
    return None


def _read_amount(reader: Reader, node: Node) -> Any:
    quantity = _convert_scalar(node, QUANTITY) if isinstance(node, Text) else None
    if quantity is None:
        reader.problem(node.place, "this is not a quantity", "write an amount, such as `500m` or `2Gi`")
    return quantity


def _convert_scalar(node: Text, gives: Type) -> Any:
    if gives == TEXT:
        return node.value
    if gives == QUANTITY:
        return try_parse(node.value)
    value = plain_value(node)
    if gives == BOOL:
        return value if isinstance(value, bool) else None
    is_int64 = isinstance(value, int) and not isinstance(value, bool) and -(2**63) <= value < 2**63
    return value if is_int64 else None

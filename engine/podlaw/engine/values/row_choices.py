"""Lets a rule try each row of a table that a key with a variable, such as the namespace ``${TEAM}``, can select."""

from collections.abc import Hashable, Mapping, Sequence
from contextlib import suppress
from typing import Any

from podlaw.engine.values.variable_texts import UnknownText, VariableText, as_written, find_variable_text, is_same_json


class RowChoices:
    """The rows that the lookups of one rule assume. The rule runs once for each combination of them."""

    def __init__(self) -> None:
        self._chosen: dict[Hashable, int] = {}
        self._untried: list[dict[Hashable, int]] = []
        self.cause: VariableText | None = None
        """The first key that could select several values."""

    def choose(self, lookup: Hashable, values: Sequence[Any], key: VariableText) -> Any:
        """Return the value that a lookup has in this run. If the lookup is new, later runs get its other values."""
        if lookup not in self._chosen:
            self._untried += [{**self._chosen, lookup: index} for index in range(1, len(values))]
            self._chosen[lookup] = 0
        if self.cause is None:
            self.cause = key
        return values[self._chosen[lookup]]

    def advance(self) -> bool:
        """Go on to the next combination; return whether there is one."""
        if not self._untried:
            return False
        self._chosen = self._untried.pop()
        return True


def row_for_texts(
    table: str, rows: Mapping[tuple[str, ...], Any], keys: tuple[str, ...], otherwise: Any, choices: RowChoices | None
) -> Any:
    """Return a row of a table, or ``otherwise``. If several can apply and differ, ``choices`` selects one."""
    text = find_variable_text(keys)
    if text is None:
        return rows.get(keys, otherwise)

    values = [otherwise]
    for row_keys, value in rows.items():
        if value not in values and _may_be_same(keys, row_keys):
            values.append(value)
    if len(values) == 1:
        return otherwise
    if choices is None:
        raise UnknownText(text)
    return choices.choose((table, *map(as_written, keys)), values, text)


def _may_be_same(keys: tuple[str, ...], row_keys: tuple[str, ...]) -> bool:
    with suppress(UnknownText):
        return is_same_json(list(keys), list(row_keys))
    return True

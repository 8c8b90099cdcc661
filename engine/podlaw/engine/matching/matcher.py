"""Match rows against rules."""

from collections.abc import Sequence
from typing import Final

from podlaw.engine.matching.lowering import SHAPE_KEY, Definition, column_name
from podlaw.engine.matching.ruleset import EngineRuleset

MAX_REMEMBERED: Final = 8_192
"""How many rows a pass caches the matches of."""

Row = tuple[int | None, ...]
"""The number of a shape, then the columns: small numbers, truth values, or None for a column without a value."""


class Matcher:
    """A set of rules ready to be run against rows; may be shared by any number of threads.

    A rule depends on a single row, so callers can cache the matches of a row. Rows contain nothing of a request but how
    its values compare.
    """

    def __init__(self, definitions: Sequence[Definition]) -> None:
        """Take lowered rules; the engine compiles them in the first run."""
        self._rulesets = [(definition.shapes, EngineRuleset(definition)) for definition in definitions]

    def run(self, row: Row) -> list[int]:
        """Return the indices of the rules that match a row, in any order.

        Raises EngineFault if the engine misbehaves.
        """
        text = _format_row(row)
        return [rule for shapes, ruleset in self._rulesets if row[0] in shapes for rule in ruleset.run(text)]

    def close(self) -> None:
        """Free the engine's memory; a current or later run still works and cleans up after itself."""
        for _, ruleset in self._rulesets:
            ruleset.close()


def _format_row(row: Row) -> str:
    """Return a row as the engine reads it, without braces."""
    columns = (f'"{column_name(index)}":{value:d}' for index, value in enumerate(row[1:]) if value is not None)
    return ",".join((f'"{SHAPE_KEY}":{row[0]}', *columns))

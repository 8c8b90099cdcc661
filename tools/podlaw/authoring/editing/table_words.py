"""The words that fit within the rows of a table: its columns, keys and values.

Keys and values follow from how rules use the table. If one looks up a row by a QoS class, for example, the QoS classes
are offered as keys.
"""

from collections.abc import Iterator
from contextlib import suppress

from podlaw.authoring.editing.cursor import EditorCursor
from podlaw.authoring.editing.vocabulary_words import Role, Vocabulary, Word
from podlaw.authoring.values.flow import Cells, Flow
from podlaw.authoring.values.hints import house_rules_of, infer_sets
from podlaw.authoring.values.sets import ValueSets
from podlaw.engine.errors import PolicyError
from podlaw.engine.syntax.tables import Table
from podlaw.engine.syntax.types import QUANTITIES
from podlaw.engine.values.own_names import resolved

_TABLE_SECTIONS = "tables", "example tables"


def table_words(vocabulary: Vocabulary, cursor: EditorCursor) -> Iterator[Word]:
    """Yield the words for a cursor; none if it is not in the contents of a table."""
    start = next((index for index, step in enumerate(cursor.steps) if step in _TABLE_SECTIONS), len(cursor.steps))
    match cursor.steps[start + 1 :]:
        case (str(name), "rows" | "otherwise" as section, *rest):
            table = vocabulary.checker.tables.get(resolved(name, vocabulary.checker.tables))
        case _:
            return
    if table is None:
        return

    # The YAML nests the keys of a row, then the column if the table has any, then the value.
    steps = [step for step in rest if step is not None]
    key_count = len(table.keys) if section == "rows" else 0
    steps_in_row = steps[key_count:]
    if len(steps) < key_count:
        yield from _suggest_set_members(vocabulary, Cells(table.name, key_index=len(steps)))
    elif not table.columns:
        yield from _suggest_in_cell(vocabulary, table, steps_in_row)
    elif not steps_in_row:
        yield from vocabulary.columns(name)
    else:
        column = vocabulary.checker.tables.get(f"{table.name}.{steps_in_row[0]}", table)
        yield from _suggest_in_cell(vocabulary, column, steps_in_row[1:])


def _suggest_in_cell(vocabulary: Vocabulary, table: Table, steps_in_cell: list[str]) -> Iterator[Word]:
    if table.gives != QUANTITIES:
        yield from _suggest_set_members(vocabulary, Cells(table.name))
    elif not steps_in_cell:
        yield from (Word(resource, Role.VALUE) for resource in ValueSets(vocabulary.tree).of_objects())


def _suggest_set_members(vocabulary: Vocabulary, cells: Cells) -> Iterator[Word]:
    """Yield the members of each set that a house rule expects in these cells."""
    tree = vocabulary.tree
    sets = ValueSets(tree)
    with suppress(PolicyError):  # while the rules have errors, their uses are not known
        for lowered in house_rules_of(tree):
            for rule in lowered.rules:
                uses = Flow(lowered.checker, sets).follow_rule(rule)
                for value, value_set in infer_sets(uses, sets, tree).items():
                    if value.cells == cells:
                        yield from (Word(name, Role.VALUE, value_set.name) for name in sets.offered(value_set))

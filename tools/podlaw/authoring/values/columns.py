"""Finds values in the columns of a table that no rule reads, so that they have no effect."""

from collections.abc import Iterator

from podlaw.engine.checker.dependencies import words_in
from podlaw.engine.errors import Problem
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.tables import Table


def column_hints(tree: PolicyTree) -> Iterator[Problem]:
    """Yield a hint for each such value that is written in the folder itself."""
    for subpolicy in (tree, *tree.parts.values()):
        for column in _find_unread_columns(subpolicy):
            for _, cell in column.cells():
                if subpolicy.is_own(cell.place.file):
                    message = f"hint: no rule reads `{column.column_name}`, so this value has no effect"
                    yield cell.place.problem(message, "remove it, or add the rule")


def _find_unread_columns(tree: PolicyTree) -> list[Table]:
    # Other folders may read a table that this one offers.
    tables = (table for table in tree.tables().values() if not (table.is_offered and tree.is_own(table.place.file)))
    columns = [column for table in tables for column in table.columns]
    if not columns:
        return []

    readers = (
        rule_set for rule_set in tree.rule_sets.values() if not tree.extends or tree.has_added_declarations(rule_set)
    )
    words = words_in(*readers)
    return [column for column in columns if column.column_name not in words]

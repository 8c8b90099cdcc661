"""Lets a folder change the values in the tables of a folder that it extends.

    tables:
      maxCpu: {rows: {shop: 8}}

In ``policy.yaml``, this replaces or adds the row ``shop``. The other rows of ``maxCpu`` stay.
"""

from dataclasses import replace

from podlaw.engine.loading.parsed_files import ParsedFile
from podlaw.engine.syntax.internal_words import folder_of, misuse, shown
from podlaw.engine.syntax.reader import Reader, nearest
from podlaw.engine.syntax.tables import Table, with_changes
from podlaw.engine.syntax.yaml_nodes import Node, as_mapping
from podlaw.engine.values.own_names import resolved, unqualified


def change_tables(reader: Reader, files: dict[str, ParsedFile], node: Node | None, root: str) -> None:
    """Change tables in ``files``, in place. Those of the ``root`` folder describe Kubernetes, and cannot change."""
    for key, changes in as_mapping(node).entries:
        tables = {table.name: table for file in files.values() if file.rule_set for table in file.rule_set.tables}
        changeable = {name: table for name, table in tables.items() if folder_of(table.place.file) != root}

        old = changeable.get(resolved(key.value, changeable))
        if old is None:
            known = [unqualified(name) for name in shown(changeable, key.place.file)]
            suggestion = nearest(key.value, known)
            hint = suggestion or "only the tables of a folder that `extends` names by its path can change"
            reader.problem(key.place, f"no extended folder has a table `{key.value}`", hint, written=key.value)
        elif problem := misuse(key.value, old.internal_to, key.place):
            reader.problems.append(problem)
        else:
            _replace_table(files, old, with_changes(reader, old, as_mapping(changes)))


def _replace_table(files: dict[str, ParsedFile], old: Table, new: Table) -> None:
    for path, file in files.items():
        if file.rule_set and any(table is old for table in file.rule_set.tables):
            tables = tuple(new if table is old else table for table in file.rule_set.tables)
            files[path] = replace(file, rule_set=replace(file.rule_set, tables=tables))

"""The facts of the shipped policy, which tell what an older copy of it lacks from what is misspelled."""

from collections.abc import Hashable
from functools import cache
from pathlib import Path

from podlaw.engine.syntax import rule_files
from podlaw.engine.syntax.fact_schema import read_fact_schema
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.field_paths import list_field_paths
from podlaw.engine.syntax.reader import Reader
from podlaw.engine.syntax.yaml_nodes import read


def shipped_facts() -> tuple[FactSchema, ...]:
    """Return the fact schemas of the shipped policy and its subpolicies."""
    return _facts_in(rule_files.shipped_folder())


def shipped_locations() -> frozenset[Hashable]:
    """Return the input, the path and the type of each field in these schemas."""
    return _locations_in(rule_files.shipped_folder())


@cache
def _locations_in(folder: Path) -> frozenset[Hashable]:
    fields = (at for schema in _facts_in(folder) for at in list_field_paths(schema))
    return frozenset((at.input, at.path, at.field.type) for at in fields)


@cache
def _facts_in(folder: Path) -> tuple[FactSchema, ...]:
    paths = *folder.glob("facts.yaml"), *sorted(folder.glob("*/facts.yaml"))
    nodes = (read(path.read_bytes(), path.name)[0] for path in paths)
    return tuple(read_fact_schema(Reader(), node) for node in nodes if node is not None)

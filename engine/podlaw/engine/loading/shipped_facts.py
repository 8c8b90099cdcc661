"""The facts of the shipped policy, which tell what an older copy of it lacks from what is misspelled."""

from functools import cache
from pathlib import Path

from podlaw.engine.syntax import rule_files
from podlaw.engine.syntax.fact_schema import read_fact_schema
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.reader import Reader
from podlaw.engine.syntax.yaml_nodes import read


def shipped_facts() -> tuple[FactSchema, ...]:
    """Return the fact schemas of the shipped policy and its subpolicies."""
    return _facts_in(rule_files.shipped_folder())


@cache
def _facts_in(folder: Path) -> tuple[FactSchema, ...]:
    paths = *folder.glob("facts.yaml"), *sorted(folder.glob("*/facts.yaml"))
    nodes = (read(path.read_bytes(), path.name)[0] for path in paths)
    return tuple(read_fact_schema(Reader(), node) for node in nodes if node is not None)

"""Reads a YAML list of texts as the source of a loop, as in ``for each: {resource: [cpu, memory]}``."""

import json
from collections.abc import Collection
from typing import Final

from podlaw.engine.syntax.expression_tree import Tree, placeholder_for
from podlaw.engine.syntax.reader import Reader
from podlaw.engine.syntax.schema_errors import suggest_quotes
from podlaw.engine.syntax.yaml_nodes import Sequence, Text, plain_value

_OBJECTS: Final = ("pod", "oldPod", "persistentVolumeClaim", "oldPersistentVolumeClaim", "namespace")


def read_listed_source(reader: Reader, node: Sequence, variables: Collection[str]) -> Tree | None:
    """Return the tree of a list; None if an item is no text, which the schema reports.

    It is a problem if an item begins like a path, with an object or one of the ``variables`` before the list.
    """
    items = [item for item in node.items if isinstance(item, Text) and isinstance(plain_value(item), str)]
    if len(items) < len(node.items):
        return None

    for item in items:
        start, dot, _ = item.value.partition(".")
        if item.plain and dot and "/" not in item.value and start in (*_OBJECTS, *variables):
            message = f"a YAML list holds texts, but `{item.value}` looks like an expression"
            problem = node.place.problem(message, suggest_quotes(plain_value(node)))
            reader.problems.append(problem)
            return placeholder_for(problem)

    texts = tuple(
        Tree("text", item.value, (), item.place, written=json.dumps(item.value, ensure_ascii=False)) for item in items
    )
    written = f"[{', '.join(text.written for text in texts)}]"
    return Tree("list", "[]", texts, node.place, written=written, depth=2)

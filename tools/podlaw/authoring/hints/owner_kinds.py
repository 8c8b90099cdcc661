"""Finds rules that name Job but not CronJob, and so miss every Job that a CronJob has created.

``owner.kind`` is the kind of the topmost workload. The table ``creatorsOfKind`` of the built-in rules says which kinds
create which.
"""

from collections.abc import Iterator, Mapping, Sequence

from podlaw.authoring.values.flow import WrittenText
from podlaw.engine.checker.conversion_hints import as_operand
from podlaw.engine.errors import Problem
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.tables import Table


def owner_kind_hints(kinds: list[WrittenText], nodes: Sequence[Tree], tables: Mapping[str, Table]) -> Iterator[Problem]:
    """Yield the hints about the ``kinds`` with which one rule compares ``owner.kind``. It consists of the ``nodes``."""
    for kind in kinds:
        creators = tables["creatorsOfKind"].rows.get((kind.text,))
        if not creators or any(other.text in creators for other in kinds):
            continue
        creator = creators[0]
        message = f"hint: if a {creator} has created the {kind.text}, `owner.kind` is {creator}"
        comparison = next((node for node in nodes if _compares_with(node, kind)), None)
        if comparison is None:
            yield kind.place.problem(message, f"to cover that too, add {creator} beside it", written=kind.text)
            continue
        (value,) = (part for part in comparison.parts if part.place != kind.place)
        operator = "not in" if comparison.word == "!=" else "in"
        advice = f'to cover that too, write `{as_operand(value)} {operator} ["{kind.text}", "{creator}"]`'
        yield comparison.place.problem(message, advice, written=comparison)


def _compares_with(node: Tree, kind: WrittenText) -> bool:
    return node.form == "compare" and any(part.form == "text" and part.place == kind.place for part in node.parts)

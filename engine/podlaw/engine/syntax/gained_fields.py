"""Completes the facts that a folder constructs, if their kind has gained fields in the policy that it extends."""

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any, Final

from podlaw.engine.errors import Place
from podlaw.engine.syntax import types
from podlaw.engine.syntax.effects import Assignment, NewFact
from podlaw.engine.syntax.expression_parser import parse
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.facts import FactSchema, Field
from podlaw.engine.syntax.yaml_nodes import Text
from podlaw.engine.values.own_names import resolved

_EMPTY: Final = {types.TEXT: '""', types.BOOL: "false"} | dict.fromkeys(types.NUMERIC, "0")


def completed(schema: FactSchema, gained: Mapping[str, Collection[str]], node: object) -> dict[str, Any]:
    """Return the changes of a part of a rule set; ``gained`` has the fields that may be left out, by kind."""

    def missing(kind: str, given: Collection[str], place: Place) -> dict[str, Tree]:
        fields = schema.kinds[kind].fields
        return {name: parse(Text(_empty(schema, fields[name]), place)) for name in gained[kind] if name not in given}

    if isinstance(node, Tree) and node.form == "fact":
        kind, *written = node.word.split()
        if kind in gained:
            names = [resolved(name, schema.kinds[kind].fields) for name in written]
            added = missing(kind, names, node.place)
            return {"word": " ".join((kind, *names, *added)), "parts": (*node.parts, *added.values())}
    if isinstance(node, NewFact) and (target := (schema.notes | schema.memories).get(node.into)):
        kind = types.innermost(target.type).name
        if kind in gained:
            given = [replace(field, name=resolved(field.name, schema.kinds[kind].fields)) for field in node.fields]
            added = missing(kind, [field.name for field in given], node.place)
            return {"fields": (*given, *(Assignment(name, None, tree, node.place) for name, tree in added.items()))}
    return {}


def _empty(schema: FactSchema, field: Field, around: tuple[str, ...] = ()) -> str:
    """Return the expression for a field without a value; ``around`` are the kinds that contain it."""
    kind = field.type.name
    if field.optional or kind in around:
        return "absent"
    if field.type.kind:
        fields = schema.kinds[kind].fields.values()
        return f"{kind}({', '.join(f'{inner.name}: {_empty(schema, inner, (*around, kind))}' for inner in fields)})"
    return "[]" if field.type.of else _EMPTY.get(field.type, "{}")

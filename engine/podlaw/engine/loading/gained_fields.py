"""Completes the facts that a folder or the policy that it extends constructs, with the fields that the other adds."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from typing import Any, Final

from podlaw.engine.errors import Place
from podlaw.engine.loading.qualifying import rewritten
from podlaw.engine.syntax import types
from podlaw.engine.syntax.effects import Assignment, NewFact, fact_left
from podlaw.engine.syntax.expression_parser import parse
from podlaw.engine.syntax.expression_tree import Tree, expressions
from podlaw.engine.syntax.facts import FactSchema, Field
from podlaw.engine.syntax.rule_tree import RuleSet
from podlaw.engine.syntax.yaml_nodes import Text
from podlaw.engine.values.own_names import resolved

_EMPTY: Final = {types.TEXT: '""', types.BOOL: "false"} | dict.fromkeys(types.NUMERIC, "0")


def completed(
    schema: FactSchema, gained: Mapping[str, Collection[str]], node: object, *, is_own: bool = True
) -> dict[str, Any]:
    """Return the changes of a part of a rule set; ``gained`` has the fields that may be left out, by kind."""

    def meant(name: str, kind: str) -> str:
        return resolved(name, schema.kinds[kind].fields) if is_own else name

    def missing(kind: str, given: Collection[str], place: Place) -> dict[str, Tree]:
        fields = schema.kinds[kind].fields
        return {name: parse(Text(_empty(schema, fields[name]), place)) for name in gained[kind] if name not in given}

    if isinstance(node, Tree) and node.form == "fact":
        kind, *written = node.word.split()
        if kind in gained:
            names = [meant(name, kind) for name in written]
            added = missing(kind, names, node.place)
            return {"word": " ".join((kind, *names, *added)), "parts": (*node.parts, *added.values())}
    if isinstance(node, NewFact) and (target := (schema.notes | schema.memories).get(node.into)):
        kind = types.innermost(target.type).name
        if kind in gained:
            given = [replace(field, name=meant(field.name, kind)) for field in node.fields]
            added = missing(kind, [field.name for field in given], node.place)
            return {"fields": (*given, *(Assignment(name, None, tree, node.place) for name, tree in added.items()))}
    return {}


def added_fields(shipped: FactSchema, schema: FactSchema) -> dict[str, list[str]]:
    """Return the fields that a folder adds to shipped kinds, by kind."""
    return {
        name: added
        for name, kind in schema.kinds.items()
        if name in shipped.kinds
        and (added := [field for field in kind.fields if field not in shipped.kinds[name].fields])
    }


def with_added_fields(
    rule_set: RuleSet, schema: FactSchema, added: Mapping[str, Collection[str]], is_own: Callable[[str], bool]
) -> RuleSet:
    """Return a rule set whose shipped parts leave the added fields empty; ``is_own`` tells a file of the folder."""

    def changes(node: object) -> dict[str, Any]:
        is_shipped = isinstance(node, Tree | NewFact) and not is_own(node.place.file)
        return completed(schema, added, node, is_own=False) if is_shipped else {}

    trees = (part for tree in expressions(rule_set, Tree, ("examples",)) for part in tree.walk() if part.form == "fact")
    notes = (fact_left(case.effect) for rule in rule_set.rules for case in rule.cases)
    return rewritten(rule_set, changes) if any(map(changes, (*trees, *notes))) else rule_set


def _empty(schema: FactSchema, field: Field, around: tuple[str, ...] = ()) -> str:
    """Return the expression for a field without a value; ``around`` are the kinds that contain it."""
    kind = field.type.name
    if field.optional or kind in around:
        return "absent"
    if field.type.kind:
        fields = schema.kinds[kind].fields.values()
        return f"{kind}({', '.join(f'{inner.name}: {_empty(schema, inner, (*around, kind))}' for inner in fields)})"
    return "[]" if field.type.of else _EMPTY.get(field.type, "{}")

"""Keeps a rule valid if it constructs a fact whose kind has gained fields since the rule was written.

A rule must give a value to every field. If a later release or another folder adds ``owner`` to the kind ``Team``, then
``Team(name: "a")`` is read as ``Team(name: "a", owner: "")``. The same goes for a fact under ``note`` or ``remember``.

That happens in both directions of a chain:

- A *gained* field belongs to the extended policy, and may be newer than the folder. The folder's rules may lack it.
- An *added* field is one that a folder declares for an extended kind. The rules of the extended policy lack it.
"""

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any, Final

from podlaw.engine.errors import Place
from podlaw.engine.loading.original_names import OriginalNames
from podlaw.engine.loading.qualifying import rewritten
from podlaw.engine.syntax import types
from podlaw.engine.syntax.effects import Assignment, NewFact, fact_left
from podlaw.engine.syntax.expression_parser import parse
from podlaw.engine.syntax.expression_tree import Tree, expressions
from podlaw.engine.syntax.facts import FactSchema, Field
from podlaw.engine.syntax.internal_words import folder_of
from podlaw.engine.syntax.rule_tree import RuleSet
from podlaw.engine.syntax.yaml_nodes import Text
from podlaw.engine.values.own_names import resolved

_EMPTY: Final = {types.TEXT: '""', types.BOOL: "false"} | dict.fromkeys(types.NUMERIC, "0")


def fill_gained_fields(
    schema: FactSchema, gained: Mapping[str, Collection[str]], node: object, *, qualify_names: bool = True
) -> dict[str, Any]:
    """If a node constructs a fact, return the changes with which :func:`rewritten` completes it.

    :param gained: the fields that may be left out, by kind.
    :param qualify_names: where two folders declare a field, whether the node means that of the later folder.
    """

    def resolve(name: str, kind: str) -> str:
        return resolved(name, schema.kinds[kind].fields) if qualify_names else name

    def make_defaults(kind: str, present: Collection[str], place: Place) -> dict[str, Tree]:
        fields = schema.kinds[kind].fields
        missing = [name for name in gained[kind] if name not in present]
        return {name: parse(Text(_write_empty_value(schema, fields[name]), place)) for name in missing}

    if isinstance(node, Tree) and node.form == "fact":
        kind, *written_names = node.word.split()  # such as "Team name owner"; the values are its parts
        if kind in gained:
            names = [resolve(name, kind) for name in written_names]
            defaults = make_defaults(kind, names, node.place)
            return {"word": " ".join((kind, *names, *defaults)), "parts": (*node.parts, *defaults.values())}

    if isinstance(node, NewFact):
        target = schema.memories.get(node.into) or schema.notes.get(node.into)
        if target is None:
            return {}  # the checker reports it
        kind = types.innermost(target.type).name
        if kind in gained:
            assignments = [replace(field, name=resolve(field.name, kind)) for field in node.fields]
            defaults = make_defaults(kind, [field.name for field in assignments], node.place)
            assignments += [Assignment(name, None, value, node.place) for name, value in defaults.items()]
            return {"fields": tuple(assignments)}
    return {}


def may_construct(rule_set: RuleSet, kinds: Collection[str]) -> bool:
    """Whether a rule set can construct a fact of one of these kinds. This is much faster than rewriting it."""
    if any(fact_left(case.effect) for rule in rule_set.rules for case in rule.cases):
        return True  # a note does not name its kind
    return any(word in kinds for tree in expressions(rule_set, Tree, without=("examples",)) for word in tree.words())


def gained_fields(fields: Mapping[str, Collection[str]], original: OriginalNames) -> dict[str, list[str]]:
    """Return those fields of the extended policy that it has not always had, by kind."""
    return {kind: [name for name in names if not original.has_field(kind, name)] for kind, names in fields.items()}


def added_fields(old: FactSchema, new: FactSchema) -> dict[str, list[str]]:
    """Return the fields that the new schema adds to the kinds of the old one, by kind."""
    added = {}
    for name, kind in new.kinds.items():
        if name in old.kinds:
            fields = [field for field in kind.fields if field not in old.kinds[name].fields]
            if fields:
                added[name] = fields
    return added


def mark_added(schema: FactSchema, added: Collection[tuple[str, str]]) -> FactSchema:
    """Return a schema in which some fields, each given by its kind and name, are marked as added."""
    kinds = dict(schema.kinds)
    for kind, name in added:
        fields = kinds[kind].fields
        kinds[kind] = replace(kinds[kind], fields={**fields, name: replace(fields[name], is_added=True)})
    return replace(schema, kinds=kinds)


def with_added_fields(
    rule_set: RuleSet, schema: FactSchema, added: Mapping[str, Collection[str]], folder: str
) -> RuleSet:
    """Return a rule set in which the facts that one folder constructs have empty values for the added fields."""

    def fill(node: object) -> dict[str, Any]:
        if isinstance(node, Tree | NewFact) and folder_of(node.place.file) == folder:
            return fill_gained_fields(schema, added, node, qualify_names=False)
        return {}

    new_facts: list[object] = []
    for tree in expressions(rule_set, Tree, without=("examples",)):
        new_facts += [subtree for subtree in tree.walk() if subtree.form == "fact"]
    new_facts += [fact_left(case.effect) for rule in rule_set.rules for case in rule.cases]

    is_affected = any(map(fill, new_facts))  # if not, rewriting would copy every node for nothing
    return rewritten(rule_set, fill) if is_affected else rule_set


def _write_empty_value(schema: FactSchema, field: Field, enclosing_kinds: tuple[str, ...] = ()) -> str:
    """Return the source of an expression that gives a field its empty value."""
    kind = field.type.name
    if field.optional or kind in enclosing_kinds:  # a kind that contains itself would never end
        return "absent"
    if field.type.kind:
        arguments = []
        for inner in schema.kinds[kind].fields.values():
            value = _write_empty_value(schema, inner, (*enclosing_kinds, kind))
            arguments.append(f"{inner.name}: {value}")
        return f"{kind}({', '.join(arguments)})"
    return "[]" if field.type.of else _EMPTY.get(field.type, "{}")

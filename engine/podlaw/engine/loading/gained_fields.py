"""Keeps a rule valid if it constructs a fact whose kind has gained fields since the rule was written.

A rule must give a value to every field. If a later release or another folder adds ``owner`` to the kind ``Team``, then
``Team(name: "a")`` is read as ``Team(name: "a", owner: "")``. The same goes for a fact under ``note`` or ``remember``.

That happens in both directions of a chain:

- A *gained* field belongs to the extended policy, and may be newer than the folder. The folder's rules may lack it.
- An *added* field is one that a folder declares for an extended kind. The rules of the extended policy lack it.
"""

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Final

from podlaw.engine.errors import Place
from podlaw.engine.loading.original_names import OriginalNames
from podlaw.engine.loading.policy_tree import PolicyTree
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

_Fields = Mapping[str, Collection[str]]
"""The names of fields, by kind."""

_EMPTY: Final = {types.TEXT: '""', types.BOOL: "false"} | dict.fromkeys(types.NUMERIC, "0")


def fill_gained_fields(schema: FactSchema, gained: _Fields, node: object, *, qualify_names: bool = True) -> object:
    """Return a node of a rule set; if it constructs a fact, with a value for each field.

    :param gained: the fields that may be left out, by kind.
    :param qualify_names: where two folders declare a field, whether the node means that of the later folder.
    """
    if isinstance(node, Tree) and node.form == "fact":
        return _fill_expression(schema, gained, node, qualify_names=qualify_names)
    if isinstance(node, NewFact):
        return _fill_effect(schema, gained, node, qualify_names=qualify_names)
    return node


def _fill_expression(schema: FactSchema, gained: _Fields, fact: Tree, *, qualify_names: bool) -> Tree:
    kind, *names = fact.word.split()  # such as "Team name owner"; the values are its operands
    if kind not in gained:
        return fact
    if qualify_names:
        names = [resolved(name, schema.kinds[kind].fields) for name in names]
    defaults = {name: _make_default(schema, kind, name, fact.place) for name in gained[kind] if name not in names}
    return replace(fact, word=" ".join((kind, *names, *defaults)), parts=(*fact.parts, *defaults.values()))


def _fill_effect(schema: FactSchema, gained: _Fields, effect: NewFact[Tree], *, qualify_names: bool) -> NewFact[Tree]:
    target = schema.memories.get(effect.into) or schema.notes.get(effect.into)
    if target is None:
        return effect  # the checker reports it
    kind = types.innermost(target.type).name
    if kind not in gained:
        return effect

    assignments = list(effect.fields)
    if qualify_names:
        assignments = [replace(field, name=resolved(field.name, schema.kinds[kind].fields)) for field in assignments]
    names = {field.name for field in assignments}
    defaults = {name: _make_default(schema, kind, name, effect.place) for name in gained[kind] if name not in names}
    assignments += [Assignment(name, None, value, effect.place) for name, value in defaults.items()]
    return replace(effect, fields=tuple(assignments))


def _make_default(schema: FactSchema, kind: str, name: str, place: Place) -> Tree:
    return parse(Text(_write_empty_value(schema, schema.kinds[kind].fields[name]), place))


def may_construct(rule_set: RuleSet, kinds: Collection[str]) -> bool:
    """Whether a rule set can construct a fact of one of these kinds. This is much faster than rewriting it."""
    if any(fact_left(case.effect) for rule in rule_set.rules for case in rule.cases):
        return True  # a note does not name its kind
    return any(word in kinds for tree in expressions(rule_set, Tree, without=("examples",)) for word in tree.words())


def gained_fields(fields: _Fields, original: OriginalNames) -> dict[str, list[str]]:
    """Return those fields of the extended policy that it has not always had, by kind."""
    return {kind: [name for name in names if not original.has_field(kind, name)] for kind, names in fields.items()}


def _list_added_fields(old: FactSchema, new: FactSchema) -> dict[str, list[str]]:
    """Return the fields that the new schema adds to the kinds of the old one, by kind."""
    added: dict[str, list[str]] = {}
    for kind, name in new.all_fields():
        if kind in old.kinds and name not in old.kinds[kind].fields:
            added.setdefault(kind, []).append(name)
    return added


def with_added_fields(tree: PolicyTree, earlier: FactSchema, folder: str | None = None) -> PolicyTree:
    """Return a policy in which the fields that an ``earlier`` schema lacks are marked as added.

    They get empty values in the facts that the rules of one folder construct; without a ``folder``, those of all.
    """
    schema = tree.fact_schema
    added = _list_added_fields(earlier, schema)
    if not added:
        return tree

    def fill(node: object) -> object:
        if isinstance(node, Tree | NewFact) and folder in (None, folder_of(node.place.file)):
            return fill_gained_fields(schema, added, node, qualify_names=False)
        return node

    def complete(rule_set: RuleSet) -> RuleSet:
        return rewritten(rule_set, fill) if may_construct(rule_set, added) else rule_set

    marked = {
        (kind, name): replace(schema.get_field(kind, name), is_added=True) for kind in added for name in added[kind]
    }
    return replace(
        tree.with_rule_sets(map(complete, tree.rule_sets.values())),
        shared=tuple(map(complete, tree.shared)),
        fact_schema=schema.with_fields(marked),
        added_fields=tree.added_fields.union(marked),
    )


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

"""Finds the fields that only the author of a folder has declared, and whose types Kubernetes does not enforce.

Kubernetes accepts any text in an annotation, so a Pod can be valid although a field that reads the annotation has no
usable value. This module marks such fields. For example:

    the author declares                                    is_own   needs_value
    Pod.team, a text that is read from a label             yes      no, because "" stands in for a missing text
    Pod.budget, a quantity read from an annotation         yes      yes
    the same field, but optional                           yes      no
    Team.budget, a quantity in the author's input `team`   no       yes
"""

from collections.abc import Iterator
from dataclasses import replace

from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.loading.shipped_facts import shipped_facts
from podlaw.engine.syntax.facts import FactSchema, Field, Kind, reachable
from podlaw.engine.syntax.field_paths import FieldName, list_field_paths
from podlaw.engine.syntax.field_types import has_empty_value
from podlaw.engine.syntax.rule_files import RuleFiles
from podlaw.engine.syntax.types import TEXT, map_of


def mark_own_fields(tree: PolicyTree, files: RuleFiles) -> PolicyTree:
    """Return a tree whose fields say whether they are own fields, and whether they need a value."""
    schema = tree.fact_schema
    if files.is_shipped or files.extends_shipped:
        built_in_inputs = {name for name, declared in schema.inputs.items() if not tree.is_added(declared.place.file)}
        added = set(_find_added_to_shipped(tree))
    else:
        built_in_inputs = {name for shipped in shipped_facts() for name in shipped.inputs if name in schema.inputs}
        added = _find_added_to_copy(schema)
    if not added:
        return tree

    # For an input that the author has invented, the declaration is the contract, so a wrong type is the caller's error.
    kinds_of_kubernetes = _list_kinds_within(schema, built_in_inputs)
    kinds_of_requests = _list_kinds_within(schema, set(schema.inputs))
    marked = {}
    for kind, name in added:
        field = schema.get_field(kind, name)
        always_has_value = bool(field.path) and has_empty_value(field.type)
        marked[kind, name] = replace(
            field,
            is_own=bool(field.path) and kind in kinds_of_kubernetes,
            needs_value=kind in kinds_of_requests and not field.optional and not always_has_value,
        )
    return replace(tree, fact_schema=schema.with_fields(marked))


def _find_added_to_shipped(tree: PolicyTree) -> Iterator[FieldName]:
    for kind in tree.fact_schema.kinds.values():
        for field in kind.fields.values():
            if tree.is_added(field.place.file) or _reinterprets_text(field, kind):
                yield kind.name, field.name


def _reinterprets_text(field: Field, kind: Kind) -> bool:
    """Whether a field gives another type to an entry of a map of texts, such as an annotation.

    This reveals an own field in a checkout, where an author can edit the built-in ``facts.yaml`` itself.
    """
    parent = field.path[:-1]
    if not parent or field.type == TEXT:
        return False
    return any(other.path == parent and other.type == map_of(TEXT) for other in kind.fields.values())


def _find_added_to_copy(schema: FactSchema) -> set[FieldName]:
    """Return the fields that the built-in rules have neither under that name, nor with that type at that path."""
    added = set(schema.all_fields()).difference(*(shipped.all_fields() for shipped in shipped_facts()))
    if not added:
        return added
    known = {(at.input, at.path, at.field.type) for shipped in shipped_facts() for at in list_field_paths(shipped)}
    renamed = {at.name for at in list_field_paths(schema) if (at.input, at.path, at.field.type) in known}
    return added - renamed


def _list_kinds_within(schema: FactSchema, inputs: set[str]) -> set[str]:
    return {kind for name in inputs for kind in reachable(schema, schema.inputs[name].type)}

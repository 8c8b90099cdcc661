"""Finds house rules and replacements that run on creation and read the object's status, which is still empty then."""

from collections.abc import Iterator

from podlaw.authoring.mutating.variations import LEFT_ALONE
from podlaw.engine.checker.dependencies import DefinitionIndex, words_in
from podlaw.engine.errors import Problem
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.replacement_checks import list_replacements
from podlaw.engine.syntax.expression_tree import Tree, list_nodes
from podlaw.engine.syntax.facts import FactSchema, Field
from podlaw.engine.syntax.rule_tree import Definition, Rule
from podlaw.engine.values.own_names import is_generated


def status_hints(tree: PolicyTree) -> Iterator[Problem]:
    """Yield a hint for each read of a status field, unless the rule also tests it, as with ``is empty``."""
    if not tree.extends:
        return
    status_fields = _find_status_fields(tree.fact_schema)
    definitions = tree.definitions(tree.policy.minors[0]).values()
    own_definitions = DefinitionIndex(definition for definition in definitions if tree.is_own(definition.place.file))

    for source in tree.sources(operation=tree.policy.operations[0]):
        if tree.is_own(source.rule.place.file):
            yield from _check_rule(source.rule, own_definitions, status_fields)

    for replacement in list_replacements(tree):
        # What the original reads too is meant for stored objects.
        added = {name for _, name in replacement.reads}
        added_fields = {written: field for written, field in status_fields.items() if field.name in added}
        yield from _check_rule(replacement.definition, own_definitions, added_fields)


def _find_status_fields(schema: FactSchema) -> dict[str, Field]:
    """Return the fields in the status of the objects that get admitted, by ``INPUT.FIELD``."""
    # Such an object has a stored version, such as `oldPod`, which only some operations need.
    admitted_types = {declared.type for declared in schema.inputs.values() if declared.needed_on and declared.type.kind}
    fields = {}
    for name, declared in schema.inputs.items():
        if declared.type in admitted_types and not declared.needed_on:
            for field in schema.kinds[declared.type.name].fields.values():
                if field.path[:1] == ("status",):
                    fields[f"{name}.{field.name}"] = field
    return fields


def _check_rule(
    rule: Rule | Definition, definitions: DefinitionIndex, status_fields: dict[str, Field]
) -> Iterator[Problem]:
    """Yield the hints about a rule or replacement, including any of the ``definitions`` that it uses."""
    nodes = list_nodes((rule, *definitions.list_used(words_in(rule))), without=LEFT_ALONE)

    tested = {_name_field(node.parts[0]) for node in nodes if node.form == "test"}
    untested_fields = status_fields.keys() - tested
    for node in nodes:
        if _name_field(node) in untested_fields:
            field = status_fields[_name_field(node)]
            advice = "read the status only in a rule for updates" if is_generated(field.name) else field.about
            yield node.place.problem(f"hint: `{node.written}` is empty on creation", advice, written=node.written)


def _name_field(node: Tree) -> str:
    """Return ``pod.phase`` for both `pod.phase` and `pod.status.phase`; "" for what is no field."""
    return f"{node.parts[0].written}.{node.word}" if node.form == "field" else ""

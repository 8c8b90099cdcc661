"""Finds the fields with ``only if read`` that no rule reads. Evaluations do not know them, so they cost nothing."""

from collections.abc import Collection
from dataclasses import replace

from podlaw.engine.syntax.expression_tree import Tree, expressions
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.rule_files import RuleFiles
from podlaw.engine.syntax.rule_tree import Rule, RuleSet
from podlaw.engine.syntax.types import innermost
from podlaw.engine.values.own_names import unqualified

Fields = frozenset[tuple[str, str]]
"""Fields, each with its kind."""


def unread_fields(schema: FactSchema, rule_sets: Collection[RuleSet], files: RuleFiles) -> Fields:
    """Return the fields that an evaluation can do without. In doubt, a field counts as read."""
    noted = {innermost(note.type).name for note in schema.notes.values()}
    return frozenset(
        (kind.name, field.name)
        for kind in schema.kinds.values()
        for field in kind.fields.values()
        if field.only_if_read
        and kind.name not in noted
        and not _is_read(schema, kind.name, field.name, rule_sets, files)
    )


def _is_read(schema: FactSchema, kind: str, name: str, rule_sets: Collection[RuleSet], files: RuleFiles) -> bool:
    # Walking through all rules would take longer than the check of a keystroke, so the bytes choose the files.
    texts = ((file.name, file.data) for file in (*files.base, *files.files) if isinstance(file.data, bytes))
    mentioning = {file for file, data in texts if name.encode() in data or f"{kind}(".encode() in data}
    rules = [rule for one in rule_sets for rule in one.rules if rule.place.file in mentioning]
    definitions = [each for one in rule_sets for each in one.definitions if each.place.file in mentioning]
    others = {word for word, declared in schema.inputs.items() if declared.type.name != kind}
    scopes: list[tuple[object, set[str]]] = [(one.explain, _variables(*one.rules)) for one in rule_sets if one.explain]
    scopes += [(rule, _variables(rule)) for rule in rules]
    scopes += [(definition, set(dict(definition.given))) for definition in definitions]
    for scope, variables in scopes:
        parts = [part for tree in expressions(scope, Tree, ("examples",)) for part in tree.walk()]
        # A variable hides the input of its name.
        inputs = others.difference(variables, (loop.name for part in parts for loop in part.loops))
        if any(
            (part.form == "field" and unqualified(part.word) == name and part.parts[0].written not in inputs)
            or (part.form == "fact" and part.word.partition(" ")[0] == kind)
            for part in parts
        ):
            return True
    return False


def _variables(*rules: Rule) -> set[str]:
    return {name for rule in rules for name in (*dict(rule.lets), *(binding.loop.name for binding in rule.bindings))}


def without_fields(schema: FactSchema, fields: Fields) -> FactSchema:
    """Return a schema without some fields."""
    kinds = dict(schema.kinds)
    for kind, name in fields:
        kinds[kind] = replace(kinds[kind], fields={key: one for key, one in kinds[kind].fields.items() if key != name})
    return replace(schema, kinds=kinds)

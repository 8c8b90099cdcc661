"""Finds the fields with ``only if read`` that no rule reads. Evaluations do not know them, so they cost nothing."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from podlaw.engine.syntax.expression_tree import Tree, expressions
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.rule_files import RuleFiles
from podlaw.engine.syntax.rule_tree import Definition, Rule, RuleSet, list_variables
from podlaw.engine.syntax.types import innermost
from podlaw.engine.values.own_names import unqualified

Fields = frozenset[tuple[str, str]]
"""Pairs of the name of a kind and the name of one of its fields."""


def unread_fields(schema: FactSchema, rule_sets: Collection[RuleSet], files: RuleFiles) -> Fields:
    """Return the fields that an evaluation can do without. In doubt, a field counts as read."""
    kinds_of_notes = {innermost(note.type).name for note in schema.notes.values()}
    unread = set()
    for (kind, name), field in schema.all_fields().items():
        is_set_by_rules = kind in kinds_of_notes  # a rule that leaves a note sets all its fields
        if field.only_if_read and not is_set_by_rules and not _is_read(schema, kind, name, rule_sets, files):
            unread.add((kind, name))
    return frozenset(unread)


def _is_read(schema: FactSchema, kind: str, name: str, rule_sets: Collection[RuleSet], files: RuleFiles) -> bool:
    """Whether an expression may read a field, or constructs its kind.

    Types are not known yet, so any ``x.name`` counts, unless ``x`` is an input of another kind.
    """
    # Walking through all rules is too slow for an editor, so search only the files that contain the name.
    candidate_files = _find_files_with(files, name) | _find_files_with(files, f"{kind}(")
    inputs_of_other_kinds = {word for word, declared in schema.inputs.items() if declared.type.name != kind}

    for scope, owners in _list_scopes(rule_sets, candidate_files):
        trees = expressions(scope, Tree, without=("examples",))
        if all({name, kind}.isdisjoint(tree.words()) for tree in trees):
            continue  # this is known without unpacking the expressions
        nodes = [node for tree in trees for node in tree.walk()]
        unrelated = inputs_of_other_kinds - list_variables(nodes, *owners)  # a variable hides the input of its name
        for node in nodes:
            if node.form == "field" and unqualified(node.word) == name and node.parts[0].written not in unrelated:
                return True
            if node.form == "fact" and node.word.partition(" ")[0] == kind:
                return True
    return False


def _find_files_with(files: RuleFiles, text: str) -> set[str]:
    encoded = text.encode()
    return {file.name for file in (*files.base, *files.files) if isinstance(file.data, bytes) and encoded in file.data}


def _list_scopes(
    rule_sets: Collection[RuleSet], files: set[str]
) -> Iterator[tuple[object, Sequence[Rule | Definition]]]:
    """Yield all shared explanations, and the rules and definitions in some files; each with its variables' owners."""
    for rule_set in rule_sets:
        if rule_set.explain:
            yield rule_set.explain, rule_set.rules
        for declaration in rule_set.declarations:
            if declaration.place.file in files:
                yield declaration, [declaration]


def without_fields(schema: FactSchema, fields: Fields) -> FactSchema:
    """Return a schema without some fields."""
    kinds = dict(schema.kinds)
    for kind, name in fields:
        kept = {key: field for key, field in kinds[kind].fields.items() if key != name}
        kinds[kind] = replace(kinds[kind], fields=kept)
    return replace(schema, kinds=kinds)

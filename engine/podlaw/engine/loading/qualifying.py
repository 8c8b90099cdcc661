"""Renames the clashing names that ``shadowing.py`` has found: ``team`` becomes ``own__team`` throughout a folder.

Words in expressions are qualified by their spelling alone. The checker, which knows scopes and types, falls back to the
written name for a variable, and for a field of another kind.

If the extended policy has renamed a kind, and listed it under ``former names``, the folder gets the present name too.
"""

from collections.abc import Callable, Container
from dataclasses import replace
from functools import partial
from operator import is_
from typing import Any

from podlaw.engine.errors import Place
from podlaw.engine.loading.declarations import FACTS, read_declared_schema
from podlaw.engine.loading.parsed_files import Files, ParsedFile
from podlaw.engine.loading.shadowing import Shadows
from podlaw.engine.syntax.effects import Choose, Conclude, NewFact, Rank
from podlaw.engine.syntax.expression_tree import SCALARS, Tree, list_fields
from podlaw.engine.syntax.rule_files import MANIFEST
from podlaw.engine.syntax.rule_tree import Definition, Example, RuleSet
from podlaw.engine.syntax.tables import Table
from podlaw.engine.syntax.yaml_nodes import Mapping, Node, Sequence, Text, as_mapping
from podlaw.engine.values.own_names import qualified, unqualified

_Path = tuple[str, ...]
"""The keys that lead to a YAML node. Positions in lists are left out."""


def qualify(path: str, file: ParsedFile, shadows: Shadows) -> ParsedFile:
    """Return a file of the folder with qualified names."""
    has_clashes = any((shadows.stages, shadows.rule_sets, shadows.words))
    if not has_clashes:
        return file
    new_kinds = {kind: qualified(kind) for kind in shadows.kinds}
    if file.node is not None and path in (MANIFEST, FACTS):
        return replace(file, node=_rename_in_yaml(file.node, (), partial(_qualify_in_yaml, shadows, new_kinds)))

    rule_set = rewritten(file.rule_set, lambda node: _qualify_in_rules(_rename_kinds(new_kinds, node), shadows))
    stage = file.stage
    if stage is not None:
        stage = replace(stage, value=_qualify_name(stage.value, shadows.stages))
    return replace(file, rule_set=rule_set, stage=stage)


def _qualify_name(name: str, clashing: Container[str]) -> str:
    return qualified(name) if name in clashing else name


def _rename_in_yaml(node: Node, path: _Path, rename: Callable[[_Path, str], str]) -> Node:
    """Return a node with its keys and texts renamed; the path of a key is that of its mapping."""
    if isinstance(node, Text):
        return replace(node, value=rename(path, node.value))
    if isinstance(node, Sequence):
        return replace(node, items=tuple(_rename_in_yaml(item, path, rename) for item in node.items))

    entries = []
    for key, value in node.entries:
        new_key = replace(key, value=rename(path, key.value))
        entries.append((new_key, _rename_in_yaml(value, (*path, key.value), rename)))
    renamed = replace(node, entries=tuple(entries))
    return _restore_anchor(renamed) if path == ("stages",) else renamed


def _restore_anchor(stage: Mapping) -> Mapping:
    """Undo the renaming of the anchor in ``{stage: costs, after: costs}``, which can only mean the base's stage."""
    name = stage.get("stage")
    if not isinstance(name, Text):
        return stage

    entries = list(stage.entries)
    for index, (key, value) in enumerate(entries):
        if key.value != "stage" and isinstance(value, Text) and value.value == name.value:
            entries[index] = key, replace(value, value=unqualified(value.value))
    return replace(stage, entries=tuple(entries))


def _qualify_in_yaml(shadows: Shadows, new_kinds: dict[str, str], path: _Path, text: str) -> str:
    """Qualify a text in ``policy.yaml`` or ``facts.yaml``. Its path shows what sort of name it is."""
    names: Container[str] = ()
    match path:
        case ("stages", "stage" | "after" | "before") | ("inputs", _, "refused quantities"):
            names = shadows.stages
        case ("stages", "rulesets"):
            names = shadows.rule_sets
        case ("stages", "of") | ("inputs", _, "needed beside"):
            names = shadows.facts["inputs"]
        case ("kinds",):
            names = shadows.kinds
        case ("kinds", kind, "fields"):
            names = shadows.fields.get(kind, ())
        case (section,):
            names = shadows.facts.get(section, ())
        case ("kinds", _, "fields", _, "type") | (_, _, "type"):
            return _rename_type(new_kinds, text)
    return _qualify_name(text, names)


def rewritten(node: Any, change: Callable[[Any], object]) -> Any:
    """Copy a rule set, or any part of one, from the leaves upwards. Examples and raw YAML stay as they are.

    :param change: is called with each dataclass in the tree, and returns what takes its place.
    """
    if type(node) is tuple:
        parts = tuple([rewritten(part, change) for part in node])
        return node if all(map(is_, parts, node, strict=False)) else parts
    names = list_fields(node.__class__)
    if not names or isinstance(node, (Place, Example, Mapping)):
        return node

    # Most nodes stay as they are, and copying is slow.
    children = {}
    for name in names:
        old = getattr(node, name)
        if old and type(old) not in SCALARS and (new := rewritten(old, change)) is not old:
            children[name] = new
    return change(replace(node, **children) if children else node)


def _qualify_in_rules(node: object, shadows: Shadows) -> object:
    """Return one node of a rule set with qualified names, except for those of kinds."""
    conclusions = shadows.facts["conclusions"]
    match node:
        case Tree():
            words_by_form = {"name": shadows.bare_words, "field": shadows.field_words, "call": shadows.called_words}
            node = replace(node, word=_qualify_name(node.word, words_by_form.get(node.form, ())))
        case RuleSet():
            node = replace(node, name=_qualify_name(node.name, shadows.rule_sets))
        case Table() | Definition():
            node = replace(node, name=_qualify_name(node.name, shadows.definitions))
        case NewFact():
            node = replace(node, into=_qualify_name(node.into, shadows.facts["notes"] | shadows.facts["memories"]))
        case Conclude():
            lines = (replace(line, name=_qualify_name(line.name, conclusions)) for line in node.conclusions)
            node = replace(node, conclusions=tuple(lines))
        case Rank():
            node = replace(node, into=_qualify_name(node.into, conclusions), ties=_qualify_name(node.ties, conclusions))
        case Choose():
            node = replace(node, into=_qualify_name(node.into, conclusions))
    return node


def with_present_names(base: Files, folder: Files) -> Files:
    """Return the files of a folder with each former name of a kind replaced by its present name in ``base``.

    A kind that the folder declares with ``about`` is the folder's own, and keeps its name.
    """
    schema = read_declared_schema(folder[FACTS].node if FACTS in folder else None)
    new_names = {}
    for name, kind in as_mapping(base[FACTS].node).mapping_at("kinds").entries:
        for former in as_mapping(kind).texts_at("former names"):
            if former not in schema.kinds_with_about:
                new_names[former] = name.value
    if not new_names:
        return dict(folder)

    files = {}
    for path, file in folder.items():
        if path == FACTS and file.node is not None:
            files[path] = replace(file, node=_rename_in_yaml(file.node, (), partial(_rename_in_facts, new_names)))
        else:
            files[path] = replace(file, rule_set=rewritten(file.rule_set, partial(_rename_kinds, new_names)))
    return files


def _rename_type(new_names: dict[str, str], words: str) -> str:
    """Rename the kinds in a phrase such as ``optional list of Pod``."""
    return " ".join(new_names.get(word, word) for word in words.split())


def _rename_in_facts(new_names: dict[str, str], path: tuple[str, ...], text: str) -> str:
    can_name_kind = path == ("kinds",) or path[-1:] == ("type",)
    return _rename_type(new_names, text) if can_name_kind else text


def _rename_kinds(new_names: dict[str, str], node: object) -> object:
    if isinstance(node, Definition):
        return replace(node, given=tuple((name, _rename_type(new_names, words)) for name, words in node.given))
    if isinstance(node, Tree) and node.form == "fact":
        return replace(node, word=_rename_type(new_names, node.word))
    return node

"""Qualifies the names in a folder that the extended policy has too, so that the rules of each keep their meaning.

Words in expressions are qualified by their spelling. The checker, which knows scopes and types, falls back to the
written name for a variable, and for a field of another kind.
"""

from collections.abc import Callable, Container
from dataclasses import fields, is_dataclass, replace
from functools import partial
from typing import Any

from podlaw.engine.errors import Place
from podlaw.engine.loading.parsed_files import ParsedFile
from podlaw.engine.loading.shadowing import FACTS, Shadows
from podlaw.engine.syntax.effects import Choose, Conclude, NewFact, Rank
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.rule_files import MANIFEST
from podlaw.engine.syntax.rule_tree import Definition, Example, RuleSet
from podlaw.engine.syntax.tables import Table
from podlaw.engine.syntax.yaml_nodes import Mapping, Node, Sequence, Text
from podlaw.engine.values.own_names import qualified, unqualified

_Path = tuple[str, ...]


def qualify(path: str, file: ParsedFile, shadows: Shadows) -> ParsedFile:
    """Return a file of the folder with qualified names."""
    names = shadows.stages, shadows.rule_sets, shadows.kinds, *shadows.words.values()
    if not any(names):
        return file
    if file.node is not None and path in (MANIFEST, FACTS):
        return replace(file, node=renamed_yaml(file.node, (), partial(_in_yaml, shadows)))
    stage = file.stage and replace(file.stage, value=_name(file.stage.value, shadows.stages))
    return replace(file, rule_set=rewritten(file.rule_set, partial(_changes, shadows=shadows)), stage=stage)


def _name(name: str, names: Container[str]) -> str:
    return qualified(name) if name in names else name


def _type(words: str, shadows: Shadows) -> str:
    return " ".join(_name(word, shadows.kinds) for word in words.split())


def renamed_yaml(node: Node, path: _Path, rename: Callable[[_Path, str], str]) -> Node:
    """Return a node with its keys and texts renamed; the path of a key is that of its mapping."""
    if isinstance(node, Mapping):
        entries = (
            (replace(key, value=rename(path, key.value)), renamed_yaml(value, (*path, key.value), rename))
            for key, value in node.entries
        )
        renamed = replace(node, entries=tuple(entries))
        return _beside_namesake(renamed) if path == ("stages",) else renamed
    if isinstance(node, Sequence):
        return replace(node, items=tuple(renamed_yaml(item, path, rename) for item in node.items))
    return replace(node, value=rename(path, node.value)) if isinstance(node, Text) else node


def _beside_namesake(stage: Mapping) -> Mapping:
    """Return a stage in which ``after`` or ``before`` with its own name means the stage of the extended policy."""
    name, entries = stage.get("stage"), list(stage.entries)
    for index, (key, value) in enumerate(entries):
        if key.value != "stage" and isinstance(value, Text) and isinstance(name, Text) and value.value == name.value:
            entries[index] = key, replace(value, value=unqualified(value.value))
    return replace(stage, entries=tuple(entries))


def _in_yaml(shadows: Shadows, path: _Path, text: str) -> str:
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
            return _type(text, shadows)
    return _name(text, names)


def rewritten(node: Any, changes: Callable[[object], dict[str, Any]]) -> Any:
    """Return a part of a rule set in which each part has the fields that ``changes`` returns for it."""
    if isinstance(node, Place | Example | Mapping):
        return node
    if type(node) is tuple:
        return tuple(rewritten(part, changes) for part in node)
    if not is_dataclass(node) or isinstance(node, type):
        return node
    inner = replace(node, **{field.name: rewritten(getattr(node, field.name), changes) for field in fields(node)})
    return replace(inner, **changes(inner))


def _changes(node: object, shadows: Shadows) -> dict[str, Any]:
    """Return the fields of a part of a rule set that hold names, qualified."""
    conclusions = shadows.facts["conclusions"]
    changes: dict[str, Any] = {}
    match node:
        case Tree(form="fact"):
            changes["word"] = _type(node.word, shadows)
        case Tree():
            changes["word"] = _name(node.word, shadows.words.get(node.form, ()))
        case RuleSet():
            changes["name"] = _name(node.name, shadows.rule_sets)
        case Table():
            changes["name"] = _name(node.name, shadows.definitions)
        case Definition():
            given = tuple((name, _type(words, shadows)) for name, words in node.given)
            changes = {"name": _name(node.name, shadows.definitions), "given": given}
        case NewFact():
            changes["into"] = _name(node.into, shadows.facts["notes"] | shadows.facts["memories"])
        case Conclude():
            lines = (replace(line, name=_name(line.name, conclusions)) for line in node.conclusions)
            changes["conclusions"] = tuple(lines)
        case Rank():
            changes = {"into": _name(node.into, conclusions), "ties": _name(node.ties, conclusions)}
        case Choose():
            changes["into"] = _name(node.into, conclusions)
    return changes

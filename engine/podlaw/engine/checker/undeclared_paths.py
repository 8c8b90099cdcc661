"""Explains what to write for a path where paths do not work, as in `node/`, in a full copy, or on a Namespace."""

import json
from typing import Final

from podlaw.engine.checker.errors import fail
from podlaw.engine.syntax.api_fields import ApiField, fields_of
from podlaw.engine.syntax.api_types import are_complete, find_api_types, follow
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.fact_schema import BUILT_IN
from podlaw.engine.syntax.facts import FactSchema, Kind
from podlaw.engine.syntax.internal_words import is_shown
from podlaw.engine.syntax.types import innermost
from podlaw.engine.values.own_names import is_generated, unqualified

_SECTIONS: Final = ("metadata", "spec", "status")
"""The steps that begin a path in any object of Kubernetes."""


def split_path(tree: Tree) -> tuple[Tree, tuple[str, ...]]:
    """Return `pod` and ("spec", "hostPID") for `pod.spec.hostPID`."""
    path: tuple[str, ...] = ()
    while tree.form == "field":
        path = unqualified(tree.word), *path
        tree = tree.parts[0]
    return tree, path


def reject_path(schema: FactSchema, kind: Kind, whole: Tree, facts_file: str) -> None:
    """Raise the error for an expression that starts at a fact of this kind, if it is a path."""
    owner, path = split_path(whole)
    api_types = find_api_types(schema)[kind.name]
    if "template" in api_types and path[0] in _SECTIONS:
        path = "object", *path

    if name := _find_short_name(kind, path, whole.place.file):
        hint = f"write `{owner}.{name}`"
        api_field = _find_api_field(api_types, path)
        if api_field and api_field.default is not None:
            hint += f"; if the manifest omits it, it does not get the default {json.dumps(api_field.default)}"
        raise fail(owner, f"`{whole}` has a shorter name in rules", hint, written=whole)
    if hint := suggest_declaration(schema, kind, owner, path, facts_file):
        raise fail(owner, f"`{whole}` needs a declaration here", hint, written=whole)


def _find_short_name(kind: Kind, path: tuple[str, ...], file: str) -> str:
    names = []
    for name, field in kind.fields.items():
        is_usable = is_shown(field.internal_to, file) and "names" not in field.reading and not is_generated(name)
        if field.path == path and is_usable:
            names.append(name)
    return path[-1] if path[-1] in names else next(iter(names), "")


def suggest_declaration(schema: FactSchema, kind: Kind, owner: Tree, path: tuple[str, ...], facts_file: str) -> str:
    """Return a hint with the declaration of a path, and how to read it then; "" if Kubernetes lacks the path."""
    api_types = find_api_types(schema)[kind.name]
    api_field = _find_api_field(api_types, path)
    if api_field is None and not _may_exist(api_types, path):
        return ""

    name = _choose_name(kind, path)
    use = f"{owner}.{name}"
    type_words, new_kind = _describe_type(api_field, schema) if api_field else ("TYPE", "")
    if api_field and api_field.default is not None:
        use = f"({use} otherwise {json.dumps(api_field.default)})"

    field = f"{name}: {{type: {type_words}, path: {'.'.join(path)}, about: Its {name}.}}"
    kinds = f"{kind.name}: {{fields: {{{field}}}}}"
    if new_kind:
        kinds += f", {new_kind}: {{about: Its {name}., fields: {{}}}}"
    return f"add `{{facts: 1, kinds: {{{kinds}}}}}` to {facts_file}, and write `{use}`"


def _find_api_field(api_types: set[str], path: tuple[str, ...]) -> ApiField | None:
    """Return the field at a path that leads through no list. It is optional if an object around it is."""
    field = None
    is_optional = False
    for count, step in enumerate(path):
        if field and field.type.of:
            return None
        candidates = (fields_of(api_type).get(step) for api_type in sorted(follow(api_types, path[:count])))
        field = next(filter(None, candidates), None)
        is_optional = is_optional or bool(field and field.optional)
    if field is None or field.is_group:
        return None
    return field._replace(optional=is_optional or field.default is not None)


def _may_exist(api_types: set[str], path: tuple[str, ...]) -> bool:
    """Whether a path leads to a part of an object that the table does not describe, such as the spec of a Node."""
    is_described = any(are_complete(follow(api_types, path[:count])) for count in range(len(path)))
    return len(path) > 1 and path[0] in _SECTIONS and not is_described


def _choose_name(kind: Kind, path: tuple[str, ...]) -> str:
    """Return the last step of a path, with as many of those before it as make it a new name."""
    name = path[-1]
    for step in reversed(("own", *path[:-1])):
        if name not in kind.fields and name not in BUILT_IN:
            break
        name = step + name[0].upper() + name[1:]
    return name


def _describe_type(field: ApiField, schema: FactSchema) -> tuple[str, str]:
    """Return what follows `type:` in a declaration, and the kind that must be declared for it, if any."""
    words = f"optional {field.type}" if field.optional else str(field.type)
    if field.reading:
        words += f", reading: {field.reading[0]}"
    element = innermost(field.type)
    if not element.kind:
        return words, ""
    new_kind = f"Own{element.name}" if element.name in schema.kinds else element.name
    return words.replace(element.name, new_kind), new_kind

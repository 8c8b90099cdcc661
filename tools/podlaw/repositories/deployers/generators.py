"""Runs the list and directory generators of an ApplicationSet, and applies their selectors."""

import re
from collections.abc import Callable, Mapping
from pathlib import PurePosixPath
from typing import Any, NamedTuple

from podlaw.manifests.json_path import at, fields_at, items_at, leaves, text_at
from podlaw.manifests.problems.variables import VARIABLE

Folders = Callable[[str, str, str], list[str]]
"""Returns the folders that match a pattern, from the URL of a repository, a revision and the pattern."""


class Element(NamedTuple):
    """The parameters of one Application, and whether the generator's ``selector`` lets it through."""

    parameters: Any
    is_selected: bool


def run_generator(generator: Any, folders: Folders, *, is_go_template: bool) -> list[Element]:
    """Return the elements of a list or directory generator; nothing for other generators."""
    selector = at(generator, ("selector",))
    if keys_with_values(at(generator, ("list",))) == {"elements"}:
        entries = items_at(generator, "list", "elements")
        return [Element(entry, _selects(selector, _flatten(entry))) for entry in entries]

    elements = []
    for path in _list_directories(at(generator, ("git",)), folders):
        labels = _describe_directory(PurePosixPath(path), is_go_template=is_go_template)
        elements.append(Element(path_parameters(path), _selects(selector, labels)))
    return elements


def path_parameters(path: str) -> dict[str, str]:
    """Return the parameters that a Git generator gives for a folder, as both kinds of template spell them."""
    folder = PurePosixPath(path)
    return _describe_directory(folder, is_go_template=False) | _describe_directory(folder, is_go_template=True)


def _list_directories(git: Any, folders: Folders) -> list[str]:
    if keys_with_values(git) - {"repoURL", "revision", "requeueAfterSeconds"} != {"directories"}:
        return []
    included: set[str] = set()
    excluded: set[str] = set()
    for entry in items_at(git, "directories"):
        paths = folders(text_at(git, "repoURL"), text_at(git, "revision"), text_at(entry, "path"))
        if at(entry, ("exclude",)):
            excluded.update(paths)
        else:
            included.update(paths)
    return sorted(included - excluded)


def _describe_directory(path: PurePosixPath, *, is_go_template: bool) -> dict[str, str]:
    """Return what a selector sees of a folder (``GitGenerator.generateParamsFromApps``)."""
    labels = {
        "path.path" if is_go_template else "path": str(path),
        "path.basename": path.name,
        "path.basenameNormalized": re.sub("[^-a-z0-9.]", "-", path.name.lower()).strip("-."),
    }
    for number, name in enumerate(path.parts):
        labels[f"path.segments.{number}" if is_go_template else f"path[{number}]"] = name
    return labels


def _flatten(value: Any) -> dict[str, str]:
    """Return nested parameters as a selector sees them: ``{"a": {"b": True}}`` gives ``a.b`` and ``true``."""
    return {".".join(map(str, steps)): _as_label(leaf) for steps, leaf in leaves(value)}


def _as_label(value: Any) -> str:
    return str(value).lower() if isinstance(value, bool) else str(value)


def _selects(selector: Any, labels: Mapping[str, str]) -> bool:
    """Whether a label selector may match. A term that is malformed or depends on a variable filters nothing out."""
    terms = list(items_at(selector, "matchExpressions"))
    required = fields_at(selector, "matchLabels")
    terms += [{"key": key, "operator": "In", "values": [value]} for key, value in required.items()]
    return all(_may_meet(term, labels) for term in terms)


def _may_meet(term: Any, labels: Mapping[str, str]) -> bool:
    key = text_at(term, "key")
    label = labels.get(key)
    values = [_as_label(value) for value in items_at(term, "values")]
    if any(map(VARIABLE.search, (key, label or "", *values))):
        return True

    is_listed = label in values
    results = {"In": is_listed, "NotIn": not is_listed, "Exists": label is not None, "DoesNotExist": label is None}
    return results.get(text_at(term, "operator"), True)


def keys_with_values(mapping: Any) -> set[str]:
    """Return the keys whose values are not empty; none if the argument is not a mapping."""
    return {key for key, value in fields_at(mapping).items() if value}

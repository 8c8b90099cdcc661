"""Finds kinds, API versions and fields that kubectl would reject, by the table of kinds."""

from collections.abc import Iterator
from typing import Any, Final, NamedTuple

from podlaw.engine.values.wording import closest
from podlaw.manifests.json_path import Steps, path_text, text_at
from podlaw.manifests.kinds import Kind, Kinds, group_of

DUPLICATE_KEY: Final = "manifest/duplicate-key"
DUPLICATE_OBJECT: Final = "manifest/duplicate-object"
UNKNOWN_KIND: Final = "manifest/unknown-kind"
API_VERSION: Final = "manifest/api-version"
UNKNOWN_FIELD: Final = "manifest/unknown-field"
WARNINGS: Final = (DUPLICATE_KEY, DUPLICATE_OBJECT, UNKNOWN_KIND, API_VERSION, UNKNOWN_FIELD)
_MAX_EXTRA_LETTERS: Final = 2


class Misspelling(NamedTuple):
    """A warning: its name, its text, and the path of its field in the object; ``meant`` is the intended kind."""

    name: str
    text: str
    path: Steps
    meant: str = ""


def misspelt_kind(name: str, value: dict[str, Any], kinds: Kinds) -> Misspelling | None:
    """Return a warning if an object without an entry was meant to have one. A custom resource can have any name."""
    version = text_at(value, "apiVersion")
    if not name:
        is_object = version and "metadata" in value and "spec" in value
        return Misspelling(UNKNOWN_KIND, "the field `kind` is missing", ()) if is_object else None
    group = group_of(version)
    candidates = {kind.name: kind for (other, _), kind in kinds.by_group.items() if other == group}
    if "." not in group:
        candidates |= kinds.built_in
    similar = [other for other in candidates if abs(len(other) - len(name)) <= _MAX_EXTRA_LETTERS]
    meant = closest(name, similar, 0.84)
    if not meant or (meant == name and not version):
        return None
    if meant == name:
        return _wrong_version(candidates[meant], version)
    return Misspelling(UNKNOWN_KIND, f'there is no kind "{name}"; did you mean {meant}?', ("kind",), meant)


def misspellings(kind: Kind, value: dict[str, Any]) -> Iterator[Misspelling]:
    """Yield the warnings about an object of a known kind."""
    version = text_at(value, "apiVersion")
    is_removed = version in kind.entry.get("removed", ())  # for a built-in kind, that is a rejection
    is_wrong = version not in kind.api_versions and not is_removed if kind.is_built_in else is_removed
    if version and is_wrong:
        yield _wrong_version(kind, version)
    yield from _unknown_fields(value, kind.entry.get("fields"), ())


def _wrong_version(kind: Kind, version: str) -> Misspelling:
    release = kind.entry.get("removed", {}).get(version)
    problem = f"was removed from {version} in {release}" if release else f"does not exist in {version[:100]}"
    text = f"{kind.name} {problem}, so kubectl rejects it; use apiVersion: {kind.api_versions[0]}"
    return Misspelling(API_VERSION, text, ("apiVersion",), kind.name)


def _unknown_fields(value: Any, fields: Any, path: Steps) -> Iterator[Misspelling]:
    if isinstance(fields, list):
        fields = dict.fromkeys(map(str, fields))
    if not isinstance(fields, dict):
        return
    for index, item in enumerate(value) if isinstance(value, list) else ():
        yield from _unknown_fields(item, fields, (*path, index))
    for key, inner in value.items() if isinstance(value, dict) else ():
        if key in fields:
            yield from _unknown_fields(inner, fields[key], (*path, key))
        else:
            hint = f'; did you mean "{meant}"?' if (meant := closest(key, fields, 0.6)) else ""
            text = f'unknown field "{path_text((*path, key[:100]))}", which kubectl rejects and other clients ignore'
            yield Misspelling(UNKNOWN_FIELD, text + hint, (*path, key))

"""Finds kinds, API versions and fields that kubectl would reject, by the table of kinds."""

from collections.abc import Iterator
from typing import Any, Final, NamedTuple

from podlaw.engine.values.wording import closest
from podlaw.manifests.json_path import Steps, path_text, text_at
from podlaw.manifests.objects.kinds import Kinds, ObjectKind, group_of

DUPLICATE_KEY: Final = "manifest/duplicate-key"
DUPLICATE_OBJECT: Final = "manifest/duplicate-object"
UNKNOWN_KIND: Final = "manifest/unknown-kind"
API_VERSION: Final = "manifest/api-version"
UNKNOWN_FIELD: Final = "manifest/unknown-field"

# How close a word must be to a known one to count as its misspelling.
_MAX_EXTRA_LETTERS: Final = 2
_KIND_SIMILARITY: Final = 0.84
_FIELD_SIMILARITY: Final = 0.6


class Misspelling(NamedTuple):
    """A warning: its name, its text, and the path of its field in the object; ``meant`` is the intended kind."""

    name: str
    text: str
    path: Steps
    meant: str = ""


def misspelt_kind(name: str, value: dict[str, Any], kinds: Kinds) -> Misspelling | None:
    """Return a warning if an object of an unknown kind was probably meant to be of a known one."""
    version = text_at(value, "apiVersion")
    if not name and version and value.get("kind") not in (None, ""):
        return Misspelling(UNKNOWN_KIND, "the field `kind` must be a string", ("kind",))
    if not name:
        is_object = version and "metadata" in value and "spec" in value
        return Misspelling(UNKNOWN_KIND, "the field `kind` is missing", ()) if is_object else None

    meant = _find_similar_kind(name, group_of(version), kinds)
    if meant is None:
        return None
    if meant.name != name:
        text = f'there is no kind "{name}"; did you mean {meant.name}?'
        return Misspelling(UNKNOWN_KIND, text, ("kind",), meant.name)
    return _describe_wrong_version(meant, version) if version else None


def _find_similar_kind(name: str, group: str, kinds: Kinds) -> ObjectKind | None:
    candidates = {kind.name: kind for (its_group, _), kind in kinds.by_group.items() if its_group == group}
    if "." not in group:  # a custom resource, whose group has a dot, may well be named like a built-in kind
        candidates |= kinds.built_in

    of_similar_length = [other for other in candidates if abs(len(other) - len(name)) <= _MAX_EXTRA_LETTERS]
    meant = closest(name, of_similar_length, _KIND_SIMILARITY)
    return candidates[meant] if meant else None


def misspellings(kind: ObjectKind, value: dict[str, Any]) -> Iterator[Misspelling]:
    """Yield the warnings about an object of a known kind."""
    version = text_at(value, "apiVersion")
    if version and _is_wrong_version(kind, version):
        yield _describe_wrong_version(kind, version)
    yield from find_unknown_fields(value, kind.entry.get("fields"))


def _is_wrong_version(kind: ObjectKind, version: str) -> bool:
    is_removed = version in kind.entry.get("removed", ())
    if not kind.is_built_in:
        return is_removed
    # A removed version of a built-in kind needs no warning, because `undecodable.py` rejects it.
    return version not in kind.api_versions and not is_removed


def _describe_wrong_version(kind: ObjectKind, version: str) -> Misspelling:
    release = kind.entry.get("removed", {}).get(version)
    problem = f"was removed from {version} in {release}" if release else f"does not exist in {version[:100]}"
    text = f"{kind.name} {problem}, so kubectl rejects it; use apiVersion: {kind.api_versions[0]}"
    return Misspelling(API_VERSION, text, ("apiVersion",), kind.name)


def find_unknown_fields(value: Any, fields: Any, path: Steps = ()) -> Iterator[Misspelling]:
    """Compare a value with its ``fields``: a list of names, or a mapping of names to their own fields."""
    if type(fields) is list:
        fields = dict.fromkeys(fields)
    if type(fields) is not dict:  # the table allows anything here
        return

    if isinstance(value, list):
        # No field is a list of lists, which could be nested to any depth.
        objects = ((index, item) for index, item in enumerate(value) if isinstance(item, dict))
        for index, item in objects:
            yield from find_unknown_fields(item, fields, (*path, index))
    elif isinstance(value, dict):
        for key in value:
            if key not in fields:
                if not key.startswith("podlaw"):  # these are our own notes, as in a typed Pod
                    yield _describe_unknown_field(key, fields, path)
            elif fields[key]:
                yield from find_unknown_fields(value[key], fields[key], (*path, key))


def _describe_unknown_field(key: str, known_fields: dict[str, Any], parent: Steps) -> Misspelling:
    shown_path = path_text((*parent, key[:100]))
    text = f'unknown field "{shown_path}", which kubectl rejects and other clients ignore'
    if meant := closest(key, known_fields, _FIELD_SIMILARITY):
        text += f'; did you mean "{meant}"?'
    return Misspelling(UNKNOWN_FIELD, text, (*parent, key))

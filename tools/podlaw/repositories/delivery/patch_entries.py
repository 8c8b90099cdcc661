"""Tells which objects an entry of ``patches`` may select, and which of their fields it may set, without Kustomize."""

from functools import lru_cache
from typing import Any, Final, NamedTuple

from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.objects.unpacking import list_content
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.inputs.files import Files, documents_in, real

_HEADER_FIELDS: Final = frozenset({"/apiVersion", "/kind", "/metadata/name", "/metadata/namespace"})
"""Kustomize does not apply these fields of a merge patch."""


class Selector(NamedTuple):
    """The kind and name that a patch asks for. "" stands for any, and so also for a regular expression."""

    kind: str
    name: str


def list_selectors(patch: Any) -> list[Selector]:
    """Return the target of a patch. Without one, each of its documents selects the object of its own kind and name."""
    target = at(patch, ("target",))
    if target is not None:
        return [_make_selector(text_at(target, "kind"), text_at(target, "name"))]
    documents = decode_patch(text_at(patch, "patch"))
    selectors = [_make_selector(text_at(item, "kind"), text_at(item, "metadata", "name")) for item in documents]
    return selectors or [Selector("", "")]


def _make_selector(kind: str, name: str) -> Selector:
    is_plain_name = name.replace("-", "").isalnum()
    return Selector(kind if kind.isalnum() else "", name if is_plain_name else "")


def may_select(patch: Any, subject: Subject) -> bool:
    """Whether a patch may select the object that a subject is, or is created by."""
    kind, _, name = subject.object_key
    names = {selector.name for selector in list_selectors(patch) if selector.kind in ("", kind)}
    if not names:
        return False
    if "" in names or name in names:
        return True
    # Kustomize also matches the earlier names of an object that was renamed, for example by a `namePrefix`.
    written = _list_written_objects(Files.data(real(subject.file)))
    if (kind, name) not in written:
        return True
    if subject.source is None or not subject.source.may_have_affixes:
        return False
    # The name in the file can also be that of a neighbour, which this object has got through its prefix or suffix.
    originals = [other for other_kind, other in written if other_kind == kind]
    return any(original in earlier and earlier in name for earlier in names for original in originals)


@lru_cache(maxsize=256)
def _list_written_objects(data: bytes) -> set[tuple[str, str]]:
    return {(text_at(item.value, "kind"), text_at(item.value, "metadata", "name")) for item in documents_in(data)}


@lru_cache(maxsize=256)
def decode_patch(text: str) -> list[Any]:
    """Return the documents of a patch; none if it is broken. Many deployers share a patch, so do not change them."""
    return _expand_lists([document.value for document in documents_in(text.encode(errors="replace"))])


def _expand_lists(documents: list[Any]) -> list[Any]:
    """Kustomize replaces a document such as a ``List`` with its items."""
    expanded = []
    for document in documents:
        content = list_content(document, text_at(document, "kind"))
        items = items_at(content.items) if content else []
        expanded += _expand_lists(items) if items else [document]
    return expanded


def list_patched_fields(patch: Any) -> set[str]:
    """Return the first two steps of each path that a patch may change, such as ``/spec/timeout``."""
    paths: list[str] = []
    for document in decode_patch(text_at(patch, "patch")):
        if isinstance(document, dict):
            paths += _list_merged_paths(document)
        for operation in items_at(document):
            paths.append(text_at(operation, "path"))
            if text_at(operation, "op") == "move":
                paths.append(text_at(operation, "from"))
    return {"/".join(path.split("/")[:3]) for path in paths}


def _list_merged_paths(patch: dict[str, Any]) -> list[str]:
    paths = []
    for key, value in patch.items():
        if isinstance(value, dict):
            paths += [f"/{key}/{inner}" for inner in value]
        else:
            paths.append(f"/{key}")
    return [path for path in paths if path not in _HEADER_FIELDS]

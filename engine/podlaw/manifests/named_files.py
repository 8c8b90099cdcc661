"""Says what a file that somebody named is, if it is not what they named it for."""

from collections.abc import Collection, Sequence
from typing import Any, Final

from podlaw.manifests.json_path import text_at

ANY: Final = ("",)
"""Stands for all kinds of Kubernetes objects."""

_NO_OBJECTS: Final = {"Status": "a response of the API server", "Config": "a kubeconfig"}
"""Kinds of the core group that no cluster stores."""
_MAX_NAMES: Final = 3
_MAX_TEXT: Final = 200


def mismatch(documents: Sequence[Any], kinds: Collection[str], wanted: Sequence[str]) -> str:
    """Return why a file cannot be used; "" if it can. ``kinds`` are those of the objects that were read from it."""
    if not documents:
        return "is empty"
    if other := next(filter(None, map(_no_object, documents)), ""):
        return other
    named = sorted(set(kinds) - {""})
    if not named and not any(text_at(document, "kind") for document in documents):
        if text_at(documents[0], "kind", "kind") and "object" in documents[0]:
            return "is an admission request, not a manifest: give podlaw the value of its field `object`"
        return f"has no Kubernetes object{_keys(documents[0])}"
    if named and wanted != ANY and set(wanted).isdisjoint(named):
        return f"has no {wanted[0]}, only {_listed(named)}"
    return ""


def _no_object(document: Any) -> str:
    what = _NO_OBJECTS.get(text_at(document, "kind"))
    if not what or text_at(document, "apiVersion") not in ("", "v1"):
        return ""
    message = " ".join(text_at(document, "message").split())[:_MAX_TEXT]
    return f"is {what}, not a manifest{f': {message}' if message else ''}"


def _keys(document: Any) -> str:
    if isinstance(document, dict):
        return f": there is no `kind`, only {_listed(list(document))}" if document else ", only {}"
    return ", only a list" if isinstance(document, list) else ", only text"


def _listed(names: Sequence[Any]) -> str:
    shown = ", ".join(str(name)[:_MAX_TEXT] for name in names[:_MAX_NAMES])
    return shown + (f" and {len(names) - _MAX_NAMES} more" if names[_MAX_NAMES:] else "")

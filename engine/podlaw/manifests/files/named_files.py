"""Explains why a file that the user named is the wrong one, such as a kubeconfig in place of a manifest."""

from collections.abc import Collection, Sequence
from typing import Any, Final

from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.names import listed

ANY: Final = ("",)
"""Stands for all kinds of Kubernetes objects."""

_NO_OBJECTS: Final = {"Status": "a response of the API server", "Config": "a kubeconfig"}
"""Kinds of the core group that no cluster stores."""
_MAX_TEXT: Final = 200


def mismatch(documents: Sequence[Any], kinds: Collection[str], expected: Sequence[str]) -> str:
    """Return why a file cannot be used; "" if it can.

    ``kinds`` are those of the objects that were read from it. One of them must be among ``expected``, unless that is
    :data:`ANY`.
    """
    if not documents:
        return "is empty"
    for document in documents:
        if reason := _why_no_manifest(document):
            return reason

    kinds_in_file = sorted(set(kinds) - {""})
    if not kinds_in_file and not any(text_at(document, "kind") for document in documents):
        if text_at(documents[0], "kind", "kind") and "object" in documents[0]:
            return "is an admission request, not a manifest: give podlaw the value of its field `object`"
        return f"has no Kubernetes object{_describe_content(documents[0])}"
    if kinds_in_file and expected != ANY and set(expected).isdisjoint(kinds_in_file):
        return f"has no {expected[0]}, only {_list_names(kinds_in_file)}"
    return ""


def _why_no_manifest(document: Any) -> str:
    what = _NO_OBJECTS.get(text_at(document, "kind"))
    if not what or text_at(document, "apiVersion") not in ("", "v1"):
        return ""
    message = " ".join(text_at(document, "message").split())[:_MAX_TEXT]
    reason = f"is {what}, not a manifest"
    return f"{reason}: {message}" if message else reason


def _describe_content(document: Any) -> str:
    if isinstance(document, dict):
        return f": there is no `kind`, only {_list_names(list(document))}" if document else ", only {}"
    return ", only a list" if isinstance(document, list) else ", only text"


def _list_names(names: Sequence[Any]) -> str:
    return listed([str(name)[:_MAX_TEXT] for name in names])

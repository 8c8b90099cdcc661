"""Gives a Namespace the label with its name, which it has in a cluster, but not in a file."""

from typing import Any

from podlaw.manifests.json_path import at, changed, text_at


def with_name_label(namespace: Any) -> Any:
    """Return a Namespace with that label."""
    name = text_at(namespace, "metadata", "name")
    labels = at(namespace, ("metadata", "labels")) or {}
    if not name or type(labels) is not dict:  # the rules report labels of another type
        return namespace
    return changed(namespace, ("metadata", "labels", "kubernetes.io/metadata.name"), name)

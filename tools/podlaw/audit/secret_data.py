"""Keeps the content of Secrets and ConfigMaps out of an audit's temporary files. Quotas only count such objects."""

from typing import Any, Final

from podlaw.manifests.json_path import fields_at

KINDS_WITH_DATA: Final = ("Secret", "ConfigMap")

_DATA_FIELDS: Final = frozenset({"data", "stringData", "binaryData"})
_COPIES: Final = (
    "kubectl.kubernetes.io/last-applied-configuration",
    "kapp.k14s.io/original",
    "objectset.rio.cattle.io/applied",
)
"""The annotations in which kubectl, kapp and Rancher repeat a whole object."""


def without_data(value: dict[str, Any], kind: str) -> dict[str, Any]:
    """Return an object without its data, and without the annotations that repeat it.

    Other objects, such as workloads, keep their annotations, because house rules can read them.
    """
    if kind not in KINDS_WITH_DATA and _DATA_FIELDS.isdisjoint(value):
        return value

    trimmed = {key: inner for key, inner in value.items() if key not in _DATA_FIELDS}
    if annotations := fields_at(value, "metadata", "annotations"):
        kept = {key: text for key, text in annotations.items() if key not in _COPIES}
        trimmed["metadata"] = value["metadata"] | {"annotations": kept}
    return trimmed

"""The classes that Pods and claims name, and which one the API server gives to an object that names none."""

from collections.abc import Callable, Mapping
from typing import Any, Final, NamedTuple

from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.subjects import CLAIM, POD

PRIORITY_CLASS: Final = "PriorityClass"
RUNTIME_CLASS: Final = "RuntimeClass"
STORAGE_CLASS: Final = "StorageClass"

_DEFAULT_ANNOTATIONS: Final = (
    "storageclass.kubernetes.io/is-default-class",
    "storageclass.beta.kubernetes.io/is-default-class",
)
_CLASS_ANNOTATION: Final = "volume.beta.kubernetes.io/storage-class"
_NOT_YET_CREATED: Final = "9999"


class ClassKind(NamedTuple):
    """A kind of class: its API group, the kind that names it and the field in its spec, and the input of the rules.

    ``default`` selects a name from classes by name, "" for none; ``takes_default`` says whether an object gets it.
    """

    group: str
    named_by: str
    field: str
    input: str
    default: Callable[[Mapping[str, Any]], str] = lambda _: ""
    takes_default: Callable[[Any], bool] = lambda _: False


def _default_priority_class(classes: Mapping[str, Any]) -> str:
    """Of several defaults, the Priority plugin takes the one with the lowest value."""
    values = {name: at(value, ("value",)) for name, value in classes.items() if at(value, ("globalDefault",)) is True}
    return min(sorted(values), key=lambda name: values[name] if isinstance(values[name], int) else 0, default="")


def _default_storage_class(classes: Mapping[str, Any]) -> str:
    """Of several defaults, the DefaultStorageClass plugin takes the newest, then the first by name."""
    created = {
        name: text_at(value, "metadata", "creationTimestamp") or _NOT_YET_CREATED
        for name, value in classes.items()
        if any(text_at(value, "metadata", "annotations", key) == "true" for key in _DEFAULT_ANNOTATIONS)
    }
    return max(sorted(created), key=created.__getitem__, default="")


def _lacks_priority_class(pod: Any) -> bool:
    return at(pod, ("spec", "priorityClassName")) in (None, "")


def _lacks_storage_class(claim: Any) -> bool:
    """Whether a claim names no class; an empty name asks for none."""
    paths = (("spec", "storageClassName"), ("metadata", "annotations", _CLASS_ANNOTATION))
    return all(at(claim, path) is None for path in paths)


CLASSES: Final = {
    PRIORITY_CLASS: ClassKind(
        "scheduling.k8s.io", POD, "priorityClassName", "priorityClass", _default_priority_class, _lacks_priority_class
    ),
    RUNTIME_CLASS: ClassKind("node.k8s.io", POD, "runtimeClassName", "runtimeClass"),
    STORAGE_CLASS: ClassKind(
        "storage.k8s.io", CLAIM, "storageClassName", "", _default_storage_class, _lacks_storage_class
    ),
}


def depends_on(quota: Any, kind: str) -> bool:
    """Whether what a ResourceQuota counts can depend on the class of an object."""
    hard = at(quota, ("spec", "hard"))
    keys = list(map(str, hard)) if isinstance(hard, dict) else []
    if kind == STORAGE_CLASS:
        return any(".storageclass." in key for key in keys)
    if kind == RUNTIME_CLASS:
        return any(word in key for key in keys for word in ("cpu", "memory", "ephemeral", "hugepages"))
    return PRIORITY_CLASS in str([at(quota, ("spec", key)) for key in ("scopes", "scopeSelector")])

"""PriorityClasses, RuntimeClasses and StorageClasses, and the default for a Pod or claim that names none.

The section ``classes`` of ``rules/kinds.yaml`` is the table behind this module. It explains keys such as ``defaultIf``.
"""

from collections.abc import Mapping, Set
from typing import Any, Final, NamedTuple

from podlaw.manifests.json_path import at, fields_at, steps_of, text_at
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.units.subjects import CLAIM, POD

PRIORITY_CLASS: Final = "PriorityClass"
RUNTIME_CLASS: Final = "RuntimeClass"
STORAGE_CLASS: Final = "StorageClass"

_NOT_YET_CREATED: Final = "9999"
"""Sorts after every timestamp: a class that is only in a file will be the newest."""


class ClassKind(NamedTuple):
    """A kind of class, with its API group.

    An object of the kind ``named_by`` names its class in ``spec.<field>``. The rules get the class as the input
    ``input``; that is "" if they do not read it.
    """

    group: str
    named_by: str
    field: str
    input: str


CLASSES: Final = {
    PRIORITY_CLASS: ClassKind("scheduling.k8s.io", POD, "priorityClassName", "priorityClass"),
    RUNTIME_CLASS: ClassKind("node.k8s.io", POD, "runtimeClassName", "runtimeClass"),
    STORAGE_CLASS: ClassKind("storage.k8s.io", CLAIM, "storageClassName", ""),
}


class PossibleDefaults(NamedTuple):
    """The StorageClasses that may be the default: ``only`` these, or else any that is not ``ruled_out``."""

    only: Set[str] | None = None
    ruled_out: Set[str] = frozenset()

    def includes(self, name: str) -> bool:
        """Whether a class may be the default."""
        return name not in self.ruled_out if self.only is None else name in self.only

    def as_input(self) -> dict[str, Any] | None:
        """Return the input ``defaultStorageClass`` of the rules; None if nothing is known."""
        if self.only is not None:
            return {"podlaw": {"only": sorted(self.only)}} if self.only else {}
        return {"podlaw": {"ruledOut": sorted(self.ruled_out)}} if self.ruled_out else None


def default_class(kind: str, classes: Mapping[str, Any]) -> str:
    """Return the name of the default class, "" if there is none. ``classes`` has all of one kind, by name."""
    entry = _table_entry(kind)

    def read(name: str, path: str) -> Any:
        return at(classes[name], steps_of(path))

    def is_default(name: str) -> bool:
        return any(read(name, path) == mark for path, mark in entry.get("defaultIf", {}).items())

    def value_of(name: str) -> int:
        value = read(name, entry["lowest"])
        return value if isinstance(value, int) else 0

    def time_of(name: str) -> str:
        return str(read(name, entry["latest"]) or _NOT_YET_CREATED)

    # Several classes can claim to be the default. The table says which wins, and a tie goes to the first name.
    candidates = sorted(filter(is_default, classes))
    if "lowest" in entry:
        return min(candidates, key=value_of, default="")
    return max(candidates, key=time_of, default="")


def lacks_class(value: Any, kind: str) -> bool:
    """Whether a new Pod or claim gets the default class of a kind."""
    entry = _table_entry(kind)
    return (
        "defaultIf" in entry
        and all(at(value, steps_of(path)) is None for path in entry.get("whenAbsent", ()))
        and all(at(value, steps_of(path)) in (None, "") for path in entry.get("whenEmpty", ()))
    )


def storage_class_of(claim: Any) -> str:
    """Return the StorageClass that a claim names; "" if it names none."""
    names = (text_at(claim, *steps_of(path)) for path in _table_entry(STORAGE_CLASS)["whenAbsent"])
    return next(filter(None, names), "")


def depends_on(quota: Any, kind: str) -> bool:
    """Whether what a ResourceQuota counts can depend on the class of an object."""
    words_by_path = _table_entry(kind).get("quotaWords", {})
    return any(word in str(at(quota, steps_of(path))) for path, words in words_by_path.items() for word in words)


def limited_storage_classes(quota: Any) -> set[str]:
    """Return the StorageClasses that the keys of a ResourceQuota name."""
    names: set[str] = set()
    for path, words in _table_entry(STORAGE_CLASS).get("quotaWords", {}).items():
        keys = fields_at(quota, *steps_of(path))
        names.update(key.partition(word)[0] for key in map(str, keys) for word in words if word in key)
    return names


def _table_entry(kind: str) -> Any:
    return shipped_kinds().classes.get(kind, {})

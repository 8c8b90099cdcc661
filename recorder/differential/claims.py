"""Generates PersistentVolumeClaims: created, updated, and with a new status."""

import copy
from typing import Any, Final

from recorder.differential import texts
from recorder.differential.amounts import as_stored, near, size, written
from recorder.differential.draw import Draw, Object
from recorder.differential.pods import metadata

_MODES: Final = ("ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany")
_STATUS_NAMES: Final = ("storage", "cpu", "gpus", "example.com/x", "requests.storage", "a/b/c")


def claim(draw: Draw) -> Object:
    """Return a new claim."""
    storage = size(draw, "storage")
    draw.requests["storage"].append(storage)
    spec: Object = {"accessModes": [] if draw.odd(0.7) else [draw.choice(_MODES)]}
    spec["resources"] = {"requests": {"storage": written(draw, storage)}}
    if draw.odd():
        spec["resources"] = draw.choice(({}, {"requests": {}}, {"requests": {"cpu": "1"}}))
    if draw.chance(0.1):
        spec["resources"]["limits"] = {"storage": written(draw, storage * 2)}
    for name, values, share in (
        ("storageClassName", ("standard", "fast", ""), 0.7),
        ("volumeMode", ("Filesystem", "Filesystem", "Block"), 0.5),
        ("volumeAttributesClassName", ("gold", "silver"), 0.06),
        ("volumeName", ("pv-1", "pvc-0a1r"), 0.06),
    ):
        if draw.chance(share):
            spec[name] = draw.choice(values)
    if draw.chance(0.05):
        snapshot = {"apiGroup": "snapshot.storage.k8s.io", "kind": "VolumeSnapshot", "name": texts.label(draw)}
        spec[draw.choice(("dataSource", "dataSourceRef"))] = snapshot
    made = metadata(draw)
    made.pop("ownerReferences", None)
    return {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": made, "spec": spec}


def updated(draw: Draw, subresource: str) -> tuple[Object, Object]:
    """Return a stored claim, and the same claim after an update of a subresource."""
    draw.stored = True
    old = as_stored(claim(draw))
    old["metadata"]["name"] = old["metadata"].get("name") or "data-0"
    spec = old["spec"]
    if draw.chance(0.8):
        spec.setdefault("volumeMode", "Filesystem")
        old["metadata"] |= {"uid": texts.uid(draw), "resourceVersion": "7", "creationTimestamp": "2025-11-03T09:15:00Z"}
    if draw.chance(0.7):
        capacity = near(draw, draw.requests["storage"][0]) if draw.chance(0.3) else draw.requests["storage"][0]
        spec.setdefault("volumeName", f"pvc-{texts.uid(draw)}")
        old["status"] = {"phase": "Bound", "accessModes": spec["accessModes"]}
        old["status"]["capacity"] = {"storage": written(draw, capacity // draw.choice((1, 1, 1, 2)))}
    elif draw.chance(0.7):
        old["status"] = {"phase": "Pending"}
    if draw.chance(0.04):
        old["metadata"] |= {"deletionTimestamp": "2025-11-03T10:00:00Z", "deletionGracePeriodSeconds": 0}
    new = copy.deepcopy(old)
    draw.stored = False
    if subresource == "status":
        _report(draw, new)
    else:
        _change(draw, new)
    return old, new


def _change(draw: Draw, new: Object) -> None:
    """Change a claim: mostly it grows, or gets a label."""
    spec = new["spec"]
    if draw.chance(0.6):
        amount = size(draw, "storage")
        known = draw.requests["storage"][0]
        requested = max(amount, known) if draw.chance(0.7) else near(draw, draw.choice((known, amount)))
        spec["resources"].setdefault("requests", {})["storage"] = written(draw, requested)
        draw.requests["storage"].append(requested)
    if draw.chance(0.4):
        new["metadata"]["labels"] = texts.labels(draw)
    if draw.chance(0.3):
        new.pop("status", None)
    if draw.chance(0.1):
        spec.pop(draw.choice(("volumeMode", "volumeName", "storageClassName", "dataSource", "dataSourceRef")), None)
    if draw.chance(0.12):
        name, value = draw.choice(_CHANGES)
        spec[name] = value


_CHANGES: Final[tuple[tuple[str, Any], ...]] = (
    ("volumeMode", "Block"),
    ("volumeName", "pv-other"),
    ("storageClassName", "slow"),
    ("volumeAttributesClassName", "bronze"),
    ("accessModes", ["ReadWriteMany"]),
    ("accessModes", []),
    ("resources", {}),
    ("resources", {"requests": {"storage": "1Gi"}, "limits": {"storage": "9Ti"}}),
)


def _report(draw: Draw, new: Object) -> None:
    """Change the status, as a controller does."""
    status = new.setdefault("status", {})
    status["phase"] = draw.choice(("Bound", "Pending", "Lost"))
    status["capacity"] = {"storage": _reported(draw)}
    if draw.chance(0.25):
        status["allocatedResources"] = {"storage": _reported(draw)}
        status["allocatedResourceStatuses"] = {"storage": "ControllerResizeInProgress"}
    if draw.odd(3):
        field = draw.choice(("capacity", "allocatedResources"))
        status.setdefault(field, {})[draw.choice(_STATUS_NAMES)] = draw.choice(("1", "-1", "1500m", "0"))
    if draw.odd():
        new["spec"]["accessModes"] = []


def _reported(draw: Draw) -> Any:
    return "-1" if draw.odd(2) else written(draw, size(draw, "storage"))

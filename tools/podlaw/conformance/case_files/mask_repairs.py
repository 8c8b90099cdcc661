"""Prepares the inputs of a log for a replay, so that its masks, and those of earlier releases, change no answer."""

import re
from collections.abc import Mapping
from itertools import product
from typing import Any, Final

from podlaw.cases.masking import ANY_VALUE, has_mask, mask_flags, new_input_name
from podlaw.manifests.json_path import at, changed, items_at, text_at
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.messages.requests.constraints import namespace_of
from podlaw.messages.requests.typed import UNKNOWN

_INJECTION_SWITCHES: Final = ("sidecar.istio.io/inject", "sidecar.opentelemetry.io/inject")

_INDIVISIBLE: Final = frozenset({"valueFrom", "downwardAPI", "projected", "volumeMounts", "configMap", "secret"})
"""Fields that are invalid without their masked parts; rules read only a few fields in them, such as divisors."""

_SELECTION: Final = (
    ("pod", "spec", "nodeSelector"),
    ("pod", "spec", "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"),
    ("pod", "spec", "affinity", UNKNOWN),
    ("runtimeClass", "scheduling", "nodeSelector"),
)
_ADDED_TO_OBJECTS: Final = (
    ("runtimeClass", "scheduling", "nodeSelector"),
    ("owner", "spec", "template", "metadata", "labels"),
)
_FEATURES: Final = ("node", "status", "declaredFeatures")
_RESIZE_FEATURES: Final = (
    "InPlacePodLevelResourcesVerticalScaling",
    "InPlacePodVerticalScalingInitContainers",
    "InPlacePodVerticalScalingMemoryBackedVolumes",
)
_DEFAULTED_IN_VOLUMES: Final = frozenset({"defaultMode", "expirationSeconds", "readOnly", "pullPolicy", "volumeMode"})
_REVIEW_UID: Final = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
_SYSTEM_LABEL: Final = "kubernetes.io/os"
_NOT_SELECTED: Final = "node(s) didn't match Pod's node affinity/selector"


def repair_logged(inputs: Mapping[str, Any], expect: Mapping[str, Any], request_id: str) -> dict[str, Any]:
    """Return the inputs of a logged call with the meaning that they had when it was answered."""
    repaired = _evenly_masked(inputs)
    repaired = _with_volume_sources(repaired)
    repaired = _without_masked_injection(repaired)
    repaired = _without_masked_values(repaired)
    repaired = _without_lost_labels(repaired, expect)
    repaired = _with_resize_features(repaired, expect)
    return _with_webhook_defaults(repaired, request_id)


def with_quota_namespaces(inputs: dict[str, Any]) -> dict[str, Any]:
    """Give the object's namespace to each quota whose own is masked, as in logs and audit cases before 0.17.0."""
    for index, quota in enumerate(items_at(inputs, "resourceQuotas")):
        if has_mask(text_at(quota, "metadata", "namespace")):
            inputs = changed(inputs, ("resourceQuotas", index, "metadata", "namespace"), namespace_of(inputs) or None)
    return inputs


def _evenly_masked(inputs: Mapping[str, Any]) -> dict[str, Any]:
    """Repair an update that podlaw 0.1.0 logged, where a field can be masked in the old object only.

    Such a field gets the value of the new object, so that it counts as unchanged.
    """
    return {name: _unmask_old(value, inputs.get(new_input_name(name))) for name, value in inputs.items()}


def _unmask_old(old: Any, new: Any) -> Any:
    """Return the old value with the parts of the new one wherever only the old one is masked."""
    if old is new:
        return old
    if isinstance(old, dict) and isinstance(new, dict):
        return {name: _unmask_old(inner, new.get(name)) for name, inner in old.items()}
    if isinstance(old, list) and isinstance(new, list):
        return [*map(_unmask_old, old, new, strict=False), *old[len(new) :]]
    is_only_old_masked = set(mask_flags(old)) == {True} and set(mask_flags(new)) == {False}
    return new if is_only_old_masked else old


def _with_volume_sources(inputs: dict[str, Any]) -> dict[str, Any]:
    """Mark the volumes of a node's Pods whose sources a log has left out, so that they do not count as emptyDirs."""
    for pod_index, pod in enumerate(items_at(inputs, "nodePods")):
        for index, volume in enumerate(items_at(pod, "spec", "volumes")):
            if isinstance(volume, dict) and volume.keys() == {"name"}:
                path = ("nodePods", pod_index, "spec", "volumes", index, "source")
                inputs = changed(inputs, path, ANY_VALUE)
    return inputs


def _without_masked_injection(inputs: dict[str, Any]) -> dict[str, Any]:
    """Turn off the injectors whose annotations a log before 0.16.0 has masked: any other text would turn them on."""
    for name, key in product(("pod", "namespace"), _INJECTION_SWITCHES):
        path = (name, "metadata", "annotations", key)
        if has_mask(at(inputs, path)):
            inputs = changed(inputs, path, "false")
    return inputs


def _without_masked_values(inputs: dict[str, Any]) -> dict[str, Any]:
    """Remove the values that a log before 0.16.0 has masked, and that rules now compare with real ones."""
    for path in _ADDED_TO_OBJECTS:
        if has_mask(at(inputs, path)):
            inputs = changed(inputs, path, None)
    if "oldPod" in inputs:
        for path in (("pod", "spec", "volumes"), ("oldPod", "spec", "volumes")):
            if volumes := at(inputs, path):
                inputs = changed(inputs, path, _without_masked_defaults(volumes))
    return inputs


def _without_masked_defaults(value: Any) -> Any:
    if isinstance(value, list):
        return list(map(_without_masked_defaults, value))
    if not isinstance(value, dict):
        return value
    masked = {name for name in _DEFAULTED_IN_VOLUMES.intersection(value) if has_mask(value[name])}
    return {name: _without_masked_defaults(inner) for name, inner in value.items() if name not in masked}


def _with_webhook_defaults(inputs: dict[str, Any], request_id: str) -> dict[str, Any]:
    """Note that a review of the webhook before 0.16.0 got house defaults, although its object has a UID.

    The line of a review has a user, and the UID of the review as its request ID.
    """
    is_review = "user" in inputs and "operation" not in inputs and _REVIEW_UID.fullmatch(request_id)
    if is_review and is_stored(inputs.get("pod") or inputs.get("persistentVolumeClaim")):
        return {"withoutHouseValues": False, **inputs}
    return inputs


def _with_resize_features(inputs: dict[str, Any], expect: Mapping[str, Any]) -> dict[str, Any]:
    """Give the Node of an admitted resize the features that it may have needed. Up to 0.16.0, a log dropped them."""
    is_admitted = at(expect, ("admission", "allowed")) or at(expect, ("onNode", "admitted"))
    if is_admitted and inputs.get("subresource") == "resize" and "node" in inputs and not at(inputs, _FEATURES):
        inputs = changed(inputs, _FEATURES, list(_RESIZE_FEATURES))
    return inputs


def _without_lost_labels(inputs: dict[str, Any], expect: Mapping[str, Any]) -> dict[str, Any]:
    """Remove the labels of a Node if the log cannot show whether the Pod selects it. The selection then has no effect.

    Up to 0.15.0, a log masked the selection unless a house rule read it, and kept only the label of the system.
    """
    labels = at(inputs, ("node", "metadata", "labels"))
    selection = [value for path in _SELECTION if (value := at(inputs, path))]
    reasons = (*items_at(expect, "onNode", "fitReasons"), *items_at(expect, "scheduling", "reasons"))
    if not selection or not isinstance(labels, dict) or _NOT_SELECTED in reasons or inputs.get("subresource"):
        return inputs
    if not has_mask(selection) and labels.keys() != {_SYSTEM_LABEL}:
        return inputs

    if system := text_at(labels, _SYSTEM_LABEL):
        system_path = ("node", "status", "nodeInfo", "operatingSystem")
        inputs = changed(inputs, system_path, at(inputs, system_path) or system)
    return inputs | {"node": changed(inputs["node"], ("metadata", "labels"), None)}


def without_masks(value: Any) -> Any:
    """Return an input without the fields that hold nothing but masks, which Kubernetes could not decode."""
    if isinstance(value, dict):
        return {name: without_masks(inner) for name, inner in value.items() if not _is_lost(name, inner)}
    if isinstance(value, list):
        return [without_masks(item) for item in value]
    return value


def _is_lost(name: str, value: Any) -> bool:
    """Whether masking has left nothing of a field that Kubernetes would accept."""
    are_masks = set(mask_flags(value))
    if name in _INDIVISIBLE:
        return any(are_masks)
    return are_masks == {True}

"""The object that ``kubectl apply`` makes of a manifest and a stored object, as far as resources go."""

from typing import Any, Final

from podlaw.engine.values.quantity import try_parse
from podlaw.manifests.json_path import at, changed, text_at
from podlaw.manifests.objects.stored_pods import last_applied

_ANNOTATIONS: Final = ("metadata", "annotations")
_FIELDS_WITH_AMOUNTS: Final = {"resources", "hard", "limits"}
_MERGE_KEYS: Final = {
    **dict.fromkeys(("containers", "initContainers", "volumes", "env", "imagePullSecrets", "resourceClaims"), "name"),
    "volumeMounts": "mountPath",
}
"""The lists that are merged item by item, each with the field that identifies an item."""


def applied(manifest: Any, stored: Any) -> Any:
    """Return the result of a three-way merge: a stored field stays unless the manifest changes or has dropped it."""
    if at(stored, _ANNOTATIONS) and not at(manifest, _ANNOTATIONS):  # kubectl always sends one annotation
        manifest = changed(manifest, _ANNOTATIONS, {})
    merged = _merge(manifest, stored, last_applied(stored), ())
    identity = {key: value for key, value in stored["metadata"].items() if key in ("uid", "creationTimestamp")}
    return {**merged, "metadata": merged["metadata"] | identity, "status": stored.get("status", {})}


def _merge(new: Any, stored: Any, last: Any, path: tuple[str, ...]) -> Any:
    """Merge the values at one path of the new manifest, the stored object and the manifest that was applied last."""
    if isinstance(new, dict) and isinstance(stored, dict | None):
        return _merge_dict(new, stored or {}, last, path)
    if isinstance(new, list) and isinstance(stored, list):
        return _merge_list(new, stored, last if isinstance(last, list) else [], path)
    if _FIELDS_WITH_AMOUNTS.intersection(path) and _is_same_amount(new, stored):
        return stored  # the server stores 0.5 as 500m, so that is no change
    return new


def _merge_dict(new: dict[str, Any], stored: dict[str, Any], last: Any, path: tuple[str, ...]) -> dict[str, Any]:
    # A field that neither manifest has was set by someone else, and stays.
    merged = {key: value for key, value in stored.items() if key not in new and at(last, (key,)) is None}
    for key, value in new.items():
        if value is not None:  # null deletes a field
            merged[key] = _merge(value, stored.get(key), at(last, (key,)), (*path, key))
    return merged


def _merge_list(new: list[Any], stored: list[Any], last: list[Any], path: tuple[str, ...]) -> list[Any]:
    key = _MERGE_KEYS.get(path[-1])
    if key is None:  # such a list is replaced, and the server then fills in the same defaults
        merged = [_merge(item, at(stored, (index,)), at(last, (index,)), path) for index, item in enumerate(new)]
        return stored if merged == stored else new

    stored_by_name = {text_at(item, key): item for item in stored}
    last_by_name = {text_at(item, key): item for item in last}
    merged = []
    for item in new:
        name = text_at(item, key)
        merged.append(_merge(item, stored_by_name.get(name), last_by_name.get(name), path))

    # An item that neither manifest has keeps its position.
    names_in_manifests = {text_at(item, key) for item in new + last}
    for index, (name, item) in enumerate(stored_by_name.items()):
        if name not in names_in_manifests:
            merged.insert(index, item)
    return merged


def _is_same_amount(new: Any, stored: Any) -> bool:
    quantity = try_parse(new)
    return quantity is not None and quantity.canonical == stored

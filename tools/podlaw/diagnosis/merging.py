"""The object that ``kubectl apply`` makes of a manifest and a stored object, as far as resources go."""

import json
from typing import Any, Final

from podlaw.engine.values.quantity import QuantityError, parse
from podlaw.manifests.json_path import at, changed, text_at

_ANNOTATIONS: Final = ("metadata", "annotations")
_APPLIED: Final = "kubectl.kubernetes.io/last-applied-configuration"
_WITH_AMOUNTS: Final = {"resources", "hard", "limits"}
_MERGE_KEYS: Final = {
    **dict.fromkeys(("containers", "initContainers", "volumes", "env", "imagePullSecrets", "resourceClaims"), "name"),
    "volumeMounts": "mountPath",
}


def last_applied(stored: Any) -> Any:
    """Return the manifest that kubectl applied last, None if it is not known."""
    try:
        return json.loads(text_at(stored, *_ANNOTATIONS, _APPLIED))
    except (ValueError, RecursionError):
        return None


def applied(manifest: Any, stored: Any) -> Any:
    """Return the result of a three-way merge: a stored field stays unless the manifest changes or has dropped it."""
    if at(stored, _ANNOTATIONS) and not at(manifest, _ANNOTATIONS):  # kubectl always sends its own
        manifest = changed(manifest, _ANNOTATIONS, {})
    merged = _merged(manifest, stored, last_applied(stored), ())
    kept = {key: value for key, value in stored["metadata"].items() if key in ("uid", "creationTimestamp")}
    return {**merged, "metadata": merged["metadata"] | kept, "status": stored.get("status", {})}


def _merged(new: Any, stored: Any, last: Any, path: tuple[str, ...]) -> Any:
    if isinstance(new, dict) and (isinstance(stored, dict) or stored is None):
        stored = stored or {}
        kept = {key: value for key, value in stored.items() if key not in new and at(last, (key,)) is None}
        given = (key for key in new if new[key] is not None)
        return kept | {key: _merged(new[key], stored.get(key), at(last, (key,)), (*path, key)) for key in given}
    if isinstance(new, list) and isinstance(stored, list):
        return _merged_list(new, stored, last if isinstance(last, list) else [], path)
    return stored if _WITH_AMOUNTS.intersection(path) and _is_same_amount(new, stored) else new


def _merged_list(new: list[Any], stored: list[Any], last: list[Any], path: tuple[str, ...]) -> list[Any]:
    key = _MERGE_KEYS.get(path[-1])
    if key is None:  # such a list is replaced, and the server then fills in the same defaults
        merged = [_merged(item, at(stored, (index,)), at(last, (index,)), path) for index, item in enumerate(new)]
        return stored if merged == stored else new
    in_new, in_stored, in_last = ({text_at(item, key): item for item in items} for items in (new, stored, last))
    merged = [_merged(item, in_stored.get(text_at(item, key)), in_last.get(text_at(item, key)), path) for item in new]
    for index, (name, item) in enumerate(in_stored.items()):
        if name not in in_new and name not in in_last:
            merged.insert(index, item)
    return merged


def _is_same_amount(new: Any, stored: Any) -> bool:
    try:
        return parse(str(new)).canonical == stored if isinstance(stored, str) else False
    except QuantityError:
        return False

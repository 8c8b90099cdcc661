"""Finds what is not compared: some inputs, and Kubernetes' validation errors about anything but resources.

podlaw does not check those, so they are only counted. The generator writes valid fields, so there are few.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Final

from podlaw.engine.values.quantity import QuantityError, parse
from podlaw.manifests.json_path import at, items_at
from recorder.differential.texts import LIMITS_ONLY

OUT_OF_SCOPE: Final[tuple[tuple[str, str], ...]] = (
    (r"metadata\.(?!name$).*", ""),
    (r"spec\.volumes\[\]\.name", "PVC name"),
    (r"\[\]", "static pods do not support"),
)
"""Pairs of patterns: for the whole field, with ``[]`` for each index or key, and for the start of the detail."""

_KEY: Final = re.compile(r"\[[^\]]*\]")
_MAX_AMOUNT: Final = parse("9P")
_STATISTICS: Final = frozenset({"summary", "summaryAfterReclaim", "steps"})


def is_comparable(minor: str, given: Mapping[str, Any]) -> bool:
    """Whether podlaw claims to answer an input as this version does. See docs/differences.md."""
    if _needs_feature_gate(minor, given):
        return False
    if minor < "1.38":
        return True
    if _has_gated_resource(given.get("oldPod")):
        return False
    objects = [value for name, value in given.items() if name not in _STATISTICS]
    return not any(_is_huge(value) for value in _scalars(objects))


def _has_gated_resource(stored: Any) -> bool:
    """Whether a stored Pod has swap or pids: only a cluster with their feature gates has such a Pod."""
    spec = at(stored, ("spec",))
    holders = (spec, *items_at(spec, "containers"), *items_at(spec, "initContainers"))
    lists = [at(holder, ("resources", field)) or {} for holder in holders for field in ("requests", "limits")]
    return any(name in amounts for amounts in lists for name in LIMITS_ONLY)


def _scalars(value: Any) -> Iterator[Any]:
    if isinstance(value, Mapping | list):
        for inner in value.values() if isinstance(value, Mapping) else value:
            yield from _scalars(inner)
    else:
        yield value


def _is_huge(value: Any) -> bool:
    """Whether a value is a quantity above 9 P, with or without its sign."""
    try:
        return parse(str(value).removeprefix("-")) > _MAX_AMOUNT
    except QuantityError:
        return False


def _needs_feature_gate(minor: str, given: Mapping[str, Any]) -> bool:
    """Whether an input can only come from a cluster that has switched on a feature which its version leaves off."""
    paths = (
        ("oldPod", "spec", "resources"),
        ("oldPersistentVolumeClaim", "spec", "volumeAttributesClassName"),
    )
    is_switched_on = at(given, ("kubeletConfig", "featureGates", "PodLevelResources"))
    return minor == "1.33" and bool(is_switched_on or any(at(given, path) is not None for path in paths))


def field_of(error: Any) -> str:
    """Return the field of an error without indices and keys; "" for an error without a field."""
    return _KEY.sub("[]", error["field"]) if isinstance(error, Mapping) else ""


def is_out_of_scope(error: Any) -> bool:
    """Whether an error is about something that podlaw does not check."""
    if not isinstance(error, Mapping):
        return False
    field = field_of(error)
    return any(re.fullmatch(one, field) and re.match(detail, error["detail"]) for one, detail in OUT_OF_SCOPE)


def in_scope(admission: Mapping[str, Any]) -> tuple[dict[str, Any], list[str]]:
    """Return an admission answer without errors that are out of scope, and the fields of those errors.

    If no other errors are left, the decision is dropped, too: nobody knows what Kubernetes would have decided next.
    """
    errors: Iterable[Any] = admission.get("errors") or ()
    kept = [error for error in errors if not is_out_of_scope(error)]
    fields = [field_of(error) for error in errors if is_out_of_scope(error)]
    if not fields:
        return dict(admission), []
    if kept:
        return {**admission, "errors": kept}, fields
    return {name: value for name, value in admission.items() if name not in ("allowed", "stage", "errors")}, fields

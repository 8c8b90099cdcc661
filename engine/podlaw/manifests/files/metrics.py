"""Reads what the metrics API says about a node and its Pods, and puts it into the form of a kubelet's summary."""

from collections.abc import Iterable, Iterator, Mapping
from math import ceil
from typing import Any, Final

from podlaw.engine.errors import FieldViolation
from podlaw.engine.values.quantity import try_parse
from podlaw.manifests.json_path import at, fields_at, items_at, text_at
from podlaw.manifests.objects.names import pod_key
from podlaw.manifests.problems.missing_constraints import is_incomplete
from podlaw.manifests.problems.reasons import INVALID

POD_METRICS: Final = "PodMetrics"
NODE_METRICS: Final = "NodeMetrics"

_KINDS: Final = (POD_METRICS, NODE_METRICS)
_LIST_KINDS: Final = ("List", f"{POD_METRICS}List", f"{NODE_METRICS}List")
_KIND_BY_FIELD: Final = {"items": "List", "containers": POD_METRICS, "usage": NODE_METRICS}
_MAX_BYTES: Final = 2**60
_MAX_TEXT: Final = 60


def metrics_inputs(
    documents: Mapping[str, Any], node: Any, pods: Iterable[Any], errors: list[FieldViolation]
) -> dict[str, Any]:
    """Return the inputs ``metrics`` and ``summary`` for a Node and its Pods.

    The keys of ``documents`` are their fields in the request, which errors name.
    """
    objects = {(POD_METRICS, *pod_key(pod)): pod for pod in pods}
    objects[NODE_METRICS, *pod_key(node)] = node
    measurements = [item for field, document in documents.items() for item in _read_items(document, field, errors)]

    # A measurement from before its object was created belongs to an earlier object with the same name.
    newest = {}
    for path, item in sorted(measurements, key=lambda entry: text_at(entry[1], "timestamp")):
        key = item["kind"], *pod_key(item)
        if key in objects and not _predates(item, objects[key]):
            newest[key] = path, item

    summary: dict[str, Any] = {"node": {}, "pods": []}
    for path, item in newest.values():
        if item["kind"] == NODE_METRICS:
            summary["node"] = _summarize_node(item, path, node, errors)
        else:
            summary["pods"] += _summarize_pod(item, path, errors)
    return {"metrics": [item for _, item in newest.values()], "summary": summary}


def _predates(item: Any, subject: Any) -> bool:
    """Whether a measurement is older than its object. Kubernetes writes both times in UTC, so they sort as texts."""
    return "" < text_at(item, "timestamp") < text_at(subject, "metadata", "creationTimestamp")


def _read_items(value: Any, path: str, errors: list[FieldViolation]) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield the objects of a document with their paths. In a typed list, the API server leaves out their kinds."""
    kind = text_at(value, "kind") or _implied_kind(value)
    if kind not in _LIST_KINDS:
        items = [(path, value)]
    elif is_incomplete(value) or not isinstance(value.get("items") or [], list):
        errors.append(FieldViolation(path, "is not a whole list: send all its items", INVALID))
        return
    else:
        items = [(f"{path}.items[{index}]", item) for index, item in enumerate(value.get("items") or ())]

    for item_path, item in items:
        item_kind = text_at(item, "kind") or kind.removesuffix("List") or _implied_kind(item)
        if item_kind not in _KINDS or not isinstance(item, dict):
            text = f"is {item_kind[:_MAX_TEXT]!r} where {POD_METRICS}, {NODE_METRICS} or a list of them is wanted"
            errors.append(FieldViolation(f"{item_path}.kind", text, INVALID))
        else:
            yield item_path, item | {"kind": item_kind}


def _implied_kind(value: Any) -> str:
    """Return the kind that the fields of an object show, or "". Go's typed client clears ``kind``."""
    return next((kind for key, kind in _KIND_BY_FIELD.items() if key in fields_at(value)), "")


def _summarize_node(item: Any, path: str, node: Any, errors: list[FieldViolation]) -> dict[str, Any]:
    """Return the memory of the node. As for the kubelet, what is available is the capacity without the working set."""
    used = _parse_bytes(at(item, ("usage", "memory")), f"{path}.usage.memory", errors)
    capacity = _parse_bytes(at(node, ("status", "capacity", "memory")), "node.node.status.capacity.memory", errors)
    return {"memory": {"workingSetBytes": used, "availableBytes": max(capacity - used, 0)}} if used else {}


def _summarize_pod(item: Any, path: str, errors: list[FieldViolation]) -> list[dict[str, Any]]:
    """Return a list with the statistics of a Pod; empty if its usage is 0, which means that it was not measured."""
    containers = []
    total = 0
    for index, container in enumerate(items_at(item, "containers")):
        used = _parse_bytes(at(container, ("usage", "memory")), f"{path}.containers[{index}].usage.memory", errors)
        containers.append({"name": text_at(container, "name"), "memory": {"workingSetBytes": used}})
        total += used
    if not total:
        return []

    namespace, name = pod_key(item)
    reference = {"name": name, "namespace": namespace}
    return [{"podRef": reference, "memory": {"workingSetBytes": total}, "containers": containers}]


def _parse_bytes(value: Any, path: str, errors: list[FieldViolation]) -> int:
    amount = try_parse(value)
    if amount is None or not 0 <= amount.exact <= _MAX_BYTES:
        errors.append(FieldViolation(path, "must be an amount of memory, such as 450Mi", INVALID))
        return 0
    return ceil(amount.exact)

"""Adds what concerns a whole Pod: pod-level resources, an overhead, and the totals in its status."""

from recorder.differential import resources, texts
from recorder.differential.amounts import near, size, written
from recorder.differential.draw import Draw, Object


def add_resources(draw: Draw, spec: Object) -> None:
    """Give a Pod pod-level resources; some have huge pages, and some an init container with a high limit."""
    spec["resources"] = resources.of_pod(draw) if draw.chance(0.9) else {}
    if not spec["resources"] or draw.chance(0.1):
        _add_huge_pages(draw, spec["resources"])
    if draw.chance(0.25):
        _add_init_container(draw, spec)
    if draw.odd():
        _set(spec["resources"], draw.choice(("requests", "limits")), draw.choice(texts.LIMITS_ONLY), "1024")


def _set(held: Object, field: str, resource: str, value: object) -> None:
    held[field] = {**(held.get(field) or {}), resource: value}


def _add_huge_pages(draw: Draw, held: Object) -> None:
    resource = draw.choice(texts.HUGE_PAGES)
    amount = sum(draw.requests[resource]) + size(draw, resource)
    value = written(draw, amount)
    _set(held, "limits", resource, value)
    if resource in (held.get("requests") or {}):
        _set(held, "requests", resource, value)
    draw.requests[resource], draw.limits[resource] = [amount], [amount]


def _add_init_container(draw: Draw, spec: Object) -> None:
    """Add an init container or a sidecar whose limit is that of the Pod, or far above it."""
    resource = draw.choice(("cpu", "memory"))
    limits = spec["resources"].get("limits") or {}
    if resource not in limits:
        return
    far_above = 8 * (sum(draw.requests[resource]) + sum(draw.limits[resource]) + size(draw, resource))
    limit = draw.choice((limits[resource], written(draw, far_above)))
    made = {"name": "high-limit", "image": texts.image(draw)}
    if draw.chance(0.5):
        made["restartPolicy"] = "Always"
    held = {"requests": {resource: "0"}, "limits": {resource: limit}}
    spec.setdefault("initContainers", []).append({**made, "resources": held})


def huge_page_bounds(draw: Draw) -> list[Object]:
    """Return a LimitRange for each size of huge pages in ``draw``, with a bound close to the total of the Pod."""
    found: list[Object] = []
    for number, resource in enumerate(texts.HUGE_PAGES):
        if total := sum(draw.requests.get(resource, ())):
            item = {"type": "Pod", draw.choice(("min", "max")): {resource: written(draw, near(draw, total))}}
            metadata = {"name": f"huge-pages-{number}", "namespace": draw.choice(texts.NAMESPACES)}
            found.append({"apiVersion": "v1", "kind": "LimitRange", "metadata": metadata, "spec": {"limits": [item]}})
    return found


def add_overhead(draw: Draw, spec: Object) -> None:
    """Give a Pod a RuntimeClass and its overhead."""
    spec |= {"runtimeClassName": "sandboxed", "overhead": resources.overhead(draw)}


def report_totals(draw: Draw, status: Object) -> dict[str, int]:
    """Add the totals of a Pod to its status, and return the allocated ones.

    As with a kubelet, they include the overhead. Some are those of an earlier size.
    """
    allocated = _totals(draw, draw.requests)
    actual = allocated if draw.chance(0.7) else _totals(draw, draw.requests)
    status["resources"] = {"requests": _written(draw, actual), "limits": _written(draw, _totals(draw, draw.limits))}
    if not draw.chance(0.1):
        status["allocatedResources"] = _written(draw, allocated)
    return allocated


def _totals(draw: Draw, amounts: dict[str, list[int]]) -> dict[str, int]:
    sums = {name: sum(amounts[name]) for name in ("cpu", "memory") if amounts.get(name)}
    return {name: total * draw.choice((1, 2, 2, 4)) // 2 + draw.overhead.get(name, 0) for name, total in sums.items()}


def _written(draw: Draw, amounts: dict[str, int]) -> Object:
    return {name: written(draw, amount) for name, amount in amounts.items()}

"""Generates requests and limits of containers and Pods, and the overhead of Pods."""

from typing import Final

from recorder.differential.amounts import near, size, written
from recorder.differential.draw import Draw, Object
from recorder.differential.texts import EXTENDED, HUGE_PAGES, MISNAMED, STANDARD

_STYLES: Final = ("guaranteed", "burstable", "burstable", "burstable", "requests", "limits", "none")
_HEADROOM: Final = (1, 1, 1, 2, 2, 4, 10)
_OVERHEADS: Final = {"cpu": (10, 100, 250), "memory": (1024 * 1000, 120 * 1024**2 * 1000)}


def requirements(draw: Draw) -> Object:
    """Return the resources of a container, and note their amounts in ``draw``."""
    style = draw.choice(_STYLES)
    if style == "none" and not draw.chance(0.15):
        return {}
    found: Object = {}
    for resource in _names(draw):
        _add(draw, found, resource, style)
    if draw.odd(0.05):
        found[draw.choice(("requests", "limits"))] = draw.choice((None, {}))
    return found


def _names(draw: Draw) -> list[str]:
    """Return the names of the resources of a container."""
    found = [name for name, share in zip(STANDARD, (0.85, 0.85, 0.12), strict=True) if draw.chance(share)]
    if draw.chance(0.07):
        found.append(draw.choice(HUGE_PAGES))
    if draw.chance(0.1):
        found.append(draw.choice(EXTENDED))
    if draw.odd(0.5):
        found.append(draw.choice(MISNAMED))
    draw.shuffle(found)
    return found


def overcommits(resource: str) -> bool:
    """Whether a limit may be larger than its request."""
    return "/" not in resource and not resource.startswith("hugepages-")


def _add(draw: Draw, found: Object, resource: str, style: str) -> None:
    """Add the request, the limit or both of one resource."""
    request = size(draw, resource)
    limit = request
    if not overcommits(resource):
        style = "guaranteed" if draw.chance(0.6) else "limits"
        limit = near(draw, request) if draw.odd() else request
        style = "requests" if draw.odd(0.5) else style
    elif style == "burstable":
        limit = request * draw.choice(_HEADROOM)
    if draw.odd():
        limit = near(draw, request)
    if style != "limits":
        found.setdefault("requests", {})[resource] = written(draw, request)
    if style != "requests":
        found.setdefault("limits", {})[resource] = written(draw, limit)
        draw.limits[resource].append(limit)
    draw.requests[resource].append(limit if style == "limits" else request)


def of_pod(draw: Draw) -> Object:
    """Return pod-level resources, mostly at or above the sum of the containers."""
    if draw.odd():
        return draw.choice(({}, requirements(draw), {"requests": {}}, {"limits": {}}, {"claims": [{"name": "gpu"}]}))
    style = draw.choice(_STYLES[:-1])
    found: Object = {}
    for resource in ("cpu", "memory", *HUGE_PAGES):
        probability = 0.8 if resource in ("cpu", "memory") else 0.5 if resource in draw.requests else 0.02
        if not draw.chance(probability):
            continue
        total = max(sum(draw.requests[resource]), sum(draw.limits[resource])) or size(draw, resource)
        request = _at_least(draw, total, resource)
        limit = _at_least(draw, request, resource) if style == "burstable" and overcommits(resource) else request
        if style != "limits":
            found.setdefault("requests", {})[resource] = written(draw, request)
        if style != "requests" or not overcommits(resource):
            found.setdefault("limits", {})[resource] = written(draw, limit)
    return found


def _at_least(draw: Draw, amount: int, resource: str) -> int:
    """Return an amount that is mostly large enough."""
    if draw.odd() or (overcommits(resource) and draw.chance(0.03)):
        return near(draw, amount)
    return amount * draw.choice((1, 1, 2))


def overhead(draw: Draw) -> Object:
    """Return the overhead of a Pod, and note its amounts in ``draw``."""
    draw.overhead = {name: draw.choice(sizes) for name, sizes in _OVERHEADS.items() if draw.chance(0.8)}
    if draw.odd():
        resource = draw.choice((*MISNAMED, *EXTENDED, *HUGE_PAGES, "ephemeral-storage"))
        draw.overhead[resource] = size(draw, resource)
    return written_overhead(draw)


def written_overhead(draw: Draw) -> Object:
    """Return the overhead noted in ``draw``, in any notation."""
    return {name: written(draw, amount) for name, amount in draw.overhead.items()}


def resize_policy(draw: Draw) -> list[Object]:
    """Return the resize policies of a container."""
    resources = draw.some(("cpu", "memory"), 2)
    if draw.odd():
        resources.append(draw.choice(("cpu", "ephemeral-storage", "nvidia.com/gpu", "")))
    restart = 0.4 if draw.chance(0.5) else 0
    policies: list[Object] = []
    for resource in resources:
        policy = "RestartContainer" if draw.chance(restart) else "NotRequired"
        policies.append(
            {"resourceName": resource, "restartPolicy": draw.choice(("", "Never")) if draw.odd() else policy}
        )
    return policies

"""Generates nodes with about as much room as a Pod requests, and the Pods that run there."""

from recorder.differential import pod_level, texts
from recorder.differential.amounts import near, size, usual, written
from recorder.differential.draw import Draw, Object
from recorder.differential.pods import pod
from recorder.differential.stored import fill_in, status

_MAX_ROOM = 4


def node(draw: Draw) -> Object:
    """Return a node with room for the amounts noted in ``draw``: just enough, less or more."""
    draw.stored = True
    room: Object = {}
    for resource in ("cpu", "memory", "ephemeral-storage", *draw.requests):
        if resource in room or not resource.isprintable() or not resource:
            continue
        total = sum(draw.requests.get(resource, ())) or size(draw, resource)
        amount = near(draw, total) if draw.chance(0.3) else total * draw.randint(1, _MAX_ROOM)
        if not draw.chance(0.05):
            room[resource] = written(draw, amount)
    room["pods"] = draw.choice(("110", "110", "1", "2", 250))
    made: Object = {"apiVersion": "v1", "kind": "Node", "metadata": {"name": f"node-{draw.randint(1, 9)}"}}
    made["status"] = {"capacity": {**room, "memory": usual(size(draw, "memory"))}}
    if not draw.chance(0.1):
        made["status"]["allocatable"] = room
    return made


def running(draw: Draw) -> list[Object]:
    """Return Pods that already run on a node."""
    return [_started(draw, pod(draw), number) for number in range(draw.choice((0, 0, 1, 2)))]


def beside_sandboxed_pod(draw: Draw) -> tuple[Object, list[Object]]:
    """Return a node, and on it a Pod with an overhead and totals in its status. That overhead often decides the fit."""
    own = Draw(str(draw.random()))
    own.oddity, own.stored = 0, True
    neighbour = pod(own)
    pod_level.add_overhead(own, neighbour["spec"])
    if own.chance(0.3):
        pod_level.add_resources(own, neighbour["spec"])
    allocated = pod_level.report_totals(own, _started(own, neighbour, 0)["status"])
    made = node(draw)
    room = made["status"].get("allocatable", {})
    for resource, taken in allocated.items():
        margin = own.overhead.get(resource, 0) * draw.choice((-1, 0, 0, 1))
        room[resource] = written(draw, near(draw, sum(draw.requests[resource]) + taken + margin))
    return made, [neighbour]


def _started(draw: Draw, one: Object, number: int) -> Object:
    one["metadata"]["name"] = f"{texts.label(draw)[:50]}-{number}"
    fill_in(draw, one)
    one["status"] = status(draw, one)
    return one

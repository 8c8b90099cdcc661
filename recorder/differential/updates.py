"""Generates updates of stored Pods, as people and controllers make them."""

import copy
from collections.abc import Callable
from typing import Final

from recorder.differential import pod_level, resources, texts, volumes
from recorder.differential.amounts import as_stored, size, written
from recorder.differential.draw import Draw, Object
from recorder.differential.pods import container as new_container
from recorder.differential.pods import ephemeral_container, pod
from recorder.differential.stored import fill_in, leave_out_defaults, status

Edit = Callable[[Draw, Object], None]


def updated(draw: Draw, subresource: str) -> tuple[Object, Object]:
    """Return a stored Pod, and the same Pod after an update of a subresource."""
    draw.stored = True
    old = pod(draw)
    old["spec"].pop("ephemeralContainers", None)
    resizes_volumes = subresource == "resize" and draw.chance(0.2)
    if resizes_volumes:
        volumes.add_empty_dirs(draw, old["spec"])
    if subresource == "resize":
        _add_to_whole_pod(draw, old["spec"])
    filled = not old["metadata"].get("name") or draw.chance(0.7)
    old = _stored(draw, old, subresource, filled=filled)
    new = copy.deepcopy(old)
    draw.stored = False
    if subresource == "resize" and draw.chance(0.1):
        _pod_level_without_amounts(draw, old, new)
        return old, new
    if subresource == "status":
        _report(draw, new)
        return old, new
    if filled and draw.chance(0.4):
        leave_out_defaults(draw, new)
    for edit in _edits(draw, subresource):
        edit(draw, new)
    if resizes_volumes:
        volumes.resize(draw, new["spec"])
    return old, new


def _add_to_whole_pod(draw: Draw, spec: Object) -> None:
    if draw.chance(0.12):
        pod_level.add_resources(draw, spec)
    if draw.chance(0.15):
        pod_level.add_overhead(draw, spec)


def _stored(draw: Draw, old: Object, subresource: str, *, filled: bool) -> Object:
    if filled:
        fill_in(draw, old)
    if filled or subresource or draw.chance(0.5):
        old["status"] = status(draw, old)
        if draw.chance(0.3):
            pod_level.report_totals(draw, old["status"])
    if draw.chance(0.04):
        old["metadata"] |= {"deletionTimestamp": "2025-11-03T10:00:00Z", "deletionGracePeriodSeconds": 30}
    if filled and draw.odd(0.3):
        old["metadata"].setdefault("annotations", {})["kubernetes.io/config.mirror"] = "8c1f"
    stored: Object = as_stored(old)
    return stored


def _edits(draw: Draw, subresource: str) -> list[Edit]:
    if subresource == "resize":
        if draw.chance(0.08):
            return [draw.choice((_restarted_init, _pod_level))]
        found = draw.choices(RESIZES, k=draw.choice((1, 1, 1, 2, 3)))
        return [*found, draw.choice((*FORBIDDEN, _debug))] if draw.chance(0.2) else found
    found = draw.some(ALLOWED, 3)
    return [*found, draw.choice((*FORBIDDEN, *RESIZES))] if draw.chance(0.3) else found


def _any_container(draw: Draw, new: Object) -> Object:
    """Return a container of a Pod; an empty object if it has none."""
    spec = new["spec"]
    regular, init = spec["containers"], spec.get("initContainers", [])
    chosen = init if init and draw.chance(0.25) else regular
    return draw.choice(chosen) if chosen else {}


def _image(draw: Draw, new: Object) -> None:
    changed = _any_container(draw, new)
    if changed:
        changed["image"] = texts.image(draw)


def _label(draw: Draw, new: Object) -> None:
    new["metadata"].setdefault("labels", {})["example.com/changed"] = texts.label(draw)


def _annotation(draw: Draw, new: Object) -> None:
    new["metadata"].setdefault("annotations", {})["example.com/changed"] = texts.label(draw)


def _toleration(draw: Draw, new: Object) -> None:
    added = {"key": f"example.com/{texts.label(draw)}", "operator": "Exists", "effect": "NoSchedule"}
    new["spec"].setdefault("tolerations", []).append(added)


def _deadline(draw: Draw, new: Object) -> None:
    new["spec"]["activeDeadlineSeconds"] = draw.randint(60, 3600)


def _amount(draw: Draw, new: Object) -> None:
    """Change an existing amount; if there is none, add one."""
    held = _lists(_any_container(draw, new))
    if not held:
        _add_amount(draw, new)
        return
    one = draw.choice(held)
    resource = draw.choice(list(one))
    one[resource] = written(draw, size(draw, resource))


def _scale(draw: Draw, new: Object) -> None:
    """Change request and limit of one resource of a container; equal ones stay equal."""
    spec = new["spec"]
    sidecars = [one for one in spec.get("initContainers", ()) if one.get("restartPolicy") == "Always"]
    scaled = draw.choice([*spec["containers"], *sidecars] or [{}])
    held = _lists(scaled)
    resource = draw.choice(("cpu", "memory"))
    amount = size(draw, resource)
    equal = len({str(one.get(resource)) for one in held}) == 1
    for one, factor in zip(held, (1, 1 if equal else 4), strict=False):
        if resource in one:
            one[resource] = written(draw, amount * factor)


def _add_amount(draw: Draw, new: Object) -> None:
    held = _any_container(draw, new).setdefault("resources", {})
    resource = draw.choice(("cpu", "memory", "memory", "ephemeral-storage", *texts.EXTENDED[:2]))
    field = draw.choice(("requests", "limits"))
    held[field] = {**(held.get(field) or {}), resource: written(draw, size(draw, resource))}


def _remove_amount(draw: Draw, new: Object) -> None:
    held = _lists(_any_container(draw, new))
    if held:
        one = draw.choice(held)
        del one[draw.choice(list(one))]


def _lists(container: Object) -> list[Object]:
    held = container.get("resources") or {}
    return [held[field] for field in ("requests", "limits") if held.get(field)]


def _restarted_init(draw: Draw, new: Object) -> None:
    """Change the CPU of init containers; some now restart when they are resized."""
    for one in new["spec"].get("initContainers", ()):
        if draw.chance(0.5):
            one["resizePolicy"] = [{"resourceName": "cpu", "restartPolicy": "RestartContainer"}]
        for held in _lists(one):
            if "cpu" in held:
                held["cpu"] = written(draw, size(draw, "cpu"))


def _pod_level(draw: Draw, new: Object) -> None:
    """Change the pod-level resources: one amount, or all."""
    held = _lists(new["spec"])
    if held and draw.chance(0.7):
        one = draw.choice(held)
        resource = draw.choice(list(one))
        if draw.chance(0.4):
            del one[resource]
        else:
            one[resource] = written(draw, size(draw, resource))
    elif held and draw.chance(0.5):
        del new["spec"]["resources"]
    elif held or draw.odd(3):
        new["spec"]["resources"] = resources.of_pod(draw)
    elif draw.chance(0.08):
        new["spec"]["resources"] = {}


def _pod_level_without_amounts(draw: Draw, old: Object, new: Object) -> None:
    """Give one of the Pods pod-level resources without amounts; mostly, the QoS class of both is BestEffort."""
    without: list[Object] = [{}, {}, {"requests": {}}, {"claims": [{"name": "gpu"}]}]
    best_effort = draw.chance(0.7)
    if best_effort:
        old["status"].pop("qosClass", None)
    for spec in (old["spec"], new["spec"]):
        spec.pop("resources", None)
        for container in (*spec["containers"], *spec.get("initContainers", ())) if best_effort else ():
            container.pop("resources", None)
    draw.choice((old, new))["spec"]["resources"] = draw.choice(without)


def _policy(draw: Draw, new: Object) -> None:
    changed = _any_container(draw, new)
    if changed:
        changed["resizePolicy"] = resources.resize_policy(draw)


def _add_container(draw: Draw, new: Object) -> None:
    field = draw.choice(("containers", "containers", "initContainers"))
    used = [one["name"] for name in ("containers", "initContainers") for one in new["spec"].get(name, ())]
    new["spec"].setdefault(field, []).append(new_container(draw, used, init=field == "initContainers"))


def _remove_container(draw: Draw, new: Object) -> None:
    held = new["spec"].get(draw.choice(("containers", "containers", "initContainers")))
    if held and len(held) > 1:
        held.pop(draw.randrange(len(held)))


def _rename(draw: Draw, new: Object) -> None:
    changed = _any_container(draw, new)
    if changed:
        changed["name"] = f"{texts.label(draw)[:50]}-again"


def _reorder(draw: Draw, new: Object) -> None:
    draw.shuffle(new["spec"]["containers"])


def _volume_size(draw: Draw, new: Object) -> None:
    """Change the sizes of emptyDirs."""
    for volume in new["spec"].get("volumes") or ():
        if volume.get("emptyDir"):
            volume["emptyDir"]["sizeLimit"] = written(draw, size(draw, "memory"))


def _overhead(draw: Draw, new: Object) -> None:
    if draw.chance(0.5):
        new["spec"].pop("overhead", None)
    else:
        new["spec"]["overhead"] = resources.overhead(draw)


def _debug(draw: Draw, new: Object) -> None:
    used = [one["name"] for one in new["spec"]["containers"]]
    new["spec"]["ephemeralContainers"] = [ephemeral_container(draw, used)]


def _report(draw: Draw, new: Object) -> None:
    """Change the status, as a kubelet does."""
    new["status"] = status(draw, new)
    if draw.chance(0.85):
        new["status"].pop("qosClass", None)
    if draw.chance(0.1):
        draw.choice((_amount, _image, _pod_level))(draw, new)


ALLOWED: Final[tuple[Edit, ...]] = (_image, _label, _annotation, _toleration, _deadline)
"""Changes that an update may make."""
FORBIDDEN: Final[tuple[Edit, ...]] = (
    *(_add_amount, _remove_amount, _remove_amount, _pod_level, _policy, _add_container, _remove_container, _overhead),
    *(_rename, _reorder, _volume_size),
)
"""Changes that an update may not make."""
RESIZES: Final[tuple[Edit, ...]] = (*[_scale] * 7, _amount, _add_amount, _pod_level, _pod_level)
"""Changes that a resize mostly may make."""

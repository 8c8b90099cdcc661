"""Pods that have died, with pod-level resources or under a LimitRange, and a reader who follows the advice."""

import copy
import re
from typing import NamedTuple

from tests.builders import container
from tests.diagnosis.stored_pods import OOM, evicted

STORAGE = "ephemeral-storage"
OVER_STORAGE = evicted('Container app exceeded its local ephemeral storage limit "1Gi". ')
OVER_VOLUME = evicted('Usage of EmptyDir volume "data" exceeds the limit "1Gi". ')
PREEMPTED = {"phase": "Failed", "reason": "Preempting", "message": "Preempted in order to admit critical pod"}


class Shape(NamedTuple):
    """The spec of a Pod, the status that it ends with, and the items of a LimitRange."""

    spec: dict
    status: dict
    bounds: tuple = ()


def amounts(request=None, limit=None, resource="memory"):
    sides = {"requests": request, "limits": limit}
    return {side: {resource: amount} for side, amount in sides.items() if amount}


def app(request=None, limit=None, name="app", resource="memory"):
    return container(name, **amounts(request, limit, resource))


def sidecar(request, limit, name="side"):
    return app(request, limit, name) | {"restartPolicy": "Always"}


def spec(own, *containers, init=(), **more):
    return {"containers": list(containers), "initContainers": list(init), **more} | ({"resources": own} if own else {})


def killed(*names, key="containerStatuses"):
    report = {"image": "app:1", "imageID": "", "ready": False, "restartCount": 3, "lastState": OOM}
    return {key: [report | {"name": name} for name in names]}


def with_volume(holder, **empty_dir):
    mounted = holder | {"volumeMounts": [{"name": "data", "mountPath": "/data"}]}
    return {"containers": [mounted], "volumes": [{"name": "data", "emptyDir": empty_dir}]}


APP = app("512Mi", "512Mi")
PROXY = app("256Mi", "256Mi", "proxy")
KILLED = killed("app")
WITH_CPU = {"requests": {"cpu": "1", "memory": "768Mi"}, "limits": {"cpu": "1", "memory": "768Mi"}}

ACCEPTED = {
    "a request and a limit": Shape(spec(amounts("768Mi", "1Gi"), APP, PROXY), KILLED),
    "only a request": Shape(spec(amounts("768Mi"), APP, PROXY), KILLED),
    "only a limit": Shape(spec(amounts(limit="1Gi"), APP, PROXY), KILLED),
    "only a cpu limit": Shape(spec(amounts(limit="1", resource="cpu"), APP, PROXY), KILLED),
    "Guaranteed": Shape(spec(WITH_CPU, APP, PROXY), KILLED),
    "one container with the Pod's limit": Shape(spec(amounts("512Mi", "512Mi"), APP), KILLED),
    "a container with only a limit": Shape(spec(amounts("768Mi", "1Gi"), app(limit="512Mi"), PROXY), KILLED),
    "a low request": Shape(spec(amounts("384Mi", "768Mi"), app("128Mi", "512Mi"), PROXY), KILLED),
    "a neighbour without a limit": Shape(spec(amounts("768Mi", "2Gi"), APP, app("256Mi", name="proxy")), KILLED),
    "a container without amounts": Shape(spec(amounts("256Mi", "1Gi"), app(), PROXY), KILLED),
    "enough room": Shape(spec(amounts("2Gi", "4Gi"), APP, PROXY), KILLED),
    "mixed units": Shape(spec(amounts("1500M", "1500M"), app("1.1Gi", "1.1Gi"), app("100M", "100M", "proxy")), KILLED),
    "beside a sidecar": Shape(spec(amounts("768Mi", "1Gi"), APP, init=[sidecar("256Mi", "256Mi")]), KILLED),
    "a sidecar": Shape(
        spec(amounts("768Mi", "768Mi"), APP, init=[sidecar("256Mi", "256Mi")]),
        killed("side", key="initContainerStatuses"),
    ),
    "an init container": Shape(
        spec(amounts("1280Mi", "1280Mi"), APP, init=[sidecar("256Mi", "256Mi"), app("1Gi", "1Gi", "setup")]),
        killed("setup", key="initContainerStatuses"),
    ),
    "an init container and a container": Shape(
        spec(amounts("1Gi", "1Gi"), APP, PROXY, init=[app("1Gi", "1Gi", "setup")]),
        KILLED | killed("setup", key="initContainerStatuses"),
    ),
    "two containers": Shape(spec(amounts("1Gi", "1Gi"), APP, PROXY), killed("app", "proxy")),
    "two containers that each fit": Shape(spec(amounts("1280Mi", "2Gi"), APP, PROXY), killed("app", "proxy")),
    "a volume in memory": Shape(
        with_volume(APP, medium="Memory", sizeLimit="1Gi") | {"resources": amounts("512Mi", "1Gi")}, KILLED
    ),
    "an eviction": Shape(
        spec(amounts("256Mi", "1Gi"), app("256Mi")),
        evicted("The node was low on resource: memory. Container app was using 1500Mi, request is 256Mi. "),
    ),
    "a preemption": Shape(
        spec(
            {"requests": {"cpu": "100m", "memory": "256Mi"}},
            container(requests={"cpu": "100m", "memory": "256Mi"}, limits={"cpu": "1", "memory": "1Gi"}),
        ),
        PREEMPTED,
    ),
    "a ratio for the Pod": Shape(
        spec(amounts("384Mi", "768Mi"), app("128Mi", "512Mi"), PROXY),
        KILLED,
        ({"type": "Pod", "maxLimitRequestRatio": {"memory": "2"}},),
    ),
    "a maximum for the Pod that allows a part": Shape(
        spec(amounts("768Mi", "768Mi"), APP, PROXY), KILLED, ({"type": "Pod", "max": {"memory": "1Gi"}},)
    ),
    "a maximum for the containers together": Shape(
        spec(None, APP, PROXY), killed("app", "proxy"), ({"type": "Pod", "max": {"memory": "1400Mi"}},)
    ),
    "default amounts": Shape(
        spec(amounts(limit="2Gi"), app(), app(name="proxy")),
        KILLED,
        ({"type": "Container", "default": {"memory": "1Gi"}, "defaultRequest": {"memory": "256Mi"}},),
    ),
    "a storage maximum with room": Shape(
        spec(None, app("100Mi", "1Gi", resource=STORAGE)),
        OVER_STORAGE,
        ({"type": "Container", "max": {STORAGE: "2Gi"}},),
    ),
}
"""Kubernetes has to accept the advice for these."""

OBJECTED = {
    "a memory maximum for the Pod": Shape(
        spec(None, APP, PROXY), KILLED, ({"type": "Pod", "max": {"memory": "768Mi"}},)
    ),
    "that maximum with pod-level resources": Shape(
        spec(amounts("768Mi", "768Mi"), APP, PROXY), KILLED, ({"type": "Pod", "max": {"memory": "768Mi"}},)
    ),
    "a storage maximum": Shape(
        spec(None, app("100Mi", "1Gi", resource=STORAGE)),
        OVER_STORAGE,
        ({"type": "Container", "max": {STORAGE: "1Gi"}},),
    ),
    "a storage ratio": Shape(
        spec(None, app("512Mi", "1Gi", resource=STORAGE)),
        OVER_STORAGE,
        ({"type": "Container", "maxLimitRequestRatio": {STORAGE: "2"}},),
    ),
    "an emptyDir": Shape(
        with_volume(app("100Mi", "2Gi", resource=STORAGE), sizeLimit="1Gi"),
        OVER_VOLUME,
        ({"type": "Container", "max": {STORAGE: "2Gi"}},),
    ),
}
"""The LimitRange rejects the advice for these."""


def printed_changes(text):
    """Return the holder, the field and the amount of each change that `evaluate` or `why` prints."""
    return re.findall(r"(the Pod|container \w+|volume \w+)(?:, set|:) ([\w.-]+): (\w+)", text)


def followed(pod_spec, text):
    """Return the spec of a Pod with the changes that a text asks for."""
    result = copy.deepcopy(pod_spec)
    holders = {f"container {item['name']}": item for item in result["containers"] + result.get("initContainers", [])}
    holders |= {f"volume {item['name']}": item for item in result.get("volumes", [])} | {"the Pod": result}
    for holder, field, amount in printed_changes(text):
        if field == "sizeLimit":
            holders[holder]["emptyDir"][field] = amount
        else:
            side, resource = field.split(".")
            holders[holder].setdefault("resources", {}).setdefault(side, {})[resource] = amount
    return result

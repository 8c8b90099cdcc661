"""Inputs for the profile ``qos``."""

from collections.abc import Iterator
from typing import Final

from recorder.chain import Kubernetes
from recorder.corpus.profiles.pods import Named, drawn_containers, drawn_resources, pod_of, resources
from recorder.differential.draw import Draw, Object

_BOTH: Final = "cpu=1 memory=1Gi"
_EQUAL: Final = f"{_BOTH} / {_BOTH}"
_LOWER: Final = f"cpu=500m memory=512Mi / {_BOTH}"

_OF_CONTAINERS: Final = {
    "nothing": ("",),
    "nothing-in-any-container": ("", "", "init:", "sidecar:"),
    "other-resources-only": ("ephemeral-storage=1Gi / ephemeral-storage=2Gi",),
    "zeros-only": ("cpu=0 memory=0 / cpu=0 memory=0",),
    "cpu-request-only": ("cpu=1m",),
    "memory-request-only": ("memory=64Mi",),
    "both-requests-only": (_BOTH,),
    "cpu-only": ("cpu=1 / cpu=1",),
    "memory-only": ("memory=1Gi / memory=1Gi",),
    "equal": (_EQUAL,),
    "equal-in-other-units": (f"cpu=1000m memory=1024Mi / {_BOTH}",),
    "equal-but-for-other-resources": (f"{_BOTH} ephemeral-storage=1Gi / {_BOTH} ephemeral-storage=2Gi",),
    "limits-become-requests": ("/ cpu=100m memory=64Mi",),
    "one-limit-becomes-a-request": (f"cpu=1 / {_BOTH}",),
    "cpu-below-its-limit": (f"cpu=999m / {_BOTH}",),
    "memory-below-its-limit": (f"memory=1G / {_BOTH}",),
    "requests-of-zero-stay": (f"cpu=0 memory=0 / {_BOTH}",),
    "cpu-limit-of-zero": ("/ cpu=0 memory=1Gi",),
    "memory-limit-of-zero": ("/ cpu=1 memory=0",),
    "every-container-equal": (_EQUAL, "/ cpu=2 memory=64Mi", f"init: / {_BOTH}", f"sidecar: {_EQUAL}"),
    "first-container-without": ("", _EQUAL),
    "last-container-without": (_EQUAL, ""),
    "cpu-and-memory-in-different-containers": ("/ cpu=1", "/ memory=1Gi"),
    "equal-sums-are-not-enough": (f"{_BOTH} / cpu=2 memory=2Gi", _BOTH),
    "init-container-without": (_EQUAL, "init:"),
    "sidecar-below-its-limit": (_EQUAL, f"sidecar: {_LOWER}"),
    "small-init-container-below-its-limit": ("/ cpu=2 memory=2Gi", f"init: {_LOWER}"),
    "last-of-many-below-its-limit": (_EQUAL, _EQUAL, _EQUAL, f"init: {_EQUAL}", f"sidecar: {_LOWER}"),
    "only-init-container-has-amounts": ("", f"init: {_EQUAL}"),
}

_OF_PODS: Final = {
    "empty": ("", _EQUAL),
    "equal": (_EQUAL, ""),
    "equal-above-unequal-containers": (_EQUAL, _LOWER),
    "unequal-above-equal-containers": (f"{_BOTH} / cpu=2 memory=2Gi", _EQUAL),
    "zeros-only": ("cpu=0 memory=0 / cpu=0 memory=0", ""),
    "cpu-only": ("cpu=1 / cpu=1", ""),
    "cpu-here-and-memory-in-containers": ("cpu=1 / cpu=1", "/ memory=1Gi"),
    "limits-become-requests": (f"/ {_BOTH}", ""),
    "requests-come-from-containers": (f"/ {_BOTH}", "cpu=500m"),
    "memory-request-comes-from-containers": (f"/ {_BOTH}", "memory=512Mi"),
    "requests-of-containers-reach-the-limits": (f"/ {_BOTH}", "cpu=500m memory=1Gi", "sidecar: cpu=500m"),
    "limits-of-containers-count-as-requests": (f"/ {_BOTH}", "/ cpu=500m"),
    "init-container-reaches-the-limits": (f"/ {_BOTH}", "cpu=100m", "sidecar: cpu=250m", "init: cpu=750m"),
    "init-containers-do-not-add-up": (f"/ {_BOTH}", "cpu=100m", "init: cpu=500m", "init: cpu=1"),
    "sidecar-reaches-the-limits": (f"/ {_BOTH}", "cpu=250m", "sidecar: cpu=750m", "init: cpu=100m"),
    "requests-only": (_BOTH, ""),
    "one-request-only": ("cpu=1", _EQUAL),
    "one-request-above-nothing": ("cpu=1", ""),
    "one-limit-only": ("/ cpu=1", "/ memory=1Gi"),
    "request-of-zero": ("cpu=0", "memory=64Mi"),
    "limit-of-zero": ("/ cpu=0", "memory=64Mi"),
    "limits-come-from-containers": (_BOTH, _LOWER),
    "limits-are-at-least-the-requests": ("cpu=2 memory=2Gi", _EQUAL),
    "limits-of-containers-are-higher": (_BOTH, _LOWER, _LOWER),
    "limits-need-every-container": (_BOTH, _EQUAL, "init:"),
    "limits-need-more-than-requests": ("cpu=2 memory=2Gi", _EQUAL, _BOTH),
    "limits-of-zero-are-enough": ("cpu=2 memory=2Gi", _EQUAL, "/ cpu=0 memory=0"),
}
"""The pod-level resources, then the containers."""


def written() -> Iterator[Named]:
    """Yield the written inputs."""
    for name, containers in _OF_CONTAINERS.items():
        yield f"containers/{name}", {"pod": pod_of(*containers)}
    for name, (pod_level, *others) in _OF_PODS.items():
        yield f"pod-level/{name}", {"pod": pod_of(*others, resources=resources(pod_level))}


def drawn(draw: Draw) -> Object:
    """Return a random input; it has few different amounts, so that many are equal."""
    ladders = {"cpu": ("500m", "1"), "memory": ("512Mi", "1Gi")}
    containers = drawn_containers(draw, ladders, draw.choice((0.1, 0.6, 0.95)))
    spec: Object = {"resources": resources(drawn_resources(draw, ladders, 0.7))} if draw.chance(0.6) else {}
    return {"pod": pod_of(*containers, **spec)}


def is_ordinary(kubernetes: Kubernetes, given: Object) -> bool:
    """Whether the Pod is admitted: only then does it get a class."""
    return bool(kubernetes(given, "admission")["admission"]["allowed"])

"""Inputs for statements about LimitRanges."""

from collections.abc import Iterator
from typing import Final

from recorder.corpus.objects import Statement, amounts, container, limit_range, on_node, pod
from recorder.differential.draw import Object

_BOUNDS: Final = limit_range(
    defaultRequest="cpu=120m memory=384Mi",
    default="cpu=300m memory=512Mi",
    min="cpu=50m memory=64Mi",
    max="cpu=1500m memory=768Mi",
    maxLimitRequestRatio="cpu=4",
)
_RATIO: Final = limit_range(maxLimitRequestRatio="cpu=4")
_PAIR: Final = pod(*(container(name, requests="cpu=1", limits="cpu=2") for name in ("app", "log")))
_ONE, _TWO = (limit_range(name=f"cpu-{cpus}", default=f"cpu={cpus}") for cpus in (1, 2))
_UP_TO_3, _FROM_2 = limit_range(name="up-to-3", max="cpu=3"), limit_range(name="from-2", min="cpu=2")
_CLAIM: Final = "PersistentVolumeClaim"


def statements() -> Iterator[Statement]:
    """Yield the statements."""
    for name, text, *objects in (*_merging(), *_bounds(), *_several()):
        yield name, text, on_node(objects[0]) | {"limitRanges": objects[1:]}, ("admission", "onNode")
    for name, text, invalid in _validation():
        yield name, text, {"limitRanges": [invalid]}, ("limitRangeValidation",)
    sizes = limit_range(_CLAIM, min="storage=1Gi", max="storage=2Gi", defaultRequest="storage=1Gi")
    for name, text, lists in (
        ("claim-above-max", "A claim may not request more than max.", {"requests": "storage=3Gi"}),
        ("claim-below-min", "A claim may not request less than min.", {"requests": "storage=1Mi"}),
        (
            "claim-limit-is-not-checked",
            "Only the request counts.",
            {"requests": "storage=2Gi", "limits": "storage=9Gi"},
        ),
        ("claim-gets-no-default", "A claim without a size gets none, so it is invalid.", {}),
    ):
        spec = {"accessModes": ["ReadWriteOnce"], "resources": amounts(**lists)}
        claim = {"apiVersion": "v1", "kind": _CLAIM, "metadata": {"name": "data", "namespace": "shop"}, "spec": spec}
        yield name, text, {"persistentVolumeClaim": claim, "limitRanges": [sizes]}, ("admission",)
    running = pod(container(requests="cpu=2", limits="cpu=2"))
    update = {"operation": "UPDATE", "pod": running, "oldPod": running, "limitRanges": [_BOUNDS]}
    yield "only-new-pods-are-checked", "A Pod above max that exists already can be updated.", update, ("admission",)


def _with(**lists: str) -> Object:
    return pod(container(**lists))


_Row = tuple[str, str, *tuple[Object, ...]]


def _merging() -> Iterator[_Row]:
    yield "nothing-declared-gets-both-defaults", "The request is defaultRequest, the limit default.", pod(), _BOUNDS
    yield (
        "limit-only-is-copied-to-the-request",
        "The copy comes before admission, so defaultRequest is not used.",
        _with(limits="cpu=600m memory=700Mi"),
        _BOUNDS,
    )
    yield "request-only-gets-the-default-limit", "The limit comes from default.", _with(requests="cpu=200m"), _BOUNDS
    yield (
        "request-above-the-default-limit-is-invalid",
        "Validation rejects a request above the limit that the LimitRange adds.",
        _with(requests="cpu=350m"),
        _BOUNDS,
    )
    yield (
        "declared-values-are-never-overwritten",
        "With both values declared, only the bounds apply.",
        _with(requests="cpu=100m memory=100Mi", limits="cpu=400m memory=200Mi"),
        _BOUNDS,
    )
    yield (
        "defaults-are-merged-per-resource",
        "A container that declares cpu still gets the defaults for memory.",
        _with(requests="cpu=100m", limits="cpu=400m"),
        _BOUNDS,
    )
    yield (
        "every-container-and-init-container-gets-defaults",
        "A Container item applies to each of them.",
        pod(container(), container("log"), initContainers=[container("setup")]),
        _BOUNDS,
    )
    yield (
        "defaults-cover-ephemeral-storage",
        "The fields take any resource name.",
        pod(),
        limit_range(default="ephemeral-storage=2Gi", defaultRequest="ephemeral-storage=1Gi"),
    )
    yield (
        "max-alone-becomes-limit-and-request",
        "Each container without memory reserves the whole max.",
        pod(container(), container("log")),
        limit_range(max="memory=768Mi"),
    )
    yield "max-becomes-default", "A missing default is max.", pod(), limit_range(max="cpu=3", defaultRequest="cpu=1")
    yield (
        "default-becomes-default-request",
        "A missing defaultRequest is default, even if there is a min.",
        pod(),
        limit_range(max="cpu=3", default="cpu=2", min="cpu=1"),
    )
    yield "min-becomes-default-request", "Without a default, it is min.", pod(), limit_range(min="cpu=1")


def _bounds() -> Iterator[_Row]:
    yield "request-below-min", "min bounds the request.", _with(requests="cpu=40m", limits="cpu=100m"), _BOUNDS
    yield "limit-below-min", "A limit below min fails as the request that it becomes.", _with(limits="cpu=40m"), _BOUNDS
    yield "limit-above-max", "max bounds the limit.", _with(limits="memory=1Gi"), _BOUNDS
    yield (
        "request-above-max",
        "The limit is above max too, and only that is reported.",
        _with(requests="memory=1Gi", limits="memory=2Gi"),
        _BOUNDS,
    )
    yield "ratio-above-the-maximum", "The ratio is 9.", _with(requests="cpu=100m", limits="cpu=900m"), _BOUNDS
    yield "bounds-apply-after-defaults", "The added limit makes the ratio 5.", _with(requests="cpu=60m"), _BOUNDS
    yield (
        "init-containers-are-bounded",
        "The bounds apply to init containers.",
        pod(initContainers=[container("setup", limits="cpu=2")]),
        _BOUNDS,
    )
    yield "ratio-needs-a-request", "Without a request, the ratio fails.", pod(), _RATIO
    yield "ratio-needs-a-limit", "Without a limit, the ratio fails.", _with(requests="cpu=1"), _RATIO
    yield "ratio-rejects-zero", "A request of 0 fails the ratio.", _with(requests="cpu=0", limits="cpu=1"), _RATIO
    reason = "Only a Pod item shows it: a Container item fills the gap first."
    yield "min-needs-a-request", f"Without a request, min fails. {reason}", pod(), limit_range("Pod", min="cpu=1")
    yield "max-needs-a-limit", f"Without a limit, max fails. {reason}", pod(), limit_range("Pod", max="cpu=1")
    yield "pod-item-max-bounds-the-total", "Two limits of 2 exceed 3.", _PAIR, limit_range("Pod", max="cpu=3")
    yield "pod-item-min-bounds-the-total", "Two requests of 1 reach 2.", _PAIR, limit_range("Pod", min="cpu=2")
    yield (
        "pod-item-ratio-uses-the-totals",
        "The totals are 4 and 2.",
        _PAIR,
        limit_range("Pod", maxLimitRequestRatio="cpu=1"),
    )


def _several() -> Iterator[_Row]:
    yield "several-bounds-intersect", "2 is within both LimitRanges.", _with(limits="cpu=2"), _UP_TO_3, _FROM_2
    yield "several-bounds-must-all-pass", "1 passes only the first.", _with(limits="cpu=1"), _UP_TO_3, _FROM_2
    yield "first-default-wins", "The first LimitRange fills the gap.", pod(), _ONE, _TWO
    yield "first-default-depends-on-the-order", "The same LimitRanges in the other order.", pod(), _TWO, _ONE


def _validation() -> Iterator[tuple[str, str, Object]]:
    yield "consistent-item-is-valid", "min <= defaultRequest <= default <= max.", _BOUNDS
    invalid = "The LimitRange is invalid."
    yield "min-above-default-request", invalid, limit_range(min="cpu=2", defaultRequest="cpu=1")
    yield "default-request-above-default", invalid, limit_range(defaultRequest="cpu=2", default="cpu=1")
    yield "default-above-max", invalid, limit_range(default="cpu=2", max="cpu=1")
    yield "ratio-below-one", invalid, limit_range(maxLimitRequestRatio="cpu=500m")
    yield "ratio-above-max-over-min", invalid, limit_range(min="cpu=1", max="cpu=2", maxLimitRequestRatio="cpu=3")
    yield "pod-item-takes-no-default", invalid, limit_range("Pod", default="cpu=1")
    yield "pod-item-takes-no-default-request", invalid, limit_range("Pod", defaultRequest="cpu=1")
    yield "claim-item-needs-min-or-max", invalid, limit_range(_CLAIM)
    yield "type-appears-once", invalid, _ONE | {"spec": {"limits": _ONE["spec"]["limits"] * 2}}

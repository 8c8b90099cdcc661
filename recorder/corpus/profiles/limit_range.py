"""Inputs for the profile ``limit-range``."""

from collections.abc import Iterator
from typing import Final

from recorder.chain import Kubernetes
from recorder.corpus.objects import amounts
from recorder.corpus.profiles.pods import LADDERS, Ladders, Named, drawn_containers, pod_of, resources
from recorder.differential.draw import Draw, Object

CLAIM: Final = "PersistentVolumeClaim"
_DEFAULTS: Final = {"default": "cpu=500m memory=512Mi", "defaultRequest": "cpu=100m memory=128Mi"}


def written() -> Iterator[Named]:
    """Yield the written inputs."""
    for group in (_defaults, _bounds, _ratios, _totals, _sums, _mixed, _several, _quantities, _claims, _surprises):
        yield from ((f"{group.__name__[1:]}/{name}", given) for name, given in group())


def drawn(draw: Draw) -> Object:
    """Return a random input."""
    ranges = [[drawn_item(draw, kind) for kind in draw.sample(("Container", "Pod"), draw.randint(1, 2))]]
    if draw.chance(0.25):
        ranges.append([drawn_item(draw, "Container")])
    return under(pod_of(*drawn_containers(draw, LADDERS, 0.6)), *ranges)


def is_ordinary(kubernetes: Kubernetes, given: Object) -> bool:
    """Whether the LimitRanges are valid, and validation finds nothing but requests above their limits."""
    answer = kubernetes(given, "limitRangeValidation", "admission")
    details = [error["detail"] for error in answer["admission"]["errors"] if isinstance(error, dict)]
    is_valid = not any(answer["limitRangeValidation"])
    return is_valid and all(detail.startswith("must be less than or equal to ") for detail in details)


def item_of(kind: str = "Container", ratio: str = "", **lists: str) -> Object:
    """Return an item of a LimitRange; ``ratio`` stands for ``maxLimitRequestRatio``."""
    found = amounts(**lists, maxLimitRequestRatio=ratio)
    return {"type": kind, **{name: values for name, values in found.items() if values}}


def drawn_item(draw: Draw, kind: str, ladders: Ladders = LADDERS) -> Object:
    """Return a random item of a LimitRange, for containers or Pods."""
    names = ("min", "max") if kind == "Pod" else ("min", "defaultRequest", "default", "max")
    lists = dict.fromkeys((*names, "ratio"), "")
    for resource, ladder in ladders.items():
        rungs = sorted(draw.choices(range(len(ladder)), k=6))
        rung_of = {"min": rungs[0], "defaultRequest": rungs[2], "default": rungs[4], "max": rungs[5]}
        for name in names:
            if draw.chance(0.35):
                lists[name] += f" {resource}={ladder[rung_of[name]]}"
        if draw.chance(0.25):
            lists["ratio"] += f" {resource}={draw.choice(('1', '1.5', '2', '4', '10'))}"
    return item_of(kind, **lists)


def under(subject: Object, *ranges: Object | list[Object]) -> Object:
    """Return the input for a Pod or claim under LimitRanges, each of which is one item or a list of them."""
    limit_ranges = [
        {
            "apiVersion": "v1",
            "kind": "LimitRange",
            "metadata": {"name": f"limits-{number}", "namespace": "shop"},
            "spec": {"limits": items if isinstance(items, list) else [items]},
        }
        for number, items in enumerate(ranges, 1)
    ]
    return {"pod" if subject["kind"] == "Pod" else "persistentVolumeClaim": subject, "limitRanges": limit_ranges}


def claim(size: str) -> Object:
    """Return a volume claim."""
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}}
    return {"apiVersion": "v1", "kind": CLAIM, "metadata": {"name": "data", "namespace": "shop"}, "spec": spec}


def _defaults() -> Iterator[Named]:
    both = item_of(**_DEFAULTS)
    yield "no-limit-range", under(pod_of("cpu=100m / memory=1Gi", "", "init: / cpu=1"))
    yield "every-kind-of-container", under(pod_of("", "cpu=200m", "init:", "sidecar: / memory=1Gi"), both)
    yield "written-values-stay", under(pod_of("cpu=1 memory=1Gi / cpu=2 memory=2Gi"), both)
    yield "own-limit-comes-before-default-request", under(pod_of("/ cpu=2"), both)
    yield "zero-is-a-value", under(pod_of("cpu=0 memory=0 / memory=0"), both)
    yield "request-at-the-default-limit", under(pod_of("cpu=500m"), both)
    yield "request-above-the-default-limit", under(pod_of("", "cpu=501m memory=1Gi", "init: cpu=1"), both)
    yield "max-becomes-both-defaults", under(pod_of(), item_of(max="cpu=2", min="cpu=100m"))
    yield "default-becomes-default-request", under(pod_of(), item_of(default="cpu=1", max="cpu=2", min="cpu=100m"))
    yield "min-becomes-default-request", under(pod_of(), item_of(min="memory=64Mi"))
    yield "default-request-alone", under(pod_of(), item_of(defaultRequest="cpu=200m", min="cpu=100m"))
    yield "default-request-below-max", under(pod_of(), item_of(defaultRequest="cpu=200m", max="cpu=2"))
    storage = item_of(default="ephemeral-storage=2Gi memory=1Gi", defaultRequest="ephemeral-storage=1Gi cpu=100m")
    yield "ephemeral-storage", under(pod_of(), storage)
    yield "pod-items-set-none", under(pod_of(), item_of("Pod", min="cpu=100m", max="memory=1Gi"))


def _bounds() -> Iterator[Named]:
    bounds = {"min": "cpu=100m memory=64Mi", "max": "cpu=2 memory=1Gi"}
    each, whole = item_of(**bounds), item_of("Pod", **bounds)
    for scope, item in (("container", each), ("pod", whole)):
        yield f"{scope}-at-both", under(pod_of("cpu=100m memory=64Mi / cpu=2 memory=1Gi"), item)
        yield f"{scope}-below-min", under(pod_of("cpu=99m memory=63Mi / cpu=1 memory=63Mi"), item)
        yield f"{scope}-above-max", under(pod_of("cpu=1 memory=1025Mi / cpu=2001m memory=1025Mi"), item)
    yield "limit-at-min-and-request-at-max", under(pod_of("/ cpu=100m memory=1Gi"), each)
    yield "one-byte-above-max", under(pod_of("/ memory=1073741825"), each)
    yield "one-byte-below-min", under(pod_of("memory=67108863"), each)
    yield "request-of-zero", under(pod_of("cpu=0"), each)
    yield "limit-of-zero", under(pod_of("/ cpu=0"), item_of(max="cpu=1"))
    yield "init-containers-and-sidecars", under(pod_of("", "init: / cpu=3", "sidecar: cpu=10m"), each)
    yield "equal-errors-of-two-containers", under(pod_of("/ cpu=3", "/ cpu=3"), each)
    yield "container-items-ignore-the-sum", under(pod_of("/ cpu=2", "/ cpu=2"), each)
    yield "pod-without-amounts", under(pod_of(), whole)
    yield "pod-without-limits", under(pod_of("cpu=1 memory=128Mi"), whole)
    yield "pod-limit-below-min", under(pod_of("/ cpu=99m memory=64Mi", "cpu=1"), whole)
    yield "pod-request-above-max", under(pod_of("/ cpu=1 memory=64Mi", "cpu=1001m"), whole)
    yield "ephemeral-storage", under(pod_of("/ ephemeral-storage=3Gi"), item_of(max="ephemeral-storage=2Gi"))
    yield "validation-comes-first", under(pod_of("cpu=4 / cpu=3"), each)


def _ratios() -> Iterator[Named]:
    each, whole = item_of(ratio="cpu=4"), item_of("Pod", ratio="cpu=4")
    yield "at-the-bound", under(pod_of("cpu=250m / cpu=1"), each)
    yield "just-above", under(pod_of("cpu=250m / cpu=1001m"), each)
    yield "above-by-less-than-a-thousandth", under(pod_of("memory=4Gi / memory=8193Mi"), item_of(ratio="memory=2"))
    yield "one-byte-above", under(pod_of("memory=1Gi / memory=2147483649"), item_of(ratio="memory=2"))
    yield "one-thousandth-is-not-zero", under(pod_of("/ cpu=1m"), each)
    yield "no-request", under(pod_of(), each)
    yield "request-of-zero", under(pod_of("cpu=0 / cpu=1"), each)
    yield "no-limit", under(pod_of("cpu=100m"), each)
    yield "limit-of-zero", under(pod_of("cpu=100m", "/ cpu=0"), whole)
    yield "fraction-at-the-bound", under(pod_of("memory=1Gi / memory=1536Mi"), item_of(ratio="memory=1.5"))
    yield "fraction-above", under(pod_of("cpu=300m / cpu=500m"), item_of(ratio="cpu=1.5"))
    yield "float-rounding-rejects-the-bound", under(pod_of("cpu=100m / cpu=403m"), item_of(ratio="cpu=4.03"))
    yield "of-a-default-limit", under(pod_of("cpu=100m"), item_of(ratio="cpu=4", default="cpu=500m"))
    yield "of-init-containers", under(pod_of("/ cpu=1", "init: cpu=100m / cpu=1", "sidecar: cpu=200m / cpu=1"), each)
    yield "of-the-sum-within", under(pod_of("cpu=100m / cpu=1", "/ cpu=1"), whole)
    yield "of-the-sum-above", under(pod_of("cpu=100m / cpu=1", "cpu=200m / cpu=400m"), whole)
    all_three = item_of(min="cpu=100m", max="cpu=1", ratio="cpu=4")
    yield "with-both-bounds", under(pod_of("cpu=50m / cpu=2"), all_three)


def _totals() -> Iterator[Named]:
    small, medium, large = (f"cpu={n}00m memory={n}00Mi / cpu={n} memory={n}Gi" for n in (1, 2, 7))
    # Every Pod misses both bounds, so the messages show its totals.
    tight = item_of("Pod", min="cpu=990m memory=990Mi", max="cpu=990m memory=990Mi")
    for name, containers in (
        ("containers-add-up", (small, medium)),
        ("largest-init-container", (small, f"init: {large}", f"init: {medium}")),
        ("small-init-container", (medium, f"init: {small}")),
        ("each-resource-by-itself", (medium, "init: cpu=700m memory=100Mi / cpu=3 memory=5Gi")),
        ("sidecars-add-up", (small, f"sidecar: {large}", f"sidecar: {small}")),
        ("sidecar-before-init-container", (small, f"sidecar: {medium}", f"init: {large}")),
        ("sidecar-after-init-container", (small, f"init: {large}", f"sidecar: {medium}")),
        ("only-init-container-has-amounts", ("", f"init: {medium}")),
    ):
        yield name, under(pod_of(*containers), tight)
    yield "defaults-count", under(pod_of("", ""), [tight, item_of(**_DEFAULTS)])
    yield "overhead-does-not-count", under(pod_of(small, overhead={"cpu": "250m", "memory": "120Mi"}), tight)
    pod_level = resources("cpu=500m memory=600Mi / cpu=3 memory=4Gi")
    yield "pod-level-resources-replace-them", under(pod_of(small, resources=pod_level), tight)


def _sums() -> Iterator[Named]:
    """Totals exactly at a bound. In floating point, 0.1 + 0.2 is above 0.3, and 0.3 + 0.6 is below 0.9."""
    at_most = item_of("Pod", max="cpu=300m")
    yield "limits-exactly-at-max", under(pod_of("cpu=50m / cpu=100m", "cpu=50m / cpu=200m"), at_most)
    yield "requests-exactly-at-max", under(pod_of("cpu=100m / cpu=250m", "cpu=200m"), at_most)

    at_least = item_of("Pod", min="cpu=900m")
    yield "requests-exactly-at-min", under(pod_of("cpu=300m", "cpu=600m"), at_least)
    yield "limits-exactly-at-min", under(pod_of("/ cpu=300m", "/ cpu=600m", "cpu=1"), at_least)


def _mixed() -> Iterator[Named]:
    """Pods with some amounts in ``spec.resources``, and others only in their containers.

    The profile does not specify pod-level defaults, so none may apply: each Pod has both pod-level requests, and a
    container without limits.
    """
    pod_level = resources("cpu=1 memory=1Gi / cpu=2")

    # The totals are a request of 3Gi and a limit of 2Gi, so each can miss a bound that the other meets.
    storage = pod_of("/ ephemeral-storage=2Gi", "ephemeral-storage=1Gi", resources=pod_level)
    for name, bounds in (
        ("at-min", {"min": "ephemeral-storage=2Gi"}),
        ("limit-below-min", {"min": "ephemeral-storage=3Gi"}),
        ("request-below-min", {"min": "ephemeral-storage=4Gi"}),
        ("at-max", {"max": "ephemeral-storage=3Gi"}),
        ("request-above-max", {"max": "ephemeral-storage=2Gi"}),
        ("limit-above-max", {"max": "ephemeral-storage=1Gi"}),
    ):
        yield f"storage-beside-pod-level-{name}", under(storage, item_of("Pod", **bounds))

    # For one resource, the request of 1Gi is the Pod's, and the limit of 512Mi that of its containers.
    memory = pod_of("memory=128Mi / memory=512Mi", "", resources=pod_level)
    for name, bounds in (
        ("at-min", {"min": "memory=512Mi"}),
        ("limit-below-min", {"min": "memory=1Gi"}),
        ("request-below-min", {"min": "memory=2Gi"}),
        ("at-max", {"max": "memory=1Gi"}),
        ("request-above-max", {"max": "memory=512Mi"}),
        ("limit-above-max", {"max": "memory=256Mi"}),
        ("within-ratio", {"ratio": "memory=2"}),
    ):
        yield f"memory-without-pod-level-limit-{name}", under(memory, item_of("Pod", **bounds))


def _several() -> Iterator[Named]:
    low, high = item_of(default="cpu=200m"), item_of(**_DEFAULTS)
    yield "first-default-wins", under(pod_of(), high, low)
    yield "last-to-set-a-value-writes-the-annotation", under(pod_of(), low, high)
    yield "default-limit-is-not-the-request", under(pod_of(), item_of(defaultRequest="cpu=50m"), low)
    yield "defaults-of-two-conflict", under(pod_of(), item_of(defaultRequest="cpu=1"), low)
    yield "later-default-meets-earlier-bound", under(pod_of(), item_of(ratio="cpu=5"), high)
    yield "every-bound-applies", under(pod_of("/ cpu=2"), item_of(max="cpu=4"), item_of(max="cpu=1"))
    yield "third-bound-applies", under(pod_of("/ cpu=2"), *(item_of(max=f"cpu={cores}") for cores in (4, 3, 1)))
    yield "first-rejection-ends-the-check", under(pod_of("/ cpu=3"), item_of(max="cpu=2"), item_of(max="cpu=1"))
    yield "all-items-of-one-report", under(pod_of("/ cpu=3"), [item_of(max="cpu=1"), item_of("Pod", max="cpu=2")])


def _quantities() -> Iterator[Named]:
    spelled = pod_of("cpu=0.5 memory=0.5Gi / cpu=2000m memory=2048Mi", "cpu=1.5 memory=1000M / cpu=10 memory=1500M")
    yield "canonical-form", under(spelled)
    yield "bytes", under(pod_of("memory=1048576 / memory=2000000", "memory=1024Ki / memory=1.5Gi"))
    yield "kilo-and-tera", under(pod_of("memory=64000k / memory=1T"), item_of(max="memory=999G"))
    yield "in-messages", under(pod_of("/ cpu=2.5 memory=2048Mi"), item_of(max="cpu=2000m memory=1.5Gi"))
    yield "mega-is-less-than-mebi", under(pod_of("memory=128M"), item_of(min="memory=128Mi"))
    yield "equal-in-other-units", under(pod_of("cpu=1000m memory=1024Mi / cpu=1 memory=1Gi"), item_of(max="memory=1Gi"))
    whole = item_of("Pod", max="memory=500Mi")
    yield "sum-in-a-larger-unit", under(pod_of("/ memory=512Mi", "/ memory=512Mi"), whole)
    yield "sum-of-decimal-and-binary", under(pod_of("/ memory=500M", "/ memory=125Mi"), whole)
    yield "sum-without-a-suffix", under(pod_of("/ memory=1Gi", "/ memory=1M"), whole)
    yield "sum-of-binary-and-decimal", under(pod_of("/ memory=125Mi", "/ memory=512M"), whole)


def _claims() -> Iterator[Named]:
    bounds = item_of(CLAIM, min="storage=1Gi", max="storage=1Ti")
    for name, size in (("at-min", "1Gi"), ("below-min", "1G"), ("at-max", "1024Gi"), ("above-max", "1025Gi")):
        yield name, under(claim(size), bounds)
    yield "min-alone", under(claim("500Mi"), item_of(CLAIM, min="storage=1Gi"))
    others = [item_of(max="cpu=1"), item_of("Pod", min="cpu=1")]
    yield "other-items-do-not-apply", under(claim("5Gi"), [*others, item_of(CLAIM, min="storage=1Gi")])
    yield "their-items-do-not-apply-to-pods", under(pod_of(), bounds)
    smaller = (item_of(CLAIM, max=f"storage={size}") for size in ("10Gi", "2Gi", "1Gi"))
    yield "first-rejection-ends-the-check", under(claim("5Gi"), *smaller)


def _surprises() -> Iterator[Named]:
    """Yield cases that refute common beliefs. They follow the same specification as all other cases."""
    defaults = item_of(**_DEFAULTS)
    yield "limit-below-the-default-request", under(pod_of("/ cpu=50m memory=64Mi"), defaults)
    yield "defaults-raise-no-value", under(pod_of("cpu=10m memory=16Mi / cpu=20m memory=32Mi"), defaults)
    yield "lone-max-is-also-the-request", under(pod_of("", "init:"), item_of(max="memory=768Mi"))
    sizes = item_of(CLAIM, min="storage=1Gi", default="storage=5Gi", defaultRequest="storage=2Gi")
    yield "claim-gets-no-default-size", under(claim("500Mi"), sizes)
    yield "ratio-needs-its-own-request", under(pod_of("cpu=1 / cpu=1"), item_of(ratio="memory=2"))
    yield "pod-max-gives-no-limit", under(pod_of("/ memory=256Mi", ""), item_of("Pod", max="memory=1Gi"))

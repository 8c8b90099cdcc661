"""Inputs about arithmetic for the profiles ``limit-range``, ``qos`` and ``requests``."""

from collections.abc import Iterator
from typing import Final

from recorder.corpus.profiles.arithmetic import DECIMALS, LARGEST, UNITS, in_every_unit
from recorder.corpus.profiles.limit_range import CLAIM, claim, item_of, under
from recorder.corpus.profiles.pods import Named, pod_of, resources
from recorder.corpus.profiles.requests import of_cluster, sandboxed

_CLASSES: Final = {
    "equal-in-every-unit": (
        "/ cpu=1 memory=1Gi",
        *(f"init: memory={number} / cpu=1 memory={unit}" for unit, number in UNITS.items()),
    ),
    "one-byte-below-a-whole-mi": ("memory=1073741823 / cpu=1 memory=1Gi",),
    "limit-within-the-same-mi": ("memory=1Gi / cpu=1 memory=1074M",),
    "limit-one-byte-above": ("memory=1Gi / cpu=1 memory=1073741825",),
    "limit-one-thousandth-above": ("cpu=1 / cpu=1001m memory=1Gi",),
    "one-byte-below-the-largest": (f"memory={LARGEST - 1} / cpu=1 memory=2Ti",),
    "equal-in-their-last-32-bits": ("memory=1Gi / cpu=1 memory=5Gi",),
    "equal-beyond-32-bits": ("/ cpu=1 memory=2Gi", "/ cpu=1 memory=4Gi", f"memory={LARGEST} / cpu=1 memory=2Ti"),
    "request-that-is-zero-in-32-bits": ("memory=4Gi",),
    "request-of-one-byte": ("memory=1",),
    "smallest-limits": ("/ cpu=1m memory=1",),
    "equal-as-decimals-and-thousandths": ("cpu=700m / cpu=0.7 memory=1Gi", "cpu=8030m / cpu=8.03 memory=1Gi"),
}

_POD_LEVEL_CLASSES: Final = {
    "sum-of-every-unit": (f"/ cpu=1 memory={sum(UNITS.values())}", *in_every_unit("memory={}")),
    "sum-that-a-float-puts-above": ("/ cpu=300m memory=1Gi", "cpu=100m", "cpu=200m"),
    "sum-that-a-float-puts-below": ("/ cpu=900m memory=1Gi", "cpu=300m", "cpu=600m"),
    "sum-beyond-32-bits": ("/ cpu=1 memory=6Gi", "memory=3Gi", "memory=3Gi"),
    "sum-one-byte-below": ("/ cpu=1 memory=2Ti", "memory=1Ti", f"memory={LARGEST // 2 - 1}"),
}
"""The pod-level resources, then the containers."""

_TOTALS: Final = {
    "sum-of-every-unit": in_every_unit("memory={}"),
    "amounts-that-a-float-misses": ("cpu=2010m memory=2010M", "cpu=1001m ephemeral-storage=4030M"),
    "more-amounts-that-a-float-misses": ("cpu=2007m memory=4030M", "cpu=4030m ephemeral-storage=2010M"),
    "sum-that-a-float-puts-below": ("cpu=300m", "cpu=600m"),
    "sum-beyond-32-bits": ("cpu=2M memory=2047Mi", "cpu=2M memory=2047Mi", "cpu=2M memory=2047Mi"),
    "sum-one-byte-below-the-largest": ("memory=1Ti", f"memory={LARGEST // 2 - 1}"),
    "init-container-larger-by-the-least": (f"cpu=1k memory={LARGEST - 1}", "init: cpu=1000001m memory=2Ti"),
    "init-container-smaller-by-the-least": ("cpu=1000001m memory=2Ti", f"init: cpu=1k memory={LARGEST - 1}"),
    "init-container-beyond-32-bits": (
        "memory=1536Mi ephemeral-storage=5Gi",
        "init: memory=5Gi ephemeral-storage=1536Mi",
    ),
}


def limit_range() -> Iterator[Named]:
    """Yield the inputs for the profile ``limit-range``."""
    for group in (_decimals, _zeros, _large_bounds, _sums, _ratios):
        yield from group()


def qos() -> Iterator[Named]:
    """Yield the inputs for the profile ``qos``."""
    for side, (decimal, thousandths) in DECIMALS.items():
        equal = f"cpu={thousandths}m memory={thousandths}M / cpu={decimal} memory={decimal}G"
        yield f"float-{side}-equal", {"pod": pod_of(equal)}
    for name, containers in _CLASSES.items():
        yield name, {"pod": pod_of(*containers)}
    for name, (pod_level, *others) in _POD_LEVEL_CLASSES.items():
        yield f"pod-level-{name}", {"pod": pod_of(*others, resources=resources(pod_level))}


def requests() -> Iterator[Named]:
    """Yield the inputs for the profile ``requests``. A cluster stores no decimals, so they have none."""
    for name, containers in _TOTALS.items():
        yield name, of_cluster(pod_of(*containers))
    yield "least-overhead", of_cluster(pod_of("cpu=1k memory=1Ti", **sandboxed("cpu=1m memory=1")))
    pod_level = resources(f"cpu=2010m memory={LARGEST - 1}")
    yield "pod-level-one-byte-below-the-largest", of_cluster(pod_of(resources=pod_level))


def _decimals() -> Iterator[Named]:
    """Yield each decimal in each place that has a quantity, beside the same amount as a whole number."""
    for side, (decimal, thousandths) in DECIMALS.items():
        written, whole = f"cpu={decimal} memory={decimal}G", f"cpu={thousandths}m memory={thousandths}M"
        at_both = pod_of(f"{whole} / {written}", f"{written} / {whole}")
        yield f"float-{side}-in-containers", under(at_both, item_of(min=whole, max=whole))

        bounds = [item_of(min=written, max=written), item_of("Pod", min=written, max=written)]
        yield f"float-{side}-in-bounds", under(pod_of(f"/ {whole}"), bounds)
        yield f"float-{side}-in-defaults", under(pod_of(), item_of(default=written, defaultRequest=written))

        pod_level = pod_of(resources=resources(f"{written} / {written}"))
        yield f"float-{side}-at-pod-level", under(pod_level, item_of("Pod", min=whole, max=whole))

        sizes = item_of(CLAIM, min=f"storage={thousandths}M", max=f"storage={thousandths}M")
        yield f"float-{side}-in-a-claim", under(claim(f"{decimal}G"), sizes)
        above_ratio = pod_of(f"cpu=1 / cpu={thousandths + 1}m")
        yield f"float-{side}-in-a-ratio", under(above_ratio, item_of(ratio=f"cpu={decimal}"))

    spelled = pod_of("cpu=8.03 / cpu=8.05", "cpu=1001m / cpu=2007m", "cpu=700m memory=2.01M / cpu=0.7 memory=4.03M")
    yield "more-amounts-that-a-float-misses", under(spelled)


def _zeros() -> Iterator[Named]:
    """Yield bounds and defaults of 0, which a program can mistake for missing ones."""
    yield "default-of-zero", under(pod_of(), item_of(default="cpu=0 memory=0"))
    yield "default-of-zero-below-a-request", under(pod_of("cpu=100m"), item_of(default="cpu=0"))
    yield "default-of-zero-beside-max", under(pod_of(), item_of(default="cpu=0", max="cpu=1"))
    yield "default-of-zero-comes-first", under(pod_of(), item_of(default="cpu=0"), item_of(default="cpu=1"))
    yield "default-request-of-zero", under(pod_of(), item_of(defaultRequest="cpu=0", default="cpu=1"))
    yield "min-of-zero-becomes-a-default", under(pod_of(), item_of(min="cpu=0"))
    yield "max-of-zero-becomes-a-default", under(pod_of("", "/ cpu=1m"), item_of(max="cpu=0"))
    yield "pod-bounds-of-zero", under(pod_of("/ memory=1"), item_of("Pod", min="cpu=0", max="memory=0"))


def _large_bounds() -> Iterator[Named]:
    """Yield each comparison with amounts that are one byte apart, and with some whose order changes in 32 bits."""
    for name, smaller, larger in (
        ("one-byte-apart", str(LARGEST - 1), "2Ti"),
        ("within-one-mi", "1Gi", "1073741825"),
        ("beyond-32-bits", "1536Mi", "5Gi"),
    ):
        low, high = f"memory={smaller}", f"memory={larger}"
        yield f"{name}-request-above-limit", under(pod_of(f"{high} / {low}"))

        below = pod_of(f"{low} / {high}", f"/ {high}")
        yield f"{name}-request-below-min", under(below, item_of(min=high))
        yield f"{name}-limit-above-max", under(pod_of(f"{low} / {high}", f"/ {low}"), item_of(max=low))

        # A Pod's total request is above its total limit if only the larger container has no limit.
        unlimited = pod_of(f"memory=0 / {low}", high)
        yield f"{name}-total-limit-below-min", under(unlimited, item_of("Pod", min=high))
        yield f"{name}-total-request-above-max", under(unlimited, item_of("Pod", max=low))
        yield f"{name}-claim-below-min", under(claim(smaller), item_of(CLAIM, min=f"storage={larger}"))
        yield f"{name}-claim-above-max", under(claim(larger), item_of(CLAIM, max=f"storage={smaller}"))

        # Every Pod misses this bound, so the message shows which container decides the total.
        tight = item_of("Pod", max="memory=1")
        yield f"{name}-init-container-decides", under(pod_of(f"/ {low}", f"init: / {high}"), tight)


def _sums() -> Iterator[Named]:
    """Yield Pods that miss a bound, so that the messages show their totals."""
    three = pod_of(*["/ cpu=2M memory=2047Mi"] * 3)
    yield "sum-beyond-32-bits", under(three, item_of("Pod", max="cpu=5M memory=5Gi"))
    tight = item_of("Pod", max="memory=1")
    yield "sum-of-every-unit", under(pod_of(*in_every_unit("/ memory={}")), tight)
    late = pod_of("", *["sidecar: / memory=1Gi"] * 5, "init: / memory=1Gi")
    yield "sum-before-a-late-init-container", under(late, tight)
    yield "sum-that-begins-with-zero", under(pod_of("/ memory=0", "/ memory=1Gi"), tight)


def _ratios() -> Iterator[Named]:
    """Yield ratios whose check multiplies the thousandths of a request by those of the bound."""
    large = pod_of("/ memory=1Ti ephemeral-storage=1Ti")
    yield "ratio-product-beyond-64-bits", under(large, item_of(ratio="memory=17 ephemeral-storage=10"))

    # The limit times 1000 is 1 above the request times 2001.
    barely = pod_of("cpu=1000000000000999m / cpu=2001000000001999m")
    yield "ratio-product-beyond-53-bits", under(barely, item_of(ratio="cpu=2001m"))
    yield "ratio-with-many-digits", under(pod_of("cpu=3m memory=1 / cpu=1 memory=2Ti"), item_of(ratio="cpu=2 memory=2"))
    at_the_bound = pod_of("cpu=100m memory=3Gi / cpu=201m memory=6Gi")
    yield "ratio-at-the-bound", under(at_the_bound, item_of(ratio="cpu=2.01 memory=2"))
    yield "ratio-of-one-above-by-a-byte", under(pod_of(f"memory={LARGEST - 1} / memory=2Ti"), item_of(ratio="memory=1"))

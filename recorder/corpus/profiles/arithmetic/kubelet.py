"""Inputs about arithmetic for the profiles ``local-storage`` and ``eviction``."""

from collections.abc import Iterator
from typing import Any, Final

from recorder.corpus.objects import GI, MI, usage
from recorder.corpus.profiles.arithmetic import DECIMALS, LARGEST, UNITS, in_every_unit
from recorder.corpus.profiles.pods import Named, pod_of
from recorder.differential.draw import Object

_STORAGE: Final = "ephemeral-storage"
_USAGES: Final = {
    "float-below-at-the-limit": ("2.01G", 2_010_000_000),
    "float-above-one-byte-above": ("4.03G", 4_030_000_001),
    "at-a-large-limit": (str(LARGEST // 2 - 1), LARGEST // 2 - 1),
    "one-byte-above-a-large-limit": (str(LARGEST // 2 - 2), LARGEST // 2 - 1),
    "usage-beyond-32-bits": ("1536Mi", 5 * GI),
    "limit-beyond-32-bits": ("5Gi", 1536 * MI),
}
"""Limits, each with a usage in bytes."""

_RESOURCES: Final = {"memory.available": "memory", "nodefs.available": _STORAGE, "nodefs.inodesFree": _STORAGE}
_PRIORITIES: Final = (1_000_000_000, 999_999_999, 65_536, 10, 9, -1, -1_999_999_999, -2_000_000_000)

_Measured = tuple[Object, Object]
"""A Pod and its statistics."""


def local_storage() -> Iterator[Named]:
    """Yield the inputs for the profile ``local-storage``."""
    for name, (limit, used) in _USAGES.items():
        sized = pod_of(volumes=[{"name": "scratch", "emptyDir": {"sizeLimit": limit}}])
        yield f"volume-{name}", _alone(sized, volumes={"scratch": used})

        limited = pod_of(f"/ {_STORAGE}={limit}", volumes=[{"name": "scratch", "emptyDir": {}}])
        yield f"pod-{name}", _alone(limited, volumes={"scratch": used})

        # The second limit keeps the Pod within its total.
        two = pod_of(f"/ {_STORAGE}={limit}", f"/ {_STORAGE}=1Ti")
        yield f"container-{name}", _alone(two, layers={"app": used - used // 2}, logs={"app": used // 2})

    three = pod_of(*[f"/ {_STORAGE}=2047Mi"] * 3, overhead={_STORAGE: "1"})
    yield "pod-above-a-sum-beyond-32-bits", _alone(three, layers={"app": 3 * 2047 * MI + 2})
    yield "pod-at-a-sum-beyond-32-bits", _alone(three, layers={"app": 3 * 2047 * MI + 1})
    every_unit = pod_of(*in_every_unit(f"/ {_STORAGE}={{}}"))
    yield "pod-above-a-sum-of-every-unit", _alone(every_unit, layers={"app": LARGEST})
    late = pod_of("", *[f"sidecar: / {_STORAGE}=1Gi"] * 5, f"init: / {_STORAGE}=1Gi")
    yield "pod-above-a-sum-before-a-late-init-container", _alone(late, layers={"app": 7 * GI})
    after_zero = pod_of(f"/ {_STORAGE}=0", f"/ {_STORAGE}=1Gi")
    yield "pod-above-a-sum-that-begins-with-zero", _alone(after_zero, layers={"log": 2 * GI})

    two = pod_of(f"/ {_STORAGE}=1Gi", f"/ {_STORAGE}=1Gi")
    for measured, missing in (("logs", "rootfs"), ("layers", "logs")):
        given = _alone(two, **{measured: {"app": GI}})
        del given["summary"]["pods"][0]["containers"][0][missing]
        yield f"container-at-its-limit-without-{missing}", given


def eviction() -> Iterator[Named]:
    """Yield the inputs for the profile ``eviction``.

    Each lists its Pods in the opposite order of their eviction, and names them so, so that a tie gives a wrong order.
    """
    for signal, resource in _RESOURCES.items():
        excesses = (1, 2, GI, 3 * GI, 4 * GI, 5 * GI, LARGEST - 1, LARGEST)
        within = [_measured(f"{resource}={request}", used=1) for request in reversed(excesses)]
        above = [_measured(f"{resource}=1", used=1 + excess) for excess in excesses]
        yield f"differences/{signal}", on_node(signal, *within, *above)

    for signal in ("memory.available", "nodefs.available"):
        resource = _RESOURCES[signal]
        variants = {f"float-{side}": ([f"{text}G"], value * 10**6) for side, (text, value) in DECIMALS.items()}
        variants["sum-beyond-32-bits"] = (["2047Mi", "2047Mi", str(LARGEST // 2 + 1)], 4094 * MI + LARGEST // 2 + 1)
        for name, (amounts, request) in variants.items():
            containers = [f"{resource}={amount}" for amount in amounts]
            yield f"request-{name}/{signal}", on_node(signal, *around_request(containers, request))

        with_overhead = around_request([f"{resource}=1Gi"], 5 * GI + 1, overhead={resource: str(4 * GI + 1)})
        yield f"request-with-overhead/{signal}", on_node(signal, *with_overhead)

    # Each Pod uses one byte more above its request than the one before it.
    units = [_measured(f"memory={unit}", used=size + rank) for rank, (unit, size) in enumerate(UNITS.items(), 2)]
    ends = _measured(used=1), _measured(used=len(units) + 2)
    yield "request-in-every-unit", on_node("memory.available", ends[0], *units, ends[1])

    # A missing statistic counts as exactly 0, which is not above a missing request.
    unmeasured, _ = _measured(used=0)
    yield "missing-statistic", on_node("memory.available", (unmeasured, {}), _measured(used=1, priority=1))

    for signal in ("memory.available", "pid.available"):
        # Usage alone would give the opposite order, and by much.
        step = 1 if signal == "pid.available" else 256 * GI
        pods = [_measured(used=(8 - rank) * step, priority=priority) for rank, priority in enumerate(_PRIORITIES)]
        yield f"priorities/{signal}", on_node(signal, *pods)
    counts = (9, 10, 65_535, 65_536, 4_194_303, 4_194_304)
    yield "process-counts", on_node("pid.available", *(_measured(used=count) for count in counts))


def around_request(containers: list[str], request: int, **spec: Any) -> list[_Measured]:
    """Return Pods whose order changes if a program is one byte off about the request of some containers."""
    return [
        _measured(*containers, used=request, **spec),
        _measured(*containers, used=request + 1, priority=1, **spec),
        _measured(used=99),
        _measured(*containers, used=request + 100, **spec),
        _measured(used=101),
    ]


def _alone(subject: Object, **used: Any) -> Object:
    return {"pod": subject, "summary": {"pods": [usage(**used)]}}


def _measured(*containers: str, used: int, **spec: Any) -> _Measured:
    """Return a Pod that uses the same number of everything. On disk, its layer, logs and volume each have a third."""
    third = {"usedBytes": used // 3, "inodesUsed": used // 3}
    rest = dict.fromkeys(third, used - 2 * (used // 3))
    statistics = {
        "memory": {"workingSetBytes": used},
        "process_stats": {"process_count": used},
        "containers": [{"name": "app", "rootfs": rest, "logs": third}],
        "volume": [{"name": "scratch", **third}],
    }
    return pod_of(*containers, volumes=[{"name": "scratch", "emptyDir": {}}], **spec), statistics


def on_node(signal: str, *measured: _Measured) -> Object:
    """Return the input for some Pods with their statistics. The Pods are named in this order."""
    pods, entries = [], []
    for number, (pod, statistics) in enumerate(measured, 1):
        identity = {"name": f"web-{number:02}", "namespace": "shop", "uid": f"uid-web-{number:02}"}
        pods.append(pod | {"metadata": identity})
        entries.append(statistics | {"podRef": identity})
    return {"signal": signal, "nodePods": pods, "summary": {"pods": entries}}

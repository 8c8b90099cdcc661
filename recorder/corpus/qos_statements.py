"""Inputs for statements about QoS classes."""

from collections.abc import Iterator
from typing import Final

from recorder.corpus.objects import MI, Statement, amounts, container, measured, on_node, pod, usage
from recorder.differential.draw import Object

_MEMORY: Final = "memory.available"
_BOTH: Final = "cpu=1 memory=1Gi"
_A: Final = pod(name="a")
_B: Final = pod(container(requests="cpu=500m memory=256Mi"), name="b")
_C: Final = pod(container(requests=_BOTH, limits=_BOTH), name="c")


def statements() -> Iterator[Statement]:
    """Yield the statements."""
    for name, text, given in (*_classes(), *_fit(), *_kernel(), *_eviction()):
        yield name, text, given, ("admission", "onNode", "evictionOrder")
    resized = pod(container(requests=_BOTH, limits=_BOTH), name="b")
    stored = _B | {"status": {"qosClass": "Burstable"}}
    resize = {"operation": "UPDATE", "subresource": "resize", "pod": resized, "oldPod": stored}
    yield "class-never-changes", "A resize to another class is rejected.", resize, ("admission",)


def _classes() -> Iterator[tuple[str, str, Object]]:
    yield "best-effort-without-cpu-and-memory", "No container sets either.", on_node(_A)
    storage = pod(container(limits="ephemeral-storage=1Gi"))
    yield "best-effort-with-other-resources", "Only cpu and memory count.", on_node(storage)
    yield "burstable-with-requests-only", "Some values are set.", on_node(_B)
    yield "guaranteed-with-requests-equal-to-limits", "Both resources are set and equal.", on_node(_C)
    mixed = pod(container(limits=_BOTH), container("log"))
    yield "guaranteed-needs-every-container", "One container without resources makes it Burstable.", on_node(mixed)
    zero = pod(container(limits="cpu=0 memory=1Gi"))
    yield "guaranteed-needs-values-above-zero", "0 counts as not set.", on_node(zero)
    pod_level = pod(resources=amounts(requests=_BOTH, limits=_BOTH))
    yield "pod-level-resources-decide-the-class", "The containers need no resources then.", on_node(pod_level)


def _fit() -> Iterator[tuple[str, str, Object]]:
    yield "no-requests-always-fit", "cpu and memory never block it.", on_node(_A, allocatable="cpu=1m memory=1Mi")
    yield "requests-must-fit", "500m do not fit into 499m.", on_node(_B, allocatable="cpu=499m")
    yield "fit-ignores-the-class", "Guaranteed Pods need room too.", on_node(_C, _B, allocatable="memory=1279Mi")
    greedy = pod(container(requests=_BOTH, limits="cpu=64 memory=1Ti"))
    yield "fit-ignores-limits", "Limits far above the node fit.", on_node(greedy, allocatable=_BOTH)


def _kernel() -> Iterator[tuple[str, str, Object]]:
    capped = pod(container(requests="cpu=100m memory=64Mi", limits="cpu=500m memory=256Mi"))
    yield "caps-come-from-limits", "cpu.max and memory.max are the limits.", on_node(capped)
    yield "no-limits-mean-no-caps", "Requests cap nothing.", on_node(_B)
    yield "oom-score-of-best-effort", "It is 1000.", on_node(_A)
    yield "oom-score-of-guaranteed", "It is -997.", on_node(_C)
    yield "oom-score-of-burstable", "It is 1000 - 1000 * request / capacity.", on_node(_B)
    critical = pod(priorityClassName="system-node-critical", priority=2_000_001_000)
    yield "oom-score-of-node-critical", "It is -997, whatever the class.", on_node(critical)
    yield "oom-score-is-at-least-3", "The Pod requests all memory.", on_node(pod(container(requests="memory=4Gi")))
    yield "oom-score-is-at-most-999", "The Pod requests no memory.", on_node(pod(container(requests="cpu=1")))


def _ranked(mebibytes: tuple[int, int, int], priorities: tuple[int, int, int]) -> Object:
    pods = zip((_A, _B, _C), priorities, strict=True)
    a, b, c = (one | {"spec": one["spec"] | {"priority": priority}} for one, priority in pods)
    statistics = (usage(name, amount * MI) for name, amount in zip("abc", mebibytes, strict=True))
    return on_node(b, c, a) | measured(_MEMORY, *statistics, free_memory=MI)


def _eviction() -> Iterator[tuple[str, str, Object]]:
    for name, text, mebibytes, priorities in (
        (
            "order-by-usage-above-the-request",
            "a is further above than b; c is at its request.",
            (600, 400, 1024),
            (0, 0, 0),
        ),
        ("order-does-not-follow-the-class", "Burstable b goes before BestEffort a.", (600, 900, 1024), (0, 0, 0)),
        ("order-by-priority-before-excess", "a is further above, but has priority.", (600, 400, 1024), (1, 0, 0)),
        ("order-by-exceeding-before-priority", "c has the lowest priority, and goes last.", (9, 257, 1024), (5, 9, 0)),
        ("no-request-is-exceeded-at-once", "1Mi puts a before b, which is within.", (1, 256, 1024), (0, 0, 0)),
        ("order-within-requests-by-priority", "b and c are within their requests.", (1, 100, 100), (9, 5, 0)),
    ):
        yield name, text, _ranked(mebibytes, priorities)
    yield (
        "guaranteed-goes-if-the-system-takes-the-memory",
        "No Pod is above its request, but the node is short of memory.",
        on_node(_C) | measured(_MEMORY, usage("c", 900 * MI), free_memory=MI),
    )
    urgent = pod(container(requests="cpu=4"), name="urgent", priority=1000)
    yield (
        "eviction-is-not-preemption",
        "The eviction manager does not evict b to make room for a higher priority.",
        on_node(_B, urgent) | measured(_MEMORY, usage("b", 400 * MI), usage("urgent")),
    )

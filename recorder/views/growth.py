"""Lets a new Pod reach its usage in several ways, and collects who goes on each of them."""

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from recorder.views.kubelet import Kubelet
from recorder.views.machines import Machine

_JUST_BEYOND: Final = 0.5
"""All other amounts are whole MiB, so a Pod that pauses this far beyond a threshold ties with no neighbour."""


class Evictions(NamedTuple):
    """The Pods that go in any case, and those that go or may go."""

    certain: frozenset[str]
    possible: frozenset[str]


def outcome(kubelet: Kubelet, machine: Machine) -> dict[str, Evictions]:
    """Return whether the first Pod is ``evicted``, and the ``victims`` that go only because it is new."""
    subject = {machine.pods[0].name}
    runs = [machine.names - end.names for end in _run_each_way(kubelet, machine)]
    staying_without_it = kubelet.relieve(machine.measured).names - subject
    return {
        "evicted": _combine([gone & subject for gone in runs]),
        "victims": _combine([gone & staying_without_it for gone in runs]),
    }


def _combine(runs: Sequence[frozenset[str]]) -> Evictions:
    return Evictions(certain=frozenset.intersection(*runs), possible=frozenset.union(*runs))


def _run_each_way(kubelet: Kubelet, machine: Machine) -> Iterator[Machine]:
    """Yield the node as each run leaves it. In the first, the Pod uses everything at once."""
    yield kubelet.relieve(machine)
    if machine.is_pod_new:
        yield _grow_in_steps(kubelet, machine)
        if machine.minimum_reclaim:
            yield from _grow_with_one_pause(kubelet, machine)


def _grow_in_steps(kubelet: Kubelet, machine: Machine) -> Machine:
    """Let the Pod pause whenever it has crossed a threshold. Smaller steps would end the same."""
    name, final_usage = machine.pods[0].name, machine.usage
    machine = machine.with_usage(0)
    while name in machine.names and machine.usage < final_usage:
        usage = machine.usage + max(machine.room, 0) + _JUST_BEYOND
        machine = kubelet.relieve(machine.with_usage(min(usage, final_usage)))
    return machine


def _grow_with_one_pause(kubelet: Kubelet, machine: Machine) -> Iterator[Machine]:
    """Yield a run for each pause that costs one more neighbour.

    A minimum reclaim makes room for further growth, so a step of medium size can cost the most or the fewest Pods.
    """
    pause = max(machine.with_usage(0).room, 0) + _JUST_BEYOND
    while pause < machine.usage:
        relieved = kubelet.relieve(machine.with_usage(pause))
        if machine.pods[0].name not in relieved.names:
            yield relieved
            return
        yield kubelet.relieve(relieved.with_usage(machine.usage))
        pause += max(relieved.room - machine.minimum_reclaim, 0) + _JUST_BEYOND

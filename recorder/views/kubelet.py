"""Asks Kubernetes' eviction manager who goes, cycle by cycle, until the pressure on a node ends."""

import json
from dataclasses import dataclass, field
from hashlib import sha256
from typing import Final

from recorder.chain import Kubernetes
from recorder.differential.draw import Object
from recorder.differential.recorders import RecorderError
from recorder.views import objects
from recorder.views.machines import Machine

_CYCLE_SECONDS: Final = 10
_SIGNALS: Final = {"memory": "memory.available", "disk": "nodefs.available"}
_MAX_CANDIDATES: Final = 8


@dataclass
class Kubelet:
    """An eviction manager. ``cycles`` keeps its answers by a digest of their input; those need no recorder."""

    kubernetes: Kubernetes | None = None
    cycles: dict[str, dict[str, list[str]]] = field(default_factory=dict)
    _conditions: dict[Machine, list[str]] = field(default_factory=dict)
    _relieved: dict[Machine, Machine] = field(default_factory=dict)

    def conditions(self, machine: Machine) -> list[str]:
        """Return the conditions of pressure at the time of the call."""
        measured = machine.measured
        if measured not in self._conditions:
            self._conditions[measured] = self._cycle(measured, [_step(measured, 0)])["conditions"]
        return self._conditions[measured]

    def relieve(self, machine: Machine) -> Machine:
        """Return the node when the kubelet has nothing more to evict, if usage stays as it is."""
        if machine not in self._relieved:
            self._relieved[machine] = self._run_cycles(machine)
        return self._relieved[machine]

    def _run_cycles(self, start: Machine) -> Machine:
        machine = start
        while True:
            cycle = self._cycle(machine, _steps_since(start, machine))
            if cycle["reclaimed"]:
                machine = machine.without_unused_images()

            evicted = cycle["evicted"]
            if not evicted:
                return machine
            if len(evicted) > 1:
                raise RecorderError(f"the kubelet chooses at random among {evicted} on {machine}")
            machine = machine.without(evicted)

    def _cycle(self, machine: Machine, steps: list[Object]) -> dict[str, list[str]]:
        pods = [objects.manifest(pod) for pod in machine.pods]
        given = {"kubeletConfig": objects.kubelet_config(machine.thresholds), "nodePods": pods, "steps": steps}
        digest = sha256(json.dumps(given).encode()).hexdigest()[:12]
        if digest not in self.cycles:
            if self.kubernetes is None:
                raise RecorderError("this node is not recorded: run `python -m recorder.views.sample`")
            if len(pods) > _MAX_CANDIDATES:
                given = _keep_first_candidate(self.kubernetes, given, _SIGNALS[machine.resource])
            cycle = self.kubernetes(given, "steps")["steps"][-1]
            evicted = {name for eviction in cycle["evictions"].values() for name in eviction["pods"]}
            self.cycles[digest] = {
                "conditions": cycle["nodeConditions"],
                "reclaimed": sorted(cycle.get("nodeReclaim", ())),
                "evicted": sorted(evicted),
            }
        return self.cycles[digest]


def _keep_first_candidate(kubernetes: Kubernetes, given: Object, signal: str) -> Object:
    """Return the input with only the Pod that Kubernetes would evict first. The figures of the node stay.

    If several thresholds are met, the recorder repeats a cycle 200 times, which takes a second with 100 Pods.
    """
    *earlier, step = given["steps"]
    summary = step["summary"]
    first = kubernetes({"nodePods": given["nodePods"], "summary": summary, "signal": signal}, "evicted")["evicted"]

    pods = [pod for pod in given["nodePods"] if pod["metadata"]["name"] == first]
    entries = [entry for entry in summary["pods"] if entry["podRef"]["name"] == first]
    return given | {"nodePods": pods, "steps": [*earlier, step | {"summary": summary | {"pods": entries}}]}


def _steps_since(start: Machine, machine: Machine) -> list[Object]:
    """Return the current cycle, after the first one if the manager has to remember which thresholds it crossed.

    The pressure only falls, so the cycles in between would tell it nothing more.
    """
    if machine.has_soft_threshold and not machine.is_pressure_brief:
        return [_first_step(start), _step(machine, objects.GRACE_SECONDS)]
    if machine.minimum_reclaim and machine != start:
        return [_first_step(start), _step(machine, _CYCLE_SECONDS)]
    return [_step(machine, 0)]


def _first_step(machine: Machine) -> Object:
    """Return a cycle of which only the thresholds matter. Without statistics, its Pods are ranked much faster."""
    return {"at": "0s", "summary": {"node": objects.summary(machine)["node"]}}


def _step(machine: Machine, seconds: int) -> Object:
    after_reclaim = objects.summary_after_reclaim(machine)
    return {"at": f"{seconds}s", "summary": objects.summary(machine), "summaryAfterReclaim": after_reclaim}

"""Asks Kubernetes' eviction manager who goes, cycle by cycle, until the pressure on a node ends."""

import json
from dataclasses import dataclass, field, replace
from hashlib import sha256

from recorder.chain import Kubernetes
from recorder.differential.draw import Object
from recorder.differential.recorders import RecorderError
from recorder.views import objects
from recorder.views.machines import Machine


@dataclass
class Kubelet:
    """An eviction manager. ``cycles`` keeps its answers by a digest of their input; those need no recorder."""

    kubernetes: Kubernetes | None = None
    cycles: dict[str, dict[str, list[str]]] = field(default_factory=dict)

    def conditions(self, machine: Machine) -> list[str]:
        """Return the conditions of pressure at the time of the call."""
        return self._cycle(machine.measured, [_step(machine.measured, 0)])["conditions"]

    def outcome(self, machine: Machine) -> dict[str, frozenset[str]]:
        """Return the first Pod, if it goes, and the others that go only because it is new."""
        gone, subject = self._evicted(machine), {machine.pods[0].name}
        return {"evicted": gone & subject, "victims": gone - subject - self._evicted(machine.measured)}

    def _evicted(self, machine: Machine) -> frozenset[str]:
        gone: list[str] = []
        steps = [_step(machine, 0)]  # the manager remembers the thresholds of earlier steps, for the minimum reclaim
        while evicted := self._cycle(machine, steps)["evicted"]:
            if len(evicted) > 1:
                raise RecorderError(f"the kubelet chooses at random among {evicted} on {machine}")
            gone += evicted
            machine = machine.without(gone)
            if machine.resource == "disk":
                machine = _cleaned(machine)
            steps.append(_step(machine, len(steps)))
        return frozenset(gone)

    def _cycle(self, machine: Machine, steps: list[Object]) -> dict[str, list[str]]:
        pods = [objects.manifest(pod) for pod in machine.pods]
        given = {"kubeletConfig": objects.kubelet_config(machine.thresholds), "nodePods": pods, "steps": steps}
        digest = sha256(json.dumps(given).encode()).hexdigest()[:12]
        if digest not in self.cycles:
            if self.kubernetes is None:
                raise RecorderError("this node is not recorded: run `python -m recorder.views.sample`")
            cycle = self.kubernetes(given, "steps")["steps"][-1]
            evicted = {name for eviction in cycle["evictions"].values() for name in eviction["pods"]}
            self.cycles[digest] = {"conditions": cycle["nodeConditions"], "evicted": sorted(evicted)}
        return self.cycles[digest]


def _cleaned(machine: Machine) -> Machine:
    return replace(machine, system_disk=machine.system_disk - machine.unused_images, unused_images=0)


def _step(machine: Machine, number: int) -> Object:
    before, after = objects.summary(machine), objects.summary(_cleaned(machine))
    return {"at": f"{10 * number}s", "summary": before, "summaryAfterReclaim": after}

"""The views that callers have of a node, and the request that each of them sends."""

import json
from dataclasses import dataclass
from enum import StrEnum
from typing import Final

from podlaw.v1 import policy_pb2 as pb
from recorder.views import objects
from recorder.views.kubelet import Kubelet
from recorder.views.machines import Machine

_CONDITIONS: Final = {"memory": "MemoryPressure", "disk": "DiskPressure"}


class View(StrEnum):
    """What a caller has besides the Node and its Pods. Only the first three views name thresholds."""

    EVERYTHING = "everything"
    LATER_SUMMARY = "later summary"
    LATER_SUMMARY_AND_SIGNAL = "later summary and signal"
    NO_CONFIGURATION = "no configuration"
    DEFAULT_CONFIGURATION = "default configuration"
    LATE_CONDITIONS = "late conditions"
    METRICS = "metrics"
    ONE_SIGNAL = "one signal"


@dataclass(frozen=True)
class Call:
    """One view of one node."""

    machine: Machine
    view: View
    kubelet: Kubelet

    @property
    def conditions(self) -> list[str]:
        """The conditions of pressure that the caller sees as True."""
        if self.view != View.LATE_CONDITIONS:
            return self.kubelet.conditions(self.machine)
        return [_CONDITIONS[self.machine.resource]] if self.machine.had_pressure else []

    @property
    def has_later_summary(self) -> bool:
        """Whether the caller knows how much is free once the kubelet has deleted unused images."""
        return self.view in (View.LATER_SUMMARY, View.LATER_SUMMARY_AND_SIGNAL)

    @property
    def has_thresholds(self) -> bool:
        """Whether the caller sends the real thresholds."""
        return self.view == View.EVERYTHING or self.has_later_summary

    def request(self) -> pb.EvaluateRequest:
        """Return what the caller sends."""
        machine, (subject, *others) = self.machine, self.machine.pods
        state = self._usage()
        state.node.text = json.dumps(objects.node(machine, self.conditions))
        for pod in others:
            state.pods.add(text=json.dumps(objects.manifest(pod)))
        if self.has_later_summary:
            state.summary_after_reclaim = json.dumps(objects.summary_after_reclaim(machine.measured))
        if self.view == View.LATER_SUMMARY_AND_SIGNAL:
            state.signal = "nodefs.available"
        if self.has_thresholds:
            state.kubelet_config = json.dumps(objects.kubelet_config(machine.thresholds))
        elif self.view == View.DEFAULT_CONFIGURATION:
            state.kubelet_config = json.dumps({"kind": "KubeletConfiguration", "cgroupDriver": "systemd"})
        if machine.is_pod_new:
            state.assumed_usage["memory"] = f"{subject.memory}Mi"
            if subject.disk:
                state.assumed_usage["ephemeral-storage"] = f"{subject.disk}Mi"
        text = json.dumps(objects.manifest(subject, is_new=machine.is_pod_new))
        return pb.EvaluateRequest(pod={"text": text}, node=state, facets=["onNode"])

    def _usage(self) -> pb.NodeState:
        measured = self.machine.measured
        if self.view == View.METRICS:
            return pb.NodeState(metrics=map(json.dumps, objects.metrics(measured)))
        if self.view != View.ONE_SIGNAL:
            return pb.NodeState(summary=json.dumps(objects.summary(measured)))
        if measured.resource == "memory":
            return pb.NodeState(summary=json.dumps(objects.memory_summary(measured)), signal="memory.available")
        return pb.NodeState(summary=json.dumps(objects.disk_summary(measured)), signal="nodefs.available")

"""What the text about a node needs beside the typed report."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple, Self

import msgspec

from podlaw.cli.nodes.conclusions import Overview
from podlaw.cli.nodes.past_pressure import PressureEviction, find_pressure_evictions
from podlaw.diagnosis.symptoms import oom_kills
from podlaw.diagnosis.usage import workload_of
from podlaw.manifests.json_path import at, text_at
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.input_names import InputNames
from podlaw.workloads.node_overview import name_of


class OomKill(NamedTuple):
    """A container that the kernel killed for lack of memory. ``time`` is empty if it is unknown."""

    time: str
    pod: str
    container: str


@dataclass(frozen=True, slots=True)
class Details:
    """The facts about a node that ``NodeReport`` has no field for. Pods are named as NAMESPACE/NAME."""

    overview: Overview
    has_conditions: bool
    """Whether the conditions of the report are known."""
    unanswered: Sequence[str]
    """The errors in the input, each once."""
    has_unusable_input: bool
    """Whether one of them leaves a question about the whole node unanswered."""
    finished: frozenset[str]
    evicted: Mapping[str, str]
    """The kubelet's message, for each Pod that it has evicted."""
    workloads: Mapping[str, str]
    """The workload of each Pod."""
    kills: Sequence[OomKill]
    """Sorted by time."""
    measured_at: str
    asked_signal: str
    """The value of ``--signal``, else ""."""
    names: InputNames
    has_kubelet_config: bool = False
    version_remark: str = ""
    """What follows the version: its origin, and the version of the kubelet if that differs."""
    pressure_evictions: Sequence[PressureEviction] = ()
    """The evictions for a condition that the Node still reports."""
    lacks_pods: bool = False
    """Whether the summary has statistics of Pods, but no Pod was given."""

    @classmethod
    def of(
        cls,
        overview_json: Mapping[str, Any],
        inputs: Mapping[str, Any],
        names: InputNames,
        findings: Sequence[pb.Finding],
    ) -> Self:
        """Read the result of ``build_overview``, the inputs of its request, and the findings about the node."""
        overview = msgspec.convert(overview_json, Overview)
        pods = inputs.get("nodePods", ())

        return cls(
            overview=overview,
            has_conditions=_are_conditions_known(overview, inputs),
            unanswered=[f"warning: {error}" for error in _input_errors(overview, findings, names)],
            has_unusable_input=any(not question.about for question in overview.refused),
            finished=frozenset(pod.name for pod in overview.pods if pod.is_finished),
            evicted={pod.name: pod.evicted_with for pod in overview.pods if pod.evicted_with is not None},
            workloads={name_of(pod): workload_of(pod) for pod in pods},
            kills=sorted(_find_kills(pods)),
            measured_at=_time_of_measurement(inputs),
            asked_signal=inputs.get("signal", ""),
            names=names,
            has_kubelet_config="kubeletConfig" in inputs,
            pressure_evictions=list(find_pressure_evictions(inputs.get("node"), pods)),
        )


def _are_conditions_known(overview: Overview, inputs: Mapping[str, Any]) -> bool:
    has_evidence = bool(overview.observations or at(inputs, ("node", "status", "conditions")))
    are_concluded = overview.node_conditions is not None or overview.conditions_of_node is not None
    return has_evidence and are_concluded


def _input_errors(overview: Overview, findings: Sequence[pb.Finding], names: InputNames) -> list[str]:
    """Return the errors in the input. Those from findings are preferred, because they can name the file."""
    if errors := names.errors(findings):
        return list(errors.values())
    reasons = [reason for question in overview.refused for reason in question.because]
    return list(dict.fromkeys(reasons))


def _find_kills(pods: Sequence[Any]) -> Iterator[OomKill]:
    for pod in pods:
        for container, time in oom_kills(pod).items():
            yield OomKill(time, name_of(pod), container)


def _time_of_measurement(inputs: Mapping[str, Any]) -> str:
    metric_times = [text_at(metrics, "timestamp") for metrics in inputs.get("metrics", ())]
    return text_at(inputs, "summary", "node", "memory", "time") or max(metric_times, default="")

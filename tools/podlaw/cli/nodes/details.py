"""What the text about a node needs beside the typed report."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from typing import Any, Final, NamedTuple

import msgspec

from podlaw.cli.nodes.conclusions import NodeStatus
from podlaw.cli.nodes.past_pressure import find_pressure_evictions, time_between
from podlaw.diagnosis.symptoms import oom_kills
from podlaw.diagnosis.usage import workload_of
from podlaw.engine.values.records import Record
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.objects.names import full_name
from podlaw.messages.responses.verdict import conclusions_json
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import read_conclusion
from podlaw.workloads.input_names import InputNames

_STATUS_QUESTIONS: Final = ("thresholds", "nodePressure", "newPod")
_RECENT: Final = timedelta(days=1)
"""For how long an OOM kill is mentioned."""


class OomKill(NamedTuple):
    """A container that the kernel killed for lack of memory. ``time`` is empty if it is unknown."""

    time: str
    pod: str
    container: str
    age: timedelta
    """From the kill to the statistics; 0 if either time is unknown."""


class Details(Record, frozen=True):
    """The facts about a node that ``NodeReport`` has no field for. Pods are named as NAMESPACE/NAME."""

    status: NodeStatus
    version: str
    """The version of Kubernetes with its origin, and that of the kubelet if it differs."""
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
    recent_kills: Sequence[OomKill]
    """Sorted by time."""
    pressure_evictions: Mapping[str, str]
    """The condition, for each Pod that was evicted for one that the Node still reports."""
    signals: Sequence[str]
    """The signals with an eviction order, as the policy lists them."""
    asked_signal: str
    """The value of ``--signal``, else ""."""
    names: InputNames
    has_kubelet_config: bool
    lacks_pods: bool
    """Whether the summary has statistics of Pods, but no Pod was given."""


def read_details(
    response: pb.EvaluateResponse, inputs: Mapping[str, Any], names: InputNames, version: str, *, has_new_pods: bool
) -> Details:
    """Read the answers to single questions about a node, and the inputs of their request."""
    pods = inputs["nodePods"]
    asked_signal = inputs.get("signal", "")
    refused = [answer for answer in response.answers if answer.refused]
    answered = [answer for answer in response.answers if not answer.refused]

    status = _read_status(answered)
    has_evidence = bool(status.observations or at(inputs, ("node", "status", "conditions")))
    # The errors among the findings are preferred, because they can name the file.
    errors = names.errors(response.node_report.findings).values() or dict.fromkeys(one.refused for one in refused)

    pod_names = {f"nodePods[{index}]": full_name(pod) for index, pod in enumerate(pods)}
    totals = [
        (pod_names[answer.about], answer.verdict)
        for answer in answered
        if answer.question == "totals" and answer.about in pod_names
    ]
    messages = [(name, read_conclusion(verdict, "evictedWith", None)) for name, verdict in totals]
    return Details(
        status=status,
        version=version,
        has_conditions=has_evidence and (status.node_conditions, status.conditions_of_node) != (None, None),
        unanswered=[f"warning: {error}" for error in errors],
        has_unusable_input=any(not answer.about for answer in refused),
        finished=frozenset(name for name, verdict in totals if read_conclusion(verdict, "isFinished", default=False)),
        evicted={name: message for name, message in messages if message is not None},
        workloads={full_name(pod): workload_of(pod) for pod in pods},
        recent_kills=sorted(kill for kill in _find_kills(inputs) if kill.age < _RECENT),
        pressure_evictions=dict(find_pressure_evictions(inputs.get("node"), pods)),
        signals=[answer.about or asked_signal for answer in answered if answer.question == "ranking"],
        asked_signal=asked_signal,
        names=names,
        has_kubelet_config="kubeletConfig" in inputs,
        lacks_pods=bool(at(inputs, ("summary", "pods"))) and not pods and not has_new_pods,
    )


def _read_status(answers: Sequence[pb.Answer]) -> NodeStatus:
    conclusions: dict[str, Any] = {}
    for answer in answers:
        if answer.question in _STATUS_QUESTIONS:
            conclusions |= conclusions_json(answer.verdict.conclusions)
    return msgspec.convert(conclusions, NodeStatus)


def _find_kills(inputs: Mapping[str, Any]) -> Iterator[OomKill]:
    metric_times = [text_at(metrics, "timestamp") for metrics in inputs.get("metrics", ())]
    measured_at = text_at(inputs, "summary", "node", "memory", "time") or max(metric_times, default="")
    for pod in inputs["nodePods"]:
        for container, time in oom_kills(pod).items():
            yield OomKill(time, full_name(pod), container, time_between(time, measured_at))

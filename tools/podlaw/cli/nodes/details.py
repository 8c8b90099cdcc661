"""What the text about a node needs beside the typed report."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Self

from podlaw.answers.input_names import InputNames
from podlaw.answers.node_overview import name_of
from podlaw.cli.nodes.text import eviction_text
from podlaw.diagnosis.symptoms import oom_kills
from podlaw.diagnosis.usage import workload_of
from podlaw.manifests.json_path import at, text_at
from podlaw.v1 import policy_pb2 as pb


@dataclass(frozen=True, slots=True)
class Details:
    """What the rules conclude about a node, and ``NodeReport`` has no field for. Pods are known by their names."""

    kubernetes: str
    has_conditions: bool
    """Whether the conditions of the report are known."""
    reported_conditions: Sequence[str]
    """Those in the status of the Node."""
    not_ready: str
    config_error: str
    default_settings: Mapping[str, str]
    signals: Sequence[str]
    """Those with an eviction order, as the policy lists them."""
    possible_evictions: Sequence[str]
    unanswered: Sequence[str]
    """The errors in the input, each once."""
    finished: frozenset[str]
    evicted: Mapping[str, str]
    """The kubelet's message, for each Pod that it has evicted."""
    workloads: Mapping[str, str]
    kills: Sequence[tuple[str, str, str]]
    """The time, the Pod and the container of each OOM kill, the latest last."""
    measured_at: str
    asked_signal: str
    names: InputNames
    has_kubelet_config: bool = False

    @classmethod
    def of(
        cls,
        overview: Mapping[str, Any],
        inputs: Mapping[str, Any],
        names: InputNames | None = None,
        findings: Sequence[pb.Finding] = (),
    ) -> Self:
        """Read the result of ``build_overview``, the inputs of its request, and the findings about the node."""
        names, causes = names or InputNames(), (cause for gap in overview["refused"] for cause in gap["because"])
        pods, times = inputs.get("nodePods", ()), [text_at(item, "timestamp") for item in inputs.get("metrics", ())]
        evidence = overview.get("observations") or at(inputs, ("node", "status", "conditions"))
        return cls(
            kubernetes=overview["kubernetes"],
            has_conditions=bool(evidence) and ("nodeConditions" in overview or "conditionsOfNode" in overview),
            reported_conditions=overview.get("conditionsOfNode", ()),
            not_ready=overview.get("notReady", ""),
            has_kubelet_config="kubeletConfig" in inputs,
            config_error=overview.get("configError", ""),
            default_settings=overview.get("filledIn", {}),
            signals=list(overview["rankings"]),
            possible_evictions=list(map(eviction_text, overview.get("evictions", ()))),
            unanswered=[f"warning: {text}" for text in names.errors(findings).values() or dict.fromkeys(causes)],
            finished=frozenset(pod["name"] for pod in overview["pods"] if pod.get("isFinished")),
            evicted={pod["name"]: pod["evictedWith"] for pod in overview["pods"] if "evictedWith" in pod},
            workloads={name_of(pod): workload_of(pod) for pod in pods},
            kills=sorted((time, name_of(pod), name) for pod in pods for name, time in oom_kills(pod).items()),
            measured_at=text_at(inputs, "summary", "node", "memory", "time") or max(times, default=""),
            asked_signal=inputs.get("signal", ""),
            names=names,
        )

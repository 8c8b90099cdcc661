"""What the text about a node needs beside the typed report."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Self

from podlaw.cli.nodes.text import eviction_text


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
    finished: frozenset[str]
    evicted: Mapping[str, str]
    """The kubelet's message, for each Pod that it has evicted."""

    @classmethod
    def of(cls, overview: Mapping[str, Any]) -> Self:
        """Read the result of ``build_overview``."""
        return cls(
            kubernetes=overview["kubernetes"],
            has_conditions="nodeConditions" in overview,
            reported_conditions=overview.get("conditionsOfNode", ()),
            not_ready=overview.get("notReady", ""),
            config_error=overview.get("configError", ""),
            default_settings=overview.get("filledIn", {}),
            signals=list(overview["rankings"]),
            possible_evictions=list(map(eviction_text, overview.get("evictions", ()))),
            unanswered=list(map(_unanswered, overview["refused"])),
            finished=frozenset(pod["name"] for pod in overview["pods"] if pod.get("isFinished")),
            evicted={pod["name"]: pod["evictedWith"] for pod in overview["pods"] if "evictedWith" in pod},
        )


def _unanswered(gap: Mapping[str, Any]) -> str:
    about = f" of {gap['about']}" if gap["about"] else ""
    return f"not answered: {gap['question']}{about}: {'; '.join(gap['because'])}"

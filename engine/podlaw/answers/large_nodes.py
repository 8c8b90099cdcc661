"""Answers about the Pods that are on a node from one report, where a request for each would carry all the others."""

from collections.abc import Callable
from typing import Final

from podlaw.engine.values.quantity import parse
from podlaw.v1 import policy_pb2 as pb

MAX_SINGLY: Final = 110
"""Up to this many Pods on a node, the kubelet's default, each is asked about. That also gives its usage thresholds."""

_NO_THRESHOLDS: Final = f"has more than {MAX_SINGLY} Pods: ask about this Pod alone"


class Residents:
    """The Pods of one node."""

    def __init__(self, report: pb.NodeReport) -> None:
        """Take the report on the node."""
        self._findings = report.findings
        self._pods = {(pod.object.namespace, pod.object.name): pod for pod in report.pods}
        self._roomy: dict[frozenset[str], pb.Fit] = {}
        self._asked: dict[frozenset[tuple[str, str]], pb.PodOnNode] = {}

    def on_node(self, identity: tuple[str, str], ask: Callable[[], pb.PodOnNode]) -> pb.PodOnNode:
        """Return what happens to a Pod; ``ask`` evaluates it beside all others.

        The report lacks the fit. Whether a Pod has room beside the others depends only on which resources it requests,
        so one answer serves for many. On an overfull node, the findings name amounts: there they must be equal, too.
        """
        if (reported := self._pods.get(identity)) is None or (shape := _shape(reported)) is None:
            return ask()
        names = frozenset(name for name, _ in shape)
        if names not in self._roomy and shape not in self._asked:
            asked = ask()
            self._asked[shape] = pb.PodOnNode.FromString(asked.SerializeToString())
            if asked.fit.fits == pb.DECISION_YES:
                self._roomy[names] = self._asked[shape].fit
            return asked
        pod = pb.PodOnNode()
        pod.CopyFrom(reported)
        if names in self._roomy:
            pod.fit.CopyFrom(_with_requests(self._roomy[names], dict(shape)))
        else:
            other = self._asked[shape]
            pod.fit.CopyFrom(other.fit)
            pod.unknown.extend(gap for gap in other.unknown if gap.part == "fit")
            pod.findings.extend(finding for finding in other.findings if finding.stage == "fit")
        pod.about = "pod"
        for finding in pod.findings:
            finding.root = "pod"
            finding.object.CopyFrom(pod.object)
        pod.findings.extend(self._findings)
        pod.unknown.add(part="usageThresholds", input="node.pods", reason=_NO_THRESHOLDS)
        return pod


def _shape(pod: pb.PodOnNode) -> frozenset[tuple[str, str]] | None:
    """Return the requests of a Pod; None if they are unknown."""
    if not pod.qos.qos_class:
        return None
    return frozenset((name, amount) for name, amount in pod.requests.items() if parse(amount).sign)


def _with_requests(fit: pb.Fit, requests: dict[str, str]) -> pb.Fit:
    """Return the fit of another Pod of the same node: the sum of a Pod and the others is the same for all."""
    other = pb.Fit()
    other.CopyFrom(fit)
    for row in (row for row in other.resources if row.resource in requests):
        more = parse(requests[row.resource]).subtract(parse(row.requested))
        row.requested = requests[row.resource]
        row.used, row.free = parse(row.used).subtract(more).canonical, parse(row.free).add(more).canonical
    return other

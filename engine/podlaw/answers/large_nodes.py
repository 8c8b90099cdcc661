"""Answers about the Pods that are on a node from one report, where a request for each would carry all the others."""

from collections.abc import Callable, Hashable
from copy import deepcopy
from typing import Any, Final

from podlaw.engine.values.quantity import parse
from podlaw.manifests.json_path import at
from podlaw.messages.outcome import NOT_CHECKED_ON_NODE
from podlaw.messages.topics import FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb

MAX_SINGLY: Final = 110
"""Up to this many Pods on a node, the kubelet's default, each is asked about. That also gives its usage thresholds."""

_FIELDS_OF_FIT: Final = (("spec", "runtimeClassName"), ("spec", "nodeName"), ("status", "phase"))
_NO_THRESHOLDS: Final = f"has more than {MAX_SINGLY} Pods: ask about this Pod alone"


class Residents:
    """The Pods of one node."""

    def __init__(self, report: pb.NodeReport) -> None:
        """Start with no answer about a fit."""
        self._findings = report.findings
        self._pods = {(pod.object.namespace, pod.object.name): pod for pod in report.pods}
        self._asked: dict[Hashable, pb.PodOnNode] = {}

    def on_node(self, identity: tuple[str, str], ask: Callable[[], pb.PodOnNode], value: Any = None) -> pb.PodOnNode:
        """Return what happens to the Pod ``value``; ``ask`` evaluates it beside all others.

        The report lacks the fit. A Pod and its neighbours add up to the same for each Pod of a node, so the fit does
        not depend on the amounts that it requests, and one answer serves for all Pods of a kind.
        """
        reported = self._pods.get(identity)
        if reported is None or not reported.qos.qos_class:
            return ask()
        kind = _kind_of(reported, value)
        if kind not in self._asked:
            asked = ask()
            self._asked[kind] = deepcopy(asked)
            return asked
        pod = deepcopy(reported)
        _copy_fit(self._asked[kind], pod)
        pod.about = "pod"
        for finding in pod.findings:
            finding.root = "pod"
            finding.object.CopyFrom(pod.object)
        pod.findings.extend(self._findings)
        pod.unknown.add(part="usageThresholds", input="node.pods", reason=_NO_THRESHOLDS)
        return pod


def _kind_of(pod: pb.PodOnNode, value: Any) -> Hashable:
    """Return what Pods must share to have the same fit, apart from its amounts."""
    resources = frozenset(name for name, amount in pod.requests.items() if parse(amount).sign)
    fields = tuple(str(at(value, path)) for path in _FIELDS_OF_FIT)
    return resources, fields, pod.qos.qos_class, frozenset(gap.part for gap in pod.unknown)


def _copy_fit(source: pb.PodOnNode, pod: pb.PodOnNode) -> None:
    """Give a Pod the fit of another one of its kind, with its own amounts."""
    pod.fit.CopyFrom(source.fit)
    for row in (row for row in pod.fit.resources if row.resource in pod.requests):
        more = parse(pod.requests[row.resource]).subtract(parse(row.requested))
        if more.sign:
            row.requested = pod.requests[row.resource]
            row.used, row.free = parse(row.used).subtract(more).canonical, parse(row.free).add(more).canonical
    pod.unknown.extend(gap for gap in source.unknown if gap.part == "fit")
    for finding in source.findings:
        if topic_of(finding) == FindingTopic.FIT and pod.fit != source.fit:  # it names the other Pod's amounts
            _warn_of_fit(pod, finding)
        elif finding.stage == "fit" or finding.name == NOT_CHECKED_ON_NODE:
            pod.findings.append(finding)


def _warn_of_fit(pod: pb.PodOnNode, other: pb.Finding) -> None:
    """Give a Pod a warning with the reasons of its fit, under the rule that warned about another Pod."""
    reasons = ", ".join(pod.fit.reasons)
    pod.findings.add(
        name=other.name,
        severity=other.severity,
        stage=other.stage,
        rule=other.rule,
        explanation=other.explanation,
        message=reasons,
        summary=f"the Pod does not fit on node {pod.node_name}: {reasons}",
    )

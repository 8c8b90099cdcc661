"""Answers for the Pods of a large node from one report.

A request about one Pod carries all its neighbours, so asking about each would take quadratic time.

A Pod's *fit* says whether the node has room for it, with the requested, used and free amount of each resource.
"""

from collections.abc import Callable, Hashable
from copy import deepcopy
from typing import Any, Final

from podlaw.engine.values.quantity import parse
from podlaw.manifests.json_path import at
from podlaw.manifests.objects.names import pod_key
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.messages.responses.outcome import NOT_CHECKED_ON_NODE
from podlaw.messages.responses.topics import FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb

MAX_SINGLY: Final = 110
"""Up to this many Pods on a node, the kubelet's default, each is asked about. That also gives its usage thresholds."""

_FIELDS_OF_FIT: Final = (
    ("spec", "affinity", "nodeAffinity"),
    ("spec", "hostNetwork"),
    ("spec", "nodeName"),
    ("spec", "nodeSelector"),
    ("spec", "priority"),
    ("spec", "priorityClassName"),
    ("spec", "runtimeClassName"),
    ("spec", "tolerations"),
    ("status", "phase"),
)
_NO_THRESHOLDS: Final = f"has more than {MAX_SINGLY} Pods: ask about this Pod alone"


class Residents:
    """Answers for the Pods that are on a node, from the report on that node."""

    def __init__(self, report: pb.NodeReport) -> None:
        self._findings = report.findings
        self._pods = {(pod.object.namespace, pod.object.name): pod for pod in report.pods}
        self._answers_by_group: dict[Hashable, pb.PodOnNode] = {}

    def on_node(self, value: Any, ask: Callable[[], pb.PodOnNode]) -> pb.PodOnNode:
        """Return what happens to the Pod with the manifest ``value``. ``ask`` evaluates it slowly, beside all others.

        The report lacks the fit. A Pod and its neighbours add up to the same for each Pod of a node, so the fit does
        not depend on the amounts that it requests, and one answer serves for all similar Pods.
        """
        reported = self._pods.get(pod_key(value))
        if reported is None or not reported.qos.qos_class:
            return ask()

        group = _fit_group(reported, value)
        if group not in self._answers_by_group:
            answer = ask()
            self._answers_by_group[group] = deepcopy(answer)
            return answer

        # Make the entry of the report look like the answer to a request about this Pod.
        pod = deepcopy(reported)
        _copy_fit(self._answers_by_group[group], pod)
        pod.about = "pod"
        for finding in pod.findings:
            finding.root = "pod"
            finding.object.CopyFrom(pod.object)
        pod.findings.extend(self._findings)
        pod.unknown.add(part="usageThresholds", input="node.pods", reason=_NO_THRESHOLDS)
        return pod


def _fit_group(pod: pb.PodOnNode, value: Any) -> Hashable:
    """Return what Pods must share to have the same fit, apart from its amounts."""
    resources = frozenset(name for name, amount in pod.requests.items() if parse(amount).sign)
    fields = tuple(str(at(value, path)) for path in _FIELDS_OF_FIT)
    return resources, fields, is_stored(value), pod.qos.qos_class, frozenset(unknown.part for unknown in pod.unknown)


def _copy_fit(source: pb.PodOnNode, pod: pb.PodOnNode) -> None:
    """Give a Pod the fit of another one of its group, with its own amounts."""
    pod.fit.CopyFrom(source.fit)
    for row in pod.fit.resources:
        if row.resource not in pod.requests:
            continue
        # The total is the same, so if this Pod requests more than the other, its neighbours use that much less.
        difference = parse(pod.requests[row.resource]).subtract(parse(row.requested))
        if difference.sign:
            row.requested = pod.requests[row.resource]
            row.used = parse(row.used).subtract(difference).canonical
            row.free = parse(row.free).add(difference).canonical

    pod.unknown.extend(unknown for unknown in source.unknown if unknown.part == "fit")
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

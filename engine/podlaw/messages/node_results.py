"""Looks up what the rules have concluded about a node and each of its Pods, or why they could not.

The rules answer many questions about a node, and a ``NodeSurvey`` holds all results. Each is *about* a path:

    question            about             says
    totals              each Pod's path   its QoS class, requests and limits
    oomScore, cgroup    each Pod's path   what the kubelet sets for it
    localStorageBudget  each Pod's path   how much it may write
    fit                 ""                whether the node has room for the new Pod
    newPod              ""                whether the node keeps the new Pod away for another reason
    assumedUsage        ""                what follows from the usage that the caller expects of the new Pod
    outlook             ""                which Pods the kubelet evicts: the forecast

Suppose that a request has a new Pod, and a Node with one other Pod but no statistics. The paths of the Pods are ``pod``
and ``nodePods[0]``. ``read_pod("pod")`` returns the new Pod's QoS class, cgroups and fit. The forecast needs the
statistics, so it also returns an ``Unknown`` for "eviction" and one for "ranks", which name the missing input.
"""

from collections import defaultdict
from typing import Any, Final, NamedTuple

from podlaw.analysis.handover import PRESENCE
from podlaw.analysis.node_report import NEW_POD_QUESTION, OUTLOOK_QUESTION, NodeSurvey, QuestionResult
from podlaw.engine import FieldViolation
from podlaw.manifests.json_path import at
from podlaw.messages.node_conclusions import NodeConclusions, PodConclusions, Unknown, has_conclusions, read_conclusions

NEW_POD_PATH: Final = "pod"
WHOLE_NODE: Final = ""
FIT_QUESTION: Final = "fit"
ASSUMED_USAGE: Final = "assumedUsage"
"""The input with the usage that the caller expects of the new Pod. The question that checks it has the same name."""

PARTS: Final = {
    "totals": ("qos",),
    FIT_QUESTION: ("fit",),
    "oomScore": ("oomScoreAdj",),
    "cgroup": ("cgroup", "memoryVolumes"),
    "localStorageBudget": ("storage",),
    OUTLOOK_QUESTION: ("eviction", "ranks"),
}
"""The pieces of ``PodOnNode`` that each question answers, as ``Unknown.part`` names them."""


class PodResults(NamedTuple):
    """What is known about one Pod without its usage."""

    concluded: PodConclusions
    fit: QuestionResult | None
    """It comes from the main policy, whose conclusions must not be mixed with those of the rules about nodes."""
    unanswered: list[Unknown]
    """What stays unknown because its question has no answer."""


class NodeResults:
    """The results of a survey, by what they are about and by their question."""

    def __init__(self, survey: NodeSurvey) -> None:
        self.survey = survey
        self.inputs = survey.placed.inputs
        """The inputs of the request after admission, which adds an admitted Pod to ``nodePods``."""
        self.is_new_pod_on_node = bool(survey.placed.pod_path)
        admission = survey.admission
        self.is_rejected = not self.is_new_pod_on_node and admission is not None and not admission.allowed
        """Whether admission keeps the new Pod off the node."""
        self.has_signal = bool(self.inputs.get("signal"))
        """Whether the request asks about only one kind of node pressure."""

        self._by_path: dict[str, dict[str, QuestionResult]] = defaultdict(dict)
        for result in (*survey.answers, *survey.details):
            self._by_path[result.about][result.question] = result
        self._about_node = self._by_path[WHOLE_NODE]
        self.forecast = read_conclusions(NodeConclusions, self._about_node.get(OUTLOOK_QUESTION))
        """What follows from the usage of all Pods together."""

    def path_of(self, index: int) -> str:
        """Return the path of the Pod at an index of ``nodePods``, which is ``pod`` for the new one."""
        return self.survey.placed.path(f"nodePods[{index}]")

    def list_pods(self) -> dict[str, Any]:
        """Return the manifest of each Pod that gets a message, by its path."""
        pods = {}
        if not self.inputs.get("onlyPod"):
            for index, manifest in enumerate(self.inputs.get("nodePods") or ()):
                if at(manifest, PRESENCE) not in ("duplicate", "elsewhere"):
                    pods[self.path_of(index)] = manifest
        if self.inputs.get(NEW_POD_PATH) is not None:
            pods[NEW_POD_PATH] = self.inputs[NEW_POD_PATH]
        return pods

    def read_pod(self, path: str) -> PodResults:
        """Return the results for one Pod. Only the new Pod has a fit."""
        results = self._about_node | self._by_path[path]
        usable: dict[str, QuestionResult] = {}
        unanswered: list[Unknown] = []
        for question, parts in PARTS.items():
            if question == FIT_QUESTION and path != NEW_POD_PATH:
                continue
            if cause := self._why_unanswered(question, results.get(question), path):
                unanswered += (Unknown(part, cause.field, cause.description) for part in parts)
            else:
                usable[question] = results[question]
        fit = usable.pop(FIT_QUESTION, None)
        return PodResults(read_conclusions(PodConclusions, *usable.values()), fit, unanswered)

    def read_arrival(self) -> NodeConclusions:
        """Return what happens when the new Pod arrives: what keeps it off the node, and whom it gets evicted.

        A forecast says both. If there is none, the question ``newPod`` says the first.
        """
        candidates = (
            self.survey.lone_outlook,  # the forecast for the Pod alone, if it is rejected or only its usage is known
            self._about_node.get(OUTLOOK_QUESTION),
            self._about_node.get(NEW_POD_QUESTION),
        )
        first_answered = next(filter(has_conclusions, candidates), None)
        return read_conclusions(NodeConclusions, first_answered)

    def read_forecast_alone(self) -> NodeConclusions:
        """Return what follows from the assumed usage of the new Pod, whatever the other Pods use."""
        if not self.is_new_pod_on_node:
            return NodeConclusions()
        return read_conclusions(NodeConclusions, self.survey.lone_outlook, self._about_node.get(ASSUMED_USAGE))

    def _why_unanswered(self, question: str, result: QuestionResult | None, path: str) -> FieldViolation | None:
        """Return why a question has no answer about a Pod; None if it has one."""
        # The policy's `handover` passes the Pod from admission to the rules about nodes. Only the fit does without.
        if not self.survey.has_handover and question != FIT_QUESTION:
            return FieldViolation("policy", "has no handover to the rules about nodes; the shipped rules have one")
        if result is None:
            return FieldViolation(self.survey.missing.get(question, "policy"), "is missing")
        if result.refused:
            return locate_in_request(result.refused[0], result)
        if question == OUTLOOK_QUESTION and path == NEW_POD_PATH and not self.is_new_pod_on_node:
            return self._why_not_on_node()
        return None if has_conclusions(result) else FieldViolation(path, "cannot be evaluated")

    def _why_not_on_node(self) -> FieldViolation:
        """Return why the new Pod is not among the Pods of the node, so that the forecast leaves it out."""
        if self.is_rejected:
            return FieldViolation(NEW_POD_PATH, "is rejected, so it does not reach the node")
        return FieldViolation("nodePods", "are taken as stored, so the Pod does not join them")


def locate_in_request(violation: FieldViolation, answer: QuestionResult) -> FieldViolation:
    """Give an error its path in the request: ``pod.spec`` in an answer about ``nodePods[3]`` belongs to that Pod."""
    if answer.is_about_element and violation.field.partition(".")[0] == NEW_POD_PATH:
        return FieldViolation(answer.about + violation.field.removeprefix(NEW_POD_PATH), violation.description)
    return violation

"""Looks up what the rules have concluded about a node. :mod:`pod_results` does so for one of its Pods.

Some questions are asked once for the node, such as the forecast of which Pods the kubelet evicts. Others, such as
``cgroup``, are asked for each Pod. A Pod is known by its path in the request: ``pod`` for the new one, and
``nodePods[0]`` and so on for the others.
"""

from collections import defaultdict
from typing import Any, Final

from podlaw.analysis.handover import PRESENCE
from podlaw.analysis.node_report import FORECAST_QUESTION, NEW_POD_QUESTION, NodeSurvey, QuestionResult
from podlaw.engine import FieldViolation
from podlaw.evaluation.nodes.node_conclusions import NodeConclusions, has_conclusions, read_conclusions
from podlaw.manifests.json_path import at

NEW_POD_PATH: Final = "pod"
FIT_QUESTION: Final = "fit"
ASSUMED_USAGE: Final = "assumedUsage"
"""The input with the usage that the caller expects of the new Pod. The question that checks it has the same name."""


class NodeResults:
    """The results of a survey, by what they are about and by their question."""

    def __init__(self, survey: NodeSurvey) -> None:
        self.survey = survey
        self.inputs = survey.after_admission.inputs
        """The inputs of the request after admission, which adds an admitted Pod to ``nodePods``."""
        self.is_new_pod_on_node = bool(survey.after_admission.pod_path)
        admission = survey.admission
        self.is_rejected = not self.is_new_pod_on_node and admission is not None and admission.is_rejected
        """Whether admission keeps the new Pod off the node."""
        self.has_signal = bool(self.inputs.get("signal"))
        """Whether the request asks about only one kind of node pressure."""

        self._node_answers: dict[str, QuestionResult] = {}
        self._answers_by_pod: dict[str, dict[str, QuestionResult]] = defaultdict(dict)
        for answer in survey.all_answers:
            if path := answer.about:
                self._answers_by_pod[path][answer.question] = answer
            else:
                self._node_answers[answer.question] = answer
        self.forecast = read_conclusions(NodeConclusions, self._node_answers.get(FORECAST_QUESTION))
        """What follows from the usage of all Pods together."""

    def path_of(self, index: int) -> str:
        """Return the path of the Pod at an index of ``nodePods``, which is ``pod`` for the new one."""
        return self.survey.after_admission.path(f"nodePods[{index}]")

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

    def answers_for(self, pod_path: str) -> dict[str, QuestionResult]:
        """Return the answers about a Pod and those about the whole node, by question."""
        return self._node_answers | self._answers_by_pod[pod_path]

    def read_arrival(self) -> NodeConclusions:
        """Return what happens when the new Pod arrives: what keeps it off the node, and whom it gets evicted.

        A forecast says both. If there is none, the question ``newPod`` says the first.
        """
        candidates = (
            self.survey.forecast_alone,  # exists if the Pod is rejected or only its usage is known
            self._node_answers.get(FORECAST_QUESTION),
            self._node_answers.get(NEW_POD_QUESTION),
        )
        first_answered = next(filter(has_conclusions, candidates), None)
        return read_conclusions(NodeConclusions, first_answered)

    def read_forecast_alone(self) -> NodeConclusions:
        """Return what follows from the assumed usage of the new Pod, whatever the other Pods use."""
        if not self.is_new_pod_on_node:
            return NodeConclusions()
        return read_conclusions(NodeConclusions, self.survey.forecast_alone, self._node_answers.get(ASSUMED_USAGE))


def locate_in_request(violation: FieldViolation, answer: QuestionResult) -> FieldViolation:
    """Give an error its path in the request: ``pod.spec`` in an answer about ``nodePods[3]`` belongs to that Pod."""
    if answer.is_about_element and violation.field.partition(".")[0] == NEW_POD_PATH:
        return FieldViolation(answer.about + violation.field.removeprefix(NEW_POD_PATH), violation.description)
    return violation

"""Turns the errors in a node's state, and the findings of the rules about it, into warnings.

Suppose that the questions ``cgroup`` and ``oomScore`` give the same finding about the Pod ``nodePods[3]``. The message
of that Pod gets one warning. Errors in the input, and findings about no Pod, go into the ``NodeReport``.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from podlaw.analysis.node_report import NodeSurvey, QuestionResult
from podlaw.engine import FieldViolation
from podlaw.engine.verdict import UNREADABLE_FIELD, Finding
from podlaw.evaluation.nodes import node_results
from podlaw.evaluation.nodes.node_conclusions import FitConclusions, read_conclusions
from podlaw.messages.requests.request import proto_path
from podlaw.messages.responses.findings import finding_message
from podlaw.messages.responses.outcome import UNUSABLE
from podlaw.messages.responses.verdict_digest import MAX_FINDINGS
from podlaw.v1 import policy_pb2 as pb


class _LocatedFinding(NamedTuple):
    """A finding of the rules, and the Pod that it is about, if any."""

    pod_path: str | None
    finding: Finding

    @property
    def field(self) -> str:
        return self.finding.explanation.get("at", "")

    @property
    def identity(self) -> tuple[str | None, ...]:
        """What is equal if two questions give the same finding."""
        return self.pod_path, self.finding.name, self.finding.message, self.field


def add_findings(pods: Mapping[str, pb.PodOnNode], report: pb.NodeReport, results: node_results.NodeResults) -> None:
    """Add each finding to the Pod that it is about, or else to the report. The ``pods`` are keyed by their paths."""
    survey = results.survey
    answers = list(survey.all_answers)
    if survey.forecast_alone and results.is_new_pod_on_node:
        answers.append(survey.forecast_alone)

    errors = [(proto_path(error.field), error.description) for error in _collect_input_errors(survey, answers)]
    for field, text in dict.fromkeys(errors):
        summary = f"{field}: {text}"
        warning = pb.Finding(name=UNUSABLE, severity=pb.SEVERITY_WARNING, field=field, message=text, summary=summary)
        _add_to_node(report, warning)

    distinct = {located.identity: located for located in _collect_rule_findings(survey, answers)}
    for located in distinct.values():
        if located.pod_path is None:
            _add_to_node(report, _as_warning(located))
        elif located.pod_path in pods:
            _add_to_pod(pods[located.pod_path], _as_warning(located))


def _add_to_node(report: pb.NodeReport, warning: pb.Finding) -> None:
    if len(report.findings) < MAX_FINDINGS:
        warning.root = "node"
        warning.object.CopyFrom(pb.ObjectReference(kind="Node", name=report.name))
        report.findings.append(warning)


def _add_to_pod(pod: pb.PodOnNode, warning: pb.Finding) -> None:
    warning.root = pod.about
    warning.object.CopyFrom(pod.object)
    pod.findings.append(warning)


def _as_warning(located: _LocatedFinding) -> pb.Finding:
    warning = finding_message(located.finding)
    warning.severity = pb.SEVERITY_WARNING  # a node cannot undo an admission
    warning.reported = False
    if located.pod_path is None:
        warning.field = proto_path(located.field)
        warning.explanation.at = ""
    return warning


def _collect_input_errors(survey: NodeSurvey, answers: Iterable[QuestionResult]) -> Iterator[FieldViolation]:
    """Yield the parts of the node's state that the rules missed or could not use."""
    yield from survey.after_admission.violations
    rules_read_usage = any(answer.question == node_results.ASSUMED_USAGE for answer in survey.details)
    if node_results.ASSUMED_USAGE in survey.after_admission.inputs and not rules_read_usage:
        yield FieldViolation(node_results.ASSUMED_USAGE, "is not used: these rules lack it; the shipped rules have it")

    for answer in answers:
        for violation in (*answer.refused, *answer.ignored):  # errors that prevented the answer, and those that did not
            yield node_results.locate_in_request(violation, answer)
        if answer.question == node_results.FIT_QUESTION:
            fit = read_conclusions(FitConclusions, answer)
            if fit.missing_for_fit:
                yield FieldViolation(fit.missing_for_fit, fit.why_missing_for_fit)


def _collect_rule_findings(survey: NodeSurvey, answers: Iterable[QuestionResult]) -> Iterator[_LocatedFinding]:
    """Yield the findings that admission has not reported already, each with the path of its Pod."""
    for finding in survey.after_admission.findings:
        yield _LocatedFinding(pod_path=None, finding=finding)

    admission = survey.admission
    admission_findings = admission.findings if admission else ()
    # A repeated finding is recognized by its name. But warnings about unreadable fields share their names, whatever
    # the field, so those are compared as a whole.
    reported_names = {finding.name for finding in admission_findings if UNREADABLE_FIELD not in finding.explanation}
    for answer in answers:
        if answer.verdict is None:
            continue
        for finding in answer.verdict.findings:
            if finding.name not in reported_names and finding not in admission_findings:
                yield _LocatedFinding(_find_pod_path(finding, answer), finding)


def _find_pod_path(finding: Finding, answer: QuestionResult) -> str | None:
    """Return the path of the Pod that a finding is about, if any."""
    # A question that is asked about `nodePods[3]` sees that Pod as `pod`.
    is_about_asked_pod = finding.root == node_results.NEW_POD_PATH and answer.is_about_element
    path = answer.about if is_about_asked_pod else finding.root
    return path if path.startswith((node_results.NEW_POD_PATH, "nodePods")) else None

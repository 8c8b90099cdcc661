"""Reports what is wrong on a node: errors in its state, the findings of the rules, and questions that stay open.

They come from these fields of a ``NodeSurvey``:

    placed             the step that admits the request's new Pod, and puts it among the Pods of the node
    answers, details   the result of each question, such as ``cgroup`` about ``nodePods[3]``
    lone_outlook       whether the new Pod would be evicted even without the other Pods

Several questions can give the same finding about ``nodePods[3]``. It becomes one warning in the message of that Pod.
Errors, and findings about no Pod, become warnings in the ``NodeReport``.
"""

from collections.abc import Iterable, Iterator, Mapping
from typing import NamedTuple

from podlaw.analysis.node_report import NodeSurvey, QuestionResult
from podlaw.engine import FieldViolation, RequestError
from podlaw.engine.verdict import UNREADABLE_FIELD, Finding
from podlaw.messages.findings import finding_message
from podlaw.messages.node_conclusions import FitConclusions, read_conclusions
from podlaw.messages.node_results import (
    ASSUMED_USAGE,
    FIT_QUESTION,
    NEW_POD_PATH,
    WHOLE_NODE,
    NodeResults,
    locate_in_request,
)
from podlaw.messages.outcome import UNUSABLE, not_checked_finding, unknown_to_report
from podlaw.messages.request import proto_path
from podlaw.messages.verdict_digest import MAX_FINDINGS
from podlaw.v1 import policy_pb2 as pb


class _LocatedFinding(NamedTuple):
    """A finding of the rules. ``about`` is the path of its Pod, or ``WHOLE_NODE``."""

    about: str
    finding: Finding

    @property
    def field(self) -> str:
        return self.finding.explanation.get("at", "")

    @property
    def identity(self) -> tuple[str, ...]:
        """What is equal if two questions give the same finding."""
        return self.about, self.finding.name, self.finding.message, self.field


def check_assumed_usage(survey: NodeSurvey) -> None:
    """Raise :class:`~podlaw.engine.RequestError` for errors in the assumed usage.

    The rest of a node's state comes from a cluster, so its errors are only findings.
    """
    errors: list[FieldViolation] = []
    for answer in survey.details:
        if answer.question == ASSUMED_USAGE:
            errors += (error for error in answer.refused if error.field.startswith(ASSUMED_USAGE))
    if errors:
        raise RequestError(errors)


def add_findings(pods: Mapping[str, pb.PodOnNode], report: pb.NodeReport, results: NodeResults) -> None:
    """Add each finding to the Pod that it is about, or else to the report. The ``pods`` are keyed by their paths."""
    for about, finding in _convert_findings(results):
        if about in pods:
            finding.root = about
            finding.object.CopyFrom(pods[about].object)
            pods[about].findings.append(finding)
        elif about == WHOLE_NODE and len(report.findings) < MAX_FINDINGS:
            finding.root = "node"
            finding.object.CopyFrom(pb.ObjectReference(kind="Node", name=report.name))
            report.findings.append(finding)


def warn_of_doubt(pod: pb.PodOnNode, report: pb.NodeReport, results: NodeResults) -> None:
    """Warn if the new Pod's fit or eviction is unknown: an answer without findings must mean that all is well."""
    has_assumed_usage = bool(results.inputs.get(ASSUMED_USAGE))
    is_asked = results.inputs.get("node") is not None or has_assumed_usage
    if results.is_rejected or not is_asked:
        return
    unknown = unknown_to_report(pod, has_assumed_usage=has_assumed_usage)
    if unknown is None:
        return

    already_reported = [finding.field for finding in report.findings if finding.name == UNUSABLE]
    already_reported += (proto_path(other.input) for other in results.read_pod(pod.about).concluded.not_modelled)
    if unknown.input not in already_reported:
        pod.findings.append(not_checked_finding(unknown, pod))


def _convert_findings(results: NodeResults) -> Iterator[tuple[str, pb.Finding]]:
    """Yield each error in the inputs and each finding of the rules once, as a warning, with what it is about."""
    survey = results.survey
    answers = [*survey.answers, *survey.details]
    if survey.lone_outlook and results.has_joined:  # what the new Pod causes without the others
        answers.append(survey.lone_outlook)

    errors = [(proto_path(error.field), error.description) for error in _collect_input_errors(survey, answers)]
    for field, text in dict.fromkeys(errors):
        summary = f"{field}: {text}"
        warning = pb.Finding(name=UNUSABLE, severity=pb.SEVERITY_WARNING, field=field, message=text, summary=summary)
        yield WHOLE_NODE, warning

    distinct = {located.identity: located for located in _collect_rule_findings(survey, answers)}
    for located in distinct.values():
        yield located.about, _as_warning(located)


def _as_warning(located: _LocatedFinding) -> pb.Finding:
    warning = finding_message(located.finding)
    warning.severity = pb.SEVERITY_WARNING  # a node cannot undo an admission
    warning.reported = False
    if located.about == WHOLE_NODE:
        warning.field = proto_path(located.field)
        warning.explanation.at = ""
    return warning


def _collect_input_errors(survey: NodeSurvey, answers: Iterable[QuestionResult]) -> Iterator[FieldViolation]:
    """Yield the parts of the node's state that the rules missed or could not use."""
    yield from survey.placed.violations
    if ASSUMED_USAGE in survey.placed.inputs and all(answer.question != ASSUMED_USAGE for answer in survey.details):
        yield FieldViolation(ASSUMED_USAGE, "is not used: these rules lack it; the shipped rules have it")

    for answer in answers:
        for violation in (*answer.refused, *answer.ignored):
            yield locate_in_request(violation, answer)
        if answer.question == FIT_QUESTION:
            fit = read_conclusions(FitConclusions, answer)
            if fit.missing_for_fit:
                yield FieldViolation(fit.missing_for_fit, fit.why_missing_for_fit)


def _collect_rule_findings(survey: NodeSurvey, answers: Iterable[QuestionResult]) -> Iterator[_LocatedFinding]:
    """Yield the findings that admission has not reported already, with what each is about."""
    for finding in survey.placed.findings:
        yield _LocatedFinding(WHOLE_NODE, finding)

    admission = survey.placed.admission
    admission_findings = admission.findings if admission else ()
    already_reported = {finding.name for finding in admission_findings if UNREADABLE_FIELD not in finding.explanation}
    for answer in answers:
        if answer.verdict is None:
            continue
        for finding in answer.verdict.findings:
            if finding.name not in already_reported and finding not in admission_findings:
                yield _LocatedFinding(_locate(finding, answer), finding)


def _locate(finding: Finding, answer: QuestionResult) -> str:
    """Return the path of the Pod that a finding is about, or else ``WHOLE_NODE``."""
    # A question that is asked about `nodePods[3]` sees that Pod as `pod`.
    is_about_asked_pod = finding.root == NEW_POD_PATH and answer.is_about_element
    path = answer.about if is_about_asked_pod else finding.root
    return path if path.startswith((NEW_POD_PATH, "nodePods")) else WHOLE_NODE

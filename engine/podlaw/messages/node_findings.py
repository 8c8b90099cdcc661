"""Reports what is wrong on a node: errors in its state, the findings of the rules, and questions that stay open.

Suppose that the questions ``cgroup`` and ``oomScore`` give the same finding about the Pod ``nodePods[3]``:

1. ``_collect_rule_findings`` yields it twice, with the path of that Pod.
2. ``_convert_findings`` keeps one of the two, and turns it into a warning.
3. ``add_findings`` appends the warning to the message of that Pod.

Errors in the input, and findings about no Pod, have the path ``WHOLE_NODE``, and go into the ``NodeReport``.

The ``NodeSurvey`` has the results of the questions in ``answers`` and ``details``, which are reported alike. Its field
``placed`` is the result of the step before them, which admits the request's new Pod and puts it on the node.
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
    """A finding of the rules. ``pod_path`` is ``WHOLE_NODE`` if it is about no Pod."""

    pod_path: str
    finding: Finding

    @property
    def field(self) -> str:
        return self.finding.explanation.get("at", "")

    @property
    def identity(self) -> tuple[str, ...]:
        """What is equal if two questions give the same finding."""
        return self.pod_path, self.finding.name, self.finding.message, self.field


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
    for pod_path, finding in _convert_findings(results):
        if pod_path in pods:
            finding.root = pod_path
            finding.object.CopyFrom(pods[pod_path].object)
            pods[pod_path].findings.append(finding)
        elif pod_path == WHOLE_NODE and len(report.findings) < MAX_FINDINGS:
            finding.root = "node"
            finding.object.CopyFrom(pb.ObjectReference(kind="Node", name=report.name))
            report.findings.append(finding)


def warn_if_unknown(pod: pb.PodOnNode, report: pb.NodeReport, results: NodeResults) -> None:
    """Warn if the new Pod's fit or eviction is unknown: an answer without findings must mean that all is well."""
    has_assumed_usage = bool(results.inputs.get(ASSUMED_USAGE))
    is_asked = results.inputs.get("node") is not None or has_assumed_usage
    if results.is_rejected or not is_asked:
        return
    unknown = unknown_to_report(pod, has_assumed_usage=has_assumed_usage)
    if unknown is None:
        return

    # An input that is unusable or not modelled has a warning of its own, which this one would repeat.
    already_reported = [finding.field for finding in report.findings if finding.name == UNUSABLE]
    not_modelled = results.read_pod(pod.about).concluded.not_modelled
    already_reported += (proto_path(other.input) for other in not_modelled)
    if unknown.input not in already_reported:
        pod.findings.append(not_checked_finding(unknown, pod))


def _convert_findings(results: NodeResults) -> Iterator[tuple[str, pb.Finding]]:
    """Yield each error in the inputs and each finding of the rules once, as a warning, with the path of its Pod."""
    survey = results.survey
    answers = [*survey.answers, *survey.details]
    if survey.lone_outlook and results.is_new_pod_on_node:  # the eviction forecast for the new Pod alone
        answers.append(survey.lone_outlook)

    errors = [(proto_path(error.field), error.description) for error in _collect_input_errors(survey, answers)]
    for field, text in dict.fromkeys(errors):
        summary = f"{field}: {text}"
        warning = pb.Finding(name=UNUSABLE, severity=pb.SEVERITY_WARNING, field=field, message=text, summary=summary)
        yield WHOLE_NODE, warning

    distinct = {located.identity: located for located in _collect_rule_findings(survey, answers)}
    for located in distinct.values():
        yield located.pod_path, _as_warning(located)


def _as_warning(located: _LocatedFinding) -> pb.Finding:
    warning = finding_message(located.finding)
    warning.severity = pb.SEVERITY_WARNING  # a node cannot undo an admission
    warning.reported = False
    if located.pod_path == WHOLE_NODE:
        warning.field = proto_path(located.field)
        warning.explanation.at = ""
    return warning


def _collect_input_errors(survey: NodeSurvey, answers: Iterable[QuestionResult]) -> Iterator[FieldViolation]:
    """Yield the parts of the node's state that the rules missed or could not use."""
    yield from survey.placed.violations
    if ASSUMED_USAGE in survey.placed.inputs and all(answer.question != ASSUMED_USAGE for answer in survey.details):
        yield FieldViolation(ASSUMED_USAGE, "is not used: these rules lack it; the shipped rules have it")

    for answer in answers:
        for violation in (*answer.refused, *answer.ignored):  # errors that prevented the answer, and those that did not
            yield locate_in_request(violation, answer)
        if answer.question == FIT_QUESTION:
            fit = read_conclusions(FitConclusions, answer)
            if fit.missing_for_fit:
                yield FieldViolation(fit.missing_for_fit, fit.why_missing_for_fit)


def _collect_rule_findings(survey: NodeSurvey, answers: Iterable[QuestionResult]) -> Iterator[_LocatedFinding]:
    """Yield the findings that admission has not reported already, each with the path of its Pod."""
    for finding in survey.placed.findings:
        yield _LocatedFinding(WHOLE_NODE, finding)

    admission = survey.placed.admission
    admission_findings = admission.findings if admission else ()
    # A repeated finding is recognized by its name. But warnings about unreadable fields share their names, whatever
    # the field, so those are compared as a whole.
    reported_names = {finding.name for finding in admission_findings if UNREADABLE_FIELD not in finding.explanation}
    for answer in answers:
        if answer.verdict is None:
            continue
        for finding in answer.verdict.findings:
            if finding.name not in reported_names and finding not in admission_findings:
                yield _LocatedFinding(_locate(finding, answer), finding)


def _locate(finding: Finding, answer: QuestionResult) -> str:
    """Return the path of the Pod that a finding is about, or else ``WHOLE_NODE``."""
    # A question that is asked about `nodePods[3]` sees that Pod as `pod`.
    is_about_asked_pod = finding.root == NEW_POD_PATH and answer.is_about_element
    path = answer.about if is_about_asked_pod else finding.root
    return path if path.startswith((NEW_POD_PATH, "nodePods")) else WHOLE_NODE

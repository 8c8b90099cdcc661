"""Reports what is wrong on a node: errors in its state, the findings of the rules, and questions that stay open."""

from collections.abc import Iterable, Iterator, Mapping

from podlaw.analysis.node_report import NodeSurvey, QuestionResult
from podlaw.engine import FieldViolation, RequestError
from podlaw.engine.verdict import UNREADABLE_FIELD, Finding
from podlaw.messages.findings import finding_message
from podlaw.messages.node_conclusions import (
    FitConclusions,
    read_conclusions,
)
from podlaw.messages.node_results import ASSUMED_USAGE, NEW_POD_PATH, WHOLE_NODE, NodeResults, locate_in_request
from podlaw.messages.outcome import UNUSABLE, not_checked_finding, unknown_to_report
from podlaw.messages.request import proto_path
from podlaw.messages.verdict_digest import MAX_FINDINGS
from podlaw.v1 import policy_pb2 as pb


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

    distinct = {}
    for about, finding in _collect_rule_findings(survey, answers):
        path = finding.explanation.get("at", "")
        distinct[about, finding.name, finding.message, path] = finding
    for (about, _, _, path), finding in distinct.items():
        warning = finding_message(finding)
        warning.severity = pb.SEVERITY_WARNING  # a node cannot undo an admission
        warning.reported = False
        if about == WHOLE_NODE:
            warning.field = proto_path(path)
            warning.explanation.at = ""
        yield about, warning


def _collect_input_errors(survey: NodeSurvey, answers: Iterable[QuestionResult]) -> Iterator[FieldViolation]:
    """Yield the parts of the node's state that the rules missed or could not use."""
    yield from survey.placed.violations
    if ASSUMED_USAGE in survey.placed.inputs and all(answer.question != ASSUMED_USAGE for answer in survey.details):
        yield FieldViolation(ASSUMED_USAGE, "is not used: these rules lack it; the shipped rules have it")

    for answer in answers:
        for violation in (*answer.refused, *answer.ignored):
            yield locate_in_request(violation, answer)
        if answer.question == "fit":
            fit = read_conclusions(FitConclusions, answer)
            if fit.missing_for_fit:
                yield FieldViolation(fit.missing_for_fit, fit.why_missing_for_fit)


def _collect_rule_findings(survey: NodeSurvey, answers: Iterable[QuestionResult]) -> Iterator[tuple[str, Finding]]:
    """Yield the findings that admission has not reported already, with what each is about."""
    for finding in survey.placed.findings:
        yield WHOLE_NODE, finding

    admission = survey.placed.admission
    admission_findings = admission.findings if admission else ()
    already_reported = {finding.name for finding in admission_findings if UNREADABLE_FIELD not in finding.explanation}
    for answer in answers:
        if answer.verdict is None:
            continue
        for finding in answer.verdict.findings:
            if finding.name in already_reported or finding in admission_findings:
                continue
            about = finding.root
            if about == NEW_POD_PATH and answer.is_about_element:  # a question about each Pod sees it as `pod`
                about = answer.about
            if not about.startswith((NEW_POD_PATH, "nodePods")):
                about = WHOLE_NODE
            yield about, finding

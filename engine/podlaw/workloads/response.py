"""The call ``EvaluateManifests``: reads its files, and writes the answers as a response."""

from collections.abc import Callable, Sequence
from typing import Final, NamedTuple

from podlaw.engine import FieldViolation, Policy, RequestError, UnsupportedRequest
from podlaw.engine.questions import minor_of
from podlaw.manifests.decoding.decoder import REQUEST
from podlaw.manifests.documents import Reader
from podlaw.manifests.editing.edits import Changes, edits
from podlaw.manifests.json_path import steps_of
from podlaw.manifests.objects.kinds import kinds_of
from podlaw.manifests.problems.namespace_hints import list_named_namespaces
from podlaw.manifests.problems.notices import UNKNOWN_NAMESPACE, Notice
from podlaw.manifests.problems.reasons import TOO_MANY
from podlaw.manifests.reach.doubt_texts import FOR_REQUESTS
from podlaw.manifests.reach.doubts import note_doubts
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Source
from podlaw.messages.requests.cluster_versions import Origin, assume_control_plane, versions_of_request
from podlaw.messages.requests.object_lists import expand_pods
from podlaw.messages.requests.request import OBJECTS
from podlaw.messages.requests.request_builder import user_input
from podlaw.messages.responses.findings import rule_message
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, changes_of
from podlaw.workloads.changes import Change, Run, compare_runs, run_pipeline
from podlaw.workloads.local_client import LocalClient
from podlaw.workloads.outcomes import as_reported, input_warnings
from podlaw.workloads.pipeline import answers
from podlaw.workloads.places import Field, fill_places, finding_fields, origin_fields, valid_unicode
from podlaw.workloads.run_remarks import version_warning
from podlaw.workloads.unit_versions import describe_versions
from podlaw.workloads.verdict import judge

MAX_OBJECTS: Final = 1000
MAX_QUESTIONS: Final = 10


class FileAnswers(NamedTuple):
    """The answers about the files of a request, and what else it has asked for."""

    answers: Sequence[Answer]
    comparisons: Sequence[pb.VersionComparison]
    node_report: pb.NodeReport | None

    def message(self, documents: Documents) -> pb.EvaluateManifestsResponse:
        """Return the response, without text edits."""
        response = manifests_message(self.answers, documents)
        if any(answer.version and answer.version.origin in (Origin.NODE, Origin.ASSUMED) for answer in self.answers):
            response.notes.append(describe_versions(self.answers))
        if self.node_report is not None:
            response.node_report.CopyFrom(self.node_report)
        for message, comparison in zip(response.objects, self.comparisons, strict=False):
            message.comparison.CopyFrom(comparison)
        return response


def evaluate_manifests(
    request: pb.EvaluateManifestsRequest,
    policy: Policy,
    is_cancelled: Callable[[], bool] | None = None,
    control_plane: str = "",
) -> pb.EvaluateManifestsResponse:
    """Return the response to a request; :func:`status_of` converts the errors that this raises.

    ``control_plane`` is the version of the API server, for a request that names no version.
    """
    documents = read_files(request, policy)
    answered = answer_files(request, documents, policy, is_cancelled, control_plane)
    response = answered.message(documents)
    _add_edits(answered.answers, response.objects)
    return response


def answer_files(
    request: pb.EvaluateManifestsRequest,
    documents: Documents,
    policy: Policy,
    is_cancelled: Callable[[], bool] | None,
    control_plane: str = "",
) -> FileAnswers:
    """Evaluate the ``documents`` that were read from the files of a request, with its options."""
    client = LocalClient(policy, is_cancelled, (RequestError, UnsupportedRequest))
    version = versions_of_request(request, policy.minors).control_plane
    minor_of(policy.outline, version.minor)  # an unknown version is one error, not one for each object
    _check_other_version(request.compare_with, policy)

    expand_pods(request.node)
    if version.notice:
        documents.warnings.append(version_warning(version.notice))

    options = pb.EvaluateRequest(
        kubernetes=version.minor, trace=request.trace, advice=request.advice, orders=request.orders
    )
    assume_control_plane(options, control_plane)
    questions = [pb.EvaluateRequest(question=question, node=request.node) for question in request.questions]
    node = request.node if request.HasField("node") else None
    report = pb.NodeReport()
    results = answers(documents, options, client, questions, node=node, report=report)
    comparisons = []
    if request.compare_with:
        other_minor = minor_of(policy.outline, request.compare_with)
        other_options = pb.EvaluateRequest(kubernetes=other_minor, orders=request.orders)
        other = run_pipeline(documents, other_options, client, node=node)
        changes = compare_runs(Run(documents, results), other).changes
        comparisons = [_comparison_message(change, other_minor) for change in changes]
        results = [change.old for change in changes]

    has_report = bool(request.node.summary or request.node.metrics or report.pods)
    return FileAnswers(results, comparisons, report if has_report else None)


def _comparison_message(change: Change, kubernetes: str) -> pb.VersionComparison:
    """Return how the answer of the version ``kubernetes`` differs."""
    old, new = change.old, change.new
    errors = new.error_texts or old.error_texts or ([new.reason] if new.reason else [])
    if errors:
        return pb.VersionComparison(kubernetes=kubernetes, errors=errors)
    return pb.VersionComparison(
        kubernetes=kubernetes,
        allowed=not new.refused,
        differences=[
            pb.VerdictDifference(kind=one.kind, name=one.name, before=one.before, after=one.after)
            for one in change.differences
        ],
        cause=rule_message(change.cause) if change.cause else None,
    )


def _check_other_version(version: str, policy: Policy) -> None:
    try:
        minor_of(policy.outline, version)
    except RequestError as error:
        violation = error.violations[0]
        raise RequestError([FieldViolation("compareWith", violation.description, violation.reason)]) from None


def read_files(request: pb.EvaluateManifestsRequest, policy: Policy) -> Documents:
    """Return the objects in the files of a request; raise :class:`~podlaw.engine.RequestError` for too many."""
    reader = Reader(request.namespace, REQUEST, kinds_of(policy))
    for file in request.files:
        reader.source(Source(file.name, file.text.encode()))
    _check_count("files", len(reader.documents.subjects), MAX_OBJECTS, "objects to evaluate")
    _check_count("questions", len(request.questions), MAX_QUESTIONS, "questions")
    reader.documents.state.user = user_input(request.user)
    note_doubts([reader.documents], FOR_REQUESTS)
    return reader.documents


def _check_count(field: str, count: int, maximum: int, noun: str) -> None:
    """Raise :class:`~podlaw.engine.RequestError` if a field holds too many of something."""
    if count > maximum:
        raise RequestError([FieldViolation(field, f"holds {count} {noun}; the maximum is {maximum}", TOO_MANY)])


def manifests_message(found: Sequence[Answer], documents: Documents) -> pb.EvaluateManifestsResponse:
    """Return the message with all answers, and the places of fields in the files."""
    objects = [_object_message(as_reported(answer)) for answer in found]
    fields: list[Field] = []
    for answer, message in zip(found, objects, strict=True):
        fields.append((answer.subject, (), message.place))
        fields += finding_fields(answer)
        fields += origin_fields(answer)
    fill_places(fields)

    # The places were written into the verdicts of the answers, so those can only be copied now.
    for answer, message in zip(found, objects, strict=True):
        if answer.verdict is not None:
            message.verdict.CopyFrom(answer.verdict)
            message.verdict.allowed = message.outcome == pb.ADMISSION_ADMITTED
            _convert_objects_to_text(message.verdict)

    verdict = judge(found, documents)
    return pb.EvaluateManifestsResponse(
        objects=objects,
        errors=map(valid_unicode, documents.errors),
        skipped=documents.skipped,
        notes=documents.notes,
        outcome=f"ADMISSION_{verdict.outcome.name}",
        failures=map(_notice_message, verdict.failures),
        not_checked=map(_notice_message, documents.unchecked),
        warnings=map(_notice_message, input_warnings(documents)),
        suggested_namespaces=_suggest_namespaces(found, documents),
    )


def _suggest_namespaces(found: Sequence[Answer], documents: Documents) -> list[str]:
    """Return the namespaces that the caller may choose for the objects that name none."""
    if any(answer.doubt == UNKNOWN_NAMESPACE for answer in found):
        return sorted(list_named_namespaces(documents.subjects))
    return documents.suggested_namespaces


def _notice_message(notice: Notice) -> pb.Notice:
    place = pb.Place(file=valid_unicode(notice.file), line=notice.line, column=notice.column)
    return pb.Notice(title=valid_unicode(notice.label), text=valid_unicode(notice.text), place=place, name=notice.name)


def _object_message(answer: Answer) -> pb.ObjectAnswer:
    return pb.ObjectAnswer(
        title=valid_unicode(answer.label),
        outcome=f"ADMISSION_{answer.outcome.name}",
        reason=valid_unicode(answer.reason),
        kind=answer.subject.kind,
        errors=map(valid_unicode, answer.error_texts),
        orders=answer.orders,
        answers=answer.later,
        shortages=answer.shortages,
        own_findings=_own_finding_indices(answer),
    )


def _own_finding_indices(answer: Answer) -> list[int]:
    """Return the indices of the rejections, and of the warnings that are about the object itself."""
    if answer.verdict is None:
        return []

    # A Node without a name is only the web page's assumption, so it is no fault of a Pod not to fit there.
    has_real_node = bool(answer.verdict.on_node.node_name)
    warnings = answer.warnings
    indices = []
    for index, finding in enumerate(answer.findings):
        if finding.stage == "fit" and not has_real_node:
            continue
        if finding.severity == pb.SEVERITY_REFUSED or finding in warnings:
            indices.append(index)
    return indices


def _convert_objects_to_text(verdict: pb.Verdict) -> None:
    """Give the objects of a verdict the form ``text``, in which the caller sent its files."""
    objects = [getattr(verdict, name) for name in OBJECTS if verdict.HasField(name)]
    for message in (*objects, *verdict.limit_ranges):
        message.text = message.manifest.decode()


def _add_edits(results: Sequence[Answer], objects: Sequence[pb.ObjectAnswer]) -> None:
    """Add to each object the text edits that make its changes; the objects of a file are changed together."""
    by_source: dict[Source, list[tuple[Changes, pb.ObjectAnswer]]] = {}
    for answer, message in zip(results, objects, strict=True):
        changes: Changes = {
            (*answer.subject.path, *steps_of(change.path)): change.after for change in changes_of(answer)
        }
        if changes and answer.subject.source is not None:
            by_source.setdefault(answer.subject.source, []).append((changes, message))

    for source, changed_objects in by_source.items():
        edits_by_object = edits(source.data, [changes for changes, _ in changed_objects], REQUEST)
        for (_, message), object_edits in zip(changed_objects, edits_by_object, strict=True):
            for edit in object_edits:
                place = pb.Place(file=message.place.file, line=edit.line, column=edit.column)
                message.edits.add(place=place, length=edit.length, text=edit.text)

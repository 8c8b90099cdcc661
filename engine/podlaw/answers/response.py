"""The call ``EvaluateManifests``: reads its files, and writes the answers as a response."""

from collections.abc import Callable, Sequence
from typing import Final

from podlaw.answers.answer import Answer
from podlaw.answers.local_client import LocalClient
from podlaw.answers.outcomes import input_warnings, overall_outcome
from podlaw.answers.pipeline import answers
from podlaw.answers.places import fill_places, finding_fields, origin_fields
from podlaw.answers.versions import OtherVersion
from podlaw.engine import FieldViolation, Policy, RequestError, UnsupportedRequest
from podlaw.engine.questions import minor_of
from podlaw.manifests.decoder import REQUEST
from podlaw.manifests.documents import Documents, Reader
from podlaw.manifests.edits import Changes, edits
from podlaw.manifests.json_path import steps_of
from podlaw.manifests.kinds import kinds_of
from podlaw.manifests.notices import Notice
from podlaw.manifests.reasons import TOO_MANY
from podlaw.manifests.subjects import Source
from podlaw.messages.nearest_version import NEAREST_VERSION, version_for
from podlaw.messages.object_lists import expand_pods
from podlaw.messages.request import OBJECTS
from podlaw.messages.request_builder import user_input
from podlaw.v1 import policy_pb2 as pb

MAX_OBJECTS: Final = 1000
MAX_QUESTIONS: Final = 10


def evaluate_manifests(
    request: pb.EvaluateManifestsRequest, policy: Policy, is_cancelled: Callable[[], bool] | None = None
) -> pb.EvaluateManifestsResponse:
    """Return the response to a request; :func:`status_of` converts the errors that this raises."""
    ask = LocalClient(policy, is_cancelled, (RequestError, UnsupportedRequest)).ask
    kubernetes, notice = version_for(request, policy.minors)
    minor_of(policy.outline, kubernetes)  # an unknown version is one error, not one for each object
    _check_other_version(request.compare_with, policy)
    documents = _read(request, policy)
    expand_pods(request.node)
    if notice:
        documents.warnings.append(Notice("kubernetes", notice, name=NEAREST_VERSION))
    wanted = pb.EvaluateRequest(
        kubernetes=kubernetes, trace=request.trace, advice=request.advice, orders=request.orders
    )
    later = [pb.EvaluateRequest(question=question, node=request.node) for question in request.questions]
    state, report = request.node if request.HasField("node") else None, pb.NodeReport()
    other = OtherVersion(documents, wanted, ask, request.compare_with)
    found = list(answers(documents, other.request, ask, later, node=state, report=report, observe=other.compare))
    response = manifests_message(found, documents)
    if request.node.summary or request.node.metrics or report.pods:
        response.node_report.CopyFrom(report)
    _add_edits(found, response.objects)
    for message, comparison in zip(response.objects, other.comparisons, strict=False):  # the subjects come first
        message.comparison.CopyFrom(comparison)
    return response


def _check_other_version(version: str, policy: Policy) -> None:
    try:
        minor_of(policy.outline, version)
    except RequestError as error:
        violation = error.violations[0]
        raise RequestError([FieldViolation("compareWith", violation.description, violation.reason)]) from None


def _read(request: pb.EvaluateManifestsRequest, policy: Policy) -> Documents:
    reader = Reader(request.namespace, REQUEST, kinds_of(policy))
    for file in request.files:
        reader.source(Source(file.name, file.text.encode()))
    _check("files", len(reader.documents.subjects), MAX_OBJECTS, "objects to evaluate")
    _check("questions", len(request.questions), MAX_QUESTIONS, "questions")
    reader.documents.state.user = user_input(request.user)
    return reader.documents


def _check(field: str, count: int, most: int, what: str) -> None:
    """Raise :class:`~podlaw.engine.RequestError` if a field holds too many of something."""
    if count > most:
        raise RequestError([FieldViolation(field, f"holds {count} {what}; the maximum is {most}", TOO_MANY)])


def manifests_message(found: Sequence[Answer], documents: Documents) -> pb.EvaluateManifestsResponse:
    """Return the message with all answers, and the places of fields in the files."""
    objects = [_object(answer) for answer in found]
    fill_places(
        field
        for answer, message in zip(found, objects, strict=True)
        for field in ((answer.subject, (), message.place), *finding_fields(answer), *origin_fields(answer))
    )
    for answer, message in zip(found, objects, strict=True):
        if answer.verdict is not None:
            message.verdict.CopyFrom(answer.verdict)
            _as_text(message.verdict)
    return pb.EvaluateManifestsResponse(
        objects=objects,
        errors=map(_valid, documents.errors),
        skipped=documents.skipped,
        notes=documents.notes,
        outcome=f"ADMISSION_{overall_outcome(found, documents).name}",
        not_checked=map(_notice, documents.unchecked),
        warnings=map(_notice, input_warnings(documents)),
        suggested_namespaces=documents.suggested_namespaces,
    )


def _notice(notice: Notice) -> pb.Notice:
    place = pb.Place(file=_valid(notice.file), line=notice.line, column=notice.column)
    return pb.Notice(title=_valid(notice.label), text=_valid(notice.text), place=place, name=notice.name)


def _valid(text: str) -> str:
    """Return a text as valid Unicode: a file name can be any bytes."""
    return text.encode("utf-8", "backslashreplace").decode()


def _object(answer: Answer) -> pb.ObjectAnswer:
    return pb.ObjectAnswer(
        title=_valid(answer.label),
        outcome=f"ADMISSION_{answer.outcome.name}",
        reason=_valid(answer.reason),
        kind=answer.subject.kind,
        errors=map(_valid, answer.error_texts),
        orders=answer.orders,
        answers=answer.later,
        shortages=answer.shortages,
        own_findings=_own_findings(answer),
    )


def _own_findings(answer: Answer) -> list[int]:
    """Return the places of the findings about the object. A Node without a name is only the page's assumption."""
    has_node, warnings = answer.verdict is None or answer.verdict.on_node.node_name, answer.warnings
    return [
        index
        for index, finding in enumerate(answer.findings)
        if (has_node or finding.stage != "fit") and (finding.severity == pb.SEVERITY_REFUSED or finding in warnings)
    ]


def _as_text(verdict: pb.Verdict) -> None:
    """Return the objects as text, as they were sent."""
    for name in OBJECTS:
        if verdict.HasField(name):
            one = getattr(verdict, name)
            one.text = one.manifest.decode()
    for one in verdict.limit_ranges:
        one.text = one.manifest.decode()


def _add_edits(found: Sequence[Answer], objects: Sequence[pb.ObjectAnswer]) -> None:
    """Add to each object the edits that make its changes; the objects of a file are changed together."""
    by_source: dict[Source, list[tuple[Changes, pb.ObjectAnswer]]] = {}
    for answer, message in zip(found, objects, strict=True):
        subject = answer.subject
        changes = {
            (*subject.path, *steps_of(change.path)): change.after for one in answer.findings for change in one.changes
        }
        if changes and subject.source is not None:
            by_source.setdefault(subject.source, []).append((changes, message))
    for source, changed in by_source.items():
        made = edits(source.data, [changes for changes, _ in changed], REQUEST)
        for (_, message), group in zip(changed, made, strict=True):
            for edit in group:
                place = pb.Place(file=message.place.file, line=edit.line, column=edit.column)
                message.edits.add(place=place, length=edit.length, text=edit.text)

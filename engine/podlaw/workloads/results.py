"""Everything that a run has to say, as one list. Its verdict, the formats for CI and `--strict` are made from it."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from enum import Enum, auto
from typing import Final, NamedTuple

from podlaw.manifests.decoding.read_error import ReadError
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import Documents
from podlaw.messages.responses.findings import labelled
from podlaw.messages.responses.fix_notes import fix_advice, own_changes
from podlaw.messages.responses.notes import is_note
from podlaw.messages.responses.topics import FindingTopic, topic_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.advice import settle_advice
from podlaw.workloads.answer import AFTER_ERROR, Answer
from podlaw.workloads.change_text import fix_text
from podlaw.workloads.gaps import is_settled
from podlaw.workloads.namespace_findings import is_shortage
from podlaw.workloads.outcomes import input_warnings
from podlaw.workloads.saved_failures import DIED, SAVED_FAILURE

_NOT_CHECKED: Final = "input/not-checked"
_UNREADABLE: Final = "input/unreadable"


class Level(Enum):
    """What kind of result it is."""

    REJECTION = auto()
    WARNING = auto()
    NOT_CHECKED = auto()
    ERROR = auto()


class Result(NamedTuple):
    """A notice with its level, and the name of its rule if it has one."""

    level: Level
    notice: Notice
    rule: str = ""
    is_note: bool = False
    """Whether `--strict` lets it pass, as it does a note, an ignored doubt, or a remark on what has ended."""
    fails: bool = False
    """Whether it gives the run the exit status 1, even without `--strict`."""

    @property
    def message(self) -> str:
        """The result in one line."""
        notice = self.notice
        outcome = "not checked" if self.level is Level.NOT_CHECKED else ""
        return ": ".join(filter(None, (notice.label, outcome, notice.text)))


def results(answers: Sequence[Answer], documents: Documents) -> Iterator[Result]:
    """Yield all results with their places. An error of reading is not repeated for each object."""
    settle_advice(answers)
    for answer in answers:
        yield from (result for result in answer_results(answer, documents) if result.notice.text != AFTER_ERROR)
    yield from input_results(documents)


def answer_results(answer: Answer, documents: Documents) -> Iterator[Result]:
    """Yield the results about one object: its rejections, its warnings, and why it was not checked."""
    for finding in _without_repeats(causes_of(answer) or answer.refusals):
        yield _finding_result(Level.REJECTION, answer, finding)
    if answer.subject.is_rejected_by_cluster and not answer.refused:
        yield Result(Level.REJECTION, _object_notice(answer, answer.subject.cluster_message, SAVED_FAILURE), fails=True)
    for finding in _without_repeats(answer.warnings):
        yield _finding_result(Level.WARNING, answer, finding)
    if answer.reason:
        level = Level.ERROR if answer.has_error else Level.NOT_CHECKED
        notice = _object_notice(answer, answer.reason, answer.doubt or _NOT_CHECKED)
        is_ignored = level is Level.NOT_CHECKED and notice.name in documents.ignored
        yield Result(level, notice, is_note=is_ignored or answer.is_past, fails=answer.fails_for_doubt)


def causes_of(answer: Answer) -> list[pb.Finding]:
    """Return the rejections that Kubernetes reports, or that a fix solves."""
    return [finding for finding in answer.refusals if finding.reported or finding.changes]


def _without_repeats(findings: Sequence[pb.Finding]) -> Iterator[pb.Finding]:
    """Yield the findings, with only one for each misnamed resource, for which Kubernetes has up to four messages."""
    name_errors: set[str] = set()
    for finding in findings:
        if finding.summary in name_errors:
            continue
        if topic_of(finding) == FindingTopic.RESOURCE_NAME:
            name_errors.add(finding.summary)
        yield finding


def _finding_result(level: Level, answer: Answer, finding: pb.Finding) -> Result:
    """Return a finding at the line of its field if that is known, else at the start of its object."""
    notice = _object_notice(answer, finding_text(answer, finding), finding.name)
    place = finding.place
    if place.file:
        notice = replace(notice, file=place.file, line=place.line, column=place.column)
    fails = level is Level.REJECTION or (answer.fails_for_quota and is_shortage(finding))
    is_over = answer.is_past and finding.name not in (DIED, SAVED_FAILURE)  # what the cluster reports still counts
    return Result(level, notice, finding.rule.rule, is_note(finding) or is_over, fails)


def _object_notice(answer: Answer, text: str, name: str) -> Notice:
    subject = answer.subject
    return Notice(answer.title, text, subject.file or subject.place, subject.line, name=name, unit=answer.unit)


def input_results(documents: Documents) -> Iterator[Result]:
    """Yield the errors and warnings about the input, and the parts of it that were not checked."""
    for error in map(ReadError.of, documents.errors):
        yield Result(Level.ERROR, Notice("", error, error.file, error.line, error.column, name=_UNREADABLE))
    yield from (Result(Level.WARNING, notice) for notice in input_warnings(documents))
    for notice in documents.unchecked:
        name = notice.name if notice.fails else _NOT_CHECKED
        is_ignored = name in documents.ignored or is_settled(notice, documents)
        yield Result(Level.NOT_CHECKED, replace(notice, name=name), is_note=is_ignored, fails=notice.fails)


def finding_text(answer: Answer, finding: pb.Finding) -> str:
    """Return what is wrong, and the fix."""
    changes = fix_text(answer, own_changes(finding, answer.findings))
    return ". ".join((labelled(finding), *map(str, fix_advice(changes, [finding]))))


def is_clean(answers: Sequence[Answer], documents: Documents) -> bool:
    """Whether everything is checked and admitted, without a warning other than notes."""
    if not all(result.is_note for result in input_results(documents)):
        return False
    return all(result.is_note for answer in answers for result in answer_results(answer, documents))

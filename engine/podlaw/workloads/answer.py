"""The answer about one object, and how it is asked for."""

import json
import re
from collections.abc import Callable, Iterable, Sequence
from copy import deepcopy
from dataclasses import replace
from itertools import islice
from typing import TYPE_CHECKING, Any, Final, Protocol

import msgspec

from podlaw.engine.values.records import Record
from podlaw.engine.verdict import Outcome, list_undecided_errors
from podlaw.evaluation.doubts.withdrawal import withdraw_rejection
from podlaw.manifests.json_path import changed, is_below, steps_of
from podlaw.manifests.problems.notices import in_unit
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMIT_RANGE, Subject
from podlaw.messages.requests.cluster_versions import Version
from podlaw.messages.responses.outcome import findings_of, is_rejected, rejections_among, skipped_ranges
from podlaw.messages.responses.undecided import find_undecided_checks
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.namespace_findings import is_shortage, shortages_among

if TYPE_CHECKING:
    from google.rpc import status_pb2


Ask = Callable[[pb.EvaluateRequest], pb.EvaluateResponse]


class Client(Protocol):
    """Evaluates requests, in this process or on a server."""

    def ask(self, request: pb.EvaluateRequest) -> pb.EvaluateResponse:
        """Return the response, or raise :class:`RefusedQuestion`."""

    def has_rejecting_house_rules(self) -> bool:
        """Whether a house rule may reject a Pod or claim."""


class RefusedQuestion(Exception):
    """A request that got an error status instead of a verdict."""

    def __init__(self, status: status_pb2.Status) -> None:
        super().__init__(status.message)
        self.status = status

    @property
    def errors(self) -> list[tuple[str, str]]:
        """The field and the text of each error; a status without fields gives one error."""
        from google.rpc import error_details_pb2

        errors: list[tuple[str, str]] = []
        for detail in self.status.details:
            bad_request = error_details_pb2.BadRequest()
            if detail.Unpack(bad_request):
                errors += ((violation.field, violation.description) for violation in bad_request.field_violations)
        return errors or [("", self.status.message)]


_IN_MANIFEST: Final = re.compile(r"(?:pod|persistentVolumeClaim|(?:limitRanges|resourceQuotas)\[\d+\])\.(.+)")

AFTER_ERROR: Final = "part of the input cannot be read, and may contain LimitRanges or quotas"
"""Why nothing counts as admitted after an error of reading."""


class Answer(Record, frozen=True, eq=False):
    """The answer for one subject: a verdict, or the errors of the request as pairs of a field and a text.

    - ``orders`` has the answers for other orders of its LimitRanges, if requested.
    - ``later`` has the answers to further questions about the admitted Pod or, if it is rejected, the fixed one.
    - ``why_not_checked`` says why the object does not count as admitted although its verdict allows it.
    - ``unit`` names the manifests that it is deployed with, such as a chart.
    - ``after_changes`` and ``without_cuts`` are the verdicts after its fix and after only the harmless changes of the
      fix's alternative, where they are needed.
    - ``version`` says how the Kubernetes version of the verdict was chosen.
    - ``sidecar_warnings`` are not in the verdict, because the check of its namespace usually gives better ones.
    - ``doubt`` is the name of the finding behind ``why_not_checked``, if the user's own files hold its cause.
    - ``may_count_twice`` says that a quota may lack room only because its usage already includes the manifests.
    - ``shared_findings`` names the findings that come from the check of its namespace, not from its own admission.
    - ``fails_for_doubt`` says that its doubt is a failure, because no setting ignores it.
    - ``is_past`` says that the object has ended, and that nothing creates it again.
    - ``ask_for_trace`` repeats its admission with a trace. That is slow, so it is done only to explain a difference.
    """

    subject: Subject
    limit_ranges: list[Subject]
    verdict: pb.Verdict | None
    errors: list[tuple[str, str]] = msgspec.field(default_factory=list)
    orders: pb.Orders | None = None
    quotas: list[Subject] = msgspec.field(default_factory=list)
    later: list[pb.Answer] = msgspec.field(default_factory=list)
    why_not_checked: str = ""
    unit: str = ""
    after_changes: pb.Verdict | None = None
    without_cuts: pb.Verdict | None = None
    version: Version | None = None
    sidecar_warnings: list[pb.Finding] = msgspec.field(default_factory=list)
    doubt: str = ""
    may_count_twice: bool = False
    shared_findings: frozenset[str] = frozenset()
    fails_for_doubt: bool = False
    is_past: bool = False
    ask_for_trace: Callable[[], Iterable[pb.Firing]] = tuple

    @property
    def outcome(self) -> Outcome:
        """Whether the object is admitted, rejected or not checked."""
        has_rejection = self.refused or self.subject.is_rejected_by_cluster
        has_doubt = self.verdict is None or bool(self.why_not_checked)
        return Outcome.decide(has_rejection=has_rejection, has_doubt=has_doubt)

    @property
    def fails(self) -> bool:
        """Whether it fails the run of a command."""
        return self.outcome is Outcome.REJECTED or self.fails_for_doubt or self.fails_for_quota

    @property
    def fails_for_quota(self) -> bool:
        """Whether Kubernetes admits such a Pod or claim, but a quota lacks room for all that are wanted."""
        return not self.may_count_twice and not self.refused and any(map(is_shortage, self.warnings))

    @property
    def has_error(self) -> bool:
        """Whether the run must fail: there is no verdict, or it depends on a field that a rule cannot read."""
        return self.verdict is None or bool(self.undecided_errors(uses_details=False))

    def undecided_errors(self, *, uses_details: bool) -> list[str]:
        """Return why the verdict is no answer for a command; see :func:`list_undecided_errors`."""
        has_outcome = self.outcome is not Outcome.NOT_CHECKED
        return list_undecided_errors(self.undecided_texts, has_outcome=has_outcome, uses_details=uses_details)

    @property
    def undecided_texts(self) -> list[str]:
        """Why rules that could reject or change the object are undecided, even if another rule rejects it."""
        return [] if self.verdict is None else [finding.summary for finding in find_undecided_checks(self.verdict)]

    @property
    def reason(self) -> str:
        """Why the object is not checked; "" if it is."""
        if self.outcome is Outcome.REJECTED:
            return ""
        return "; ".join(self.error_texts) or self.why_not_checked

    @property
    def applied_ranges(self) -> list[Subject]:
        """The LimitRanges that apply to the subject."""
        skipped = skipped_ranges(self.verdict)
        return [limit_range for limit_range in self.limit_ranges if limit_range.name not in skipped]

    def with_findings(self, findings: Iterable[pb.Finding]) -> Answer:
        """Return the answer with more findings; a rejection among them rejects the object. An error stays one."""
        if self.verdict is None:
            return self
        verdict = deepcopy(self.verdict)
        verdict.findings.extend(findings)
        return replace(self, verdict=verdict)

    def traced_verdict(self) -> pb.Verdict:
        """Return the verdict with the trace of its admission; an empty one if there is none."""
        verdict = deepcopy(self.verdict) or pb.Verdict()
        if not verdict.trace:
            verdict.trace.extend(self.ask_for_trace())
        return verdict

    def withdrawn(self, reason: str, doubt: str = "", *, keep_only: Sequence[str] | None = None) -> Answer:
        """Return the answer as not checked, without its rejections; see :func:`withdraw_rejection`."""
        verdict = deepcopy(self.verdict)
        if verdict is not None:
            withdraw_rejection(verdict, keep_only=keep_only)
        return replace(self, verdict=verdict, why_not_checked=reason, doubt=doubt, fails_for_doubt=False)

    def counted_as(self, verdict: pb.Verdict | None) -> Answer:
        """Return the answer with another verdict, whose amounts count in the namespace whatever its outcome."""
        return replace(self, subject=replace(self.subject, counts_anyway=True), verdict=verdict)

    @property
    def title(self) -> str:
        """The name that people use for the subject."""
        return self.subject.title

    @property
    def label(self) -> str:
        """The title with the unit."""
        return in_unit(self.title, self.unit)

    @property
    def error_texts(self) -> list[str]:
        """Why there is no verdict."""
        return [self.with_place(path, text) for path, text in self.main_errors]

    @property
    def main_errors(self) -> list[tuple[str, str]]:
        """The path and the sentence of the first error of each field, unless a field around it has one."""
        errors: dict[str, tuple[str, str]] = {}
        for path, text in self.errors:
            errors.setdefault(path or text, (path, _error_text(path, text)))
        return [error for key, error in errors.items() if not is_below(key, errors)]

    def with_place(self, path: str, text: str) -> str:
        """Return the text of an error. For one in a LimitRange or ResourceQuota, it also names the file."""
        places = {f"limitRanges[{index}]": limit_range.place for index, limit_range in enumerate(self.limit_ranges)}
        places |= {f"resourceQuotas[{index}]": quota.place for index, quota in enumerate(self.quotas)}
        place = places.get(path.partition(".")[0])
        return f"{text} [{place}]" if place else text

    @property
    def refused(self) -> bool:
        """Whether a finding rejects the object."""
        return self.verdict is not None and is_rejected(self.verdict)

    @property
    def findings(self) -> list[pb.Finding]:
        """Return the findings about the subject."""
        return list(self.verdict.findings) if self.verdict is not None else []

    @property
    def refusals(self) -> list[pb.Finding]:
        """Return the findings for which Kubernetes rejects the object; those that it reports come first."""
        return rejections_among(self.findings)

    @property
    def warnings(self) -> list[pb.Finding]:
        """Return the warnings about the subject itself; its LimitRanges and quotas have their own answers."""
        return findings_of(self.verdict, pb.SEVERITY_WARNING, is_limit=self.subject.kind == LIMIT_RANGE)

    @property
    def shortages(self) -> list[str]:
        """Return the ResourceQuotas that have no room for all missing replicas of an admitted workload."""
        return shortages_among(self.findings)


def _error_text(path: str, text: str) -> str:
    """Return an error of a request, with the path that its field has in the manifest."""
    if field := _IN_MANIFEST.fullmatch(path):
        return f"{field[1]} {text}"
    return f"{path}: {text}" if path else text


def split_by_unit(answers: Iterable[Answer], documents: Documents) -> dict[Documents, list[Answer]]:
    """Take one answer for each subject, in order, and return those of each unit."""
    remaining = iter(list(answers))
    return {unit: list(islice(remaining, len(unit.subjects))) for unit in documents.units}


def read_conclusion(verdict: pb.Verdict, name: str, default: Any) -> Any:
    """Return the JSON value of a conclusion that has no field of its own."""
    conclusions = verdict.conclusions.more
    return json.loads(conclusions[name].json) if name in conclusions else default


def require_decided(answer: Answer) -> Answer:
    """Turn a rejection into an error if the engine has left it incomplete.

    This is for commands that do not fail because of a rejection.
    """
    if answer.refused and (errors := answer.undecided_errors(uses_details=True)):
        return replace(answer, verdict=None, errors=[("", text) for text in errors])
    return answer


def changes_of(answer: Answer) -> list[pb.Change]:
    """Return the changes that the findings about an object propose."""
    return [change for finding in answer.findings for change in finding.changes]


def with_changes(subject: Subject, findings: Iterable[pb.Finding]) -> Subject:
    """Return a subject with the changes that findings propose, or the same subject if there are none."""
    value = subject.value
    for finding in findings:
        for change in finding.changes:
            value = changed(value, steps_of(change.path), change.after or None)
    return subject if value is subject.value else replace(subject, value=value)

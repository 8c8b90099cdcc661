"""Counts the answers about the objects in a part of a file, as the rows that :mod:`.rows` describes.

If an audit has only one side, ``old`` and ``new`` are the same result.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from podlaw.analysis.comparison import exclusive
from podlaw.audit.answers import Answers, SideResult
from podlaw.audit.decoding import decoded, items
from podlaw.audit.files import Part, Record, records_and_gaps
from podlaw.audit.namespace_files import namespace_of
from podlaw.audit.objects import Found, Left, found, title_in_audit
from podlaw.audit.rows import PLANNED, RUNNING, FindingRow, Row, RowKind, Tally, TroubledWorkload
from podlaw.manifests.decoding.decoder import DuplicateKey, ManifestError
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.objects.names import workload_name
from podlaw.manifests.objects.stored_pods import reports_trouble
from podlaw.manifests.problems.misspellings import DUPLICATE_KEY
from podlaw.manifests.problems.skipped import OF_WORKLOAD
from podlaw.manifests.units.subjects import KINDS, POD
from podlaw.server.decision_gaps import Gap
from podlaw.workloads.ignoring import is_ignored
from podlaw.workloads.saved_failures import find_saved_failure, is_rejection_event


class _Group(NamedTuple):
    """Objects that count together."""

    kind: str
    source: str
    namespace: str
    workload: str
    answers: int
    """The ``id()`` of their answers, which is quicker to compare than the answers themselves."""

    def row(self, kind: RowKind, rule: str, reason: str) -> FindingRow:
        return FindingRow(kind, self.source, self.workload, rule, reason, self.namespace)


def count(part: Part, answers: Answers) -> Tally:
    """Return the tally of a part of a file; raise :class:`OSError` if it cannot be read."""
    counting = _Counting(part, answers)
    for item in records_and_gaps(part):
        if isinstance(item, Gap):
            counting.tally[RowKind.GAP, str(item.count), str(item.total), item.server_id] += 1
        else:
            counting.add(item)
    return counting.total()


class _Counting:
    """Counts the objects of a part: by group, or as rows of their own if they have no answer."""

    def __init__(self, part: Part, answers: Answers) -> None:
        self.tally: Tally = Counter()
        self._part = part
        self._answers = answers
        self._in_cluster = f" in {part.cluster}" if part.cluster else ""
        self._groups: Counter[_Group] = Counter()
        self._answers_by_id: dict[int, tuple[SideResult, ...]] = {}

    def add(self, record: Record) -> None:
        """Count the objects in a record."""
        place = f"{self._part.file}:{record.line}"
        duplicates: list[DuplicateKey] = []
        try:
            for document in decoded(record, self._part, duplicates):
                self._add_document(document, place)
        except ManifestError as error:
            self.tally[RowKind.ERROR, place, "", str(error)] += 1

        for key in duplicates:
            self._warn(DUPLICATE_KEY, f"{self._part.file}:{record.line + key.line - 1}", str(key))

    def _add_document(self, document: Any, place: str) -> None:
        for value, kind in items(document):
            if isinstance(value, dict) and not self._answers.is_comparison:
                self._add_status(value, kind)
            for created in self._find_created(value, kind):
                if isinstance(created, Found):
                    self._add_object(created, place)
                else:
                    self._add_unanswered(created, place)

    def _add_status(self, value: dict[str, Any], kind: str) -> None:
        """Note the failure that an object reports, even if it is skipped. Replicas and their owners count once."""
        if is_rejection_event(value, kind):
            self.tally[RowKind.REJECTION_EVENT, self._part.cluster, namespace_of(value)] = 1
        if kind != POD:
            entry = self._answers.kinds.find(kind, value)
            if entry is None or not entry.is_workload:
                return

        if kind == POD and reports_trouble(value):
            name = workload_name(value, kind).name
            generate_name = text_at(value, "metadata", "generateName")
            workload = TroubledWorkload(self._part.cluster, namespace_of(value), name, generate_name)
            self.tally[RowKind.TROUBLED, *workload] = 1
        warning = find_saved_failure(value, kind)
        if warning is not None and not is_ignored(warning.name, self._answers.ignored):
            self.tally[RowKind.SAVED, title_in_audit(value, kind) + self._in_cluster, warning.summary] += 1

    def _add_unanswered(self, left: Left, place: str) -> None:
        if left.warning:
            self._warn(left.warning, place, f"{left.title}: {left.reason}")
        elif left.is_unchecked:
            self.tally[RowKind.NOT_CHECKED, left.title + self._in_cluster, left.reason] += 1
        elif left.is_error:
            self.tally[RowKind.ERROR, place, left.title, left.reason] += 1
        else:
            self.tally[RowKind.SKIPPED, left.reason] += 1

    def _find_created(self, value: Any, kind: str) -> Iterable[Found | Left]:
        """Return what an object creates. It is skipped if its owner is a custom workload that the audit counts."""
        owners = None if kind in KINDS else at(value, ("metadata", "ownerReferences"))
        if isinstance(owners, list) and any(text_at(owner, "uid") in self._answers.custom_owners for owner in owners):
            return [Left(kind + OF_WORKLOAD)]
        return found(value, kind, self._answers.kinds)

    def _warn(self, name: str, place: str, text: str) -> None:
        if not is_ignored(name, self._answers.ignored):
            self.tally[RowKind.WARNING, place, text] += 1

    def _add_object(self, created: Found, place: str) -> None:
        answers = self._answers.about(created, self._part.cluster)
        error = next((answer.error for answer in answers if answer.error), "")
        if error:
            self.tally[RowKind.ERROR, place, created.workload + self._in_cluster, error] += 1
            return

        self._answers_by_id[id(answers)] = answers
        source = PLANNED if created.is_planned else RUNNING
        workload = created.workload + self._in_cluster
        namespace = created.namespace + self._in_cluster
        is_checked = answers[-1].refusal or not answers[-1].why_not_checked
        if is_checked and not created.is_logged:
            pod_source = RUNNING if created.is_replacement else PLANNED
            self.tally[RowKind.IN_NAMESPACE, self._part.cluster, created.namespace, pod_source] = 1
        self._groups[_Group(created.kind, source, namespace, workload, id(answers))] += created.replicas

    def total(self) -> Tally:
        """Add the rows about the groups, and return the tally without counts of zero."""
        for group, number in self._groups.items():
            for row, amount in _rows(group, self._answers_by_id[group.answers]):
                self.tally[row] += number * amount
        return +self.tally


def _warnings(group: _Group, answer: SideResult) -> Iterator[Row]:
    """Yield the warnings about an object. Of a rejected one, only those of house rules count."""
    if not answer.refusal:
        yield from ((RowKind.WARNING, group.workload, text) for text in answer.warnings)
    for number, (rule, text) in enumerate(answer.house_warnings):
        kind = RowKind.ALSO_HOUSE_WARNING if number else RowKind.HOUSE_WARNING
        yield group.row(kind, rule, text)


def _rows(group: _Group, answers: tuple[SideResult, ...]) -> Iterator[tuple[Row, int]]:
    """Yield the rows about one object of a group, each with its amount."""
    old = answers[0]
    new = answers[-1]
    yield (RowKind.ANSWERED, group.kind), 1
    if new.why_not_checked and not new.refusal:
        yield (RowKind.NOT_CHECKED, group.workload, new.why_not_checked), 1
    for row in _warnings(group, new):
        yield row, 1

    for side, answer in enumerate(answers):
        for resource, amount in answer.reserved:
            yield (RowKind.REQUESTS, group.source, group.namespace, resource, str(side)), amount

    has_one_side = new is old
    if has_one_side or bool(old.refusal) != bool(new.refusal):
        rows = _admission_rows(group, old, new)
    else:
        rows = _other_changes(group, old, new)
    for row in rows:
        yield row, 1


def _admission_rows(group: _Group, old: SideResult, new: SideResult) -> Iterator[Row]:
    """Yield why an object is rejected, or which rejection has gone."""
    if rejection := new.refusal or old.refusal:
        rule, reason = rejection
        kind = RowKind.REJECTED if new.refusal else RowKind.NEWLY_ADMITTED
        yield group.row(kind, new.cause or rule, reason)
    for rule, reason in new.other_rejections:
        yield group.row(RowKind.ALSO_REJECTED, rule, reason)


def _other_changes(group: _Group, old: SideResult, new: SideResult) -> Iterator[Row]:
    """Yield what differs for an object that both sides admit, or both reject."""
    if new.refusal:
        yield RowKind.STILL_REJECTED, group.workload
    for name in old.classes.keys() & new.classes.keys():
        if old.classes[name] != new.classes[name]:
            yield RowKind.QOS_CHANGE, old.classes[name], new.classes[name]

    lost, added = exclusive(old.others, new.others)
    changes = sorted(added) + sorted((rule, f"no longer {text}") for rule, text in lost)
    if changes:
        # One change stands for all, preferably one that names its rule.
        with_rule = [(rule, text) for rule, text in changes if rule]
        rule, text = (with_rule or changes)[0]
        yield group.row(RowKind.CHANGED, new.cause or rule, text)

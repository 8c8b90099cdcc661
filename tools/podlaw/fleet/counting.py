"""Counts the answers about the objects in a part of a file.

A tally counts tuples of texts whose first names their kind, such as ``("answered", "Pod")``. If an audit has only one
side, ``old`` and ``new`` are the same result.
"""

from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from podlaw.analysis.comparison import exclusive
from podlaw.answers.ignoring import is_ignored
from podlaw.answers.saved_failures import find_saved_failure, is_rejection_event
from podlaw.fleet.answers import Answers, SideResult
from podlaw.fleet.files import Part, Record, records_and_gaps
from podlaw.fleet.namespace_files import namespace_of
from podlaw.fleet.objects import Found, Left, decoded, found, items, title_in_audit
from podlaw.manifests.decoder import DuplicateKey, ManifestError
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.misspellings import DUPLICATE_KEY
from podlaw.manifests.names import workload_name
from podlaw.manifests.skipped import OF_WORKLOAD
from podlaw.manifests.stored_pods import reports_trouble
from podlaw.manifests.subjects import KINDS, POD
from podlaw.server.decision_gaps import Gap

Fact = tuple[str, ...]
Tally = Counter[Fact]
"""How often each fact was found; the tally of an audit is the sum of those of all parts, in any order.

``SOURCE`` is ``running``, or ``planned`` for what workloads create. The facts are:

- ``answered KIND``: an object has an answer
- ``refused SOURCE WORKLOAD RULE REASON NAMESPACE``: Pods are rejected; if two sides are compared, only by the second
- ``also refused SOURCE WORKLOAD RULE REASON NAMESPACE``: a further violation of the same Pods
- ``admitted SOURCE WORKLOAD RULE REASON NAMESPACE``: only the first side rejects them
- ``warned SOURCE WORKLOAD RULE REASON NAMESPACE``: a warning about the namespace as a whole
- ``house warning SOURCE WORKLOAD RULE REASON NAMESPACE``: a house rule warns about Pods, such as one on trial;
  ``also house warning`` for each further one
- ``refused before WORKLOAD``: both sides reject them
- ``changed SOURCE WORKLOAD RULE TEXT NAMESPACE``: something else is different
- ``class BEFORE AFTER``: a Pod gets another QoS class
- ``reserved SOURCE NAMESPACE RESOURCE SIDE``: Pods request this in total, in thousandths; the resource ``pods`` is
  their number
- ``failed PLACE TITLE REASON``: an object has no answer
- ``unchecked WORKLOAD REASON``: no rule rejects an object, but something that it depends on is not known
- ``warning PLACE TEXT``: something in a manifest is misspelt or repeated, or a rule warns about a workload
- ``note TEXT``: something that holds for the whole audit, such as what its input lacks
- ``missing call``: a decision log has lost a call
- ``left REASON``: an object is skipped
- ``over NODE POD PART USED LIMIT``: a Pod uses more local storage than it may; ``near``: almost as much
- ``first NODE POD SIGNALS``: the kubelet evicts this Pod first if what the signals measure runs short

Five more kinds last only until all parts are counted:

- ``gap COUNT TOTAL SERVER``: a decision log reports lost calls, which another gap may include too
- ``saved WORKLOAD TEXT``: a status reports a rejected or pending Pod
- ``rejection event CLUSTER NAMESPACE``: an event says that a Pod was not created
- ``troubled CLUSTER NAMESPACE NAME PREFIX``: a Pod of this workload, with this ``generateName``, may have died
- ``in namespace CLUSTER NAMESPACE SOURCE``: an object was checked against the constraints of this namespace
"""

SAVED, REJECTION_EVENT, TROUBLED, IN_NAMESPACE = "saved", "rejection event", "troubled", "in namespace"

GAP, MISSING_CALL = "gap", "missing call"

RUNNING, PLANNED = "running", "planned"


class LimitTitle(str):
    """The ``WORKLOAD`` of a fact about a LimitRange or ResourceQuota."""


class ObjectTitle(str):
    """The ``WORKLOAD`` of a fact about a workload itself, not about its Pods."""


class ReportedText(str):
    """The ``TEXT`` of a warning that quotes the status of an object."""


class _Group(NamedTuple):
    """Objects that count together."""

    kind: str
    source: str
    namespace: str
    workload: str
    answers: int
    """The ``id()`` of their answers, which is quicker to compare than the answers themselves."""


def count(part: Part, answers: Answers) -> Tally:
    """Return the tally of a part of a file; raise :class:`OSError` if it cannot be read."""
    counting = _Counting(part, answers)
    for item in records_and_gaps(part):
        if isinstance(item, Gap):
            counting.tally[GAP, str(item.count), str(item.total), item.server_id] += 1
        else:
            counting.add(item)
    return counting.total()


class _Counting:
    """Counts the objects of a part: by group, or as facts of their own if they have no answer."""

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
            self.tally["failed", place, "", str(error)] += 1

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
            self.tally[REJECTION_EVENT, self._part.cluster, namespace_of(value)] = 1
        if kind != POD:
            entry = self._answers.kinds.find(kind, value)
            if entry is None or not entry.is_workload:
                return

        if kind == POD and reports_trouble(value):
            names = workload_name(value, kind).name, text_at(value, "metadata", "generateName")
            self.tally[TROUBLED, self._part.cluster, namespace_of(value), *names] = 1
        warning = find_saved_failure(value, kind)
        if warning is not None and not is_ignored(warning.name, self._answers.ignored):
            self.tally[SAVED, title_in_audit(value, kind) + self._in_cluster, warning.summary] += 1

    def _add_unanswered(self, left: Left, place: str) -> None:
        if left.warning:
            self._warn(left.warning, place, f"{left.title}: {left.reason}")
        elif left.is_unchecked:
            self.tally["unchecked", left.title + self._in_cluster, left.reason] += 1
        elif left.is_error:
            self.tally["failed", place, left.title, left.reason] += 1
        else:
            self.tally["left", left.reason] += 1

    def _find_created(self, value: Any, kind: str) -> Iterable[Found | Left]:
        """Return what an object creates. It is skipped if its owner is a custom workload that the audit counts."""
        owners = None if kind in KINDS else at(value, ("metadata", "ownerReferences"))
        if isinstance(owners, list) and any(text_at(owner, "uid") in self._answers.custom_owners for owner in owners):
            return [Left(kind + OF_WORKLOAD)]
        return found(value, kind, self._answers.kinds)

    def _warn(self, name: str, place: str, text: str) -> None:
        if not is_ignored(name, self._answers.ignored):
            self.tally["warning", place, text] += 1

    def _add_object(self, created: Found, place: str) -> None:
        answers = self._answers.about(created, self._part.cluster)
        error = next((answer.error for answer in answers if answer.error), "")
        if error:
            self.tally["failed", place, created.workload + self._in_cluster, error] += 1
            return

        self._answers_by_id[id(answers)] = answers
        source = PLANNED if created.is_planned else RUNNING
        workload = created.workload + self._in_cluster
        namespace = created.namespace + self._in_cluster
        is_checked = answers[-1].refusal or not answers[-1].why_not_checked
        if is_checked and not created.is_logged:
            pod_source = RUNNING if created.is_replacement else PLANNED
            self.tally[IN_NAMESPACE, self._part.cluster, created.namespace, pod_source] = 1
        self._groups[_Group(created.kind, source, namespace, workload, id(answers))] += created.replicas

    def total(self) -> Tally:
        """Add the facts about the groups, and return the tally without counts of zero."""
        for group, number in self._groups.items():
            for fact, amount in _facts(group, self._answers_by_id[group.answers]):
                self.tally[fact] += number * amount
        return +self.tally


def _warnings(group: _Group, answer: SideResult) -> Iterator[Fact]:
    """Yield the warnings about an object. Of a rejected one, only those of house rules count."""
    if not answer.refusal:
        yield from (("warning", group.workload, text) for text in answer.warnings)
    for number, warning in enumerate(answer.house_warnings):
        kind = "also house warning" if number else "house warning"
        yield kind, group.source, group.workload, *warning, group.namespace


def _facts(group: _Group, answers: tuple[SideResult, ...]) -> Iterator[tuple[Fact, int]]:
    """Yield the facts about one object of a group, each with its amount."""
    old = answers[0]
    new = answers[-1]
    yield ("answered", group.kind), 1
    if new.why_not_checked and not new.refusal:
        yield ("unchecked", group.workload, new.why_not_checked), 1
    for fact in _warnings(group, new):
        yield fact, 1

    for side, answer in enumerate(answers):
        for resource, amount in answer.reserved:
            yield ("reserved", group.source, group.namespace, resource, str(side)), amount

    has_one_side = new is old
    if has_one_side or bool(old.refusal) != bool(new.refusal):
        facts = _admission_facts(group, old, new)
    else:
        facts = _other_changes(group, old, new)
    for fact in facts:
        yield fact, 1


def _admission_facts(group: _Group, old: SideResult, new: SideResult) -> Iterator[Fact]:
    """Yield why an object is rejected, or which rejection has gone."""
    if rejection := new.refusal or old.refusal:
        rule, reason = rejection
        kind = "refused" if new.refusal else "admitted"
        yield kind, group.source, group.workload, new.cause or rule, reason, group.namespace
    for rule, reason in new.further:
        yield "also refused", group.source, group.workload, rule, reason, group.namespace


def _other_changes(group: _Group, old: SideResult, new: SideResult) -> Iterator[Fact]:
    """Yield what differs for an object that both sides admit, or both reject."""
    if new.refusal:
        yield "refused before", group.workload
    for name in old.classes.keys() & new.classes.keys():
        if old.classes[name] != new.classes[name]:
            yield "class", old.classes[name], new.classes[name]

    lost, added = exclusive(old.others, new.others)
    changes = sorted(added) + sorted((rule, f"no longer {text}") for rule, text in lost)
    if changes:
        # One change stands for all, preferably one that names its rule.
        with_rule = [(rule, text) for rule, text in changes if rule]
        rule, text = (with_rule or changes)[0]
        yield "changed", group.source, group.workload, new.cause or rule, text, group.namespace

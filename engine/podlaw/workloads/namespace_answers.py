"""Adds to the answer about each object what the rules find about its namespace as a whole.

For example, one Pod of a Deployment is admitted, but the quota has room for only two of its three replicas. That
warning joins the answer about the Pod template. A Service has no answer so far, so it gets one if a quota rejects it.

The Pod template is a *subject*, which has an answer of its own. The Deployment and the Service are each a ``Member``
of the namespace. A *unit* is a set of manifests that are deployed together, such as a chart. Units can share a
namespace, so the check runs once for each *scope*: the objects that are applied together (see :mod:`scopes`).
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from podlaw.evaluation.doubts.possible_rejections import describe_failing_class
from podlaw.manifests.json_path import changed
from podlaw.manifests.units.classes import CLASSES, STORAGE_CLASS, limited_storage_classes
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import NOT_CHECKED, ClusterState, find_possible_defaults
from podlaw.manifests.units.subjects import Subject
from podlaw.messages.requests.request_builder import request_for
from podlaw.messages.responses.outcome import rejections_among
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask, RefusedQuestion, split_by_unit
from podlaw.workloads.fix_quota import drop_repeated_need, note_quota_after_fixes
from podlaw.workloads.ignoring import drop_ignored
from podlaw.workloads.namespace_findings import shortages_among
from podlaw.workloads.namespace_members import Member
from podlaw.workloads.namespaces import Namespaces
from podlaw.workloads.scopes import scopes
from podlaw.workloads.single_objects import empty_answer


class _Drafts:
    """The answers of all units while they collect findings. An object can be in several scopes."""

    def __init__(self, originals: dict[Documents, list[Answer]]) -> None:
        self.originals = originals
        """The answers about the subjects of each unit. Each scope starts from these."""
        self.others: dict[Documents, dict[Subject, Answer]] = {unit: {} for unit in originals}
        """An empty answer for each object without a subject, such as a Service, that has something to report."""
        self._revised: dict[Answer, Answer] = {}

    def current(self, original: Answer) -> Answer:
        """Return what has become of one of those answers."""
        return self._revised.get(original, original)

    def add_results(self, member: Member, unit: Documents) -> None:
        """Add what the rules say about an object to its answers. No finding is added that an earlier scope has."""
        findings = drop_ignored(pb.Verdict(findings=member.findings), unit.ignored).findings
        if not findings and not member.why_not_checked:
            return
        originals = member.answers or [self.others[unit].setdefault(member.subject, empty_answer(member.subject, unit))]

        # The findings are shown once, preferably beside a rejection.
        target = next((original for original in originals if self.current(original).refused), originals[0])
        answer = self.current(target)
        known = answer.findings
        drop_repeated_need(known, member)
        self._revised[target] = replace(
            answer.with_findings(finding for finding in findings if finding not in known),
            shared_findings=answer.shared_findings | {finding.name for finding in findings},
        )
        for original in originals:
            self.leave_unchecked(original, member.why_not_checked, member.doubt)

    def leave_unchecked(self, original: Answer, reason: str, doubt: str) -> None:
        """Say why an object is not checked. An earlier reason stays, unless only this one has a named ``doubt``."""
        answer = self.current(original)
        is_weightier = doubt and not answer.doubt
        if reason and (is_weightier or not answer.why_not_checked):
            self._revised[original] = replace(answer, why_not_checked=reason, doubt=doubt)


def with_namespaces(answers: Iterable[Answer], documents: Documents, ask: Ask, node_count: int = 0) -> Iterator[Answer]:
    """Take one answer for each subject, and yield them in order with the findings about their namespaces."""
    drafts = _Drafts(split_by_unit(answers, documents))
    used: set[Subject] = set()
    for scope in scopes(documents):
        units_by_answer = scope.select(drafts.originals)
        namespaces = Namespaces(units_by_answer, scope.documents, ask, node_count)
        members = list(namespaces.check_all())
        used.update(namespaces.autoscalers)

        note_quota_after_fixes(namespaces, members)
        for member in members:
            unit = units_by_answer[member.answers[0]] if member.answers else scope.unit_of(member.subject)
            drafts.add_results(member, unit)
        for claim, reason in _find_doubtful_claims(namespaces, documents):
            drafts.leave_unchecked(claim, reason, NOT_CHECKED)

    # Reading has counted every object without a subject as skipped.
    documents.skipped -= Counter(subject.kind for subject in used.union(*drafts.others.values()))
    for unit in documents.units:
        yield from map(drafts.current, [*drafts.originals[unit], *drafts.others[unit].values()])


def _find_doubtful_claims(namespaces: Namespaces, documents: Documents) -> Iterator[tuple[Answer, str]]:
    """Yield each claim of one scope of the ``documents`` that a default class could get rejected, and the reason.

    Most clusters have a default StorageClass, and few repositories hold it. So each class with a quota is tried as the
    default.

    Suppose that a quota allows 10Gi of the class ``fast``, and that two claims name no class:

    - With 20Gi and 1Gi, the first claim would be rejected if ``fast`` were the default. Only that claim is doubtful.
    - With 6Gi each, either claim would fit alone, but together they would exceed the quota. Both are doubtful.
    """
    state = namespaces.unit.state

    def count_failures(namespace: str, trials: Mapping[Answer, Answer]) -> int:
        members = namespaces.check_instead(trials, {namespace})
        return sum(bool(rejections_among(member.findings) or shortages_among(member.findings)) for member in members)

    for (namespace, name), claims in _find_trials(namespaces.answers, state).items():
        if not find_possible_defaults([unit.state for unit in documents.units]).includes(name):
            continue
        trials = {claim: _ask_with_class(claim, name, state, namespaces.ask) for claim in claims}
        rejected = {claim: trial for claim, trial in trials.items() if trial.refused}

        # The claims that are rejected alone are in both counts, so a further failure comes from claims that add up.
        exceed_quota_together = count_failures(namespace, trials) > count_failures(namespace, rejected)
        doubtful = trials if exceed_quota_together else rejected
        yield from ((claim, describe_failing_class(name)) for claim in doubtful)


def _find_trials(answers: Sequence[Answer], state: ClusterState) -> dict[tuple[str, str], list[Answer]]:
    """Return the admitted claims without a class, by namespace and limited class."""
    trials = defaultdict(list)
    for answer in answers:
        if answer.verdict is not None and not answer.refused and state.lacks_storage_class(answer.subject):
            for name in sorted({name for quota in answer.quotas for name in limited_storage_classes(quota.value)}):
                trials[answer.subject.namespace, name].append(answer)
    return trials


def _ask_with_class(answer: Answer, name: str, state: ClusterState, ask: Ask) -> Answer:
    claim = replace(answer.subject, value=changed(answer.subject.value, ("spec", CLASSES[STORAGE_CLASS].field), name))
    options = pb.EvaluateRequest(kubernetes=answer.verdict.kubernetes if answer.verdict else "")
    try:
        verdict = ask(request_for(claim, state.inputs_for(claim), options)).verdict
    except RefusedQuestion:  # a malformed quota of another unit, whose own answer has the error
        return answer
    return replace(answer, subject=claim, verdict=verdict)

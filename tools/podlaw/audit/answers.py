"""Evaluates the running Pods and the logged calls of an audit, each on its own.

For a running Pod, it asks whether Kubernetes would admit the Pod that replaces it. Most Pods are replicas, which differ
only in what no rule reads, such as an IP. They share a key, and only one Pod is evaluated for each key.
"""

import hashlib
import json
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import cache, cached_property
from typing import TYPE_CHECKING, Any, Final

from podlaw.audit.answer_rows import Label, count_rows, find_error
from podlaw.audit.decoding import TOO_DEEP
from podlaw.audit.objects import Found
from podlaw.audit.question import OBJECT_ERRORS, Question, Side, with_proposed_ranges
from podlaw.audit.rows import RUNNING, RowKind, Tally
from podlaw.engine import Request, RequestError
from podlaw.engine.runtime.json_compare import encode_key
from podlaw.engine.values.records import Record
from podlaw.evaluation.doubts.injected_sidecars import find_injector_signs
from podlaw.evaluation.doubts.unknown_requests import UNKNOWN_OVERHEAD
from podlaw.manifests.json_path import at
from podlaw.manifests.objects.stored_pods import without_class_values
from podlaw.manifests.problems.missing_constraints import EVERYWHERE, may_be_same
from podlaw.manifests.problems.misspellings import UNKNOWN_FIELD
from podlaw.manifests.problems.notices import UNAPPLIED_CONSTRAINTS
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Subject
from podlaw.messages.requests.snake_case import snake_case_field
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.changes import Change
from podlaw.workloads.failures import mark_failures
from podlaw.workloads.ignoring import drop_ignored
from podlaw.workloads.namespace_request import AMOUNTS, read_quota_usage
from podlaw.workloads.old_defaults import keep_defaults, without_defaults
from podlaw.workloads.single_objects import single_answers
from podlaw.workloads.tool_comparison import ToolComparison

if TYPE_CHECKING:
    from podlaw.audit.logged_calls import LoggedCalls

_MAX_CACHED: Final = 100_000
_COUNTED_CONCLUSIONS: Final = ("qosClass", "podRequests", AMOUNTS)
"""All that an audit needs if it compares nothing."""


class Result(Record, frozen=True, eq=False):
    """The rows about one object, or why it has no answer. Replicas share one result."""

    rows: Tally
    error: str = ""
    quota_usages: str = ""
    """What a Pod under quotas takes of them on each side, as a JSON list."""


class Answers:
    """Evaluates objects on all sides of a question, and keeps the results for their replicas."""

    def __init__(self, question: Question) -> None:
        self.question = question
        self._keys: dict[bytes, bytes] = {}
        """The key of the result of each object, by the digest of that object."""
        self._results: dict[bytes, Result] = {}
        self._seen_workloads: set[str] = set()
        self._find_namespace = cache(self._build_namespace)

    def about(self, objects: Sequence[Found]) -> list[Result]:
        """Return what the sides say about each object. Taking each step for many at once is faster."""
        if len(self._keys) >= _MAX_CACHED:
            self._keys, self._results, self._seen_workloads = {}, {}, set()
        try:
            keys = [self._find_key(found) for found in objects]
            batches: dict[tuple[str, str, bool], dict[bytes, Found]] = defaultdict(dict)
            for key, found in zip(keys, objects, strict=True):
                if key not in self._results:
                    batches[found.cluster, found.namespace, found.is_logged].setdefault(key, found)
            for batch in batches.values():
                changes = self._ask_sides(list(batch.values()))
                for (key, found), change in zip(batch.items(), changes, strict=True):
                    self._results[key] = self._make_result(found, self._allow_for_resize(found, change))
        except (RecursionError, *OBJECT_ERRORS) as error:
            if len(objects) > 1:  # find out which of them has the error
                return [result for found in objects for result in self.about([found])]
            return [Result(Counter(), TOO_DEEP if isinstance(error, RecursionError) else str(error))]
        return [self._results[key] for key in keys]

    def _find_key(self, found: Found) -> bytes:
        """Return the key of an object's result. Finding what the rules read is slow, so that is only for replicas."""
        digest = _digest(found)
        if digest not in self._keys:
            # Many workloads have only one distinct Pod, unless a network plugin annotates each.
            has_replicas = found.workload in self._seen_workloads or at(found.value, ("metadata", "annotations"))
            self._seen_workloads.add(found.workload)
            may_share = has_replicas and found.kind == POD and not found.is_logged
            self._keys[digest] = self._digest_read_parts(found) if may_share else digest
        return self._keys[digest]

    def _digest_read_parts(self, pod: Found) -> bytes:
        """Return the digest of what the answers about a Pod depend on."""
        parts: list[Any] = [pod.cluster, pod.workload, pod.may_be_resized]
        # The other inputs follow from the Pod. None stands for each, so that the rules which need them count.
        others = self._find_namespace(pod.cluster, pod.namespace).state.inputs_for(pod.subject)
        inputs = dict.fromkeys((*others, "time")) | {"pod": pod.value, "owner": others.get("owner")}
        for side in self.question.sides:
            policy, kubernetes = self.question.policy(side), self.question.options(side, pod.cluster).kubernetes
            try:
                relevant = policy.relevant(Request(inputs, kubernetes))
            except RequestError:  # the answer about the Pod reports it
                return _digest(pod)
            alone = Request({"pod": pod.value}, kubernetes)
            unread = snake_case_field(alone.inputs, policy, is_on_node=False)
            parts += relevant.key, relevant.name, unread, find_injector_signs(alone, policy)
        return _digest(parts)

    def _make_result(self, found: Found, change: Change) -> Result:
        if error := find_error(change, self.question):
            return Result(Counter(), error)
        rows = count_rows(Label(RUNNING, found.workload, found.namespace, found.cluster), change, self.question)
        if found.is_logged:  # it has its own constraints, and takes nothing of its namespace
            return Result(rows)

        if not change.new.reason:
            rows[RowKind.IN_NAMESPACE, found.cluster, found.namespace, RUNNING] = 1
        if found.kind != POD or not change.new.quotas:
            return Result(rows)
        usages = [read_quota_usage(answer.verdict or pb.Verdict()) for answer in self.question.answers_in(change)]
        return Result(rows, quota_usages=json.dumps(usages))

    def _allow_for_resize(self, pod: Found, change: Change) -> Change:
        """Let a resized Pod keep its old defaults if it needs them: its replacement lacks the resized request."""
        today = self.question.answers_in(change)[0]
        if not (pod.may_be_resized and today.refused and today.limit_ranges):
            return change
        value = keep_defaults(pod.value, self.question.policy(self.question.sides[0]))
        (with_defaults,) = self._ask_sides([pod._replace(value=value)])
        return change if self.question.answers_in(with_defaults)[0].refused else with_defaults

    def _ask_sides(self, objects: Sequence[Found]) -> list[Change]:
        """Return the answers about each object. All are from one namespace, and all or none are logged."""
        cluster, name = objects[0].cluster, objects[0].namespace
        namespace, sides = self._find_namespace(cluster, name), self.question.sides
        if objects[0].is_logged:
            by_object = [self._logged_calls.ask_sides(found, namespace) for found in objects]
            by_side = [list(answers) for answers in zip(*by_object, strict=True)]
        else:
            by_side = [self._ask_about_replacements(side, objects, namespace) for side in sides]

        marked = []
        for side, answers in zip(sides, by_side, strict=True):
            doubted = [self._blame_unapplied(answer, cluster) for answer in answers]
            marked.append(mark_failures(doubted, namespace, self.question.policy(side).has_rejecting_house_rules))
        if self.question.is_comparison:
            return [Change(old, new) for old, new in zip(*marked, strict=True)]
        return [Change.first(answer) for answer in marked[0]]

    def _ask_about_replacements(self, side: Side, objects: Sequence[Found], namespace: Documents) -> list[Answer]:
        """Return the answers about what replaces existing objects: it lacks what admission once added."""
        cluster, name = objects[0].cluster, objects[0].namespace
        policy, options = self.question.policy(side), self.question.options(side, cluster)
        if not self.question.is_comparison:
            options.facets.extend(facet for facet in _COUNTED_CONCLUSIONS if facet in policy.conclusions)
        state = with_proposed_ranges(namespace.state, side, [name])

        subjects = []
        for number, found in enumerate(objects):
            value = found.value
            if found.kind == POD:
                value = without_class_values(value, state.inputs_for(found.subject)) if state.surroundings else value
                value = without_defaults(value, policy, options.kubernetes)
            subjects.append(Subject(found.kind, value, str(number), name))  # only its place tells it from a replica

        def evaluate(sent: Documents) -> Iterator[Answer]:
            return single_answers(sent, options, self.question.client(side).ask)

        documents, constraints = namespace.with_state(state, subjects), namespace.with_state(state, [])
        # Tools differ in how they send an amount without a value. A constraint can have one, but no stored Pod.
        if ToolComparison(constraints).applied is constraints:
            answers = list(evaluate(documents))
        else:
            tools = ToolComparison(documents)
            answers = list(tools.compare(evaluate(tools.applied), evaluate))
        for answer in answers:
            if answer.verdict is not None:
                drop_ignored(answer.verdict, {UNKNOWN_FIELD})  # an existing Pod can come from a later Kubernetes
        return answers

    def _blame_unapplied(self, answer: Answer, cluster: str) -> Answer:
        """If an object is not checked, and a misspelt constraint may reach it, give that as the reason."""
        for missing in self.question.unapplied.get(cluster, ()):
            may_reach = missing.namespace == EVERYWHERE or may_be_same(missing.namespace, answer.subject.namespace)
            if may_reach and answer.why_not_checked:
                return replace(answer, why_not_checked=missing.reason, doubt=UNAPPLIED_CONSTRAINTS)
        return answer

    @cached_property
    def _logged_calls(self) -> LoggedCalls:
        from podlaw.audit.logged_calls import LoggedCalls  # it imports the compiler, which other audits do without

        return LoggedCalls(self.question)

    def _build_namespace(self, cluster: str, name: str) -> Documents:
        namespace = Documents()
        self.question.add_cluster_state(namespace, cluster, [name])
        for constraints in (*namespace.state.limit_ranges.values(), *namespace.state.quotas.values()):
            constraints[:] = [replace(item, place=item.title) for item in constraints]  # an error names the place
        namespace.ignored = {**namespace.ignored, UNKNOWN_OVERHEAD: ""}  # only naming the facet causes this warning
        return namespace


def _digest(value: Any) -> bytes:
    return hashlib.sha256(encode_key(value)).digest()

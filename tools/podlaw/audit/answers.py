"""Answers about the objects that an audit reads one by one: the Pods that exist, and logged calls."""

import hashlib
import json
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import cache
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from podlaw.audit.answer_rows import Label, change_between, count_rows, find_error, needs_trace
from podlaw.audit.decoding import TOO_DEEP
from podlaw.audit.objects import Found
from podlaw.audit.rows import RUNNING, RowKind, Tally
from podlaw.audit.sides import OBJECT_ERRORS, Sides, with_proposed_ranges
from podlaw.engine import Policy, Request, RequestError
from podlaw.engine.cache_key.relevance import encode_key
from podlaw.evaluation.doubts.injected_sidecars import find_injector_signs
from podlaw.evaluation.doubts.unknown_requests import UNKNOWN_OVERHEAD
from podlaw.manifests.json_path import at
from podlaw.manifests.objects.stored_pods import without_class_values
from podlaw.manifests.problems.misspellings import UNKNOWN_FIELD
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Subject
from podlaw.messages.requests.cluster_versions import ClusterVersions
from podlaw.messages.requests.snake_case import snake_case_field
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask
from podlaw.workloads.failures import mark_failures
from podlaw.workloads.ignoring import drop_ignored
from podlaw.workloads.namespace_request import AMOUNTS, read_quota_usage
from podlaw.workloads.old_defaults import keep_defaults, without_defaults
from podlaw.workloads.single_objects import answers_for_versions
from podlaw.workloads.tool_comparison import ToolComparison
from podlaw.workloads.unit_versions import versions_of_units

if TYPE_CHECKING:
    from podlaw.audit.logged_calls import LoggedCalls

_MAX_CACHED: Final = 100_000
_POD: Final = "pod"
_COUNTED: Final = ("qosClass", "podRequests", AMOUNTS)
"""The conclusions that the rows about one side need."""


@dataclass(frozen=True, slots=True, eq=False)
class Result:
    """The rows about one object, or why it has no answer. Replicas share one result."""

    rows: Tally
    error: str = ""
    quota_usage: tuple[str, ...] = ()
    """What a Pod under quotas takes of them on each side, as JSON."""


class _Setup(NamedTuple):
    """What one side evaluates all objects of a namespace with."""

    policy: Policy
    ask: Ask
    options: pb.EvaluateRequest
    namespace: Documents
    versions: list[ClusterVersions]
    has_empty_amounts: bool
    """Whether a constraint has an amount without a value. A stored Pod has none."""


class Answers:
    """Evaluates objects on all sides. Most Pods of a fleet are replicas, so each distinct one is evaluated once."""

    def __init__(self, sides: Sides) -> None:
        self.sides = sides
        self._cache: dict[bytes, Result] = {}
        self._workloads: set[str] = set()
        self._find_namespace = cache(self._build_namespace)
        self._find_setups = cache(self._build_setups)
        self._logged_calls: LoggedCalls | None = None

    def about(self, found: Found, cluster: str) -> Result:
        """Return what the sides say about an object."""
        try:
            return self._recall((cluster, *found), self._count_unless_alike, found, cluster)
        except RecursionError:
            return Result(Counter(), TOO_DEEP)
        except OBJECT_ERRORS as error:
            return Result(Counter(), str(error))

    def _recall(self, identity: Any, count: Callable[[Found, str], Result], found: Found, cluster: str) -> Result:
        key = hashlib.sha256(encode_key(identity)).digest()
        if key in self._cache:
            return self._cache[key]
        if len(self._cache) >= _MAX_CACHED:
            self._cache.clear()
            self._workloads.clear()
        result = self._cache[key] = count(found, cluster)
        return result

    def _count_unless_alike(self, found: Found, cluster: str) -> Result:
        """Share a result among the Pods of a workload that differ only in what is not read, such as an IP address."""
        # Many workloads have only one distinct Pod, unless a network plugin annotates each.
        may_share = found.workload in self._workloads or at(found.value, ("metadata", "annotations"))
        self._workloads.add(found.workload)
        if not may_share or found.is_logged or found.kind != POD:
            return self._count(found, cluster)
        subject = Subject(POD, found.value, "", found.namespace)
        reads = [
            _find_read_parts(subject, setup.namespace, setup.policy, setup.options.kubernetes)
            for setup in self._find_setups(cluster, found.namespace, with_trace=False)
        ]
        return self._recall((cluster, found.workload, found.may_be_resized, reads), self._count, found, cluster)

    def _count(self, found: Found, cluster: str) -> Result:
        answers = self._ask_sides(found, cluster)
        if found.may_be_resized and answers[0].refused and answers[0].limit_ranges:
            # A resized request can exceed today's default limit, but a new Pod does not have it.
            policy = self.sides.policy(self.sides.question.sides[0])
            resized = found._replace(value=keep_defaults(found.value, policy))
            with_own_amounts = self._ask_sides(resized, cluster)
            if not with_own_amounts[0].refused:
                found, answers = resized, with_own_amounts

        change = change_between(answers)
        if error := find_error(change, self.sides):
            return Result(Counter(), error)
        if needs_trace(change, self.sides):
            change = change_between(self._ask_sides(found, cluster, with_trace=True))
        label = Label(RUNNING, found.workload, found.namespace, cluster)
        rows = count_rows(label, change, self.sides)
        if not found.is_logged and not change.new.reason:
            rows[RowKind.IN_NAMESPACE, cluster, found.namespace, RUNNING] = 1
        if found.is_logged or found.kind != POD or not change.new.quotas:
            return Result(rows)
        usages = (read_quota_usage(answer.verdict or pb.Verdict()) for answer in answers)
        return Result(rows, quota_usage=tuple(map(json.dumps, usages)))

    def _ask_sides(self, found: Found, cluster: str, *, with_trace: bool = False) -> list[Answer]:
        if not found.is_logged:
            setups = self._find_setups(cluster, found.namespace, with_trace=with_trace)
            return [_ask(setup, found) for setup in setups]

        if self._logged_calls is None:
            from podlaw.audit.logged_calls import LoggedCalls  # it imports the compiler, which other audits do without

            self._logged_calls = LoggedCalls(self.sides)
        namespace = self._find_namespace(cluster, found.namespace)
        return self._logged_calls.ask_sides(found, namespace, cluster, with_trace=with_trace)

    def _build_namespace(self, cluster: str, name: str) -> Documents:
        namespace = Documents()
        self.sides.complete(namespace, cluster, [name])
        for constraints in (*namespace.state.limit_ranges.values(), *namespace.state.quotas.values()):
            constraints[:] = [replace(item, place=item.title) for item in constraints]  # an error names the place
        namespace.ignored = {**namespace.ignored, UNKNOWN_OVERHEAD: ""}  # only naming the facet causes this warning
        return namespace

    def _build_setups(self, cluster: str, name: str, *, with_trace: bool) -> list[_Setup]:
        stored, sides = self._find_namespace(cluster, name), self.sides.question.sides
        setups = []
        for side in sides:
            policy, options = self.sides.policy(side), self.sides.options(side, cluster, with_trace=with_trace)
            if len(sides) == 1:
                options.facets.extend(facet for facet in _COUNTED if facet in policy.conclusions)
            namespace = stored.with_state(with_proposed_ranges(stored.state, side, [name]), [])
            versions = versions_of_units(namespace, options, None)
            has_empty_amounts = ToolComparison(namespace).applied is not namespace
            setups.append(_Setup(policy, self.sides.client(side).ask, options, namespace, versions, has_empty_amounts))
        return setups


def _ask(setup: _Setup, found: Found) -> Answer:
    """Return the answer about what replaces an existing object: it lacks what admission once added."""
    state = setup.namespace.state
    subject = Subject(found.kind, found.value, "", found.namespace)
    if found.kind == POD:
        pod = without_class_values(found.value, state.inputs_for(subject)) if state.surroundings else found.value
        subject = Subject(POD, without_defaults(pod, setup.policy, setup.options.kubernetes), "", found.namespace)
    documents = setup.namespace.with_state(state, [subject])

    def evaluate(sent: Documents) -> Iterator[Answer]:
        return answers_for_versions(sent, setup.versions, setup.options, setup.ask)

    tools = ToolComparison(documents) if setup.has_empty_amounts else None
    answers = tools.compare(evaluate(tools.applied), evaluate) if tools else evaluate(documents)
    (answer,) = mark_failures(list(answers), documents, setup.policy.has_rejecting_house_rules)
    if answer.verdict is not None:
        drop_ignored(answer.verdict, {UNKNOWN_FIELD})  # an existing Pod can come from a later Kubernetes
    return answer


def _find_read_parts(pod: Subject, namespace: Documents, policy: Policy, kubernetes: str) -> Any:
    """Return what the answer about a Pod depends on, apart from its namespace. It can be encoded as a key."""
    # The other inputs follow from the Pod. None stands for each, so that the rules which need them count.
    inputs = dict.fromkeys((*namespace.state.inputs_for(pod), "time")) | {_POD: pod.value}
    request = Request({_POD: pod.value}, kubernetes)
    try:
        relevant = policy.relevant(Request(inputs, kubernetes))
    except RequestError:  # the answer about the Pod reports it
        return pod.value
    unread = snake_case_field(request.inputs, policy, is_on_node=False)
    return relevant.key, relevant.name, unread, find_injector_signs(request, policy)

"""Answers about the objects that an audit reads one by one: the Pods that exist, and logged calls."""

import hashlib
from collections import Counter
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from podlaw.audit.answer_rows import Label, count_rows, find_error, needs_trace
from podlaw.audit.decoding import TOO_DEEP
from podlaw.audit.objects import Found
from podlaw.audit.question import NamespaceKey, Side
from podlaw.audit.rows import RUNNING, RowKind, Tally
from podlaw.audit.sides import OBJECT_ERRORS, Sides, with_proposed_ranges
from podlaw.engine import Policy, Request
from podlaw.engine.cache_key.relevance import encode_key
from podlaw.manifests.json_path import at, changed, steps_of
from podlaw.manifests.objects.stored_pods import without_class_values
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Subject
from podlaw.workloads.answer import Answer
from podlaw.workloads.failures import mark_failures
from podlaw.workloads.single_objects import single_answers
from podlaw.workloads.tool_comparison import ToolComparison

if TYPE_CHECKING:
    from podlaw.audit.logged_calls import LoggedCalls

_MAX_CACHED: Final = 100_000
_POD: Final = "pod"
_DEFAULTS: Final = "defaultsInForce"


class Result(NamedTuple):
    """The rows about one object, or why it has no answer."""

    rows: Tally
    error: str = ""


class Answers:
    """Evaluates objects on all sides. Most Pods of a fleet are replicas, so each distinct one is evaluated once."""

    def __init__(self, sides: Sides) -> None:
        self.sides = sides
        self._cache: dict[bytes, Result] = {}
        self._namespaces: dict[NamespaceKey, Documents] = {}
        self._logged_calls: LoggedCalls | None = None
        self.hits = 0
        """How many answers came from the cache."""

    def about(self, found: Found, cluster: str) -> Result:
        """Return what the sides say about an object."""
        key = hashlib.sha256(encode_key((cluster, *found))).digest()
        if key in self._cache:
            self.hits += 1
            return self._cache[key]

        try:
            result = self._count(found, cluster)
        except RecursionError:
            result = Result(Counter(), TOO_DEEP)
        except OBJECT_ERRORS as error:
            result = Result(Counter(), str(error))
        if len(self._cache) >= _MAX_CACHED:
            self._cache.clear()
        self._cache[key] = result
        return result

    def _count(self, found: Found, cluster: str) -> Result:
        answers = self._ask_sides(found, cluster)
        if found.may_be_resized and answers[0].refused and answers[0].limit_ranges:
            # A resized request can exceed today's default limit, but a new Pod does not have it.
            policy = self.sides.policy(self.sides.question.sides[0])
            resized = found._replace(value=keep_defaults(found.value, policy))
            with_own_amounts = self._ask_sides(resized, cluster)
            if not with_own_amounts[0].refused:
                found, answers = resized, with_own_amounts

        if error := find_error(answers):
            return Result(Counter(), error)
        if needs_trace(answers):
            answers = self._ask_sides(found, cluster, with_trace=True)
        label = Label(RUNNING, found.workload, found.namespace, cluster)
        rows = count_rows(label, answers, self.sides.last_policy)
        if not found.is_logged and not answers[-1].reason:
            rows[RowKind.IN_NAMESPACE, cluster, found.namespace, RUNNING] = 1
        return Result(rows)

    def _ask_sides(self, found: Found, cluster: str, *, with_trace: bool = False) -> list[Answer]:
        if (cluster, found.namespace) not in self._namespaces:
            self._namespaces[cluster, found.namespace] = namespace = Documents()
            self.sides.complete(namespace, cluster, [found.namespace])
        namespace = self._namespaces[cluster, found.namespace]
        if not found.is_logged:
            return [self._ask(side, found, namespace, cluster, with_trace) for side in self.sides.question.sides]

        if self._logged_calls is None:
            from podlaw.audit.logged_calls import LoggedCalls  # it imports the compiler, which other audits do without

            self._logged_calls = LoggedCalls(self.sides)
        return self._logged_calls.ask_sides(found, namespace, cluster, with_trace=with_trace)

    def _ask(self, side: Side, found: Found, namespace: Documents, cluster: str, with_trace: bool) -> Answer:
        """Return the answer about what replaces an existing object: it lacks what admission once added."""
        policy, ask = self.sides.policy(side), self.sides.ask(side)
        options = self.sides.options(side, cluster, with_trace=with_trace)
        state = with_proposed_ranges(namespace.state, side, [found.namespace])

        subject = Subject(found.kind, found.value, "", found.namespace)
        if found.kind == POD:
            pod = without_class_values(found.value, state.inputs_for(subject))
            subject = replace(subject, value=without_defaults(pod, policy, options.kubernetes))
        documents = namespace.with_state(state, [subject])

        tools = ToolComparison(documents)
        answers = tools.compare(
            single_answers(tools.applied, options, ask), lambda sent: single_answers(sent, options, ask)
        )
        (answer,) = mark_failures(list(answers), documents, policy.has_rejecting_house_rules)
        return answer


def without_defaults(pod: Any, policy: Policy, kubernetes: str) -> Any:
    """Return a stored Pod without the requests and limits that LimitRanges added: a new Pod gets new ones."""
    if _DEFAULTS not in policy.outline.questions():
        return pod
    annotation = policy.outline.fact_schema.kinds[POD].fields.get("annotation")
    if annotation is not None and not at(pod, annotation.path):
        return pod  # LimitRanger lists what it has added in this annotation

    request = Request({_POD: pod}, kubernetes, question=_DEFAULTS)
    defaults: Any = policy.evaluate(request).conclusions.get(_DEFAULTS, {})
    for path, resources in defaults.items():
        for resource in resources:
            pod = changed(pod, (*steps_of(path), resource), None)
    return pod


def keep_defaults(pod: Any, policy: Policy) -> Any:
    """Return a stored Pod whose amounts all count as its own: it lacks the annotation that lists its defaults."""
    annotation = policy.outline.fact_schema.kinds[POD].fields.get("annotation")
    return changed(pod, annotation.path, None) if annotation is not None and at(pod, annotation.path) else pod

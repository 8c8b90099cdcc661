"""Answers the question of an audit about one object after the other.

A *side* is one setup of rules, version and LimitRanges; an audit has one, or compares two.

:meth:`Answers.about` goes through three layers. For most objects, each calls the next only once:

1. ``_answer_replacement`` tries a rejected Pod again with its own amounts, if it may have been resized.
2. ``_try_both_tools`` handles an amount without a value, which `kubectl apply` drops and other tools store as 0.
3. ``_answer_new_object`` evaluates one object on all sides.
"""

import hashlib
from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any, Final, NamedTuple

from podlaw.analysis.comparison import compare
from podlaw.analysis.policy_differences import noticeable
from podlaw.audit.decoding import TOO_DEEP
from podlaw.audit.objects import Found
from podlaw.audit.question import Question, Side
from podlaw.engine import EvaluationFault, Policy, Request, RequestError, UnsupportedRequest, Verdict
from podlaw.engine.cache_key.relevance import encode_key
from podlaw.engine.house_defaults import created_again
from podlaw.engine.questions import minor_of
from podlaw.engine.values.quantity import parse
from podlaw.engine.verdict import Outcome
from podlaw.evaluation.doubts.injected_sidecars import InjectorSigns, find_injector_signs
from podlaw.evaluation.doubts.placeholder_containers import doubt_rejection
from podlaw.manifests.json_path import at, changed, steps_of, text_at
from podlaw.manifests.objects.creators import creator_of
from podlaw.manifests.objects.kinds import kinds_of
from podlaw.manifests.objects.name_label import with_name_label
from podlaw.manifests.objects.stored_pods import without_class_values
from podlaw.manifests.problems.empty_amounts import drop_empty_amounts, state_as_applied
from podlaw.manifests.problems.variable_marks import mark_variables
from podlaw.manifests.units.state import ClusterState, written_names_in_inputs
from podlaw.manifests.units.subjects import LIMIT_RANGE, LIMITING, POD, Subject
from podlaw.messages.responses.findings import labelled
from podlaw.messages.responses.outcome import is_own, why_not_checked
from podlaw.workloads.empty_amounts import DEPENDS_ON_TOOL_WITH_STEP, EMPTY_AMOUNT, WARNINGS_DEPEND_ON_TOOL
from podlaw.workloads.ignoring import is_ignored
from podlaw.workloads.tool_comparison import Difference, ToolResult, compare_tools
from podlaw.workloads.versions import are_treated_alike

if TYPE_CHECKING:
    from podlaw.audit.logged_calls import BlindRules, LoggedCalls

_MAX_CACHED: Final = 100_000
_POD: Final = "pod"
_LIMIT_RANGES: Final = "limitRanges"
_NAMESPACE_INPUTS: Final[tuple[str, ...]] = (_LIMIT_RANGES, "resourceQuotas", "namespace")
_DEFAULTS: Final = "defaultsInForce"
_POD_REQUESTS: Final = "podRequests"


class RuleText(NamedTuple):
    """A rejection or a warning, with the name of its rule."""

    rule: str
    text: str


class SideResult(NamedTuple):
    """What one side says about an object."""

    refusal: tuple[str, ...] = ()
    """The rule that refuses it, and the reason."""
    error: str = ""
    """Why there is no answer."""
    classes: Mapping[str, str] = {}
    """The conclusions that are one of a few words, such as the QoS class."""
    reserved: tuple[tuple[str, int], ...] = ()
    """What a Pod requests, in thousandths, by resource."""
    others: frozenset[tuple[str, str]] = frozenset()
    """For comparisons, all else that users can notice, as pairs of a rule ("" if unknown) and a text."""
    cause: str = ""
    """The rule that makes it differ from the answer of the first side, unless its findings and values name it."""
    why_not_checked: str = ""
    """Why it does not count as admitted, if it is not rejected."""
    warnings: tuple[str, ...] = ()
    """The warnings about the object itself, unless two sides are compared."""
    other_rejections: tuple[RuleText, ...] = ()
    house_warnings: tuple[RuleText, ...] = ()
    """The warnings of house rules, which users add to those of Kubernetes."""
    warning_names: frozenset[str] = frozenset()
    """The names of ``warnings``."""

    @property
    def tool_result(self) -> ToolResult:
        """What is compared between the tools that send an empty amount."""
        if self.refusal:
            return ToolResult({Outcome.REJECTED})
        is_open = self.error or self.why_not_checked
        return ToolResult({Outcome.NOT_CHECKED if is_open else Outcome.ADMITTED}, self.warning_names)


class _Call(NamedTuple):
    """The rules of one side, and the request for them."""

    policy: Policy
    request: Request


class Answers:
    """Evaluates objects on all sides of a question.

    Most Pods of a fleet are replicas, so results are cached under two keys: the whole object, which is cheap to
    compute, and what the rules read of it, which more objects share.
    """

    def __init__(self, question: Question) -> None:
        """Load the rules.

        :raises PolicyError: if they have errors.
        """
        self._question = question
        self._states = question.states()
        self._applied_states = {cluster: state_as_applied(state) for cluster, state in self._states.items()}
        self.policies = {side.rules: Policy.load(side.rules) for side in question.sides}
        self.custom_owners = frozenset(question.custom_owners)
        self.kinds = kinds_of(self.policies[question.sides[-1].rules])
        self.ignored = question.ignored
        self.is_comparison = len(question.sides) > 1
        self._cache: dict[bytes, tuple[SideResult, ...]] = {}
        self._logged_calls: dict[tuple[Policy, str], LoggedCalls] = {}
        self.hits = 0
        """How many answers came from the cache."""

    def about(self, found: Found, cluster: str) -> tuple[SideResult, ...]:
        """Return the answer of each side about an object."""
        whole_object = (found.namespace, found.kind, found.value, found.beside, found.is_replacement, found.unchecked)
        key = _digest(
            (
                cluster,
                *whole_object,
                found.may_be_resized,
                found.is_logged,
                found.logged_by,
                found.typed,
                found.written_names,
            )
        )
        if key in self._cache:
            self.hits += 1
            return self._cache[key]

        try:
            return self._add_to_cache(key, self._answer_replacement(found, cluster))
        except RecursionError:
            return self._error_on_all_sides(TOO_DEEP)

    def _try_both_tools(self, found: Found, cluster: str) -> tuple[SideResult, ...]:
        """Evaluate an object as it is written and, if an amount has no value, also as `kubectl apply` sends it."""
        state = self._states[cluster]
        as_written = self._answer_new_object(found, cluster, state)

        value = found.value if found.is_replacement else drop_empty_amounts(found.value)
        applied_state = self._applied_states.get(cluster, state)
        has_same_constraints = all(
            state.constraints_in(found.namespace, kind) == applied_state.constraints_in(found.namespace, kind)
            for kind in LIMITING
        )
        if value is found.value and has_same_constraints:
            return as_written

        as_applied = self._answer_new_object(found._replace(value=value), cluster, applied_state)
        pairs = zip(as_applied, as_written, strict=True)
        differences = {compare_tools(dropped.tool_result, as_zero.tool_result) for dropped, as_zero in pairs}
        if Difference.OUTCOME in differences:
            return (SideResult(why_not_checked=DEPENDS_ON_TOOL_WITH_STEP),) * len(as_applied)
        if Difference.WARNINGS in differences and not is_ignored(EMPTY_AMOUNT, self.ignored):
            return tuple(side._replace(warnings=(*side.warnings, WARNINGS_DEPEND_ON_TOOL)) for side in as_applied)
        return as_applied

    def _answer_replacement(self, found: Found, cluster: str) -> tuple[SideResult, ...]:
        """Evaluate an object. A resized request can exceed today's default limit, but a new Pod does not have it."""
        results = self._try_both_tools(found, cluster)
        if not (found.may_be_resized and results[0].refusal):
            return results
        if not self._states[cluster].constraints_in(found.namespace, LIMIT_RANGE):
            return results

        policy = self.policies[self._question.sides[0].rules]
        with_own_amounts = self._try_both_tools(found._replace(value=keep_defaults(found.value, policy)), cluster)
        return results if with_own_amounts[0].refusal else with_own_amounts

    def _answer_new_object(self, found: Found, cluster: str, state: ClusterState) -> tuple[SideResult, ...]:
        """Evaluate an object, unless the results are known for one that the rules cannot tell apart from it."""
        subject = Subject(found.kind, found.value, "", found.namespace, unchecked=found.unchecked)
        namespace_inputs, object_inputs = self._gather_inputs(found, subject, state)
        reason = state.why_not_checked(replace(subject, may_exist=found.is_replacement))

        marked = self._mark_variables(found, namespace_inputs | object_inputs)

        # Find what the rules read of the object. The inputs of the namespace get None as a placeholder: the rules that
        # need them still count, while the cache key only needs the name of the namespace.
        inputs = marked or dict.fromkeys(namespace_inputs) | object_inputs
        cluster_version = self._question.versions.get(cluster, "")
        rules_and_versions = [(side.rules, side.kubernetes or cluster_version) for side in self._question.sides]
        relevant = {}
        try:
            for rules, version in dict.fromkeys(rules_and_versions):
                relevant[rules, version] = self.policies[rules].relevant(
                    Request(inputs, version, has_variables=bool(marked))
                )
        except RequestError as error:
            return self._error_on_all_sides(str(error))

        blind_rules: list[BlindRules | None] = [None] * len(rules_and_versions)
        if found.is_logged:
            logs = (self._compare_logs_with(self.policies[rules], version) for rules, version in rules_and_versions)
            blind_rules = [log.find_blind_rules(found, namespace_inputs | object_inputs) for log in logs]

        signs = None if found.is_replacement else self._find_signs(namespace_inputs | object_inputs)
        is_as_written = state is self._states[cluster]
        constraints_key = cluster, found.namespace, is_as_written
        names = found.written_names if marked else None
        key = _digest((constraints_key, reason, signs, blind_rules, names, [read.key for read in relevant.values()]))
        if key in self._cache:
            self.hits += 1
            return self._cache[key]

        requests = []
        for rules, version in rules_and_versions:
            inputs = namespace_inputs | _without_placeholders(relevant[rules, version].inputs)
            requests.append(created_again(Request(inputs, version, has_variables=bool(marked))))
        try:
            results = self._evaluate(requests, found.namespace, signs, blind_rules)
        except (EvaluationFault, RequestError, UnsupportedRequest) as error:
            results = self._error_on_all_sides(str(error))
        if reason:
            results = tuple(result._replace(why_not_checked=result.why_not_checked or reason) for result in results)
        return self._add_to_cache(key, results)

    def _mark_variables(self, found: Found, inputs: Mapping[str, Any]) -> dict[str, Any] | None:
        """Return the inputs with their variables marked; None if they have none, or no house rule could read one."""
        if found.written_names is None or not any(policy.can_depend_on_variables for policy in self.policies.values()):
            return None
        return mark_variables(inputs, written_names_in_inputs(found.kind, found.written_names))

    def _find_signs(self, inputs: Mapping[str, Any]) -> InjectorSigns | None:
        """Return what an object says about injectors, if it has a container that one of them may complete."""
        signs = find_injector_signs(Request(inputs), self.policies[self._question.sides[-1].rules])
        return signs if signs and signs.sidecars else None

    def _gather_inputs(
        self, found: Found, subject: Subject, state: ClusterState
    ) -> tuple[dict[str, Any], dict[str, Any]]:
        """Return the inputs that all objects of the namespace share, and those of this object."""
        object_inputs = state.inputs_for(subject)
        namespace_inputs: dict[str, Any] = {"time": self._question.time}
        for name in _NAMESPACE_INPUTS:
            if name in object_inputs:
                namespace_inputs[name] = object_inputs.pop(name)
        if "namespace" in namespace_inputs:
            namespace_inputs["namespace"] = with_name_label(namespace_inputs["namespace"])

        if found.is_replacement and _POD in object_inputs:
            object_inputs[_POD] = without_class_values(object_inputs[_POD], object_inputs)
        if state.user:
            creator = creator_of(subject, text_at(found.beside, "owner", "kind"))
            if creator:
                object_inputs["user"] = creator
        object_inputs |= found.beside
        return namespace_inputs, object_inputs

    def _compare_logs_with(self, policy: Policy, version: str) -> "LoggedCalls":
        if (policy, version) not in self._logged_calls:
            from podlaw.audit.logged_calls import LoggedCalls  # it imports the compiler, which other audits do without

            self._logged_calls[policy, version] = LoggedCalls(policy, minor_of(policy.outline, version))
        return self._logged_calls[policy, version]

    def _judge(self, call: _Call, blind: "BlindRules | None") -> Verdict:
        """Return the verdict of one side, without what rests on values that a log lacks."""
        policy, request = call
        if blind is None:
            return policy.evaluate(request)
        verdict = policy.evaluate(replace(request, silenced_rules=blind.names))
        return self._compare_logs_with(policy, request.kubernetes).keep_certain(verdict, blind, request.inputs)

    def _evaluate(
        self,
        requests: Iterable[Request],
        namespace: str,
        signs: InjectorSigns | None,
        blind_rules: Sequence["BlindRules | None"],
    ) -> tuple[SideResult, ...]:
        """Return the result of each side for its request."""
        sides = zip(self._question.sides, requests, strict=True)
        calls = [self._prepare_call(side, request, namespace) for side, request in sides]
        verdicts = [self._judge(call, blind) for call, blind in zip(calls, blind_rules, strict=True)]
        results = [
            _summarize(verdict, call.policy, self._question.ignored, is_compared=len(calls) > 1)
            for verdict, call in zip(verdicts, calls, strict=True)
        ]
        for side, (verdict, call) in enumerate(zip(verdicts, calls, strict=True)):
            if signs and verdict.refusals and (doubt := doubt_rejection(signs, call.request, verdict, call.policy)):
                results[side] = results[side]._replace(refusal=(), other_rejections=(), why_not_checked=doubt.summary)

        if len(calls) > 1 and (blind := next(filter(None, blind_rules), None)):
            return _keep_new_rejection(results, blind.reason)

        is_upgrade = len({verdict.kubernetes for verdict in verdicts}) > 1
        if is_upgrade and results[0] != results[-1] and are_treated_alike(verdicts[0], verdicts[-1]):
            results[-1] = results[-1]._replace(others=results[0].others)
        if _lacks_cause(results[0], results[-1], is_upgrade=is_upgrade):
            results[-1] = results[-1]._replace(cause=_trace_cause(calls))
        return tuple(results)

    def _prepare_call(self, side: Side, request: Request, namespace: str) -> _Call:
        """Add the LimitRanges that a side proposes, and take the old defaults out of the Pod."""
        policy = self.policies[side.rules]
        inputs = dict(request.inputs)
        if proposed := side.ranges_in(namespace):
            stored = {text_at(value, "metadata", "name"): value for value in inputs.get(_LIMIT_RANGES, ())}
            inputs[_LIMIT_RANGES] = list((stored | proposed).values())
        if _POD in inputs:
            inputs[_POD] = without_defaults(inputs[_POD], policy, request.kubernetes)
        return _Call(policy, replace(request, inputs=inputs))

    def _error_on_all_sides(self, error: str) -> tuple[SideResult, ...]:
        return (SideResult(error=error),) * len(self._question.sides)

    def _add_to_cache(self, key: bytes, results: tuple[SideResult, ...]) -> tuple[SideResult, ...]:
        if len(self._cache) >= _MAX_CACHED:
            self._cache.clear()
        self._cache[key] = results
        return results


def _keep_new_rejection(results: Sequence[SideResult], reason: str) -> tuple[SideResult, ...]:
    """Reduce a comparison for which a log lacks values to what is certain: that the last side rejects the object."""
    if results[-1].refusal:
        return tuple(result._replace(classes={}, others=frozenset()) for result in results)
    return tuple(SideResult(error=result.error, why_not_checked=reason) for result in results)


def _lacks_cause(old: SideResult, new: SideResult, *, is_upgrade: bool) -> bool:
    """Whether two results differ, and only a trace can tell which rule is the cause."""
    if old == new:
        return False
    names_a_rule = any(rule for rule, _ in old.others ^ new.others)
    return is_upgrade or not names_a_rule


def _trace_cause(calls: Sequence[_Call]) -> str:
    """Return the rule that makes two sides differ. This repeats both calls with a trace, which is slow."""
    traced = [call.policy.evaluate(replace(call.request, trace=True)) for call in calls]
    cause = compare(traced[0], traced[-1]).cause
    return cause.finding if cause else ""


def _without_placeholders(inputs: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in inputs.items() if value is not None}


def _digest(value: Any) -> bytes:
    return hashlib.sha256(encode_key(value)).digest()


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


def _summarize(verdict: Verdict, policy: Policy, ignored: Container[str], *, is_compared: bool) -> SideResult:
    """Reduce a verdict to what an audit counts."""
    rejections = [RuleText(finding.name, labelled(finding)) for finding in verdict.refusals]
    declared = policy.outline.fact_schema.conclusions
    result = SideResult(
        refusal=rejections[0] if rejections else (),
        other_rejections=tuple(dict.fromkeys(rejections[1:])),
        classes={name: str(value) for name, value in verdict.conclusions.items() if declared[name].words},
        reserved=_reserved_amounts(verdict),
        why_not_checked=why_not_checked(verdict),
        error="; ".join(verdict.undecided_errors(uses_details=is_compared)),
    )

    shown = [warning for warning in verdict.warnings if not is_ignored(warning, ignored, verdict.values)]
    if is_compared:  # warnings then count only where they differ
        visible = replace(verdict, findings=(*verdict.refusals, *shown))
        return result._replace(others=frozenset(noticeable(visible)))

    about_object = [warning for warning in shown if is_own(warning.name, warning.root)]
    by_house = [RuleText(warning.name, labelled(warning)) for warning in about_object if warning.rule.house]
    return result._replace(
        warnings=tuple(map(labelled, about_object)),
        house_warnings=tuple(dict.fromkeys(by_house)),
        warning_names=frozenset(warning.name for warning in about_object),
    )


def _reserved_amounts(verdict: Verdict) -> tuple[tuple[str, int], ...]:
    requests = verdict.conclusions.get(_POD_REQUESTS)
    if not isinstance(requests, Mapping):
        return ()
    amounts = {"pods": "1", **requests}
    return tuple((resource, parse(amount).milli) for resource, amount in amounts.items())

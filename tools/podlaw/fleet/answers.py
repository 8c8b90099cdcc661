"""Answers the question of an audit about one object after the other."""

import hashlib
from collections.abc import Container, Iterable, Mapping
from dataclasses import replace
from typing import Any, Final, NamedTuple

from podlaw.analysis.comparison import compare
from podlaw.analysis.policy_differences import noticeable
from podlaw.engine import EvaluationFault, Policy, Request, RequestError, UnsupportedRequest, Verdict
from podlaw.engine.cache_key.relevance import encode_key
from podlaw.engine.values.quantity import parse
from podlaw.fleet.objects import TOO_DEEP, Found
from podlaw.fleet.question import Question, Side
from podlaw.manifests.creators import creator_of
from podlaw.manifests.json_path import at, changed, steps_of, text_at
from podlaw.manifests.kinds import kinds_of
from podlaw.manifests.subjects import POD, Subject
from podlaw.messages.findings import labelled
from podlaw.messages.outcome import is_own, outcome_of

_MOST_REMEMBERED: Final = 100_000
_POD: Final = "pod"
_LIMIT_RANGES: Final = "limitRanges"
_OF_NAMESPACE: Final[tuple[str, ...]] = (_LIMIT_RANGES, "resourceQuotas", "namespace")
_DEFAULTS: Final = "defaultsInForce"
_RESERVED: Final = "podRequests"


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
    """Everything else that users can notice: the rule that it is from, if that is known, and a text."""
    cause: str = ""
    """The rule that makes it differ from the answer of the first side, unless its findings and values name it."""
    gap: str = ""
    """Why it does not count as admitted, if it is not rejected."""
    warnings: tuple[str, ...] = ()
    """The warnings about the object itself, unless two sides are compared."""
    further: tuple[tuple[str, str], ...] = ()
    """The other rules that reject it, each with the reason."""
    house_warnings: tuple[tuple[str, str], ...] = ()
    """The warnings of house rules, such as those on trial, each with its rule."""


class Answers:
    """Answers with rules that are loaded once, and remembers the answers about equal objects."""

    def __init__(self, question: Question) -> None:
        """Load the rules.

        :raises PolicyError: if they have errors.
        """
        self._question = question
        self._states = question.states()
        self.policies = {side.rules: Policy.load(side.rules) for side in question.sides}
        self.custom_owners = frozenset(question.custom_owners)
        self.kinds = kinds_of(self.policies[question.sides[-1].rules])
        self.ignored = question.ignored
        self._known: dict[bytes, tuple[SideResult, ...]] = {}
        self.hits = 0
        """How many answers were remembered."""

    def about(self, found: Found, cluster: str) -> tuple[SideResult, ...]:
        """Return the answer of each side about an object."""
        same = _digest(
            (cluster, found.namespace, found.kind, found.value, found.beside, found.is_replacement, found.unchecked)
        )
        known = self._known.get(same)
        if known is None:
            try:
                return self._keep(same, self._about(found, cluster))
            except RecursionError:
                return (SideResult(error=TOO_DEEP),) * len(self._question.sides)
        self.hits += 1
        return known

    def _about(self, found: Found, cluster: str) -> tuple[SideResult, ...]:
        """Return the answers about an object unless they are known for one that the rules cannot tell apart."""
        state = self._states[cluster]
        subject = Subject(found.kind, found.value, "", found.namespace, unchecked=found.unchecked)
        given = state.inputs_for(subject)
        around: dict[str, Any] = {
            "time": self._question.time,
            **{name: given.pop(name) for name in _OF_NAMESPACE if name in given},
        }
        if found.is_replacement and "runtimeClass" in given:
            given[_POD] = changed(given[_POD], ("spec", "overhead"), None)
        if state.user and (creator := creator_of(subject, text_at(found.beside, "owner", "kind"))):
            given["user"] = creator
        given |= found.beside
        gap = state.gap_for(replace(subject, may_exist=found.is_replacement))
        place = cluster, found.namespace
        version = self._question.versions.get(cluster, "")
        versions = [(side.rules, side.kubernetes or version) for side in self._question.sides]
        given = dict.fromkeys(around) | given  # the rules that need these apply, but the place stands for their values
        try:
            read = {one: self.policies[one[0]].relevant(Request(given, one[1])) for one in dict.fromkeys(versions)}
        except RequestError as error:
            return (SideResult(error=str(error)),) * len(self._question.sides)
        key = _digest((place, gap, [one.key for one in read.values()]))
        known = self._known.get(key)
        if known is not None:
            self.hits += 1
            return known
        requests = [Request(around | _with_values(read[version].inputs), version[1]) for version in versions]
        try:
            answers = self._answers(requests, found.namespace)
        except (EvaluationFault, RequestError, UnsupportedRequest) as error:
            answers = (SideResult(error=str(error)),) * len(requests)
        return self._keep(key, tuple(answer._replace(gap=answer.gap or gap) for answer in answers) if gap else answers)

    def _answers(self, requests: Iterable[Request], namespace: str) -> tuple[SideResult, ...]:
        """Return the answer of each side to its request; a trace is slow, so it is made only to find a cause."""
        calls = [
            (self.policies[side.rules], self._request(side, request, namespace))
            for side, request in zip(self._question.sides, requests, strict=True)
        ]
        verdicts = [(policy.evaluate(request), policy) for policy, request in calls]
        answers = tuple(
            _answer_of(verdict, policy, self._question.ignored, is_compared=len(calls) > 1)
            for verdict, policy in verdicts
        )
        old, new = answers[0], answers[-1]
        is_upgrade = len({verdict.kubernetes for verdict, _ in verdicts}) > 1
        if old == new or (not is_upgrade and any(rule for rule, _ in old.others ^ new.others)):
            return answers
        before, *_, after = (policy.evaluate(replace(request, trace=True)) for policy, request in calls)
        cause = compare(before, after).cause
        return *answers[:-1], new._replace(cause=cause.finding if cause else "")

    def _keep(self, key: bytes, answers: tuple[SideResult, ...]) -> tuple[SideResult, ...]:
        if len(self._known) >= _MOST_REMEMBERED:
            self._known.clear()
        self._known[key] = answers
        return answers

    def _request(self, side: Side, request: Request, namespace: str) -> Request:
        policy = self.policies[side.rules]
        inputs = dict(request.inputs)
        if new := side.ranges_in(namespace):
            stored = {text_at(one, "metadata", "name"): one for one in inputs.get(_LIMIT_RANGES, ())}
            inputs[_LIMIT_RANGES] = list((stored | new).values())
        if _POD in inputs:
            inputs[_POD] = without_defaults(inputs[_POD], policy, request.kubernetes)
        return replace(request, inputs=inputs)


def _with_values(inputs: Mapping[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in inputs.items() if value is not None}


def _digest(value: Any) -> bytes:
    return hashlib.sha256(encode_key(value)).digest()


def without_defaults(pod: Any, policy: Policy, kubernetes: str) -> Any:
    """Return a stored Pod without the requests and limits that LimitRanges added: a new Pod gets new ones."""
    if _DEFAULTS not in policy.outline.questions():
        return pod
    annotation = policy.outline.fact_schema.kinds[POD].fields.get("annotation")
    if annotation is not None and not at(pod, annotation.path):
        return pod
    asked = Request({_POD: pod}, kubernetes, question=_DEFAULTS)
    defaults: Any = policy.evaluate(asked).conclusions.get(_DEFAULTS, {})
    for path, resources in defaults.items():
        for resource in resources:
            pod = changed(pod, (*steps_of(path), resource), None)
    return pod


def _answer_of(verdict: Verdict, policy: Policy, ignored: Container[str], *, is_compared: bool) -> SideResult:
    silent = {warning.name for warning in verdict.warnings if warning.name in ignored}
    first = next(iter(verdict.refusals), None)
    declared = policy.outline.fact_schema.conclusions
    requests = verdict.conclusions.get(_RESERVED)
    reserved = {"pods": "1", **requests} if isinstance(requests, Mapping) else {}
    shown = () if is_compared else (warning for warning in verdict.warnings if warning.name not in silent)
    warnings = [warning for warning in shown if is_own(warning.name, warning.root)]
    return SideResult(
        refusal=() if first is None else (first.name, labelled(first)),
        further=tuple(dict.fromkeys((refusal.name, labelled(refusal)) for refusal in list(verdict.refusals)[1:])),
        classes={name: str(value) for name, value in verdict.conclusions.items() if declared[name].words},
        reserved=tuple((name, parse(text).milli) for name, text in reserved.items()),
        others=frozenset(entry for entry in noticeable(verdict) if entry[0] not in silent)
        if is_compared
        else frozenset(),
        gap=outcome_of(verdict).reason,
        warnings=tuple(map(labelled, warnings)),
        house_warnings=tuple(dict.fromkeys((one.name, labelled(one)) for one in warnings if one.rule.house)),
    )

"""Evaluates objects of one unit under *constraints*, LimitRanges and quotas, that replace their own.

Suppose that a *unit*, such as a chart, has a Deployment of three replicas, which may go to ``shop``. A *trial* puts it
into one namespace with only the constraints of ``shop``. Its Pod passes *alone* if they admit it. The *consumers*, here
three Pods and maybe a Service, pass *together* if the quotas have room for all of them.

Many namespaces have constraints that differ only in their names. A trial that has passed is not repeated for those.
"""

from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain
from typing import Final, NamedTuple

from podlaw.analysis.orders import RANDOM_ORDER
from podlaw.manifests.json_path import fields_at
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import OBJECT_INPUTS, ClusterState
from podlaw.manifests.units.subjects import LIMIT_RANGE, POD, QUOTA, Subject, reset_usage
from podlaw.messages.responses.findings import labelled
from podlaw.messages.responses.outcome import CAUSE
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask
from podlaw.workloads.ignoring import ORDER_OF_DEFAULTS
from podlaw.workloads.namespace_answers import with_namespaces
from podlaw.workloads.namespace_findings import EXCEEDED_QUOTA, is_shortage
from podlaw.workloads.single_objects import single_answers

_EMPTY_POD: Final = {"metadata": {"name": "empty"}, "spec": {"containers": [{"name": "empty", "image": "empty"}]}}


type ConstraintsKey = tuple[str, ...]
"""The spec and usage of each constraint, as text."""


class DefaultAmounts(NamedTuple):
    """The resources and amounts that LimitRanges give a Pod that sets none."""

    requests: frozenset[tuple[str, str]]
    limits: frozenset[tuple[str, str]]


type KnownDefaults = dict[tuple[str, ConstraintsKey], DefaultAmounts | None]
"""The results of :meth:`Trials.find_defaults` by Kubernetes version and LimitRanges. Several units can share them."""


class _Total(NamedTuple):
    """What the rules say about all consumers together."""

    pairs: list[tuple[Answer, Answer]]
    """The answers about each Pod or claim: alone, and together."""
    others: list[Answer]
    """The answers about objects without Pods, such as Services."""

    def describe_shortage(self) -> str | None:
        """Return why the first object that passes alone fails together with the others."""
        for alone, together in self.pairs:
            findings = together.refusals or list(filter(is_shortage, together.warnings))
            if findings and not alone.refused:
                return findings[0].summary
        for other in self.others:  # their faults that no quota causes are reported already
            if exceeded := [refusal for refusal in other.refusals if refusal.name == EXCEEDED_QUOTA]:
                return f"for {other.subject.kind} {other.subject.name} beside it, {exceeded[0].summary}"
        return None


class Trials:
    """Runs the trials of one unit, for one Kubernetes version."""

    def __init__(self, unit: Documents, kubernetes: str, ask: Ask, defaults: KnownDefaults) -> None:
        self.unit = unit
        self._kubernetes = kubernetes
        self._ask = ask
        self._defaults = defaults
        self._passed_alone: set[tuple[str, ConstraintsKey]] = set()
        self._passed_together: set[Hashable] = set()
        self._nodes = unit.state.list_nodes()

    def admit(self, subject: Subject, constraints: Iterable[Subject]) -> Answer:
        """Return the answer about one Pod or claim."""
        return next(self._evaluate(self._isolate(subject.namespace, [subject], constraints)))

    def find_defaults(self, namespace: str, constraints: Iterable[Subject]) -> DefaultAmounts | None:
        """Return the amounts that LimitRanges give an empty Pod; None if their order decides, or they reject it."""
        ranges = [constraint for constraint in constraints if constraint.kind == LIMIT_RANGE]
        key = self._kubernetes, _key_without_names(ranges)
        if key not in self._defaults:
            trial = self._isolate(namespace, [Subject(POD, _EMPTY_POD, "", namespace)], ranges)
            # The advice warns about the order even if the rule for that is switched off.
            self._defaults[key] = _read_certain_amounts(next(self._evaluate(replace(trial, ignored={}), advice=True)))
        return self._defaults[key]

    def order_matters(self, namespace: str, ranges: Sequence[Subject]) -> bool:
        """Whether the order of some LimitRanges may decide the defaults, and the settings do not accept that."""
        has_other_orders = len(ranges) > 1 and RANDOM_ORDER.finding not in self.unit.ignored
        return has_other_orders and self.find_defaults(namespace, ranges) is None

    def find_rejection(self, subject: Subject, constraints: Sequence[Subject]) -> str | None:
        """Return why constraints reject a Pod or claim, even if they do so only in one order of the LimitRanges."""
        key = _key_alone(subject, constraints)
        if key in self._passed_alone:
            return None
        answer = self.admit(subject, constraints)
        in_other_order = (item for item in answer.findings if item.explanation.more.get(CAUSE) == RANDOM_ORDER.finding)
        if rejection := next(chain(answer.refusals, in_other_order), None):
            return labelled(rejection)
        self._passed_alone.add(key)
        return None

    def find_occupied_namespace(self, constraints: Iterable[Subject]) -> str | None:
        """Return the namespace of a quota that is *occupied*: the input has running Pods that use it."""
        usage_of_running_pods = self.unit.state.used_by_replacements
        namespaces = (constraint.namespace for constraint in constraints if constraint.kind == QUOTA)
        return next((namespace for namespace in namespaces if usage_of_running_pods.get(namespace)), None)

    def find_shortage(self, namespace: str, consumers: Sequence[Subject], constraints: Sequence[Subject]) -> str | None:
        """Return how the quotas lack room for all consumers together."""
        without_usage = list(map(reset_usage, constraints))  # the reported usage may include the consumers
        occupied_namespace = self.find_occupied_namespace(constraints)
        key = tuple(map(_demand_key, consumers)), _key_without_names(without_usage), occupied_namespace
        if key in self._passed_together:
            return None

        # Running Pods still take room. Their usage is listed under their namespace, so the trial takes place there.
        trial = self._isolate(occupied_namespace or namespace, consumers, without_usage)
        if occupied_namespace:
            trial.state.used_by_replacements = self.unit.state.used_by_replacements
        alone = list(self._evaluate(trial))
        self._remember_admitted(alone, without_usage)
        shortage = self._add_up(alone, trial).describe_shortage()
        if shortage is None:
            self._passed_together.add(key)
        return shortage

    def _remember_admitted(self, answers: Iterable[Answer], constraints: Sequence[Subject]) -> None:
        """Spare :meth:`find_rejection` the trials of the objects that have passed alone."""
        admitted = (answer.subject for answer in answers if not answer.refused and not answer.why_not_checked)
        self._passed_alone.update(_key_alone(subject, constraints) for subject in admitted)

    def admits_all(self, namespace: str, objects: Iterable[Subject], constraints: Sequence[Subject]) -> bool:
        """Whether all objects certainly pass, alone and together. It gives no reason, and so can stop early."""
        trial = self._isolate(namespace, objects, map(reset_usage, constraints))
        alone: list[Answer] = []
        for subject in trial.subjects:  # not in batches, so that the first rejection ends the work
            alone += self._evaluate(trial.with_state(trial.state, [subject]))
            if alone[-1].verdict is None or alone[-1].refused:  # it is malformed, or rejected
                return False
        if not trial.state.quotas:
            return True
        total = self._add_up(alone, trial)
        is_newly_unchecked = any(after.reason != before.reason for before, after in total.pairs)
        return not is_newly_unchecked and total.describe_shortage() is None

    def _add_up(self, alone: Sequence[Answer], trial: Documents) -> _Total:
        together = list(with_namespaces(alone, trial, self._ask))  # first the same objects, and then any others
        return _Total(pairs=list(zip(alone, together, strict=False)), others=together[len(alone) :])

    def _evaluate(self, trial: Documents, *, advice: bool = False) -> Iterator[Answer]:
        return single_answers(trial, pb.EvaluateRequest(kubernetes=self._kubernetes, advice=advice), self._ask)

    def _isolate(self, namespace: str, objects: Iterable[Subject], constraints: Iterable[Subject]) -> Documents:
        """Return a copy of the unit with only these objects and constraints, all in one namespace."""
        moved = [item if item.namespace == namespace else replace(item, namespace=namespace) for item in objects]
        surroundings, user = self.unit.state.surroundings, self.unit.state.user
        state = ClusterState(surroundings=surroundings, user=user, shared_nodes=self._nodes)
        for constraint in constraints:
            state.add(replace(constraint, namespace=namespace))
        state.objects += (item for item in moved if item.kind not in OBJECT_INPUTS)
        pods_and_claims = [item for item in moved if item.kind in OBJECT_INPUTS]
        return replace(self.unit.with_state(state, pods_and_claims), skipped=self.unit.skipped.copy())


def read_usage(constraint: Subject) -> dict[str, object]:
    """Return the amounts other than 0 that a quota reports as used."""
    return {name: amount for name, amount in fields_at(constraint.value, "status", "used").items() if amount != "0"}


def _key_alone(subject: Subject, constraints: Iterable[Subject]) -> tuple[str, ConstraintsKey]:
    return str(subject.value), _key_without_names(constraints)


def _key_without_names(constraints: Iterable[Subject]) -> ConstraintsKey:
    return tuple(str((constraint.value.get("spec"), read_usage(constraint))) for constraint in constraints)


def _demand_key(consumer: Subject) -> Hashable:
    """Return what the need of an object for quota depends on. An autoscaler finds its workload by kind and name."""
    kind, _namespace, name = consumer.object_key
    replicas = (consumer.owner.wanted, consumer.owner.missing) if consumer.owner else None
    return kind, name, str(consumer.value.get("spec")), replicas, consumer.may_exist


def _read_certain_amounts(answer: Answer) -> DefaultAmounts | None:
    depends_on_order = any(finding.name in (ORDER_OF_DEFAULTS, RANDOM_ORDER.finding) for finding in answer.findings)
    if answer.verdict is None or answer.refused or depends_on_order:
        return None
    conclusions = answer.verdict.conclusions
    return DefaultAmounts(frozenset(conclusions.pod_requests.items()), frozenset(conclusions.pod_limits.items()))

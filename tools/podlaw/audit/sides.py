"""Prepares what each side of an audit asks with: its rules, its Kubernetes version and its constraints.

A *side* is one setup of rules, version and LimitRanges; an audit has one, or compares two.
"""

from collections.abc import Iterable
from dataclasses import replace
from typing import Final

from podlaw.audit.question import Question, Side
from podlaw.engine import EvaluationFault, Policy, RequestError, UnsupportedRequest
from podlaw.manifests.objects.kinds import kinds_of
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import ClusterState
from podlaw.manifests.units.subjects import LIMIT_RANGE, Subject
from podlaw.messages.requests.namespace_inputs import has_namespace_rules
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.changes import Change
from podlaw.workloads.local_client import LocalClient

OBJECT_ERRORS: Final = (EvaluationFault, RequestError, UnsupportedRequest)
"""The errors that concern one object, and so do not end an audit."""


class Sides:
    """Holds what all objects of an audit share: the rules of each side, and the state of each cluster."""

    def __init__(self, question: Question) -> None:
        """Load the rules.

        :raises PolicyError: if they have errors.
        """
        self.question = question
        self.is_comparison = len(question.sides) > 1
        self._policies = {side.rules: Policy.load(side.rules) for side in question.sides}
        self.last_policy = self.policy(question.sides[-1])
        self.kinds = kinds_of(self.last_policy)
        self.has_namespace_rules = any(map(has_namespace_rules, self._policies.values()))

    def policy(self, side: Side) -> Policy:
        """Return the rules of a side."""
        return self._policies[side.rules]

    def client(self, side: Side) -> LocalClient:
        """Return what evaluates for a side, in this process."""
        return LocalClient(self.policy(side), errors=OBJECT_ERRORS)

    def version(self, side: Side, cluster: str) -> str:
        """Return the Kubernetes version of a side in a cluster; "" for the default."""
        return side.kubernetes or self.question.versions.get(cluster, "")

    def answers_in(self, change: Change) -> list[Answer]:
        """Return the answer of each side."""
        return [change.old, change.new] if self.is_comparison else [change.new]

    def options(self, side: Side, cluster: str, *, with_trace: bool = False) -> pb.EvaluateRequest:
        """Return the base of all requests. An object that is created again passes the mutating webhooks again."""
        return pb.EvaluateRequest(
            kubernetes=self.version(side, cluster),
            time=self.question.time,
            repeats_mutation=True,
            trace=pb.TRACE_LEVEL_FIRINGS if with_trace else None,
        )

    def complete(self, documents: Documents, cluster: str, namespaces: Iterable[str]) -> None:
        """Add to the documents what their cluster has for some namespaces: constraints, classes and the user."""
        known, state = self.question.states[cluster], documents.state
        documents.ignored = dict.fromkeys(self.question.ignored, "")
        state.join(known)

        for namespace in namespaces:
            for constraint in list_lacking(state.all_constraints_in(namespace), known.all_constraints_in(namespace)):
                state.add_values(constraint.kind, [constraint.value], namespace)
            if reason := known.missing_constraints_in(namespace):
                state.mark_missing(LIMIT_RANGE, reason, namespace)


def with_proposed_ranges(state: ClusterState, side: Side, namespaces: Iterable[str]) -> ClusterState:
    """Return a state with the LimitRanges that a side proposes for some namespaces."""
    limit_ranges = dict(state.limit_ranges)
    for namespace in namespaces:
        limit_ranges[namespace] = apply_proposal(limit_ranges.get(namespace, ()), side, namespace)
    return replace(state, limit_ranges=limit_ranges)


def apply_proposal(constraints: Iterable[Subject], side: Side, namespace: str) -> list[Subject]:
    """Return some constraints after the LimitRanges that a side proposes for a namespace were applied over them."""
    proposed = [Subject(LIMIT_RANGE, value, "", namespace) for value in side.ranges_in(namespace).values()]
    return list_lacking(proposed, constraints) + proposed


def list_lacking(present: Iterable[Subject], others: Iterable[Subject]) -> list[Subject]:
    """Return the other constraints that have no namesake among the present ones."""
    names = {(constraint.kind, constraint.name) for constraint in present}
    return [other for other in others if (other.kind, other.name) not in names]

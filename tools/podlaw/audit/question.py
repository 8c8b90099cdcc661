"""What an audit asks: one answer about each object, or two that are compared.

A *side* is one setup of rules, Kubernetes version and proposed LimitRanges. ``--from 1.34 --to 1.35`` gives two sides,
and so does ``--limit-ranges new.yaml``. Each unit of a repository counts as a cluster, and plain files as the one
named "".
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, fields, replace
from pathlib import Path
from typing import Any, Final

from podlaw.audit.rows import PodUnderQuota
from podlaw.engine import EvaluationFault, Policy, RequestError, UnsupportedRequest
from podlaw.manifests.json_path import changed
from podlaw.manifests.objects.kinds import kinds_of
from podlaw.manifests.problems.missing_constraints import MissingConstraints
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import EVERYWHERE, ClusterState
from podlaw.manifests.units.subjects import LIMIT_RANGE, Subject
from podlaw.messages.requests.namespace_inputs import has_namespace_rules
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.changes import Change
from podlaw.workloads.local_client import LocalClient

OBJECT_ERRORS: Final = (EvaluationFault, RequestError, UnsupportedRequest)
"""The errors that concern one object, and so do not end an audit."""

NamespaceKey = tuple[str, str]
"""A cluster, "" if there is only one, and a namespace."""


@dataclass(frozen=True, slots=True)
class Side:
    """One way to answer: with these rules and this Kubernetes version, "" for the default."""

    rules: Path
    kubernetes: str = ""
    limit_ranges: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)
    """The manifests of the proposed LimitRanges, by namespace and name."""

    def apply_proposal(self, constraints: Iterable[Subject], namespace: str) -> list[Subject]:
        """Return the constraints of a namespace with the proposed LimitRanges, which replace their namesakes."""
        by_name = {**self.limit_ranges.get(EVERYWHERE, {}), **self.limit_ranges.get(namespace, {})}
        manifests = [changed(value, ("metadata", "namespace"), None) for value in by_name.values()]
        proposed = [Subject(LIMIT_RANGE, manifest, "", namespace) for manifest in manifests]
        return list_lacking(proposed, constraints) + proposed


@dataclass
class Question:
    """The sides of an audit, and all that their requests need besides the object itself."""

    sides: tuple[Side, ...]
    time: str
    """The time of all requests."""
    states: dict[str, ClusterState]
    """What the objects of each cluster share: constraints, Namespaces, classes and the user."""
    versions: Mapping[str, str] = field(default_factory=dict)
    """The Kubernetes version of each cluster, for a side that names none."""
    ignored: tuple[str, ...] = ()
    """The names of the warnings to leave out."""
    configured_version: str = ""
    """The version that the settings name for plain files. It stands for their kubelets too."""
    server_versions: Mapping[str, str] = field(default_factory=dict)
    """What the API server of each live cluster reports."""
    unapplied: Mapping[str, Sequence[MissingConstraints]] = field(default_factory=dict)
    """The constraints of each cluster that cannot be applied as they are written. They fail what they may reach."""
    pods_under_quotas: Mapping[NamespaceKey, list[PodUnderQuota]] = field(default_factory=dict)
    """The running Pods of each namespace with a quota, once all Pods are counted."""

    def __post_init__(self) -> None:
        """Load the rules; raise :class:`PolicyError` if they have errors."""
        self.is_comparison = len(self.sides) > 1
        self._policies = {side.rules: Policy.load(side.rules) for side in self.sides}
        self.last_policy = self.policy(self.sides[-1])
        self.kinds = kinds_of(self.last_policy)
        self.has_namespace_rules = any(map(has_namespace_rules, self._policies.values()))

    def __reduce__(self) -> tuple[type[Question], tuple[Any, ...]]:
        """Send only the fields to another process, which loads the rules itself."""
        return Question, tuple(getattr(self, declared.name) for declared in fields(self))

    def policy(self, side: Side) -> Policy:
        """Return the rules of a side."""
        return self._policies[side.rules]

    def client(self, side: Side) -> LocalClient:
        """Return what evaluates for a side, in this process."""
        return LocalClient(self.policy(side), errors=OBJECT_ERRORS)

    def answers_in(self, change: Change) -> list[Answer]:
        """Return the answer of each side."""
        return [change.old, change.new] if self.is_comparison else [change.new]

    def options(self, side: Side, cluster: str) -> pb.EvaluateRequest:
        """Return the base of all requests. An object that is created again passes the mutating webhooks again."""
        kubernetes = side.kubernetes or self.versions.get(cluster, "")
        return pb.EvaluateRequest(kubernetes=kubernetes, time=self.time, repeats_mutation=True)

    def add_cluster_state(self, documents: Documents, cluster: str, namespaces: Iterable[str]) -> None:
        """Add to the documents what their cluster has for some namespaces: constraints, classes and the user."""
        stored, state = self.states[cluster], documents.state
        documents.ignored = dict.fromkeys(self.ignored, "")
        state.join(stored)

        for namespace in namespaces:
            for constraint in list_lacking(state.all_constraints_in(namespace), stored.all_constraints_in(namespace)):
                state.add_values(constraint.kind, [constraint.value], namespace)
            if reason := stored.missing_constraints_in(namespace):
                state.mark_missing(LIMIT_RANGE, reason, namespace)


def with_proposed_ranges(state: ClusterState, side: Side, namespaces: Iterable[str]) -> ClusterState:
    """Return a state with the LimitRanges that a side proposes for some namespaces."""
    limit_ranges = dict(state.limit_ranges)
    for namespace in namespaces:
        limit_ranges[namespace] = side.apply_proposal(limit_ranges.get(namespace, ()), namespace)
    return replace(state, limit_ranges=limit_ranges)


def list_lacking(present: Iterable[Subject], others: Iterable[Subject]) -> list[Subject]:
    """Return the other constraints that have no namesake among the present ones."""
    names = {(constraint.kind, constraint.name) for constraint in present}
    return [other for other in others if (other.kind, other.name) not in names]

"""Finds and drops amounts without a value, such as ``cpu: null``.

`kubectl apply` drops them. Other tools, such as Helm, send them, and then the API server and the rules read them as 0.
"""

from collections import defaultdict
from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from podlaw.manifests.json_path import Steps, at, changed
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.problems.variables import walk_fields
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import ClusterState
from podlaw.manifests.units.subjects import KINDS, Subject

_Tool = Callable[[Subject], Subject]
"""Returns a subject as some tool sends it to the API server."""


def find_empty_amounts(value: Any) -> list[Steps]:
    """Return the path of each amount without a value in a Pod, claim, LimitRange or ResourceQuota."""
    roles = shipped_kinds().variable_roles | {"status": "fields"}  # the status of a quota repeats its spec
    empty = (path for path, role, amount in walk_fields(value, roles, ()) if role == "amount" and amount is None)
    return [path for path in empty if roles.get(str(path[-1])) != "amounts"]  # not a `limits:` indented too far


def as_applied(subject: Subject) -> Subject:
    """Return a subject as `kubectl apply` sends it; the same subject if nothing changes, or Helm sends it."""
    return subject if is_sent_by_helm(subject) else as_sent_by_kubectl(subject)


def as_sent_by_kubectl(subject: Subject) -> Subject:
    """Return a subject without its empty amounts, even if it comes from a chart."""
    if subject.kind not in KINDS:
        return subject
    value = subject.value
    for parent in {path[:-1] for path in find_empty_amounts(value)}:
        amounts = {resource: amount for resource, amount in at(value, parent).items() if amount is not None}
        value = changed(value, parent, amounts)
    return subject if value is subject.value else replace(subject, value=value)


def documents_as_applied(documents: Documents, send: _Tool = as_applied) -> Documents:
    """Return documents with what ``send`` makes of each object. The copy shares the remarks, warnings and counts."""
    return documents.with_units(
        lambda unit: unit.with_state(state_as_applied(unit.state, send), list(map(send, unit.subjects)))
    )


def state_as_applied(state: ClusterState, send: _Tool = as_applied) -> ClusterState:
    """Return a state without the empty amounts of its objects."""
    return replace(
        state,
        objects=list(map(send, state.objects)),
        limit_ranges=_constraints_as_applied(state.limit_ranges, send),
        quotas=_constraints_as_applied(state.quotas, send),
        used_by_replacements={name: dict(usage) for name, usage in state.used_by_replacements.items()},
    )


def _constraints_as_applied(by_namespace: Mapping[str, list[Subject]], send: _Tool) -> dict[str, list[Subject]]:
    applied = {name: list(map(send, constraints)) for name, constraints in by_namespace.items()}
    return defaultdict(list, applied)


def is_sent_by_helm(subject: Subject) -> bool:
    """Whether Helm installs an object, so that its empty amounts are 0."""
    source = subject.source
    return source is not None and source.is_installed_by_helm is not None and source.is_installed_by_helm()


def is_in_helm_release(subject: Subject) -> bool:
    """Whether the input says that Helm installs an object. For other charts, Helm is only the likeliest tool."""
    source = subject.source
    return is_sent_by_helm(subject) and source is not None and source.has_release is not None and source.has_release()


def as_sent_without_guess(subject: Subject) -> Subject:
    """Return a subject as `kubectl apply` sends it, unless the input says that Helm does."""
    return subject if is_in_helm_release(subject) else as_sent_by_kubectl(subject)

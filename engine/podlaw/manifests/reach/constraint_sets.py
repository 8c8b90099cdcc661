"""Lists the other sets of LimitRanges and quotas, or *constraints*, that some workloads could get.

Suppose that podlaw has applied the LimitRange of ``platform/`` to a Deployment, and that the quota of ``team/`` is a
*candidate*: it could reach the Deployment too. That gives two sets:

    the quota and the LimitRange    Is there room for the Pods?
    the quota alone                 Without the defaults of the LimitRange, it may reject Pods that set no requests.

Both sets also have the constraints that are certainly deployed with the quota or with the Deployment.
"""

from collections.abc import Container, Hashable, Iterable, Iterator
from typing import NamedTuple

from podlaw.engine.values.grouping import grouped
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.reach.facts import Reach
from podlaw.manifests.reach.groups import Group
from podlaw.manifests.reach.positions import Constraint, are_disjoint
from podlaw.manifests.units.subjects import QUOTA, Subject, describe_constraint


class ConstraintSet(NamedTuple):
    """The constraints that some workloads may have with a candidate, and how they differ from the applied ones."""

    candidate: Constraint
    members: list[Subject]
    added: list[Subject]
    removed: list[Subject]


def list_constraint_sets(workloads: Group, reach: Reach) -> Iterator[ConstraintSet]:
    """Yield the sets to try, except those that act like the applied constraints or like an earlier set."""
    applied = workloads.applied
    applied_contents = set(map(describe_constraint, applied))
    known_effects = {_describe_effect(applied, applied_contents)}
    for candidate, members in _list_two_sets_each(workloads, reach):
        effect = _describe_effect(members, applied_contents)
        if effect not in known_effects:
            known_effects.add(effect)
            yield ConstraintSet(candidate, members, _subtract(members, applied), _subtract(applied, members))


def _list_two_sets_each(workloads: Group, reach: Reach) -> Iterator[tuple[Constraint, list[Subject]]]:
    """Yield each candidate with the applied constraints, and without them. Of two namesakes, the first counts."""
    candidates = reach.candidates(workloads)
    by_place = {candidate.subject.place: candidate for candidate in candidates}
    applied = [subject for subject in workloads.applied if subject.place in by_place]  # no fact rules them out
    with_workloads = [other for other in candidates if reach.comes_with(other, workloads.position)]

    for candidate in candidates:
        with_candidate = [other for other in candidates if reach.comes_with(other, candidate.position)]
        certain = [other.subject for other in with_candidate + with_workloads if _can_join(other, candidate, workloads)]
        still_applied = [subject for subject in applied if _can_join(by_place[subject.place], candidate, workloads)]
        yield candidate, _drop_namesakes([candidate.subject, *certain, *still_applied])
        yield candidate, _drop_namesakes([candidate.subject, *certain])


def _can_join(other: Constraint, candidate: Constraint, workloads: Group) -> bool:
    """Whether another constraint is in the namespace and environment in which a candidate meets some workloads."""
    if are_disjoint(other.likely_environments, candidate.likely_environments):
        return False
    namespace = other.position.namespace
    if namespace in (EVERYWHERE, candidate.position.namespace, workloads.position.namespace):
        return True
    # A candidate without a namespace may meet them in the one that podlaw has guessed for them.
    return candidate.position.namespace == EVERYWHERE and namespace == workloads.namespace


def _subtract(constraints: Iterable[Subject], others: Iterable[Subject]) -> list[Subject]:
    """Return the constraints that have no equal among some others."""
    contents = set(map(describe_constraint, others))
    return [constraint for constraint in constraints if describe_constraint(constraint) not in contents]


def _drop_namesakes(constraints: Iterable[Subject]) -> list[Subject]:
    """Return the first constraint of each kind and name."""
    return [first for first, *_ in grouped(constraints, key=lambda one: (one.kind, one.name)).values()]


def _describe_effect(constraints: Iterable[Subject], applied_contents: Container[Hashable]) -> frozenset[Hashable]:
    """Return a key that is equal for sets of constraints with the same effect."""
    keys: set[Hashable] = set()
    for constraint in constraints:
        kind, _name, spec = content = describe_constraint(constraint)
        if kind != QUOTA:
            keys.add(spec)
        else:  # an equal quota in another namespace has other users
            keys.add(content if content in applied_contents else (content, constraint.namespace))
    return frozenset(keys)

"""Hints for input whose constraints and workloads are in different namespaces, often because ``-n`` was forgotten."""

from collections.abc import Collection, Iterable, Sequence
from typing import Final

from podlaw.manifests.problems.missing_constraints import EVERYWHERE, may_be_same
from podlaw.manifests.problems.variables import VARIABLE
from podlaw.manifests.units.state import ClusterState
from podlaw.manifests.units.subjects import LIMITING, QUOTA, Subject

_MAX_NAMES: Final = 3


def suggest_namespaces(state: ClusterState) -> set[str]:
    """Return the namespaces with constraints; none if some constraints apply in ``default``."""
    limited = state.limited_namespaces()
    if "default" in limited or EVERYWHERE in limited:
        return set()
    return {name for name in limited if not VARIABLE.search(name)}


def list_named_namespaces(subjects: Iterable[Subject]) -> set[str]:
    """Return the namespaces that objects name without a variable."""
    names = {subject.namespace for subject in subjects if not subject.has_guessed_namespace}
    return {name for name in names if not VARIABLE.search(name)}


def find_certainly_unused(unused: Iterable[Subject], used_namespaces: Collection[str]) -> list[Subject]:
    """Return the constraints that stay unused, whatever replaces the variables in the names of namespaces."""
    if not used_namespaces:  # the input is about the constraints themselves
        return []
    variable_namespaces = [name for name in used_namespaces if VARIABLE.search(name)]

    def may_apply(constraint: Subject) -> bool:
        if VARIABLE.search(constraint.namespace):
            return True
        return any(may_be_same(constraint.namespace, name) for name in variable_namespaces)

    return [constraint for constraint in unused if not may_apply(constraint)]


def describe_unused(constraint: Subject, used_namespaces: Collection[str], objects: Iterable[Subject]) -> str:
    """Say where an unused constraint is, and where the ``objects`` of the input are."""
    used = sorted(used_namespaces)
    others = ", ".join(used) if len(used) <= _MAX_NAMES else f"{len(used)} others"
    where = f"it is in namespace {constraint.namespace}, the objects in {others}"

    # A ResourceQuota can also count other objects, such as Services.
    neighbours = (subject for subject in objects if subject.namespace == constraint.namespace)
    may_count_others = constraint.kind == QUOTA and any(subject.kind not in LIMITING for subject in neighbours)
    target = "no Pod or PVC" if may_count_others else "nothing"
    return f"{constraint.kind} {constraint.name} applies to {target}: {where}."


def summarize_unused(constraints: Sequence[Subject], *, has_several_units: bool) -> str:
    """Say in which namespaces constraints are unused."""
    namespaces = {constraint.namespace for constraint in constraints}
    where = f"namespace {constraints[0].namespace}" if len(namespaces) == 1 else f"{len(namespaces)} namespaces"
    scope = " of their unit" if has_several_units else ""
    return f"The LimitRanges and quotas of {where} apply to no Pod or PVC{scope}."

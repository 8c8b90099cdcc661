"""Notes that a LimitRange or quota in a namespace such as ``${NS}`` may reach the workloads of other units.

podlaw does not replace the variable. It tries each workload with these constraints too, and leaves it unchecked if they
would reject it.
"""

from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Sequence
from typing import Final

from podlaw.manifests.contents import Documents, DoubtfulConstraints
from podlaw.manifests.missing_constraints import may_be_same
from podlaw.manifests.subjects import LIMITING, QUOTA, Subject
from podlaw.manifests.variables import VARIABLE
from podlaw.repositories.deployers.clusters import are_apart, describe_constraint

_MAY_APPLY: Final = (
    "the LimitRanges and quotas of namespace {0.namespace:.100} in {0.file} may apply to it, and then may reject it: "
    "replace the variable, and pipe the result to `-f -`"
)


def note_variable_namespaces(units: Sequence[Documents], complete_names: Container[str]) -> None:
    """Add the doubts to the units, except those for which podlaw.yaml lists all that goes with them."""
    groups = [(unit, group) for unit in units for group in _group_variable_constraints(unit)]
    if not groups:
        return

    users: dict[str, list[tuple[Documents, Subject]]] = defaultdict(list)
    for unit in units:
        for subject in unit.subjects:
            if subject.kind not in LIMITING:
                users[subject.namespace].append((unit, subject))

    for unit in units:
        if unit.name in complete_names:
            continue
        near = [group for owner, group in groups if owner is not unit and not are_apart(owner, unit)]
        distinct = {(group[0].namespace, *map(describe_constraint, group)): group for group in near}.values()
        for namespace in sorted(unit.used_namespaces):
            for added in _list_possibilities(distinct, namespace):
                doubt = DoubtfulConstraints(namespace, _MAY_APPLY.format(added[0]), added)
                if any(constraint.kind == QUOTA for constraint in added):
                    sharing = [subject for other, subject in users[namespace] if not are_apart(other, unit)]
                    doubt = doubt._replace(quota_users=sharing)
                unit.doubtful_constraints.append(doubt)


def _list_possibilities(groups: Iterable[list[Subject]], namespace: str) -> Iterator[list[Subject]]:
    """Yield each group of constraints that may reach a namespace, and then all together."""
    fitting = [group for group in groups if _may_become(group[0].namespace, namespace)]
    yield from fitting
    if len(fitting) > 1:  # the defaults of one may exceed the quota of another
        yield [constraint for group in fitting for constraint in group]


def _may_become(variable: str, namespace: str) -> bool:
    return variable != namespace and may_be_same(variable, namespace)  # under one name, they are shared as usual


def _group_variable_constraints(unit: Documents) -> Iterator[list[Subject]]:
    """Yield the constraints of a unit for each namespace that has a variable."""
    by_namespace = defaultdict(list)
    for subject in unit.subjects:
        if subject.kind in LIMITING and not subject.error and VARIABLE.search(subject.namespace):
            by_namespace[subject.namespace].append(subject)
    yield from by_namespace.values()

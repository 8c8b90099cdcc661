"""Lists the constraints that could reach the manifests of a unit, but were not read with it.

They are proposed, or are in an export. The pipeline of `evaluate` tries each workload under them.
"""

from collections import defaultdict
from collections.abc import Iterator
from typing import Final

from podlaw.audit.question import Side
from podlaw.audit.sides import apply_proposal, list_lacking
from podlaw.manifests.problems.missing_constraints import may_be_same
from podlaw.manifests.problems.notices import OTHER_UNIT, UNKNOWN_NAMESPACE
from podlaw.manifests.problems.variables import HAS_VARIABLES, VARIABLE
from podlaw.manifests.reach.positions import lacks_namespace
from podlaw.manifests.units.contents import Documents, DoubtfulConstraints
from podlaw.manifests.units.state import EVERYWHERE, ClusterState
from podlaw.manifests.units.subjects import LIMITING, QUOTA, Subject

_SITUATION: Final = "the LimitRanges and quotas of namespace {} may apply to it, and would reject it"
_NO_NAMESPACE: Final = "The workload names no namespace: set metadata.namespace"
_REPLACE_VARIABLE: Final = "Replace the variable in its namespace"
_BESIDE_EXPORT: Final = (
    "If it is deployed to the cluster of the export, correct that. Otherwise, audit the two separately"
)


def list_doubts(unit: Documents, side: Side, cluster: ClusterState) -> Iterator[DoubtfulConstraints]:
    """Yield the doubts of a unit as they are on one side. ``cluster`` has the constraints of the export."""
    for doubt in unit.doubtful_constraints:
        constraints = doubt.constraints
        named = {item.namespace for item in constraints if not item.has_guessed_namespace} - {EVERYWHERE}
        for namespace in sorted(named or {doubt.namespace}) if constraints else ():
            constraints = apply_proposal(constraints, side, namespace)
        yield doubt._replace(constraints=constraints)

    groups: dict[tuple[str, bool], list[Subject]] = defaultdict(list)
    for subject in unit.subjects:
        if subject.kind not in LIMITING:
            is_guess = lacks_namespace(subject, unit_has_one=not unit.has_guessed_namespace)
            groups[subject.namespace, is_guess].append(subject)

    for (assumed, is_guess), workloads in groups.items():
        others: set[str] = set()
        name, advice = OTHER_UNIT, _BESIDE_EXPORT
        if is_guess or VARIABLE.search(assumed):
            limited = {*cluster.limit_ranges, *cluster.quotas, *side.limit_ranges} - {EVERYWHERE}
            others = {other for other in limited if is_guess or may_be_same(assumed, other)}
            name, advice = (UNKNOWN_NAMESPACE, _NO_NAMESPACE) if is_guess else (HAS_VARIABLES, _REPLACE_VARIABLE)
        places = {workload.place for workload in workloads}
        for namespace in sorted({assumed, *others}):
            own = unit.state.all_constraints_in(namespace)
            exported = list_lacking(own, cluster.all_constraints_in(namespace))
            if exported or namespace != assumed:
                tried = apply_proposal(own + exported, side, namespace)
                users = workloads if any(constraint.kind == QUOTA for constraint in tried) else ()
                situation = _SITUATION.format(namespace)
                yield DoubtfulConstraints(name, assumed, places, tried, situation, advice, quota_users=users)

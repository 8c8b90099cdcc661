"""Decides which gaps fail a run. A *gap* is a file of the user that was not read as it is deployed, such as a template.

Suppose that a chart for the namespace ``shop`` does not render. If ``shop`` has a LimitRange, the gap could hide a
rejection, so it fails the run. A house rule that can reject counts as such a *constraint* in every namespace.

    the gap holds                       it fails if
    a LimitRange or quota               its namespace is unknown, or a workload can be in that namespace
    a workload                          a constraint can be in its namespace
    a deployer, such as a HelmRelease   the input has any constraint
"""

import json
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from itertools import product

from podlaw.manifests.problems.missing_constraints import EVERYWHERE, may_be_same
from podlaw.manifests.problems.notices import GAP, UNAPPLIED_CONSTRAINTS, Notice, Setting
from podlaw.manifests.units.contents import Documents


def mark_gaps(documents: Documents, has_house_rules: Callable[[], bool]) -> list[Notice]:
    """Return ``documents.unchecked`` with the gaps marked that fail. Each says how podlaw.yaml can accept it."""
    gaps = [notice.gap for notice in documents.unchecked if notice.gap]
    if not gaps:
        return documents.unchecked
    # The namespaces that constraints and workloads can be in, including those inside gaps.
    constrained = set(documents.units[0].constrained_namespaces).union(*(gap.constraints for gap in gaps))
    for unit in documents.units:  # a cluster or an audit may have added constraints to those of the files
        constrained |= unit.state.limited_namespaces()
    occupied = set(documents.units[0].occupied_namespaces).union(*(gap.workloads for gap in gaps))

    def fails(notice: Notice) -> bool:
        gap = notice.gap
        if gap is None or is_settled(notice, documents):
            return False
        if EVERYWHERE in gap.constraints or _may_overlap(gap.constraints, occupied):
            return True
        pod_namespaces = [EVERYWHERE] if gap.holds_deployer else gap.workloads
        return bool(pod_namespaces) and (_may_overlap(pod_namespaces, constrained) or has_house_rules())

    failing = [notice for notice in documents.unchecked if fails(notice)]
    return [_as_failure(notice, failing) if notice in failing else notice for notice in documents.unchecked]


def _as_failure(notice: Notice, failing: Sequence[Notice]) -> Notice:
    """Mark a gap as failing. Its advice is one line for podlaw.yaml that settles all ``failing`` gaps."""
    if notice.gap is None or notice.fails:
        return notice
    setting = notice.gap.setting
    if setting is None or len(failing) > 1:
        names = json.dumps(sorted({other.gap.name for other in failing if other.gap}), ensure_ascii=False)
        entry = f"{{finding: {GAP}, at: {names}, reason: checked elsewhere}}"
        setting = Setting.adding("ignore", entry, notice.gap.ignore_style)
    return replace(
        notice,
        text=f"{notice.text}. {setting.advice} {setting.line}",
        name=UNAPPLIED_CONSTRAINTS if notice.gap.constraints else GAP,
        gap=notice.gap._replace(setting=setting),
        fails=True,
    )


def is_settled(notice: Notice, documents: Documents) -> bool:
    """Whether podlaw.yaml ignores a notice: by the name of its finding, or by that of its gap."""
    if notice.gap is None:
        return notice.name in documents.ignored
    names = [notice.name, GAP, UNAPPLIED_CONSTRAINTS] if notice.gap.constraints else [notice.name, GAP]
    return notice.gap.is_accepted or any(name in documents.ignored for name in names)


def has_accepted_workloads(documents: Documents) -> bool:
    """Whether the settings name a gap that holds workloads. Then it is no error if nothing is left to check."""
    return any(notice.gap and notice.gap.is_accepted and notice.gap.workloads for notice in documents.unchecked)


def _may_overlap(namespaces: Collection[str], others: Collection[str]) -> bool:
    return any(EVERYWHERE in pair or may_be_same(*pair) for pair in product(namespaces, others))

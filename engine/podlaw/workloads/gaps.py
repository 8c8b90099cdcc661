"""Decides which gaps fail a run. A *gap* is a file of the user that was not read as it is deployed, such as a template.

    the gap holds           and its namespace is open                if that is fixed
    a LimitRange or quota   it fails                                 it fails beside a workload that can be there
    a workload              it fails if the input has constraints    it fails beside a constraint that can be there
    a deployer              it fails if the input has constraints    the same

A house rule that can reject counts as a constraint in every namespace.
"""

import json
from collections.abc import Callable, Collection, Sequence
from dataclasses import replace
from itertools import product

from podlaw.manifests.problems.missing_constraints import EVERYWHERE, may_be_same
from podlaw.manifests.problems.notices import GAP, UNAPPLIED_CONSTRAINTS, Gap, Notice, Setting
from podlaw.manifests.units.contents import Documents


def mark_gaps(documents: Documents, has_house_rules: Callable[[], bool]) -> list[Notice]:
    """Return what was not checked. Each gap that fails also names the setting that settles it."""
    gaps = [notice.gap for notice in documents.unchecked if notice.gap]
    if not gaps:
        return documents.unchecked
    constrained = set(documents.units[0].constrained_namespaces).union(*(gap.constraints for gap in gaps))
    for unit in documents.units:  # a cluster or an audit may have added constraints to those of the files
        constrained |= unit.state.limited_namespaces()
    occupied = set(documents.units[0].occupied_namespaces).union(*(gap.workloads for gap in gaps))

    def fails(gap: Gap) -> bool:
        if EVERYWHERE in gap.constraints or _may_meet(gap.constraints, occupied):
            return True
        if _may_meet([EVERYWHERE] if gap.holds_deployer else gap.workloads, constrained):
            return True
        return bool(gap.workloads or gap.holds_deployer) and has_house_rules()

    failing = [
        notice
        for notice in documents.unchecked
        if notice.gap and not is_settled(notice, documents) and fails(notice.gap)
    ]
    return [_as_failure(notice, failing) if notice in failing else notice for notice in documents.unchecked]


def _as_failure(notice: Notice, failing: Sequence[Notice]) -> Notice:
    """Return the notice about a gap with one line of settings that settles the failing gaps, but no later ones."""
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
    """Whether the settings ignore a notice, or its gap."""
    if notice.gap and notice.gap.is_accepted:
        return True
    names = [notice.name]
    if notice.gap:
        names += [GAP, UNAPPLIED_CONSTRAINTS] if notice.gap.constraints else [GAP]
    return any(name in documents.ignored for name in names)


def has_accepted_workloads(documents: Documents) -> bool:
    """Whether the settings name a gap that holds workloads. Then it is no error if nothing is left to check."""
    return any(notice.gap and notice.gap.is_accepted and notice.gap.workloads for notice in documents.unchecked)


def _may_meet(namespaces: Collection[str], others: Collection[str]) -> bool:
    return any(EVERYWHERE in pair or may_be_same(*pair) for pair in product(namespaces, others))

"""Notes the *gaps* of a repository: its own files that podlaw has not read as they are deployed.

    the gap                                     it stands at
    a template                                  that file
    a chart or kustomization, or a part of it   that folder
    a patch that ``--no-render`` has skipped    its kustomization
    a setting of a deployer                     that deployer; see ``delivery.deployer_gaps``

podlaw does not guess where a gap leads. It only notes what the gap holds, and :mod:`podlaw.workloads.gaps` decides by
that whether the run fails.
"""

import glob
import json
import os
from collections.abc import Collection, Iterable
from dataclasses import replace
from pathlib import Path

from podlaw.manifests.problems.missing_constraints import EVERYWHERE, MissingConstraints
from podlaw.manifests.problems.notices import Gap, Notice, Setting
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMITING, Subject
from podlaw.repositories.dividing.unread_objects import Role, Unread
from podlaw.repositories.inputs.settings import Settings


def note_gap(
    unit: Documents,
    notice: Notice,
    unread: Collection[Unread],
    setting: Setting | None = None,
    clusters: Collection[str] = (),
) -> None:
    """Add to a notice of a unit what its gap holds. No workload that its constraints may reach counts as admitted."""
    if not unread:
        return

    def list_namespaces(role: Role) -> frozenset[str]:
        return frozenset(item.namespace or EVERYWHERE for item in unread if item.role is role)

    gap = Gap(
        list_namespaces(Role.CONSTRAINT), list_namespaces(Role.WORKLOAD), bool(list_namespaces(Role.DEPLOYER)), setting
    )
    unit.unchecked = [replace(other, gap=gap) if other is notice else other for other in unit.unchecked]
    where = f"the {notice.title} {notice.file}" if notice.title.islower() else notice.title
    reason = f"the LimitRanges or quotas in {where} were not applied"
    known_clusters = frozenset(() if gap.holds_deployer or "" in clusters else clusters)
    for namespace in sorted(gap.constraints):
        unit.missing_constraints.append(
            MissingConstraints(namespace, reason, notice.file, is_evident=False, clusters=known_clusters)
        )


def withdraw_admission(unit: Documents, subjects: Iterable[Subject], reason: str) -> None:
    """Keep the workloads among some subjects of a unit from counting as admitted."""
    keys = {(subject.source, subject.path) for subject in subjects if subject.kind not in LIMITING}
    for position, item in enumerate(unit.subjects):
        if (item.source, item.path) in keys:
            unit.subjects[position] = replace(item, unchecked=item.unchecked or reason)


def advise_exclusion(path: Path | str, settings: Settings) -> Setting:
    """Return the line of settings that excludes a file or folder."""
    pattern = glob.escape(os.path.relpath(path, settings.file.parent))
    entry = json.dumps(pattern if "/" in pattern else f"./{pattern}")
    return Setting.adding("exclude", entry, has_key=bool(settings.exclude))

"""Notes the *gaps* of a repository: its own files that podlaw has not read as they are deployed.

    what was not read                           the gap is reported at
    a template                                  that file
    a chart or kustomization, or a part of it   that folder
    a patch that ``--no-render`` has skipped    its kustomization
    a setting of Argo CD or Flux                the object that has it, the *deployer*; see ``delivery.deployer_gaps``

podlaw does not guess what a gap would render. It only notes what the gap *holds*, such as a LimitRange for ``shop`` in
``limits.yaml.j2``. From that, :mod:`podlaw.workloads.gaps` decides whether the run fails.
"""

import glob
import json
import os
import re
from collections.abc import Collection, Iterable
from dataclasses import replace
from pathlib import Path

from podlaw.manifests.problems.missing_constraints import EVERYWHERE, MissingConstraints
from podlaw.manifests.problems.notices import Gap, ListStyle, Notice, Setting
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMITING, Subject
from podlaw.repositories.dividing.unread_objects import PossiblyChanged, Role
from podlaw.repositories.inputs.files import Files
from podlaw.repositories.inputs.settings import Settings


def note_gap(  # noqa: PLR0913 - what only some gaps have is named
    unit: Documents,
    notice: Notice,
    unread: Collection[PossiblyChanged],
    settings: Settings,
    *,
    file: Path | None = None,
    excludable: Path | None = None,
    clusters: Collection[str] = (),
) -> None:
    """Attach a :class:`Gap` with the ``unread`` objects to a notice of a unit, and mark its constraints as missing.

    The gap is named after ``file``, by default that of the notice. Excluding ``excludable`` would remove it.
    """
    if not unread:
        return

    name = os.path.relpath(file or notice.file, settings.file.parent)
    if notice.identity:  # of a deployer, which may share its file with others
        _kind, namespace, deployer, _place = notice.identity
        name += f"#{namespace}/{deployer}"
    gap = Gap(
        constraints=_list_namespaces(unread, Role.CONSTRAINT),
        workloads=_list_namespaces(unread, Role.WORKLOAD),
        holds_deployer=any(item.role is Role.DEPLOYER for item in unread),
        name=name,
        is_accepted=name in settings.accepted_gaps,
        ignore_style=_find_list_style("ignore", settings),
        setting=_advise_exclusion(excludable, settings) if excludable else None,
    )
    unit.unchecked = [replace(other, gap=gap) if other is notice else other for other in unit.unchecked]

    # A deployer in the gap may lead to any cluster, and so may a cluster without a name.
    known_clusters = frozenset(() if gap.holds_deployer or "" in clusters else clusters)
    where = f"the {notice.title} {notice.file}" if notice.title.islower() else notice.title  # "the template a.j2"
    reason = f"the LimitRanges or quotas in {where} were not applied"
    for namespace in sorted(gap.constraints):
        missing = MissingConstraints(namespace, reason, notice.file, is_evident=False, clusters=known_clusters)
        unit.missing_constraints.append(missing)


def _list_namespaces(unread: Iterable[PossiblyChanged], role: Role) -> frozenset[str]:
    return frozenset(item.namespace or EVERYWHERE for item in unread if item.role is role)


def withdraw_admission(unit: Documents, subjects: Iterable[Subject], reason: str) -> None:
    """Keep the workloads among some subjects of a unit from counting as admitted."""
    keys = {(subject.source, subject.path) for subject in subjects if subject.kind not in LIMITING}
    for position, item in enumerate(unit.subjects):
        if (item.source, item.path) in keys:
            unit.subjects[position] = replace(item, unchecked=item.unchecked or reason)


def _advise_exclusion(path: Path, settings: Settings) -> Setting:
    """Return the line of settings that excludes a file or folder."""
    pattern = glob.escape(os.path.relpath(path, settings.file.parent))
    entry = json.dumps(pattern if "/" in pattern else f"./{pattern}")
    return Setting.adding("exclude", entry, _find_list_style("exclude", settings))


def _find_list_style(key: str, settings: Settings) -> ListStyle:
    found = re.search(rf'^[^#\n]*\b{key}"?:\s*(\[)?'.encode(), Files.data(settings.file), re.MULTILINE)
    if found is None:
        return ListStyle.ABSENT
    return ListStyle.BRACKETS if found[1] else ListStyle.LINES

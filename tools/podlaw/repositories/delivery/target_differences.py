"""Finds the objects that a deployer, such as a Flux Kustomization, may deploy differently from how podlaw read them.

The *target* of a deployer is the folder that it deploys. Each reading of that folder, such as one rendering of a chart,
is a :class:`Content`. If podlaw has not applied the ``patches`` of the deployer, the objects that these select may
differ. If it has not applied ``valuesFrom``, all may. This module changes nothing: :mod:`deployer_gaps` acts on it.
"""

from collections import Counter
from collections.abc import Iterator
from enum import Enum, auto
from functools import cached_property
from itertools import filterfalse
from typing import Final, NamedTuple

from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.units.subjects import Subject
from podlaw.repositories.delivery.contents import unapplied_settings
from podlaw.repositories.delivery.gap_reach import GapReach, list_relevant, move_namespace
from podlaw.repositories.delivery.patched_children import may_move, may_patch
from podlaw.repositories.deployers import applied_settings
from podlaw.repositories.deployers.gitops import Content, DeployedFolder
from podlaw.repositories.dividing.units import UnitReader
from podlaw.repositories.dividing.unread_objects import PossiblyChanged, Role, role_of, scan_chart, scan_kustomizations
from podlaw.repositories.inputs.files import real

_PATCHES: Final = frozenset({"patches", "kustomize.patches"})


class Scope(Enum):
    """Which objects of a target may differ from what podlaw has read."""

    NOTHING = auto()
    PATCHED = auto()  # those that the patches of the deployer select
    ALL = auto()
    OTHER_VALUES = auto()  # all, because the target is a chart that gets other values


class Difference(NamedTuple):
    """How the deployed objects of a target may differ from its contents."""

    target: DeployedFolder
    contents: list[Content]
    doubtful_contents: list[Content]  # without the charts that another deployer installs as they were rendered
    unapplied: list[str]  # the settings of the deployer that podlaw has not applied, such as `valuesFrom`
    scope: Scope
    reason: str  # for messages

    def list_affected(self, content: Content) -> list[Subject]:
        """Return the workloads, LimitRanges, quotas and deployers of a content that may differ."""
        if self.scope is Scope.PATCHED:
            return [subject for subject in list_relevant(content) if may_patch(self.target.overlay, subject)]
        return list_relevant(content)


class Differences:
    """Compares the targets of all deployers with their contents."""

    def __init__(self, reach: GapReach, reader: UnitReader) -> None:
        self._reach = reach
        self._reader = reader

    def compare(self, target: DeployedFolder) -> Difference:
        """Return how a target may differ."""
        contents = self._reach.list_contents(target)
        unapplied = unapplied_settings(target, contents)
        reason = f"podlaw does not apply {', '.join(unapplied) or 'its values'}"
        scope = self._choose_scope(target, contents, set(unapplied))
        doubtful = list(filterfalse(self._is_deployed_as_read, contents)) if scope is Scope.OTHER_VALUES else contents
        return Difference(target, contents, doubtful, unapplied, scope, reason)

    def _is_deployed_as_read(self, chart: Content) -> bool:
        """Whether another deployer gives a chart the values that it was rendered with."""
        targets = (target for target in self._reach.targets if target.folder == chart.path)
        return any(not applied_settings.has_other_values(chart.settings, target) for target in targets)

    def _choose_scope(self, target: DeployedFolder, contents: list[Content], unapplied: set[str]) -> Scope:
        """Return the widest scope that one of the unapplied settings has."""
        charts = (content for content in contents if content.is_chart)
        if any(applied_settings.has_other_values(chart.settings, target) for chart in charts):
            return Scope.OTHER_VALUES
        if applied_settings.may_change_amounts(unapplied - _PATCHES):  # requests, limits or replicas
            return Scope.ALL
        renames = unapplied & applied_settings.RENAMING_SETTINGS
        if renames and any(self._copy_counts[key] > 1 for key in self._list_keys(target)):
            return Scope.ALL  # once the copies of an object have different names, a quota counts them all
        has_failed = target.build_path in self._reader.failed_builds  # the folder was then read without patches
        return Scope.PATCHED if has_failed or unapplied & _PATCHES else Scope.NOTHING

    @cached_property
    def _copy_counts(self) -> Counter[tuple[str, ...]]:
        """How often each object is deployed. A deployer that was read twice, as in two overlays, counts once."""
        deployers = self._reach.deployers
        distinct = {(deployer.subject.object_key, target) for deployer in deployers for target in deployer.targets}
        return Counter(key for _deployer, target in distinct for key in self._list_keys(target))

    def _list_keys(self, target: DeployedFolder) -> Iterator[tuple[str, ...]]:
        for content in self._reach.list_contents(target):
            for subject in content.subjects:
                namespace = _as_possibly_changed(subject, content, target).namespace
                yield target.cluster, namespace, subject.kind, subject.name

    def find_possibly_changed(self, difference: Difference) -> list[PossiblyChanged]:
        """Return the objects of a target that may differ, each in the namespace that it is deployed to."""
        target, unrendered = difference.target, self._find_unrendered(difference)
        objects = [scanned._replace(namespace=move_namespace(scanned.namespace, target)) for scanned in unrendered]
        for content in difference.contents:
            objects += (_as_possibly_changed(subject, content, target) for subject in difference.list_affected(content))
        return objects

    def _find_unrendered(self, difference: Difference) -> Iterator[PossiblyChanged]:
        """Search the source files for objects that only other values switch on, or that only Flux's build has."""
        target = difference.target
        has_no_build = target.build_path in self._reader.failed_builds and not difference.contents
        if any(content.is_chart for content in difference.contents):
            yield from scan_chart(target.folder, applied_settings.release_settings(target).namespace, self._reader)
        elif "components" in difference.unapplied or has_no_build:
            components = target.overlay.fields.get("components", ())
            build = self._reader.planner.discovery.kustomizations.as_flux_builds(target.folder, components)
            yield from scan_kustomizations(build, self._reader)


def _as_possibly_changed(subject: Subject, content: Content, target: DeployedFolder) -> PossiblyChanged:
    """Return an object in the namespace that a target may give it: "" if none is named, EVERYWHERE if it may be any."""
    written = "" if content.may_lack_namespace(subject) else subject.namespace
    patched = EVERYWHERE if may_move(target.overlay, subject) else written
    namespace = move_namespace(patched, target)
    role = role_of(subject)
    return PossiblyChanged(role, namespace, real(subject.file), deployer=subject if role is Role.DEPLOYER else None)

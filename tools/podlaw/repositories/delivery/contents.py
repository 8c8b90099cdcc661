"""Looks up what podlaw has read from the folder that Argo CD or Flux deploys, which is called a *target*.

For example, an Application with ``path: apps/web`` has the target ``apps/web``. If that folder is a chart or a
kustomization, the target consists of that one path; otherwise, of the files, charts and kustomizations in it.
A ``Content`` is what podlaw has read from one such path. A chart has one for each time that it was rendered, and a
file has one *copy* for each namespace that :mod:`.deliveries` has read it in.
"""

import os
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import chain
from operator import attrgetter
from pathlib import Path

from podlaw.engine.values.grouping import grouped
from podlaw.manifests.units.subjects import Source, Subject
from podlaw.repositories.delivery.target_paths import list_deployed_paths
from podlaw.repositories.deployers import applied_settings
from podlaw.repositories.deployers.gitops import Content, DeployedFolder
from podlaw.repositories.dividing.units import PLAIN, UnitReader, Units
from podlaw.repositories.inputs.files import real
from podlaw.repositories.inputs.settings import UnitSettings
from podlaw.repositories.renderers.charts import CHART
from podlaw.repositories.renderers.discovery import is_chart


class Contents:
    """The contents of all units, by their paths. A unit is a set of manifests that are checked together."""

    def __init__(self, units: Units, reader: UnitReader) -> None:
        self._files = reader.planner.files
        self.all = [*_list_plain_contents(units, reader), *(item for each in units.results for item in each.contents)]
        self.by_path = grouped(self.all, key=lambda content: content.path)
        self._by_delivery = grouped(self.all, key=lambda content: (content.path, content.delivery.namespace))

    def of_target(self, target: DeployedFolder) -> list[Content]:
        """Return what was read from each path of a target. Of several readings, take the one most like the target."""
        return [self._closest_content(path, target) for path in self.list_read_paths(target)]

    def of_whole_target(self, target: DeployedFolder) -> list[Content]:
        """Like :meth:`of_target`, but nothing unless all paths of the target were read."""
        return self.of_target(target) if all(path in self.by_path for path in self._paths_of(target)) else []

    def _closest_content(self, path: Path, target: DeployedFolder) -> Content:
        def rank_differences(content: Content) -> tuple[bool, bool, int, bool]:
            return (
                content.is_chart and applied_settings.has_other_values(content.settings, target),
                applied_settings.is_other_release(content, target),
                len(content.moved_by(target)),
                target.cluster not in content.unit.clusters,
            )

        # If no copy went to the target's namespace, take one that has stayed.
        copies = self._by_delivery.get((path, target.namespace)) or self._by_delivery.get((path, ""))
        return min(copies or self.by_path[path], key=rank_differences)

    def list_read_paths(self, target: DeployedFolder) -> list[Path]:
        """Return the rendered folders and plain files of a target that were read, even if others were not."""
        return [path for path in self._paths_of(target) if path in self.by_path]

    def _paths_of(self, target: DeployedFolder) -> list[Path]:
        return [target.build_path] if target.build_path in self.by_path else self.list_target(target)

    def list_target(self, target: DeployedFolder) -> list[Path]:
        """Return the charts, kustomizations and plain files in a target, whether or not they were read."""
        if not target.path or not target.folder.is_relative_to(target.top):
            return []
        if target.folder == target.top and not target.is_from_checkout:  # any repository has the path `.`
            return []
        # Flux renders the chart of a HelmRelease as Argo CD renders that of an Application.
        as_flux = target.is_flux and not target.release
        list_paths = self._files.cached(list_deployed_paths)
        return list_paths(target.folder, is_recursive=target.is_recursive, as_flux=as_flux)


def unapplied_settings(target: DeployedFolder, contents: Sequence[Content]) -> list[str]:
    """Return the settings of a target that podlaw has not applied to its contents, including those in files."""
    names = list(target.unapplied)
    if is_chart(target.folder):
        names += applied_settings.list_unknown_values(target)
        if any(applied_settings.needs_other_namespace(content.settings, target) for content in contents):
            names.append("the namespace that its chart depends on")
    elif not target.is_flux and target.folder.is_relative_to(target.top):
        names += ["a chart together with a kustomization"] if os.path.isfile(target.folder / CHART) else []  # noqa: PTH113
        names += ["helm.valueFiles"] if target.values else []
        names += ["Helm values"] if target.inline else []
    if target.is_flux:
        files = {real(subject.file) for content in contents for subject in content.objects}
        names += [".sourceignore"] if applied_settings.is_ignored_by_flux(target, files) else []
    return list(dict.fromkeys(names))


def _list_plain_contents(units: Units, reader: UnitReader) -> Iterator[Content]:
    """Yield what each plain file has given to its unit, even if that is nothing."""
    planner, plans = reader.planner, units.plans
    default_settings = UnitSettings(PLAIN, namespace=planner.namespace)
    settings_by_unit = {plan.name: replace(plan.settings, values=()) for plan in plans}  # files take no values
    sources = chain(planner.layout.plain_sources, *(plan.plain for plan in plans))
    without_objects = {source.label for source in sources}

    for unit in units.all:
        settings = settings_by_unit.get(unit.name, default_settings)
        subjects = _group_by_plain_file(unit.subjects)
        for file, objects in _group_by_plain_file(unit.state.objects).items():
            without_objects.discard(file.label)
            yield Content(real(file.label), file.label, subjects[file], unit, settings, objects, file.delivery)
    for label in without_objects:
        yield Content(real(label), label, [], units.plain_unit, default_settings)


def _group_by_plain_file(subjects: Iterable[Subject]) -> dict[Source, list[Subject]]:
    unrendered = (subject for subject in subjects if subject.source and not subject.source.origin)
    return grouped(unrendered, key=attrgetter("source"))

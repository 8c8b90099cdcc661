"""Finds what else may depend on the lines that a fix changes, although no run shows it.

Suppose that a fix edits ``apps/web/base/deployment.yaml``. Four kinds of *dependent* may use that file without being
evaluated, and the rules must hear of each:

1. The overlay ``apps/web/test`` includes the base, but does not render.
2. The workload is deployed to the clusters ``eu`` and ``us``, but the LimitRange that rejects it only to ``eu``.
3. An Argo CD Application that podlaw could not check has ``path: apps/web``.
4. The workload comes from a kustomization, and a patch that no kustomization uses has its kind and name.

A *job* is a chart or a kustomization that is to be rendered. ``side_effects.py`` finds the dependents that a run does
show.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from enum import Enum
from pathlib import Path, PurePosixPath
from typing import Any, Final, NamedTuple

from podlaw.fixing.runs import Run
from podlaw.manifests.json_path import at, text_at
from podlaw.manifests.problems.notices import UNUSED_PATCH
from podlaw.manifests.units.subjects import LIMIT_RANGE
from podlaw.repositories.inputs.checkout import working_tree
from podlaw.repositories.inputs.drafts import Draft, DraftJob
from podlaw.repositories.inputs.files import Files, real
from podlaw.repositories.renderers.chart_values import all_paths
from podlaw.repositories.renderers.charts import CHART
from podlaw.repositories.renderers.kustomizations import Kustomizations
from podlaw.workloads.answer import Answer

_FOLDER_KEYS: Final = ("path", "chart")
"""The keys under which Argo CD and Flux name a folder."""
_AMOUNT_KEYS: Final = ("requests", "limits")


class Impact(Enum):
    """What is known about the effect of an edit on a dependent. The values are the words of the rules."""

    CHANGED = "changed"
    OTHER_FIELD_CHANGED = "moved"  # a field that is not a request or limit
    NOT_RENDERED = "not rendered"
    NOT_CHECKED = "not checked"


class Dependent(NamedTuple):
    """An object, unit or file that takes a value from an edited line."""

    name: str
    impact: Impact


class _UnusedPatch(NamedTuple):
    """What a file that no kustomization uses may patch. It is a Component or a manifest, so one field is empty."""

    component_text: bytes
    """The content of all files of a Component."""
    targets: list[tuple[str, str]]
    """The kind and the name of each document in a manifest."""

    def may_patch(self, kind: str, name: str) -> bool:
        """Whether it may change an object. Kustomize may have added a prefix or suffix to the object's name."""
        if self.component_text:
            return kind.encode() in self.component_text and b"resources" in self.component_text
        return any(target_kind == kind and target_name in name for target_kind, target_name in self.targets)


class UncheckedDependents:
    """Finds what may use edited files, but is not evaluated.

    ``run`` is that of the unchanged files. It is indexed once, however many fixes there are.
    """

    def __init__(self, run: Run, draft: Draft) -> None:
        self._draft = draft  # all drafts share their jobs, so this also has those that later runs add
        self._unit_clusters = {unit.name: unit.clusters for unit in run.documents.units}
        self._limit_range_clusters: dict[str, set[str]] = defaultdict(set)
        for unit in run.documents.units:
            for subject in unit.subjects:
                if subject.kind == LIMIT_RANGE:
                    self._limit_range_clusters[subject.place] |= unit.clusters

        self._deployed_paths = list(dict.fromkeys(_find_deployed_paths(run)))
        unused = (notice.file for notice in run.documents.unchecked if notice.name == UNUSED_PATCH)
        self._unused_patches = {file: _read_unused_patch(real(file)) for file in unused}

    def of(self, answer: Answer, edited: Collection[Path]) -> Iterator[Dependent]:
        """Yield the unchecked dependents of the files that are edited for an object."""
        jobs = self._draft.readers_of(edited)
        yield from (Dependent(job.unit_name, Impact.NOT_RENDERED) for job in jobs if not job.is_rendered)
        for cluster in sorted(self._clusters_without_limit_ranges(answer)):
            yield Dependent(f"{answer.unit} in cluster {cluster}", Impact.CHANGED)  # it gets the same edited object
        yield from self._unchecked_deployers(edited, jobs)
        if any(job.unit_name == answer.unit and job.file.name != CHART for job in jobs):  # Kustomize renders it
            yield from self._unused_patches_for(answer, edited)

    def _clusters_without_limit_ranges(self, answer: Answer) -> set[str]:
        """Return the clusters that get an object but not all of its LimitRanges, and so may not need the fix."""
        clusters: set[str] = set()
        for limit_range in answer.applied_ranges:
            if limited := self._limit_range_clusters[limit_range.place]:
                clusters |= self._unit_clusters.get(answer.unit, set()) - limited
        return clusters

    def _unchecked_deployers(self, edited: Collection[Path], jobs: Iterable[DraftJob]) -> Iterator[Dependent]:
        """Yield the unchecked objects, such as Applications, that may deploy an edited file or a job that reads one."""
        folders = {job.file.parent for job in jobs} | {file.parent for file in edited}
        for title in dict.fromkeys(title for title, path in self._deployed_paths if _may_lead_to(path, folders)):
            yield Dependent(title, Impact.NOT_CHECKED)

    def _unused_patches_for(self, answer: Answer, edited: Collection[Path]) -> Iterator[Dependent]:
        """Yield the files that no kustomization uses, but that may be meant to patch an object."""
        kind, _, name = answer.subject.object_key
        for file, patch in self._unused_patches.items():
            if patch.may_patch(kind, name) and not _is_alternative_component(real(file), edited):
                yield Dependent(file, Impact.NOT_CHECKED)


def _is_alternative_component(unused: Path, edited: Collection[Path]) -> bool:
    """Whether an unused Component can replace an edited one: it lies beside it, and sets the same fields.

    Such a Component takes nothing from the edited lines. For example:

        sizes/small/kustomization.yaml   a Component that is in use
        sizes/small/patch.yaml           the edited file
        sizes/large/kustomization.yaml   ``unused``
        sizes/large/patch.yaml           the counterpart, which differs only in the values of requests and limits
    """
    component = Kustomizations(Files()).at(unused.parent)
    if component is None or component.file != unused:
        return False

    patches = set(component.paths) - {unused}
    for file in edited:
        counterpart = unused.with_name(file.name)
        if file.parent.parent != unused.parent.parent or counterpart not in patches:
            return False
        kustomization = Files().mapping(file.with_name(unused.name))
        if text_at(kustomization, "kind") != "Component":
            return False
        if _read_without_amounts(file) != _read_without_amounts(counterpart):
            return False
    return True


def _read_without_amounts(file: Path) -> list[Any]:
    """Return the documents of a patch without the values of their requests and limits."""
    return [_blank_amounts(document.value, "") for document in Files().documents(file)]


def _blank_amounts(value: Any, parent_key: Any) -> Any:
    if isinstance(value, list):
        return [_blank_amounts(item, parent_key) for item in value]
    if not isinstance(value, dict):
        return value
    if parent_key in _AMOUNT_KEYS:
        return dict.fromkeys(value)
    return {key: _blank_amounts(child, key) for key, child in value.items()}


def _find_deployed_paths(run: Run) -> Iterator[tuple[str, str]]:
    """Yield the title of an unchecked object and a path, for each folder that such an object may deploy."""
    unchecked = {notice.title for notice in run.documents.unchecked}
    for subject in run.objects.values():
        if subject.title not in unchecked:
            continue
        for steps in all_paths(subject.value):
            if steps and steps[-1] in _FOLDER_KEYS and isinstance(path := at(subject.value, steps), str):
                yield subject.title, path


def _may_lead_to(path: str, folders: Iterable[Path]) -> bool:
    """Whether a path from the top of a repository may lead to one of the folders, or above it."""
    steps = [step for step in PurePosixPath(path).parts if step != "/"]
    if path and not steps:  # the top itself, as in `path: .`
        return any(folder == (working_tree(folder) or real(".")) for folder in folders)

    # A step with a parameter, as in `apps/{{name}}`, can be any folder.
    pattern = "/".join("*" if "{{" in step else step for step in steps)
    if not pattern.strip("*/"):
        return False
    return any(above.match(pattern) for folder in folders for above in (folder, *folder.parents))


def _read_unused_patch(file: Path) -> _UnusedPatch:
    files = Files()
    component = Kustomizations(files).at(file.parent)
    if component is not None and component.file == file:
        return _UnusedPatch(component_text=b"".join(map(files.data, component.paths)), targets=[])

    patches = [document.value for document in files.documents(file)]
    targets = [(text_at(patch, "kind"), text_at(patch, "metadata", "name")) for patch in patches]
    return _UnusedPatch(component_text=b"", targets=targets)

"""Finds what else uses the lines that a fix changes.

If two Deployments take their limits from one value of a chart, the fix of one changes the other: a *side effect*.
Comparing the runs before and after the fix shows such users. :class:`UncheckedUsers` finds those that no run includes,
such as an overlay that does not render.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator
from pathlib import Path, PurePosixPath
from typing import Any, Final, NamedTuple

from podlaw.answers.answer import Answer
from podlaw.fixing.proposals import FieldChange, changes_of
from podlaw.fixing.review import Key, Run
from podlaw.manifests.json_path import Steps, at, path_text, steps_of, text_at
from podlaw.manifests.notices import UNUSED_PATCH, in_unit
from podlaw.manifests.subjects import LIMIT_RANGE, Subject
from podlaw.repositories.chart_values import all_paths
from podlaw.repositories.charts import CHART
from podlaw.repositories.checkout import working_tree
from podlaw.repositories.drafts import Draft
from podlaw.repositories.files import Files, real
from podlaw.repositories.kustomizations import Kustomizations
from podlaw.repositories.units import PLAIN

_FOLDER_KEYS: Final = ("path", "chart")
"""The keys under which Argo CD and Flux name a folder."""
_RESOURCES: Final = "resources"
_CHECKSUM: Final = re.compile("[0-9a-f]{32,}")
_AMOUNT_KEYS: Final = ("requests", "limits")


class RunDifference(NamedTuple):
    """A field that differs between two runs. The path is empty if only one of them has the object."""

    key: Key
    path: Steps


class User(NamedTuple):
    """An object, unit or file that uses a line. ``state`` is a word that the rules know, such as ``not checked``."""

    name: str
    state: str


def differences(before: Run, after: Run) -> set[RunDifference]:
    """Return the fields in which two runs differ."""
    fields = {RunDifference(key, ()) for key in before.objects.keys() ^ after.objects.keys()}
    for key in before.objects.keys() & after.objects.keys():
        for path in _differing_paths(before.objects[key].value, after.objects[key].value, ()):
            fields.add(RunDifference(key, path))
    return fields


def _differing_paths(old: Any, new: Any, path: Steps) -> Iterator[Steps]:
    if old == new:
        return
    if isinstance(old, dict) and isinstance(new, dict):
        for key in old.keys() | new.keys():
            yield from _differing_paths(old.get(key), new.get(key), (*path, key))
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for index, (old_item, new_item) in enumerate(zip(old, new, strict=True)):
            yield from _differing_paths(old_item, new_item, (*path, index))
    else:
        yield path


def side_effects(before: Run, after: Run, random_fields: Callable[[], set[RunDifference]]) -> list[RunDifference]:
    """Return the changed fields that no rejection asks for, except those that differ in each rendering."""
    changed_fields = differences(before, after)
    changed_objects = {field.key for field in changed_fields}
    fixed_objects = {key for key in changed_objects if _changes_as_advised(key, before, after)}

    effects = set()
    for field in changed_fields:
        is_intended = (
            field.key in fixed_objects and field.path and _is_part_of_fix(after.objects[field.key], field.path)
        )
        if not is_intended:
            effects.add(field)

    if effects:  # finding the random fields takes another rendering
        effects -= random_fields()
    return sorted(effects, key=str)


def _is_part_of_fix(subject: Subject, path: Steps) -> bool:
    """Whether a field is a request or limit, or a checksum, which only makes Pods start again."""
    return _RESOURCES in path or bool(_CHECKSUM.fullmatch(str(at(subject.value, path))))


def _changes_as_advised(owner: Key, before: Run, after: Run) -> bool:
    """Whether amounts of an object change, and all of them are those that its advice names."""
    if owner not in before.objects:
        return False

    advised = set()
    changed = set()
    for key in before.created_by(owner):
        old = before.answers[key]
        new = after.answers.get(key, old)
        advised |= {(key, change.path) for change in changes_of(old)}
        changed |= {(key, path) for path in _rewritten_amounts(old, new)}
    return bool(changed) and changed <= advised


def _rewritten_amounts(old: Answer, new: Answer) -> Iterator[str]:
    """Yield the paths of the amounts that are written differently in two versions of an object."""
    paths = {change.path for change in changes_of(old)}
    for verdict in (old.verdict, new.verdict):
        if verdict is not None:
            paths.update(amount.path for amount in verdict.values)

    for path in paths:
        steps = steps_of(path)
        if str(at(old.subject.value, steps)) != str(at(new.subject.value, steps)):
            yield path


def written_change(effect: RunDifference, before: Run, after: Run) -> FieldChange | None:
    """Return the line that a changed field can be traced to, with its new amount."""
    old = before.objects.get(effect.key)
    new = after.objects.get(effect.key)
    if old is None or new is None or old.source is None or old.source.written is None:
        return None

    written = old.source.written((*old.path, *effect.path))
    if written is None:
        return None
    return FieldChange(written._replace(file=real(written.file)), str(at(new.value, effect.path)))


def changed_user(effect: RunDifference, before: Run, after: Run) -> User:
    """Name the object that a side effect changes. The field is named too, unless it is a request or limit."""
    key, path = effect
    subject = before.objects.get(key) or after.objects[key]
    name = in_unit(subject.title, "" if key.unit == PLAIN else key.unit)
    if path and _RESOURCES not in path:
        return User(f"{path_text(path[-2:])} of {name}", "moved")
    return User(name, "changed")


class UncheckedUsers:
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

        self._folder_references = list(dict.fromkeys(_folder_references(run)))
        unused = (notice.file for notice in run.documents.unchecked if notice.name == UNUSED_PATCH)
        self._unused_patches = {file: _patch_matcher(real(file)) for file in unused}

    def of(self, answer: Answer, edited: Collection[Path]) -> Iterator[User]:
        """Yield the unchecked users of the files that are edited for an object."""
        readers = self._draft.readers_of(edited)
        for job in readers:
            if not job.is_rendered:
                yield User(job.unit, "not rendered")

        for cluster in sorted(self._clusters_without_limit_ranges(answer)):
            yield User(f"{answer.unit} in cluster {cluster}", "changed")

        folders = {job.file.parent for job in readers} | {file.parent for file in edited}
        deployers = (title for title, path in self._folder_references if _may_lead_to(path, folders))
        for title in dict.fromkeys(deployers):
            yield User(title, "not checked")

        is_kustomized = any(job.unit == answer.unit and job.file.name != CHART for job in readers)
        if is_kustomized:
            kind, _, name = answer.subject.object_key
            for file, matches in self._unused_patches.items():
                if matches(kind, name) and not _is_variant(real(file), edited):
                    yield User(file, "not checked")

    def _clusters_without_limit_ranges(self, answer: Answer) -> set[str]:
        """Return the clusters that get an object but not all of its LimitRanges, and so may not need the fix."""
        clusters: set[str] = set()
        for limit_range in answer.applied_ranges:
            if limited := self._limit_range_clusters[limit_range.place]:
                clusters |= self._unit_clusters.get(answer.unit, set()) - limited
        return clusters


def _is_variant(unused: Path, edited: Collection[Path]) -> bool:
    """Whether an unused Component takes the place of an edited one: it lies beside it, and sets the same fields."""
    component = Kustomizations(Files()).at(unused.parent)
    if component is None or component.file != unused:
        return False

    patches = set(component.paths) - {unused}
    for file in edited:
        counterpart = unused.with_name(file.name)
        if file.parent.parent != unused.parent.parent or counterpart not in patches:
            return False
        kustomization = Files().mapping(file.with_name(unused.name))
        if text_at(kustomization, "kind") != "Component" or _read_without_amounts(file) != _read_without_amounts(
            counterpart
        ):
            return False
    return True


def _read_without_amounts(file: Path) -> list[Any]:
    """Return the documents of a patch without their amounts."""
    return [_blank_amounts(document.value, "") for document in Files().documents(file)]


def _blank_amounts(value: Any, parent_key: Any) -> Any:
    if isinstance(value, list):
        return [_blank_amounts(item, parent_key) for item in value]
    if not isinstance(value, dict):
        return value
    if parent_key in _AMOUNT_KEYS:
        return dict.fromkeys(value)
    return {key: _blank_amounts(child, key) for key, child in value.items()}


def _folder_references(run: Run) -> Iterator[tuple[str, str]]:
    """Yield the title of an unchecked object and a path, for each folder that such an object may deploy."""
    unchecked = {notice.title for notice in run.documents.unchecked}
    for subject in run.objects.values():
        if subject.title not in unchecked:
            continue
        for steps in all_paths(subject.value):
            if steps and steps[-1] in _FOLDER_KEYS:
                path = at(subject.value, steps)
                if isinstance(path, str):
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


def _patch_matcher(file: Path) -> Callable[[str, str], bool]:
    """Return a test of whether an unused manifest or Component may patch the object with a kind and a name."""
    files = Files()
    component = Kustomizations(files).at(file.parent)
    if component is not None and component.file == file:
        content = b"".join(map(files.data, component.paths))
        return lambda kind, _: kind.encode() in content and b"resources" in content

    patches = [document.value for document in files.documents(file)]
    targets = [(text_at(patch, "kind"), text_at(patch, "metadata", "name")) for patch in patches]

    def matches(kind: str, name: str) -> bool:
        # Kustomize may have added a prefix or suffix to the name.
        return any(target_kind == kind and target_name in name for target_kind, target_name in targets)

    return matches

"""Finds what else uses the lines that a fix changes."""

import re
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from pathlib import Path, PurePosixPath
from typing import Any, Final, NamedTuple

from podlaw.answers.answer import Answer
from podlaw.fixing.proposals import FieldChange, changes_of
from podlaw.fixing.review import Key, Run
from podlaw.manifests.json_path import Steps, at, path_text, steps_of, text_at
from podlaw.manifests.notices import UNUSED_PATCH, in_unit
from podlaw.manifests.subjects import LIMIT_RANGE, Subject
from podlaw.repositories.assembly import PLAIN
from podlaw.repositories.chart_values import all_paths
from podlaw.repositories.charts import CHART
from podlaw.repositories.checkout import working_tree
from podlaw.repositories.drafts import DraftJob
from podlaw.repositories.files import Files, real
from podlaw.repositories.kustomizations import Kustomizations

_REFERENCES: Final = ("path", "chart")
"""The keys under which Argo CD and Flux name a folder."""
_RESOURCES: Final = "resources"
_CHECKSUM: Final = re.compile("[0-9a-f]{32,}")
_AMOUNTS: Final = ("requests", "limits")

Difference = tuple[Key, Steps]
"""A field of an object."""


class User(NamedTuple):
    """An object, unit or file, and what is known of it, in the words of the rules."""

    name: str
    state: str


def differences(before: Run, after: Run) -> set[Difference]:
    """Return the fields in which two runs differ."""
    found: set[Difference] = {(key, ()) for key in before.objects.keys() ^ after.objects.keys()}
    for key in before.objects.keys() & after.objects.keys():
        found.update((key, path) for path in _paths(before.objects[key].value, after.objects[key].value, ()))
    return found


def _paths(old: Any, new: Any, path: Steps) -> Iterator[Steps]:
    if old == new:
        return
    if isinstance(old, dict) and isinstance(new, dict):
        for key in old.keys() | new.keys():
            yield from _paths(old.get(key), new.get(key), (*path, key))
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for number, pair in enumerate(zip(old, new, strict=True)):
            yield from _paths(*pair, (*path, number))
    else:
        yield path


def side_effects(before: Run, after: Run, random: Callable[[], set[Difference]]) -> list[Difference]:
    """Return the changed fields that no rejection asks for; ``random`` fields differ in each rendering."""
    found = differences(before, after)
    needy = {key for key in {key for key, _ in found} if _needs_it(key, before, after)}
    others = {(key, path) for key, path in found if not (key in needy and path and _follows(after.objects[key], path))}
    return sorted(others - random() if others else (), key=str)


def _follows(subject: Subject, path: Steps) -> bool:
    """Whether a field is a request or limit, or a checksum, which only makes Pods start again."""
    return _RESOURCES in path or bool(_CHECKSUM.fullmatch(str(at(subject.value, path))))


def written_change(effect: Difference, before: Run, after: Run) -> FieldChange | None:
    """Return the line that a changed field can be traced to, with its new amount."""
    key, path = effect
    old, new = before.objects.get(key), after.objects.get(key)
    if old is None or new is None or old.source is None or old.source.written is None:
        return None
    traced = old.source.written((*old.path, *path))
    return traced and FieldChange(traced._replace(file=real(traced.file)), str(at(new.value, path)))


def changed_user(effect: Difference, before: Run, after: Run) -> User:
    """Return the object that has a changed field; with that field, unless it is a request or limit."""
    key, path = effect
    subject = before.objects.get(key) or after.objects[key]
    name = in_unit(subject.title, "" if key[0] == PLAIN else key[0])
    if path and _RESOURCES not in path:
        return User(f"{path_text(path[-2:])} of {name}", "moved")
    return User(name, "changed")


def _needs_it(key: Key, before: Run, after: Run) -> bool:
    """Whether amounts of an object change, and all of them are those that its advice names."""
    needed, changed = set(), set()
    for own in before.created_by(key) if key in before.objects else ():
        old, new = before.answers[own], after.answers.get(own)
        needed |= {(own, change.path) for change in changes_of(old)}
        changed |= {(own, path) for path in _rewritten(old, new or old)}
    return bool(changed) and changed <= needed


def _rewritten(old: Answer, new: Answer) -> Iterator[str]:
    values = (value for answer in (old, new) if answer.verdict is not None for value in answer.verdict.values)
    for path in {value.path for value in values} | {change.path for change in changes_of(old)}:
        if str(at(old.subject.value, steps_of(path))) != str(at(new.subject.value, steps_of(path))):
            yield path


class UncheckedUsers:
    """What may use edited files, but is not evaluated. It looks at the input once, however many fixes there are."""

    def __init__(self, run: Run, jobs: Mapping[Any, DraftJob]) -> None:
        """Take the run without changes, and the jobs of the drafts, to which later runs add."""
        self._jobs, notices = jobs, run.documents.unchecked
        self._clusters = {part.unit: part.clusters for part in run.documents.parts}
        self._limited: dict[str, set[str]] = defaultdict(set)
        for part in run.documents.parts:
            for limit in (subject for subject in part.subjects if subject.kind == LIMIT_RANGE):
                self._limited[limit.place] |= part.clusters
        titles = {notice.title for notice in notices}
        unchecked = (subject for subject in run.objects.values() if subject.title in titles)
        self._folders = {(one.title, name): None for one in unchecked for name in _folder_names(one.value)}
        self._patches = {notice.file: _patches(real(notice.file)) for notice in notices if notice.name == UNUSED_PATCH}

    def of(self, answer: Answer, edited: Collection[Path]) -> Iterator[User]:
        """Yield those of the files that are edited for an object."""
        readers = [job for job in self._jobs.values() if any(map(job.reads, edited))]
        yield from (User(job.unit, "not rendered") for job in readers if not job.is_rendered)
        limited = [clusters for limit in answer.limit_ranges if (clusters := self._limited[limit.place])]
        spared = {cluster for clusters in limited for cluster in self._clusters.get(answer.unit, set()) - clusters}
        yield from (User(f"{answer.unit} in cluster {cluster}", "changed") for cluster in sorted(spared))
        folders = {job.file.parent for job in readers} | {file.parent for file in edited}
        titles = dict.fromkeys(title for title, name in self._folders if _is_in(folders, name))
        yield from (User(title, "not checked") for title in titles)
        if any(job.unit == answer.unit and job.file.name != CHART for job in readers):
            kind, _, name = answer.subject.object_key
            unused = (file for file, is_about in self._patches.items() if is_about(kind, name))
            yield from (User(file, "not checked") for file in unused if not _is_variant(real(file), edited))


def _is_variant(unused: Path, edited: Collection[Path]) -> bool:
    """Whether an unused Component takes the place of an edited one: it lies beside it, and sets the same fields."""
    kustomizations = Kustomizations(Files())
    component = kustomizations.at(unused.parent)
    if component is None or component.file != unused:
        return False
    return all(
        file.parent.parent == unused.parent.parent
        and unused.with_name(file.name) in set(component.paths) - {unused}
        and text_at(Files().mapping(file.with_name(unused.name)), "kind") == "Component"
        and _outline(file) == _outline(unused.with_name(file.name))
        for file in edited
    )


def _outline(file: Path) -> list[Any]:
    """Return the documents of a patch without their amounts."""

    def blank(value: Any, key: Any) -> Any:
        if isinstance(value, list):
            return [blank(item, key) for item in value]
        if isinstance(value, dict):
            return {name: None if key in _AMOUNTS else blank(inner, name) for name, inner in value.items()}
        return value

    return [blank(document.value, "") for document in Files().documents(file)]


def _folder_names(value: Any) -> Iterator[str]:
    named = (at(value, path) for path in all_paths(value) if path and path[-1] in _REFERENCES)
    return (name for name in named if isinstance(name, str))


def _is_in(folders: Iterable[Path], name: str) -> bool:
    """Whether a path from the top of a repository may lead to one of the folders, or above it."""
    pattern = "/".join("*" if "{{" in step else step for step in PurePosixPath(name).parts if step != "/")
    if name and not pattern:
        return any(one == (working_tree(one) or real(".")) for one in folders)
    return bool(pattern.strip("*/")) and any(path.match(pattern) for one in folders for path in (one, *one.parents))


def _patches(file: Path) -> Callable[[str, str], bool]:
    """Return whether an unused manifest or Component is about a kind and a name, which may have gained affixes."""
    files = Files()
    component = Kustomizations(files).at(file.parent)
    if component is not None and component.file == file:
        texts = b"".join(map(files.data, component.paths))
        return lambda kind, _: kind.encode() in texts and b"resources" in texts
    objects = [(text_at(one.value, "kind"), text_at(one.value, "metadata", "name")) for one in files.documents(file)]
    return lambda kind, name: any(own_kind == kind and own_name in name for own_kind, own_name in objects)

"""Decides whether what Argo CD and Flux deploy was checked in this run, as it would be deployed."""

import os
import re
from collections import defaultdict
from collections.abc import Container, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cache, partial
from glob import glob
from pathlib import Path
from typing import Any, Final

from podlaw.manifests.documents import Documents
from podlaw.manifests.subjects import LIMIT_RANGE, LIMITING, Subject
from podlaw.repositories.charts import CHART
from podlaw.repositories.checkout import is_checkout_of, working_tree
from podlaw.repositories.discovery import MARKERS
from podlaw.repositories.files import real
from podlaw.repositories.gitops import Content, Target, is_deployer, targets
from podlaw.repositories.settings import NAME, UnitSettings
from podlaw.repositories.sources import SUFFIXES, walk

_FOREIGN: Final = "nothing shows that it deploys from the origin and revision of this checkout: check what it deploys"
_NO_SOURCE: Final = "its source is not a GitRepository of the input: add that with -f, or check what it deploys there"
_UNREAD: Final = "the folder that it deploys was not checked as a whole: name it under `units` in podlaw.yaml"
_UNAPPLIED: Final = "podlaw does not apply {}: pipe what it deploys to `-f -`"
_OTHER_RELEASE: Final = (
    "its chart was checked with a different release name, namespace or values: set them in podlaw.yaml"
)
_MOVED: Final = "what it deploys was checked in a different namespace: set that of the unit in podlaw.yaml"
_SUBFOLDER: Final = "Argo CD reads no subfolders without directory.recurse, so it does not deploy the {} in {}"


class Deployed:
    """Follows the objects of Argo CD and Flux, which reading has noted as not checked."""

    def __init__(self, units: Sequence[Documents], contents: Iterable[Content], failed: Iterable[Path] = ()) -> None:
        """``contents`` are what the units were read from; the folders in ``failed`` do not render."""
        self._units, self._failed = units, set(failed)
        self._contents: dict[Path, list[Content]] = defaultdict(list)
        for content in contents:
            self._contents[content.path].append(content)
        self._repositories: dict[tuple[str, str], list[Any]] = defaultdict(list)
        for subject in (subject for unit in units for subject in unit.state.objects):
            if subject.kind == "GitRepository":
                self._repositories[subject.namespace, subject.name].append(subject.value)
        self._limited = {namespace for unit in units for namespace in (*unit.limit_ranges, *unit.quotas)}
        self._limit_files: dict[Path, set[str]] = defaultdict(set)
        for limit in (subject for unit in units for subject in unit.subjects if subject.kind in LIMITING):
            self._limit_files[real(limit.file)].add(limit.namespace)
        self._gaining_limits: set[str] = set()
        self._arrivals: list[tuple[Documents, Subject, str]] = []
        self._is_checkout_of, self._reason = cache(is_checkout_of), cache(self._why_unchecked)
        self._paths_in = cache(self._listed)
        self._deployed: set[Path] = set()

    def releases(self, charts: Container[Path]) -> Iterator[tuple[Path, UnitSettings, Subject]]:
        """Yield each of these charts that Argo CD installs, with the settings to render it and the Application."""
        for deployer in self._deployers():
            top, deployed = self._targets(deployer)
            for target in deployed:
                folder, is_own = _folder(top, target), self._is_checkout_of(top, target.url, target.revision)
                if is_own and folder in charts and (settings := _release(top, target)):
                    yield folder, settings, deployer

    def destinations(self) -> Iterator[tuple[Content, str]]:
        """Yield what is deployed to a known cluster, with the name of that cluster."""
        for top, deployed in map(self._targets, self._deployers()):
            for target in (target for target in deployed if target.cluster):
                yield from ((content, target.cluster) for content in self._closest(top, target))

    def follow(self) -> None:
        """Drop the notices about those whose folders are checked or listed as not rendered; explain the others."""
        for top, deployed in map(self._targets, self._deployers()):
            self._deployed.update(path for target in deployed for path in self._paths(top, target))
        for unit in self._units:
            reasons: dict[str, str | None] = {}
            kinds = {}
            for subject in filter(is_deployer, unit.state.objects):
                kinds[subject.title] = subject.kind
                if reasons.get(subject.title, "") == "":
                    reasons[subject.title] = self._first_reason(subject)
            notices, unit.unchecked = unit.unchecked, []
            for notice in notices:
                if (reason := reasons.get(notice.title)) == "":
                    unit.skipped[kinds[notice.title]] += 1
                else:
                    unit.unchecked.append(replace(notice, text=reason or notice.text))
        self._add_gaps()

    def _add_gaps(self) -> None:
        """Leave open what meets limits only after it is deployed; all targets must have been followed."""
        for unit, subject, namespace in self._arrivals:
            if namespace in self._limited or namespace in self._gaining_limits:
                reason = "Argo CD or Flux deploys it into a namespace with limits: set that of its unit in podlaw.yaml"
                unit.state.add_gap(LIMIT_RANGE, reason, subject.namespace)
        for unit in self._units:
            for namespace in unit.used_namespaces & self._gaining_limits:
                reason = "Argo CD or Flux deploys limits into its namespace: set that of their unit in podlaw.yaml"
                unit.state.add_gap(LIMIT_RANGE, reason, namespace)

    def _deployers(self) -> Iterator[Subject]:
        return (subject for unit in self._units for subject in unit.state.objects if is_deployer(subject))

    def _targets(self, deployer: Subject) -> tuple[Path, list[Target]]:
        """Return the top folder of the repository that an object is in, and what it deploys."""
        top = working_tree(real(deployer.source.label if deployer.source else ".")) or real(".")
        return top, targets(deployer, self._repositories, partial(self._folders, top))

    def _first_reason(self, deployer: Subject) -> str | None:
        """Return why an object is not checked; "" if it is, None if its folders are unknown."""
        top, deployed = self._targets(deployer)
        reasons = [self._reason(top, target) for target in deployed]
        if deployer.kind == "Application" and len(deployed) > 1:
            contents = [content for target in deployed for content in self._closest(top, target)]
            reasons.append(_UNREAD if _is_split(contents) else "")
        return next(filter(None, reasons), "") if reasons else None

    def _folders(self, top: Path, url: str, revision: str, pattern: str) -> list[str]:
        if (
            not self._is_checkout_of(top, url, revision)
            or ".." in pattern
            or pattern.startswith("/")
            or "\0" in pattern
        ):
            return []
        return [path.rstrip("/") for path in glob(f"{pattern}/", root_dir=top)]  # noqa: PTH207 - it skips hidden folders

    def _why_unchecked(self, top: Path, target: Target) -> str:
        contents = self._closest(top, target)
        for content in contents:
            self._mark_moved(content, target)
        if not contents and self._brings_limits(top, target):
            self._gaining_limits.add(target.namespace)
        left_out = self._mark_left_out(top, target, contents)
        checks = (
            (target.is_flux and not target.url, _NO_SOURCE),
            (not self._is_checkout_of(top, target.url, target.revision), _FOREIGN),
            (left_out, left_out),
            (unapplied := _unapplied(top, target), _UNAPPLIED.format(", ".join(unapplied))),
            (_is_split(contents) if contents else _folder(top, target) not in self._failed, _UNREAD),
            (any(_is_other_release(top, content, target) for content in contents), _OTHER_RELEASE),
            (any(_moved(content, target) for content in contents), _MOVED),
        )
        return next((reason for fails, reason in checks if fails), "")

    def _brings_limits(self, top: Path, target: Target) -> bool:
        """Whether a folder that is no unit, such as a base, has limits that were only applied in other namespaces."""
        folder = _folder(top, target)
        below = (namespaces for file, namespaces in self._limit_files.items() if file.is_relative_to(folder))
        return bool(target.namespace) and folder != top and any(target.namespace not in own for own in below)

    def _closest(self, top: Path, target: Target) -> list[Content]:
        """Return, for each part of a target, the unit that comes closest to the deployment."""

        def misfit(content: Content) -> tuple[bool, int]:
            return _is_other_release(top, content, target), len(_moved(content, target))

        return [min(self._contents[path], key=misfit) for path in self._paths(top, target)]

    def _paths(self, top: Path, target: Target) -> list[Path]:
        """Return the rendered folders and plain files that a target consists of; none unless all were read."""
        folder, is_own = _folder(top, target), self._is_checkout_of(top, target.url, target.revision)
        if not (target.path and folder.is_relative_to(top) and (is_own or folder != top)):
            return []
        paths = self._paths_in(folder, target.is_recursive)
        inner = (path for path in paths if path.is_dir() and (path != folder or target.is_flux))
        if any(not target.is_flux or _is_chart(path) for path in inner):  # these are not rendered, but read as files
            return []
        return paths if all(path in self._contents for path in paths) else []

    @staticmethod
    def _listed(folder: Path, is_recursive: bool) -> list[Path]:
        if any(os.path.isfile(folder / name) for name in MARKERS):  # noqa: PTH113 - it accepts any text
            return [folder]
        listing = walk(folder, {*SUFFIXES, *MARKERS, ".jsonnet"}, lambda path: not is_recursive and path.is_dir())
        rendered = {file.parent for file in listing.files if file.name in MARKERS}
        paths = {
            next((above for above in reversed(file.parents) if above in rendered), real(file)) for file in listing.files
        }
        return [] if listing.links or listing.errors else sorted(paths)

    def _mark_left_out(self, top: Path, target: Target, contents: Sequence[Content]) -> str:
        """Add gaps for the limits in subfolders that were applied, although nothing deploys them; return one."""
        reason, below = "", self._paths_in(_folder(top, target), True) if contents else []
        units = {id(content.unit) for content in contents}
        for content in (
            content for path in below if path not in self._deployed for content in self._contents.get(path, ())
        ):
            for limit in (subject for subject in content.subjects if subject.kind in LIMITING):
                if id(content.unit) in units:
                    reason = _SUBFOLDER.format(limit.kind, limit.place)
                    content.unit.state.add_gap(LIMIT_RANGE, reason, limit.namespace)
        return reason

    def _mark_moved(self, content: Content, target: Target) -> None:
        """Note the objects and limits that are deployed into another namespace: they may only meet there."""
        for subject in _moved(content, target):
            if subject.kind in LIMITING:
                self._gaining_limits.add(target.namespace)
            elif not content.settings.namespace:  # else its verdict is for a deployment that somebody has named
                self._arrivals.append((content.unit, subject, target.namespace))


def _folder(top: Path, target: Target) -> Path:
    return real(top / target.path.lstrip("/"))


def _is_chart(folder: Path) -> bool:
    return [name for name in MARKERS if os.path.isfile(folder / name)] == [CHART]  # noqa: PTH113


def _values(top: Path, target: Target) -> list[Path]:
    folder = _folder(top, target)
    return [real(top / name[1:] if name.startswith("/") else folder / name) for name in target.values]


def _unapplied(top: Path, target: Target) -> list[str]:
    """Return the settings of a target that are not applied, including those in the files of its folder."""
    folder = _folder(top, target)
    names = list(target.unapplied)
    if "{{" in target.namespace and not _is_chart(folder):
        names.append("functions in the namespace")
    if not folder.is_relative_to(top) or not os.path.isdir(folder):  # noqa: PTH112 - it accepts any text
        return names
    if target.is_flux:
        above = (path for path in (folder, *folder.parents) if path.is_relative_to(top))
        return names + [".sourceignore"] * any((path / ".sourceignore").is_file() for path in above)
    names += sorted(file.name for file in folder.glob(".argocd-source*.yaml"))
    is_chart = _is_chart(folder)
    if (folder / CHART).is_file() and not is_chart:
        names.append("a chart together with a kustomization")
    if target.values and not is_chart:
        names.append("helm.valueFiles")
    elif not all(file.is_relative_to(top) and os.path.isfile(file) for file in _values(top, target)):  # noqa: PTH113
        names.append("helm.valueFiles that are not in this checkout")
    if is_chart and not all(re.fullmatch(NAME, name) for name in (target.release, target.namespace or "default")):
        names.append("functions in the name or namespace of a release")
    return names


def _release(top: Path, target: Target) -> UnitSettings | None:
    """Return the settings that Argo CD renders a chart with; None if it has others, too."""
    if target.is_flux or not target.path or not _is_chart(_folder(top, target)) or _unapplied(top, target):
        return None
    return UnitSettings("", (), tuple(map(str, _values(top, target))), target.namespace, target.release)


def _is_other_release(top: Path, content: Content, target: Target) -> bool:
    settings = content.settings
    checked = settings.release or "release-name", settings.namespace or "default", list(map(real, settings.values))
    wanted = target.release, target.namespace or checked[1], _values(top, target)
    return _is_chart(content.path) and checked != wanted


def _is_split(contents: Sequence[Content]) -> bool:
    """Whether what is deployed together has limits, and was checked in several units."""
    has_limits = any(subject.kind in LIMITING for content in contents for subject in content.subjects)
    return has_limits and len({content.unit.unit for content in contents if content.subjects}) > 1


def _moved(content: Content, target: Target) -> list[Subject]:
    """Return the subjects that may be deployed into another namespace than they were checked in."""
    assumed = content.settings.namespace or "default"
    elsewhere = (subject for subject in content.subjects if target.namespace not in ("", subject.namespace))
    return [subject for subject in elsewhere if target.is_flux or subject.namespace == assumed]

"""Decides whether what Argo CD and Flux deploy was checked in this run, as it would be deployed."""

import os
from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cache, partial
from glob import glob
from pathlib import Path
from typing import Any, Final

from podlaw.manifests.documents import Documents
from podlaw.manifests.subjects import LIMIT_RANGE, LIMITING, Subject
from podlaw.repositories.checkout import is_checkout_of, working_tree
from podlaw.repositories.discovery import MARKERS
from podlaw.repositories.files import real
from podlaw.repositories.gitops import Content, Target, is_deployer, targets
from podlaw.repositories.sources import SUFFIXES, walk

_FOREIGN: Final = "it does not deploy from the origin and revision of this Git checkout: check what it deploys there"
_UNREAD: Final = "the folder that it deploys was not checked as a whole: name it under `units` in podlaw.yaml"
_MODIFIED: Final = "its patches, values or options were not applied: pipe what it deploys to `-f -`"
_MOVED: Final = "what it deploys was checked in another namespace: set that of the unit in podlaw.yaml"


class Deployed:
    """Follows the objects of Argo CD and Flux, which reading has noted as not checked."""

    def __init__(self, units: Sequence[Documents], contents: Iterable[Content]) -> None:
        """Take all units, and what they were read from."""
        self._units = units
        self._contents: dict[Path, list[Content]] = defaultdict(list)
        for content in contents:
            self._contents[content.path].append(content)
        self._repositories: dict[tuple[str, str], list[Any]] = defaultdict(list)
        for subject in (subject for unit in units for subject in unit.state.objects):
            if subject.kind == "GitRepository":
                self._repositories[subject.namespace, subject.name].append(subject.value)
        self._limited = {namespace for unit in units for namespace in (*unit.limit_ranges, *unit.quotas)}
        self._gaining_limits: set[str] = set()
        self._is_checkout_of, self._reason = cache(is_checkout_of), cache(self._why_unchecked)

    def follow(self) -> None:
        """Drop the notices about those whose folders were checked, and give the others an exact reason."""
        for unit in self._units:
            reasons: dict[str, str | None] = {}
            for subject in filter(is_deployer, unit.state.objects):
                if reasons.get(subject.title, "") == "":
                    reasons[subject.title] = self._first_reason(subject)
            notices, unit.unchecked = unit.unchecked, []
            for notice in notices:
                if (reason := reasons.get(notice.title)) == "":
                    unit.skipped[notice.title.partition(" ")[0]] += 1
                else:
                    unit.unchecked.append(replace(notice, text=reason or notice.text))
        for unit in self._units:
            for namespace in unit.used_namespaces & self._gaining_limits:
                reason = "Argo CD or Flux deploys limits into its namespace: set that of their unit in podlaw.yaml"
                unit.state.add_gap(LIMIT_RANGE, reason, namespace)

    def _first_reason(self, deployer: Subject) -> str | None:
        """Return why an object is not checked; "" if it is, None if its folders are unknown."""
        top = working_tree(real(deployer.source.label if deployer.source else ".")) or real(".")
        deployed = targets(deployer, self._repositories, partial(self._folders, top))
        reasons = [self._reason(top, target) for target in deployed]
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
        folder = real(top / target.path.lstrip("/"))
        is_own = self._is_checkout_of(top, target.url, target.revision)
        is_here = target.path and folder.is_relative_to(top) and (is_own or folder != top)
        paths = self._paths_in(folder) if is_here else []
        contents = [min(self._contents[path], key=lambda content: _misfit(content, target)) for path in paths]
        for content in contents:
            self._mark_moved(content, target)
        if not is_own:
            return _FOREIGN
        has_limits = any(subject.kind in LIMITING for content in contents for subject in content.subjects)
        if not contents or (has_limits and len({content.unit.unit for content in contents if content.subjects}) > 1):
            return _UNREAD
        has_values = any(content.settings.values for content in contents)
        if target.is_modified or has_values or any(folder.glob(".argocd-source*.yaml")):
            return _MODIFIED
        return _MOVED if any(_moved(content, target) for content in contents) else ""

    def _paths_in(self, folder: Path) -> list[Path]:
        """Return the rendered folders and plain files that a folder consists of; none unless all were read."""
        if any(os.path.isfile(folder / name) for name in MARKERS):  # noqa: PTH113 - it accepts any text
            return [folder] if folder in self._contents else []
        listing = walk(folder, {*SUFFIXES, *MARKERS, ".jsonnet"})
        rendered = {file.parent for file in listing.files if file.name in MARKERS}
        paths = {
            next((above for above in reversed(file.parents) if above in rendered), real(file)) for file in listing.files
        }
        return sorted(paths) if paths <= self._contents.keys() and not listing.links and not listing.errors else []

    def _mark_moved(self, content: Content, target: Target) -> None:
        """Add gaps where objects and limits only meet in the namespace that they are deployed into."""
        for subject in _moved(content, target):
            if subject.kind in LIMITING:
                self._gaining_limits.add(target.namespace)
            elif target.namespace in self._limited:
                reason = "Argo CD or Flux deploys it into a namespace with limits: set that of its unit in podlaw.yaml"
                content.unit.state.add_gap(LIMIT_RANGE, reason, subject.namespace)


def _moved(content: Content, target: Target) -> list[Subject]:
    """Return the subjects that may be deployed into another namespace than they were checked in."""
    assumed = content.settings.namespace or "default"
    elsewhere = (subject for subject in content.subjects if target.namespace not in ("", subject.namespace))
    return [subject for subject in elsewhere if target.moves_all or subject.namespace == assumed]


def _misfit(content: Content, target: Target) -> tuple[int, int]:
    """Return a key that sorts first the unit that comes closest to the deployment."""
    return len(_moved(content, target)), len(content.settings.values)

"""Reads the folders of an audit as `evaluate` does, and lets the audit treat each unit as a cluster.

A unit is a set of objects that are deployed together, such as a chart or an overlay.
"""

import argparse
import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain
from pathlib import Path
from typing import Any, Final, NamedTuple

from podlaw.audit.secret_data import without_data
from podlaw.cli.audits.plain_files import AUDITED_SUFFIXES
from podlaw.cli.cluster_version import common_minors
from podlaw.cli.commands.audit_arguments import named_folders
from podlaw.cli.manifest_input import turn_into_errors
from podlaw.cli.project import settings_for, user_of
from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.json_path import changed
from podlaw.manifests.objects.stored_pods import is_existing_pod, is_stored
from podlaw.manifests.reach.clusters import require_one_cluster
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import is_surrounding
from podlaw.manifests.units.subjects import LIMITING
from podlaw.repositories.deployers.gitops import is_deployer
from podlaw.repositories.inputs.settings import Settings
from podlaw.repositories.inputs.sources import SUFFIXES, file_source, walk
from podlaw.repositories.reading import read
from podlaw.repositories.renderers.discovery import MARKERS
from podlaw.workloads.unit_versions import starts_of_units, version_to_render

_MAX_PLAIN_BYTES: Final = 16 * 1024 * 1024
"""Above this total size, plain files count as the export of a cluster, which must not be held in memory."""
_EXPORTS: Final = AUDITED_SUFFIXES - SUFFIXES
_UID: Final = re.compile(rb"\buid[\"']?\s*:")


class Repository(NamedTuple):
    """The result of looking for a repository among the paths of ``-f``."""

    paths: Sequence[str] = ()
    """The paths that form it; empty if all are plain files."""
    by_side: Sequence[Documents] = ()
    """Its units before and after ``--to``, for which a chart may render other objects."""
    is_pooled: bool = False
    """Whether files of several folders count as one cluster, although they may be for several environments."""


class _Manifests(NamedTuple):
    """The files of ``-f`` that `evaluate` can read. Exports such as ``pods.jsonl.gz`` are not among them."""

    paths: list[str]
    """The named files and folders that have some."""
    files: list[Path]
    is_beside_export: bool

    @property
    def has_folders(self) -> bool:
        """Whether they are in several folders, which may be for several environments."""
        return len({file.parent for file in self.files}) > 1


def read_repository(options: argparse.Namespace) -> Repository:
    """Read the paths of ``-f`` as a repository, unless they are too large, or it makes no difference."""
    manifests = _find_manifests([Path(name) for name in options.filename or ()])
    if not manifests.files:
        return Repository()

    settings = settings_for(options, named_folders(options)[-1], user_of(options))
    needs_rendering = settings.render and any(file.name in MARKERS for file in manifests.files)
    is_too_large = not needs_rendering and sum(file.stat().st_size for file in manifests.files) > _MAX_PLAIN_BYTES
    if options.nodes or is_too_large:
        return Repository(is_pooled=manifests.has_folders)
    if not (needs_rendering or manifests.has_folders or settings.exclude) and _is_one_export(manifests):
        return Repository()

    by_side = _read_units(manifests.paths, settings, options)
    require_one_cluster(by_side[0])
    if not settings.exclude and not _differs_from_export(by_side[0], manifests, options.namespace):
        return Repository()
    turn_into_errors(by_side[-1])
    return Repository(manifests.paths, by_side)


def _find_manifests(named: Sequence[Path]) -> _Manifests:
    paths: list[str] = []
    files: list[Path] = []
    is_beside_export = False
    for path in named:
        if path.is_dir():
            listing = walk(path, {*SUFFIXES, *MARKERS}).files
            is_beside_export |= bool(walk(path, _EXPORTS).files)
        else:
            listing = [path] if path.suffix.lower() in SUFFIXES else []
            is_beside_export |= not listing
        if listing:
            paths.append(str(path))
            files += filter(Path.is_file, listing)
    return _Manifests(paths, files, is_beside_export)


def _is_one_export(manifests: _Manifests) -> bool:
    """Guess, without decoding them, whether the files of one folder have the objects of a cluster."""
    return manifests.is_beside_export or all(_UID.search(file_source(file).data) for file in manifests.files)


def _differs_from_export(documents: Documents, manifests: _Manifests, namespace: str | None) -> bool:
    """Whether reading a repository has found anything that reading an export would miss."""
    if len(documents.units) > 1 or any(map(is_deployer, documents.state.objects)):
        return True
    if any(notice.gap for notice in documents.unchecked):
        return True
    # The constraints of an export must reach the plain files, which matters more than their doubts.
    return bool(documents.doubtful_constraints or namespace) and not manifests.is_beside_export


def _read_units(names: Sequence[str], settings: Settings, options: argparse.Namespace) -> list[Documents]:
    """Return the units as they are rendered before and after an upgrade."""
    named, namespace = options.before or options.kubernetes, options.namespace or ""
    new = read(names, namespace, replace(settings, kubernetes=options.after or named or settings.kubernetes))
    if not (new.depends_on_version and options.after):
        return [new, new]

    minors = common_minors(named_folders(options))
    from_versions = starts_of_units(new, minors, options.after, named, settings.kubernetes, is_audit=True)
    return [read(names, namespace, replace(settings, kubernetes=version_to_render(from_versions))), new]


def export_units(documents: Documents, folder: Path) -> Iterator[tuple[str, str]]:
    """Write what each unit has of a cluster to a file in a folder; yield the files with the names of the units.

    The Pods that exist are audited from there, like those of any export.
    """
    for number, unit in enumerate(documents.units):
        if unit.subjects:
            file = folder / f"unit-{number}.jsonl"
            file.write_bytes(b"".join(encode(value) + b"\n" for value in _objects_to_export(unit)))
            yield str(file), unit.name


def _objects_to_export(unit: Documents) -> Iterator[Any]:
    """Yield the Namespaces, classes and constraints of a unit, including shared ones, and its stored objects."""
    state = unit.state
    for (kind, _), value in state.surroundings.items():
        yield {**value, "kind": kind}

    for constraint in chain(*state.limit_ranges.values(), *state.quotas.values()):
        manifest = constraint.value
        if isinstance(manifest.get("metadata"), dict):  # its namespace can be a stand-in for a variable
            manifest = changed(manifest, ("metadata", "namespace"), constraint.namespace)
        yield {**manifest, "kind": constraint.kind}

    for subject in state.objects:
        exists = is_stored(subject.value) or is_existing_pod(subject.value, subject.kind)
        if exists and subject.kind not in LIMITING and not is_surrounding(subject):
            yield {**without_data(subject.value, subject.kind), "kind": subject.kind}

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
from podlaw.repositories.inputs.sources import SUFFIXES, file_source, inside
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
    documents: Documents | None = None
    upgraded: Documents | None = None
    """The same for the version of ``--to``, for which a chart may render other objects."""
    is_pooled: bool = False
    """Whether files of several folders count as one cluster, although they may be for several environments."""


def read_repository(options: argparse.Namespace) -> Repository:
    """Read the paths of ``-f`` as a repository, unless it makes no difference to read them as one export."""
    named = [Path(name) for name in options.filename or ()]
    paths = [path for path in named if path.is_dir() or path.suffix.lower() in SUFFIXES]
    listings = {path: _list_files(path) for path in paths}
    files = [file for file in chain.from_iterable(listings.values()) if file.is_file()]
    if not files:
        return Repository()

    settings = settings_for(options, named_folders(options)[-1], user_of(options))
    has_folders = len({file.parent for file in files}) > 1
    needs_rendering = settings.render and any(file.name in MARKERS for file in files)
    is_large = sum(file.stat().st_size for file in files) > _MAX_PLAIN_BYTES
    if options.nodes or (is_large and not needs_rendering):
        return Repository(is_pooled=has_folders)
    has_export = paths != named or any(inside(path, _EXPORTS) for path in paths if path.is_dir())
    may_have_units = needs_rendering or has_folders or settings.exclude
    if not may_have_units and (has_export or all(map(_is_export, files))):
        return Repository()

    names = [str(path) for path in paths if listings[path]]
    documents, upgraded = _read_units(names, settings, options)
    require_one_cluster(documents)
    has_gitops_objects = any(map(is_deployer, documents.state.objects))  # such as an Application of Argo CD
    # The constraints of an export must reach the plain files, which matters more than their doubts.
    depends_on_reading = bool(documents.doubtful_constraints or options.namespace) and not has_export
    has_gaps = any(notice.gap for notice in documents.unchecked)
    if len(documents.units) > 1 or has_gitops_objects or has_gaps or settings.exclude or depends_on_reading:
        turn_into_errors(upgraded)
        return Repository(names, documents, upgraded)
    return Repository()


def _list_files(path: Path) -> Sequence[Path]:
    return inside(path, {*SUFFIXES, *MARKERS}) if path.is_dir() else [path]


def _is_export(file: Path) -> bool:
    """Guess whether a file has objects of a cluster."""
    source = file_source(file)
    return bool(_UID.search(source.data))


def _read_units(names: Sequence[str], settings: Settings, options: argparse.Namespace) -> tuple[Documents, Documents]:
    """Return the units as they are rendered for the old and for the new Kubernetes version."""
    named, namespace = options.before or options.kubernetes, options.namespace or ""
    new = read(names, namespace, replace(settings, kubernetes=options.after or named or settings.kubernetes))
    if not (new.depends_on_version and options.after):
        return new, new

    minors = common_minors(named_folders(options))
    from_versions = starts_of_units(new, minors, options.after, named, settings.kubernetes, is_audit=True)
    return read(names, namespace, replace(settings, kubernetes=version_to_render(from_versions))), new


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

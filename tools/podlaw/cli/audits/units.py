"""Lets an audit treat each unit of a repository as a cluster.

A unit is a set of objects that are deployed together, such as a chart or an overlay. An audit reads only plain files,
so each unit is rendered first, and written to a file like the export of a cluster.
"""

import argparse
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import chain
from pathlib import Path
from typing import Any, Final, NamedTuple

from podlaw.audit.rows import Row, RowKind
from podlaw.audit.secret_data import KINDS_WITH_DATA, without_data
from podlaw.cli.cluster_version import common_minors
from podlaw.cli.project import settings_for
from podlaw.cli.rules_folder import named_folders
from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.decoding.read_error import ReadError
from podlaw.manifests.json_path import changed
from podlaw.manifests.problems.empty_amounts import is_sent_by_helm, with_zeros
from podlaw.manifests.problems.misspellings import DUPLICATE_KEY, UNKNOWN_KIND
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import OTHER_FILE, Documents
from podlaw.manifests.units.state import is_surrounding
from podlaw.manifests.units.subjects import LIMITING, Subject
from podlaw.repositories.deployers.gitops import is_deployer
from podlaw.repositories.deployers.helm_releases import is_helm_release
from podlaw.repositories.inputs.settings import Settings
from podlaw.repositories.inputs.sources import SUFFIXES, inside
from podlaw.repositories.reading import read
from podlaw.repositories.renderers.discovery import MARKERS
from podlaw.workloads.ignoring import is_ignored
from podlaw.workloads.unit_versions import starts_of_units, version_to_render

_MAX_PLAIN_BYTES: Final = 16 * 1024 * 1024
"""Above this total size, plain files count as the export of a cluster, which must not be held in memory."""


class Repository(NamedTuple):
    """The result of looking for a repository among the paths of ``-f``."""

    paths: Sequence[str]
    """The paths that form it; empty if all are plain files."""
    documents: Documents
    """What had to be read to find that out."""


def read_repository(options: argparse.Namespace) -> Repository:
    """Read the paths of ``-f`` as a repository, if they look like one."""
    paths = [path for path in map(Path, options.filename or ()) if path.is_dir() or path.suffix in SUFFIXES]
    may_have_units = any(path.is_dir() or path.name in MARKERS for path in paths)
    if options.nodes or not may_have_units:
        return Repository(paths=(), documents=Documents())

    settings = settings_for(options)
    listings = {path: _list_files(path) for path in paths}
    files = [file for file in chain.from_iterable(listings.values()) if file.is_file()]
    if not _looks_like_repository(files, settings):
        return Repository(paths=(), documents=Documents())

    names = [str(path) for path in paths if listings[path]]
    documents = _read_units(names, settings, options)
    has_units = len(documents.units) > 1
    has_gitops_objects = any(map(is_deployer, documents.state.objects))  # such as an Application of Argo CD
    is_repository = has_units or has_gitops_objects or settings.exclude
    return Repository(names if is_repository else (), documents)


def _list_files(path: Path) -> Sequence[Path]:
    return inside(path, {*SUFFIXES, *MARKERS}) if path.is_dir() else [path]


def _looks_like_repository(files: Sequence[Path], settings: Settings) -> bool:
    """Guess from names and sizes whether it is worth reading the files into memory."""
    if settings.render and any(file.name in MARKERS for file in files):
        return True
    if sum(file.stat().st_size for file in files) > _MAX_PLAIN_BYTES:
        return False
    folders = {file.parent for file in files}
    return len(folders) > 1 or bool(settings.exclude)


def _read_units(names: Sequence[str], settings: Settings, options: argparse.Namespace) -> Documents:
    """Render the units for the old Kubernetes version. Both sides of a comparison get these same objects."""
    named = options.before or options.kubernetes
    new = read(names, "", replace(settings, kubernetes=options.after or named or settings.kubernetes))
    if not (new.depends_on_version and options.after):
        return new

    minors = common_minors(named_folders(options))
    from_versions = starts_of_units(new, minors, options.after, named, settings.kubernetes, is_audit=True)
    old = read(names, "", replace(settings, kubernetes=version_to_render(from_versions)))
    old.unchecked.extend(_compare_renderings(old, new))
    return old


def _compare_renderings(old: Documents, new: Documents) -> Iterator[Notice]:
    """Yield a notice for each unit that has other Pods or constraints in the new version."""
    old_specs = {unit.name: _specs_of(unit) for unit in old.units}
    for unit in new.units:
        if old_specs.get(unit.name) != _specs_of(unit):
            reason = f"it renders differently for Kubernetes {new.kubernetes}: compare with `podlaw upgrade`"
            yield Notice(f"Unit {unit.name}", reason)


def _specs_of(unit: Documents) -> list[Any]:
    return [subject.value.get("spec") for subject in unit.subjects]


def export_units(documents: Documents, folder: Path) -> Iterator[tuple[str, str]]:
    """Write each unit to a file in a folder; yield the files with the names of the units."""
    for number, unit in enumerate(documents.units):
        if unit.subjects:
            file = folder / f"unit-{number}.jsonl"
            file.write_bytes(b"".join(encode(value) + b"\n" for value in _objects_to_export(unit)))
            yield str(file), unit.name


def _objects_to_export(unit: Documents) -> Iterator[Any]:
    """Yield the Namespaces, classes and constraints of a unit, including shared ones, and then its workloads."""
    state = unit.state
    for (kind, _), value in state.surroundings.items():
        yield {**value, "kind": kind}

    for constraint in chain(*state.limit_ranges.values(), *state.quotas.values()):
        manifest = _value_to_export(constraint)
        if isinstance(manifest.get("metadata"), dict):  # its namespace can be a stand-in for a variable
            manifest = changed(manifest, ("metadata", "namespace"), constraint.namespace)
        yield {**manifest, "kind": constraint.kind}

    for subject in _audited_objects(unit):
        yield {**_value_to_export(subject), "kind": subject.kind}


def _value_to_export(subject: Subject) -> Any:
    """Return a manifest as Helm stores it, and with a note of its deployer. The file does not tell who sends it."""
    if subject.kind in KINDS_WITH_DATA:
        return without_data(subject.value, subject.kind)
    manifest = with_zeros(subject.value) if is_sent_by_helm(subject) else subject.value
    return subject.source.delivery.note_deployer(manifest) if subject.source else manifest


def _audited_objects(unit: Documents) -> Iterator[Subject]:
    """Yield the objects that are evaluated or counted, without those already reported as unchecked."""
    evaluated = {subject.object_key for subject in unit.subjects}
    unchecked = {notice.title for notice in unit.unchecked}
    for subject in unit.state.objects:
        if subject.kind in ("", *LIMITING) or is_surrounding(subject):
            continue
        # A HelmRelease without a notice was checked through its chart, which is exported in its place.
        is_handled_elsewhere = subject.title in unchecked or is_deployer(subject) or is_helm_release(subject)
        if subject.object_key in evaluated or not is_handled_elsewhere:
            yield subject


def unanswered_rows(documents: Documents) -> Iterator[Row]:
    """Yield the rows of a tally about what was not read or not checked."""
    for error in map(ReadError.of, documents.errors):
        yield RowKind.ERROR, error.place, "", error.reason
    for notice in documents.unchecked:
        yield RowKind.NOT_CHECKED, notice.label, notice.text
    for name, units in documents.shared_namespaces:
        reason = f"{len(units)} units share its quota: `podlaw evaluate` adds them up"
        yield RowKind.NOT_CHECKED, f"Namespace {name}", reason

    # What causes these warnings is not exported, so the audit would not find it again.
    for notice in documents.warnings:
        if notice.name in (DUPLICATE_KEY, UNKNOWN_KIND) and not is_ignored(notice.name, documents.ignored):
            yield RowKind.WARNING, notice.place, notice.text

    for _ in range(documents.skipped[OTHER_FILE]):
        yield RowKind.SKIPPED, OTHER_FILE

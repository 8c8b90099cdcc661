"""Finds the files whose LimitRanges and quotas apply to all units, because the user has named them.

With ``-f apps/ -f limits.yaml``, in either order, each chart and overlay in ``apps`` gets the constraints of that file.

A named folder without workloads counts like a file. Its subfolders for environments, such as ``limits/dev`` and
``limits/prod``, are matched to the workloads by name.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from pathlib import Path

from podlaw.manifests.contents import Documents
from podlaw.manifests.documents import KUSTOMIZATIONS
from podlaw.manifests.json_path import text_at
from podlaw.manifests.state import NAMESPACE, SURROUNDINGS
from podlaw.manifests.subjects import LIMIT_RANGE, LIMITING, QUOTA, Source
from podlaw.repositories.discovery import InputLayout
from podlaw.repositories.files import Files, is_within, real
from podlaw.repositories.settings import Settings
from podlaw.repositories.sources import file_source, sources


def named_files(
    names: Sequence[str], layout: InputLayout, plain: Documents, units: Iterable[Path]
) -> tuple[set[str], list[Source]]:
    """Return the labels of the files that are meant for all units, and the sources of those without workloads.

    ``plain`` is the unit that the files were read into, and ``units`` are the paths of the others.
    """
    paths = {source.label: real(source.label) for source in layout.plain_sources}
    workloads = (subject for subject in plain.subjects if subject.kind not in LIMITING)
    with_workloads = {subject.source.label for subject in workloads if subject.source}
    with_objects = {subject.source.label for subject in plain.state.objects if subject.source}

    # A named folder counts like a named file, unless it has a workload or another unit.
    workload_paths = [*units, *(paths[label] for label in with_workloads if label in paths)]
    shared_paths = set(map(real, names)) - {above for path in workload_paths for above in (path, *path.parents)}

    named = {}
    for name, source in layout.plain:
        if not source.is_discovered or real(name) in shared_paths or is_within(paths[source.label], shared_paths):
            named[source.label] = source

    without_workloads = with_objects - with_workloads
    return set(named), [source for label, source in named.items() if label in without_workloads]


def used_constraints(
    names: Sequence[str], layout: InputLayout, files: Files, taken: Iterable[Path]
) -> Iterator[tuple[str, Source]]:
    """Yield the named files that hold only constraints, but are no plain files since a kustomization uses them.

    Yield none if a kustomization file is named too. The paths in ``taken`` belong to units in ``podlaw.yaml``.
    """
    if any(Path(name).name in KUSTOMIZATIONS for name in names):
        return
    already_plain = {real(source.label) for source in layout.plain_sources}
    declared = set(taken)

    for name in names:
        path = real(name)
        if path in already_plain or "templates" in path.parts or is_within(path, declared):
            continue
        kinds = {text_at(document.value, "kind") for document in files.documents(path)}
        if kinds and kinds.issubset(LIMITING):
            yield name, file_source(Path(name))


def configured_sources(settings: Settings) -> list[Source]:
    """Return the files with the constraints and the Namespaces that the settings name, each once."""
    constraints = sources(settings.limit_ranges, (LIMIT_RANGE, QUOTA, *SURROUNDINGS))
    by_label = {source.label: source for source in chain(constraints, sources(settings.namespaces, (NAMESPACE,)))}
    return list(by_label.values())

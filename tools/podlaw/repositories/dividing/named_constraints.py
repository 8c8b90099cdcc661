"""Finds the files whose LimitRanges and quotas apply to all units, because the user has named them.

With ``-f apps/ -f limits.yaml``, in either order, each chart and overlay in ``apps`` gets the constraints of that file.

A named folder without workloads counts like a file. Its subfolders for environments, such as ``limits/dev`` and
``limits/prod``, are matched to the workloads by name.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain
from pathlib import Path

from podlaw.manifests.files.file_decoder import KUSTOMIZATIONS
from podlaw.manifests.json_path import text_at
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import NAMESPACE, SURROUNDINGS
from podlaw.manifests.units.subjects import LIMIT_RANGE, LIMITING, QUOTA, Source
from podlaw.repositories.inputs.files import Files, is_within, real
from podlaw.repositories.inputs.settings import Settings
from podlaw.repositories.inputs.sources import file_source, sources
from podlaw.repositories.renderers.discovery import InputLayout


def find_common_files(
    names: Sequence[str], layout: InputLayout, plain: Documents, unit_paths: Iterable[Path]
) -> dict[str, Source]:
    """Return by label the named files, and those in named folders that have neither a workload nor another unit.

    ``plain`` is the unit that the files were read into, and ``unit_paths`` are the paths of the others.
    """
    workloads = (subject for subject in plain.subjects if subject.kind not in LIMITING)
    workload_labels = {subject.source.label for subject in workloads if subject.source}
    real_paths = {source.label: real(source.label) for source in layout.plain_sources}
    workload_paths = [real_paths[label] for label in workload_labels if label in real_paths]
    occupied = {above for path in (*unit_paths, *workload_paths) for above in (path, *path.parents)}
    common_paths = set(map(real, names)) - occupied

    common = {}
    for name, source in layout.plain:
        if not source.is_discovered or real(name) in common_paths or is_within(real_paths[source.label], common_paths):
            common[source.label] = source
    return common


def find_kustomized_constraints(
    names: Sequence[str], layout: InputLayout, files: Files, declared_paths: Iterable[Path]
) -> Iterator[tuple[str, Source]]:
    """Yield the named files that hold only constraints, but are no plain files since a kustomization uses them.

    Yield none if a kustomization file is named too. The ``declared_paths`` belong to units in ``podlaw.yaml``.
    """
    if any(Path(name).name in KUSTOMIZATIONS for name in names):
        return
    already_plain = {real(source.label) for source in layout.plain_sources}
    declared = set(declared_paths)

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

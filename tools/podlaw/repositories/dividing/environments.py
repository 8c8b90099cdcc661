"""Separates plain folders that cannot be in one cluster, because they define the same object.

If ``dev/`` and ``prod/`` both have the Deployment ``shop/web``, each becomes a unit, which is checked on its own.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path

from podlaw.manifests.json_path import text_at
from podlaw.manifests.reach.folder_names import without_synonyms
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import NAMESPACE
from podlaw.manifests.units.subjects import LIMITING, Subject

Identity = tuple[str, str, str, str]
"""The API group, kind, namespace and name of an object."""
_Objects = Mapping[Path, set[Identity]]


def environments(pooled: Documents) -> dict[Path, str]:
    """Return the folders to separate, each with the name of its unit. ``pooled`` has all plain files as one unit."""
    objects_in: dict[Path, set[Identity]] = defaultdict(set)
    objects_below: dict[Path, set[Identity]] = defaultdict(set)
    for file, identity in _identities(pooled):
        objects_in[file.parent].add(identity)
        for folder in file.parents:
            objects_below[folder].add(identity)
    separate = _find_clashes(objects_in, objects_below)

    # Beside such folders, one with both workloads and constraints is taken for a further environment.
    with_constraints = _folders_around(subject for subject in pooled.subjects if subject.kind in LIMITING)
    with_workloads = _folders_around(subject for subject in pooled.subjects if subject.kind not in LIMITING)
    parents = {folder.parent for folder in separate}
    for folder in with_constraints & with_workloads:
        if folder.parent in parents and folder != folder.parent:
            separate.add(folder)

    return _name_units(separate, objects_below, only_constraints=with_constraints - with_workloads)


def _find_clashes(objects_in: _Objects, objects_below: _Objects) -> set[Path]:
    """Return the folders that define the same object as a sibling, or as a file beside them."""
    clashing: set[Path] = set()
    first_holders: dict[tuple[Path, Identity], Path] = {}
    for folder, identities in objects_below.items():
        parent = folder.parent
        if folder == parent:  # the top has no siblings
            continue
        for identity in identities:
            holder = first_holders.setdefault((parent, identity), folder)
            if holder != folder or identity in objects_in.get(parent, ()):
                clashing |= {holder, folder}
    return clashing


def _identities(documents: Documents) -> Iterator[tuple[Path, Identity]]:
    """Yield the objects in folders. Applications of one cluster often repeat their Namespace, so it does not count."""
    for subject in documents.state.objects:
        name = text_at(subject.value, "metadata", "name")
        if name and subject.kind not in ("", NAMESPACE) and subject.source and subject.source.is_discovered:
            group = text_at(subject.value, "apiVersion").rpartition("/")[0]
            yield Path(subject.source.label), (group, subject.kind, subject.namespace, name)


def _folders_around(subjects: Iterable[Subject]) -> set[Path]:
    labels = {subject.source.label for subject in subjects if subject.source}
    return {folder for label in labels for folder in Path(label).parents}


def _name_units(folders: set[Path], objects_below: _Objects, only_constraints: set[Path]) -> dict[Path, str]:
    """Name the units. ``limits/prod`` and ``apps/prod`` are one, ``*/prod``, unless they define the same object."""
    names = {folder: str(folder) for folder in folders}
    for group in _group_namesakes(folders):
        identities = [identity for folder in group for identity in objects_below.get(folder, ())]
        has_clash = len(set(identities)) < len(identities)
        if len(group) > 1 and not has_clash and not only_constraints.isdisjoint(group):
            names |= dict.fromkeys(group, f"*/{min(folder.name for folder in group)}")
    return names


def _group_namesakes(folders: set[Path]) -> list[list[Path]]:
    """Return the folders with one spelling, and then the wider groups in which ``production`` is ``prod``.

    If a wider group defines an object twice, the folders with one spelling can still be a unit.
    """
    by_spelling: dict[str, list[Path]] = defaultdict(list)
    by_meaning: dict[str, list[Path]] = defaultdict(list)
    for folder in folders:
        by_spelling[folder.name].append(folder)
        by_meaning[without_synonyms(folder.name)].append(folder)
    return [*by_spelling.values(), *by_meaning.values()]

"""Finds the constraints, workloads and deployers in files that were not rendered, as far as their text shows them."""

import re
from collections.abc import Iterator, Sequence
from enum import Enum, auto
from pathlib import Path
from typing import Final, NamedTuple

from podlaw.manifests.files.file_types import UnreadableFile
from podlaw.manifests.files.helm_output import with_release_namespace
from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.units.subjects import CLAIM, LIMITING, POD, Source, Subject
from podlaw.repositories.deployers.gitops import DEPLOYER_GROUPS, DEPLOYER_KINDS, installs_from_git, is_deployer
from podlaw.repositories.dividing.units import UnitReader
from podlaw.repositories.inputs.files import Files, documents_in
from podlaw.repositories.inputs.sources import SUFFIXES, walk
from podlaw.repositories.renderers.kustomizations import Kustomization

_AMOUNTS: Final = re.compile(r"\b(resources|replicas)\b")


class Role(Enum):
    """Why an object matters: it is a LimitRange or quota, is checked itself, or lets Argo CD or Flux deploy more."""

    CONSTRAINT = auto()
    WORKLOAD = auto()
    DEPLOYER = auto()


class PossiblyChanged(NamedTuple):
    """An object that may be deployed otherwise than podlaw has read it, or that podlaw could not read."""

    role: Role
    namespace: str
    """It is empty if the object names none."""
    file: Path
    deployer: Subject | None = None
    """The object itself, if it is a deployer that can be decoded."""


def role_of(subject: Subject) -> Role:
    """Return the role of a constraint, workload or deployer that has been read."""
    if is_deployer(subject) or installs_from_git(subject):
        return Role.DEPLOYER
    return Role.CONSTRAINT if subject.kind in LIMITING else Role.WORKLOAD


def scan_template(file: Path, data: bytes) -> Iterator[PossiblyChanged]:
    """Yield what a text seems to hold that cannot be decoded."""
    table = shipped_kinds()
    workload_kinds = {name for (_, name), kind in table.by_group.items() if kind.is_workload and kind.is_built_in}
    has_deployer_group = any(group.encode() in data for group in DEPLOYER_GROUPS)
    for kinds, namespace in UnreadableFile(data, table).list_objects(str(file)):
        if kinds & set(LIMITING):
            yield PossiblyChanged(Role.CONSTRAINT, namespace, file)
        if (kinds & DEPLOYER_KINDS and has_deployer_group) or kinds >= {"HelmRelease", "GitRepository"}:
            yield PossiblyChanged(Role.DEPLOYER, namespace, file)
        elif kinds & {POD, CLAIM, *workload_kinds}:
            yield PossiblyChanged(Role.WORKLOAD, namespace, file)


def scan_chart(chart: Path, namespace: str, reader: UnitReader) -> Iterator[PossiblyChanged]:
    """Yield what the templates of a chart and of its subcharts seem to hold. ``namespace`` is that of its release."""
    for file in walk(chart, {*SUFFIXES, ".tpl"}, reader.settings.excludes).files:
        if "templates" in file.relative_to(chart).parts:
            yield from scan_template(file, with_release_namespace(Files.data(file), namespace))


def scan_kustomizations(kustomizations: Sequence[Kustomization], reader: UnitReader) -> Iterator[PossiblyChanged]:
    """Yield what the local files of a kustomization hold, each in the namespace that Kustomize gives it."""
    may_be_moved = any(kustomization.may_move_objects for kustomization in kustomizations)
    inherited: dict[Path, set[str]] = {}
    for kustomization in kustomizations:
        # The namespace of an overlay wins over those of its bases.
        own = text_at(kustomization.fields, "namespace")
        namespaces = {of_overlay or own for of_overlay in inherited.get(kustomization.file.parent, [""])}
        for folder in kustomization.includes:
            inherited.setdefault(folder, set()).update(namespaces)

        for item in _scan_own_files(kustomization, reader):
            for namespace in namespaces:
                yield item._replace(namespace=EVERYWHERE if may_be_moved else namespace or item.namespace)


def _scan_own_files(kustomization: Kustomization, reader: UnitReader) -> Iterator[PossiblyChanged]:
    for file in kustomization.resources:
        yield from _scan_file(file, reader)
    for chart in kustomization.charts:
        yield from scan_chart(chart, "", reader)
    if kustomization.has_plugin:
        for file in kustomization.other_files:
            yield from scan_template(file, Files.data(file))

    # A patch may set the amounts of an object that is remote.
    patches = [f"{patch.target} {patch.text}" for patch in kustomization.patches]
    if any(kind in text for text in patches for kind in LIMITING):
        yield PossiblyChanged(Role.CONSTRAINT, "", kustomization.file)
    if any(map(_AMOUNTS.search, patches)):
        yield PossiblyChanged(Role.WORKLOAD, "", kustomization.file)


def _scan_file(file: Path, reader: UnitReader) -> Iterator[PossiblyChanged]:
    data = Files.data(file)
    if not documents_in(data):
        yield from scan_template(file, data)
        return
    content = reader.read([Source(str(file), data)], namespace=EVERYWHERE)
    for subject in (*content.subjects, *content.state.objects):
        role = role_of(subject)
        if role is not Role.WORKLOAD or subject in content.subjects:
            namespace = "" if subject.namespace == EVERYWHERE else subject.namespace
            yield PossiblyChanged(role, namespace, file, subject if role is Role.DEPLOYER else None)

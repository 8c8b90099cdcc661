"""Reads manifests from files, folders or a cluster, with the settings of a project."""

from collections.abc import Iterable

from podlaw.manifests.documents import Reader
from podlaw.manifests.problems.missing_constraints import EVERYWHERE
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import Source
from podlaw.repositories.assembly import Assembly
from podlaw.repositories.dividing.named_constraints import configured_sources
from podlaw.repositories.dividing.shared_constraints import SharedConstraints
from podlaw.repositories.inputs.settings import Settings
from podlaw.repositories.renderers.patches import find_patches


def read(
    names: Iterable[str], namespace: str = "", settings: Settings | None = None, default_kind: str = ""
) -> Documents:
    """Read files and folders in order; objects without a namespace belong to ``namespace``.

    Charts and kustomizations are rendered, and the LimitRanges of the settings are added.
    """
    settings = settings or Settings()
    documents = Assembly(list(names), namespace, settings, default_kind).documents()
    documents.warnings += settings.warnings
    documents.kubernetes = settings.kubernetes
    documents.may_be_empty = settings.allow_empty
    for unit in documents.units:
        unit.state.user = settings.user
    return documents


def read_sources(given: Iterable[Source], namespace: str = "", settings: Settings | None = None) -> Documents:
    """Read the content of files, or of a cluster, as one unit and without rendering."""
    reader = Reader(namespace, kinds=settings.kinds if settings else None)
    sources = list(given)
    reader.expect(sources)
    patches = find_patches(sources)
    for source in sources:
        if source.label in patches:
            reader.documents.skipped["Kustomize patch"] += 1
        else:
            reader.source(source)

    if settings is not None:
        configured = read_sources(configured_sources(settings), EVERYWHERE)
        reader.documents.errors += configured.errors
        shared = SharedConstraints(configured, configured.state.objects, (), configured.missing_constraints)
        shared.apply_to(reader.documents)
        reader.documents.ignored = settings.ignored
        reader.documents.kubernetes = settings.kubernetes
        reader.documents.state.user = settings.user
    return reader.documents

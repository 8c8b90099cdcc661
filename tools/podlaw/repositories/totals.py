"""What can only be said about all units together."""

import re
from collections import defaultdict
from collections.abc import Container, Iterator, Sequence
from dataclasses import replace
from itertools import chain, islice
from typing import Final

from podlaw.manifests.documents import Documents, SharedNamespace
from podlaw.manifests.names import counted, listed
from podlaw.manifests.subjects import LIMITING, Source, Subject
from podlaw.repositories.clusters import are_apart
from podlaw.repositories.sources import STANDARD_INPUT

_CONTENT: Final = re.compile(rb"^[^#\n]*:", re.MULTILINE)


def total(parts: list[Documents], shared: Sequence[SharedNamespace] = (), common: Container[str] = ()) -> Documents:
    """Return the sum of units. The limits at the ``common`` places apply to all."""
    documents = Documents(units=parts, ignored=parts[0].ignored, shared_namespaces=list(shared))
    for part in parts:
        documents.subjects += part.subjects
        documents.skipped.update(part.skipped)
        documents.remarks += part.remarks
        documents.unchecked += [replace(notice, unit=part.unit) for notice in part.unchecked]
        documents.warnings += [replace(notice, unit=part.unit) for notice in part.warnings]
        documents.emptiness = documents.emptiness or part.emptiness
    documents.errors = list(dict.fromkeys(error for part in parts for error in part.errors))
    documents.remarks += _limits_elsewhere(parts, common)
    documents.remarks += _sharing(shared)
    return documents


def _sharing(shared: Sequence[SharedNamespace]) -> Iterator[str]:
    names = list(dict.fromkeys(namespace.name for namespace in shared))
    if len(shared) == 1:
        yield f"The quota of namespace {names[0]} is shared by {listed([unit.unit for unit in shared[0].units])}."
    elif shared:
        where = f"namespace {names[0]}" if len(names) == 1 else f"{len(names)} namespaces"
        yield f"The quotas of {where} are shared by several units."


def _limits_elsewhere(parts: Sequence[Documents], common: Container[str]) -> Iterator[str]:
    """Yield a remark if objects lack limits that another unit has for their namespace: they may share a cluster."""
    owners: dict[tuple[str, str], list[tuple[Documents, Subject]]] = defaultdict(list)
    for part in parts:
        for limit in chain(*part.limit_ranges.values(), *part.quotas.values()):
            if limit.place not in common:
                owners[limit.kind, limit.namespace].append((part, limit))
    missed: list[Subject] = []
    for part in parts:
        decided = {namespace for namespace in part.used_namespaces if not part.state.gap_in(namespace)}
        for subject in (one for one in part.subjects if one.kind not in LIMITING and one.namespace in decided):
            own = {kind for kind in LIMITING for one in part.state.limits_of(subject, kind) if one.place not in common}
            lacking = (kind for kind in LIMITING if kind not in own)
            others = (entry for kind in lacking for entry in reversed(owners[kind, subject.namespace]))
            missed += islice((limit for owner, limit in others if not are_apart(owner, part)), 1)
    if missed:
        yield (
            f"Limits of other units, such as {missed[0].title} in {missed[0].place}, were not applied to "
            f"{counted(len(missed), 'object')}. If they share a cluster, make them one unit in podlaw.yaml."
        )


def emptiness(documents: Documents, plain: Sequence[Source]) -> str:
    """Return why input without Pods and claims is not a check of limits alone; "" if it is one, or has some."""
    if documents.used_namespaces or not documents.subjects:
        return ""
    # What is not checked comes first: beside it, a rendering may be meant to be empty, like a chart with only values.
    if documents.unchecked:
        return "nothing that creates Pods was checked"
    if documents.emptiness:
        return documents.emptiness
    objects = (subject for part in documents.parts for subject in part.state.objects)
    filled = {subject.source.label for subject in objects if subject.source and subject.kind}
    for source in plain:
        if source.label not in filled and not source.error and not (source.is_discovered and _has_keys(source)):
            return f"{source.label} has no objects"
    labels = {source.label for source in plain}
    has_limits = any(s.source and (s.source.origin or s.source.label in labels) for s in documents.subjects)
    has_quotas = any(part.quotas for part in documents.parts)
    if STANDARD_INPUT in labels and not has_quotas:
        has_limits = any(subject.source and subject.source.label == STANDARD_INPUT for subject in documents.subjects)
    is_declared = any(part.subjects for part in documents.parts[1:])
    return "" if has_limits or is_declared else "the input has no Pods or claims"


def _has_keys(source: Source) -> bool:
    """Whether a file holds data of any sort; that of a failed rendering has at most comments."""
    return source.data.lstrip().startswith((b"[", b"{")) or bool(_CONTENT.search(source.data))

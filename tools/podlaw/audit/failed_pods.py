"""Collects the workloads whose Pods report a failure, so that ``diagnosis`` can tell whether it still matters.

That depends on the other Pods of a workload, on its template and on events. These can be anywhere in the files, so they
are read once more, and sorted by namespace.
"""

from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from itertools import accumulate
from pathlib import Path
from typing import Final

import re2

from podlaw.audit.decoding import objects_in
from podlaw.audit.files import Part, records
from podlaw.audit.namespace_files import (
    Entry,
    Objects,
    ObjectWriter,
    file_of,
    load_objects,
    looks_like_owned_pod,
)
from podlaw.audit.objects import namespace_of
from podlaw.audit.question import NamespaceKey
from podlaw.audit.rows import TroubledWorkload
from podlaw.manifests.objects.names import workload_name
from podlaw.manifests.units.subjects import POD

_PREFIX: Final = re2.compile(rb"generateName[\"']?\s*:\s*[\"']?([\w.-]+)")


def read_troubled_namespaces(
    troubled: Collection[TroubledWorkload], parts: Iterable[Part], folder: Path
) -> Iterator[tuple[NamespaceKey, Objects]]:
    """Yield the namespace of each ``troubled`` workload with its Pods, and with the objects of other kinds.

    The Pods are added to the files that :func:`~podlaw.audit.namespace_sorting.sort_objects` wrote to ``folder``.
    """
    workloads = {(workload.cluster, workload.namespace, workload.name) for workload in troubled}
    names = {workload.name for workload in troubled} | {workload.generate_name for workload in troubled}
    encoded_names = {name.encode(errors="replace") for name in names}
    writer = ObjectWriter()
    for part in parts:
        for record in records(part):
            if _is_other_pod(record.data, encoded_names):
                continue
            for value, kind in objects_in(record, part):
                if kind == POD and (part.cluster, namespace_of(value), workload_name(value, POD).name) in workloads:
                    with suppress(RecursionError):  # `counting` has reported it
                        writer.append(file_of((part.cluster, namespace_of(value)), folder), Entry(value, kind))
    writer.flush()

    for key in sorted({(cluster, namespace) for cluster, namespace, _ in workloads}):
        yield key, load_objects(file_of(key, folder))


def _is_other_pod(text: bytes, names: Collection[bytes]) -> bool:
    """Whether a text is a Pod of none of the named workloads. Decoding it would take far longer.

    A Pod with ``generateName: web-7d9-`` can belong to ``web``, ``web-7d9`` or ``web-7d9-``.
    """
    prefix = _PREFIX.search(text) if looks_like_owned_pod(text) else None
    if prefix is None:
        return False
    beginnings = accumulate(prefix[1].split(b"-"), lambda start, word: start + b"-" + word)
    return not any(beginning in names for beginning in beginnings)

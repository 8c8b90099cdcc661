"""Collects the workloads whose Pods report a failure, so that ``diagnosis`` can tell whether it still matters.

That depends on the other Pods of a workload, on its template and on events. These can be anywhere in the files, so they
are read once more, and sorted by namespace.

An audit leaves out a failure that is over:

- A container's kill is over if the container runs again, and the kill was more than a day ago.
- An eviction, or a rejection by the kubelet, is over if the workload has a ready Pod or is scaled to zero, and the
  failure was more than a day ago. An eviction is also over once the fix has been rolled out.
- The eviction or kill of a Job's Pod is over if the Job has succeeded since, or a later run of its CronJob has.
- An event about a Pod that could not be created is over if the workload has all its Pods, or has created one since.
"""

from collections.abc import Collection, Iterable, Iterator
from itertools import accumulate
from pathlib import Path
from typing import Any, Final

import re2

from podlaw.fleet.counting import Fact
from podlaw.fleet.files import Part, records
from podlaw.fleet.namespace_files import ObjectWriter, file_of, load_objects, looks_like_owned_pod, namespace_of
from podlaw.fleet.objects import objects_in
from podlaw.fleet.question import Place
from podlaw.manifests.names import workload_name
from podlaw.manifests.subjects import POD

_PREFIX: Final = re2.compile(rb"generateName[\"']?\s*:\s*[\"']?([\w.-]+)")


def objects_around(
    troubled: Collection[Fact], parts: Iterable[Part], folder: Path
) -> Iterator[tuple[Place, list[tuple[dict[str, Any], str]]]]:
    """Yield the namespace of each ``troubled`` workload with its Pods, and with the objects of other kinds.

    ``folder`` has the files that :func:`~podlaw.fleet.namespaces.sort_objects` has written, which get these Pods.
    """
    workloads = {fact[:3] for fact in troubled}
    names = {name.encode(errors="replace") for fact in troubled for name in fact[2:]}
    writer = ObjectWriter()
    for part in parts:
        for record in records(part):
            if _is_other_pod(record.data, names):
                continue
            for value, kind in objects_in(record, part):
                if kind == POD and (part.cluster, namespace_of(value), workload_name(value, POD).name) in workloads:
                    writer.append(file_of((part.cluster, namespace_of(value)), folder), value, kind)
    writer.flush()

    for place in sorted({(cluster, namespace) for cluster, namespace, _ in workloads}):
        yield place, load_objects(file_of(place, folder))


def _is_other_pod(text: bytes, names: Collection[bytes]) -> bool:
    """Whether a text is a Pod of none of the named workloads. Decoding it would take far longer."""
    prefix = _PREFIX.search(text) if looks_like_owned_pod(text) else None
    if prefix is None:
        return False
    beginnings = accumulate(prefix[1].split(b"-"), lambda start, word: start + b"-" + word)
    return not any(beginning in names for beginning in beginnings)

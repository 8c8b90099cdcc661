"""Tells whether units with the same namespace are deployed side by side, or are variants of each other.

A unit's name is usually its path. ``web/prod`` and ``api/prod`` can run side by side, while ``web/dev`` and
``web/prod`` are variants. A *tenant* here is only a unit in one of its namespaces, not a team or customer.
"""

import re
from itertools import chain
from pathlib import PurePosixPath
from typing import Any, Final

from podlaw.engine.values.records import Record
from podlaw.manifests.reach.clusters import are_apart
from podlaw.manifests.reach.folder_names import differ_in_environment
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import LIMITING, QUOTA, ObjectKey, is_from_chart

_EXAMPLE: Final = re.compile(r"(.*/)?((examples|samples)/[^/]+|(example|sample)s?(?=/|$))")


class Tenant(Record, frozen=True, eq=False):
    """A unit in one namespace."""

    unit: Documents
    workloads: frozenset[ObjectKey]
    """The kind, namespace and name of each workload."""
    files: frozenset[str]
    """The files that define them."""
    origins: frozenset[tuple[str, str]]
    """The file and name of each workload, which stay the same if an overlay changes its kind."""
    quotas: dict[str, Any]
    """The specs of the quotas that apply to it, by name."""
    is_declared: bool
    """Whether ``podlaw.yaml`` lists the unit."""
    has_own_quota: bool
    """Whether the unit itself defines a quota for the namespace."""
    stands_alone: bool
    """Whether it is a chart with a quota, and in `default` only because nothing says where it is installed."""

    @property
    def example(self) -> str:
        """The folder of the example that the unit belongs to; "" if it is none, or if a cluster gets it."""
        return "" if self.unit.clusters else example_of(self.unit.name)

    def is_variant_of(self, other: Tenant) -> bool:
        """Whether both deploy the same workload, so that a cluster can only have one of them."""
        if self.workloads & other.workloads or self.origins & other.origins:
            return True
        # A chart may give the workloads of its dependency other names.
        return self.includes(other) or other.includes(self)

    def includes(self, other: Tenant) -> bool:
        """Whether this unit renders the templates of the other, a chart that ``podlaw.yaml`` does not list."""
        if other.unit.tried_chart:
            return any(PurePosixPath(file).is_relative_to(other.unit.tried_chart) for file in self.files)
        templates = PurePosixPath(other.unit.name, "templates")
        return not other.is_declared and any(file.startswith(f"{templates}/") for file in self.files & other.files)

    def can_share_cluster(self, other: Tenant) -> bool:
        """Whether both can be in one cluster, so that they count against the same quotas."""
        in_other_clusters = are_apart(self.unit.clusters, other.unit.clusters)
        if self.is_variant_of(other) or in_other_clusters or self.stands_alone or other.stands_alone:
            return False

        have_same_quotas = self.quotas == other.quotas
        # `web/dev` and `api/prod` can meet only if the same quotas apply to both.
        if differ_in_environment(self.unit.name, other.unit.name) and not have_same_quotas:
            return False
        # Units that the user has listed apart share only a quota that at least one of them gets from outside.
        if self.is_declared or other.is_declared:
            return have_same_quotas and not (self.has_own_quota and other.has_own_quota)
        # `examples/demo` does not run beside `web` merely because a third unit has a quota for their namespace.
        if self.example != other.example and not (self.has_own_quota or other.has_own_quota):
            return False
        if have_same_quotas:
            return True

        # One may add quotas to those of the other, unless both are variants of one base or chart.
        fewer, more = sorted((self.quotas, other.quotas), key=len)
        is_subset = all(more.get(name) == spec for name, spec in fewer.items())
        return is_subset and self.files.isdisjoint(other.files)


def example_of(path: str) -> str:
    """Return the example that a folder is in: ``examples/web`` for ``examples/web/base``; "" if there is none."""
    match = _EXAMPLE.match(path)
    return match[0] if match else ""


def tenant_of(unit: Documents, namespace: str, is_declared: bool) -> Tenant:
    """Return a unit in one of its namespaces."""
    workloads = [subject for subject in unit.subjects if subject.kind not in LIMITING]
    workloads += chain.from_iterable(unit.state.unknown_users.values())
    origins = set()
    for workload in workloads:
        if workload.source:
            _, _, name = workload.object_key
            origins.add((workload.source.label, name))

    own_quotas = [subject for subject in unit.subjects if subject.kind == QUOTA and subject.namespace == namespace]
    is_unplaced = namespace == "default" and not is_declared and not unit.clusters
    return Tenant(
        unit=unit,
        workloads=frozenset(workload.object_key for workload in workloads),
        files=frozenset(file for file, _ in origins),
        origins=frozenset(origins),
        quotas={quota.name: quota.value.get("spec") for quota in unit.state.constraints_in(namespace, QUOTA)},
        is_declared=is_declared,
        has_own_quota=bool(own_quotas),
        stands_alone=is_unplaced and any(map(is_from_chart, own_quotas)),
    )

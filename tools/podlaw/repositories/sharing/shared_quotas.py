"""Finds the units that deploy into one namespace side by side, and so share its ResourceQuotas.

A *tenant* is a unit in one namespace. *Variants*, such as ``web/dev`` and ``web/prod``, deploy the same workload, so
they never count against a quota together.

Suppose that ``web/dev``, ``web/prod``, ``api/dev`` and ``api/prod`` all deploy into ``shop``, under the same quota. The
names then decide: ``web/dev`` and ``api/dev`` form one group, and ``web/prod`` and ``api/prod`` another.
"""

from collections import defaultdict
from collections.abc import Container, Iterator, Sequence

from podlaw.manifests.reach.folder_names import closeness, differ_in_environment
from podlaw.manifests.units.contents import Documents, SharedNamespace
from podlaw.manifests.units.state import is_in_namespace
from podlaw.manifests.units.subjects import QUOTA, Subject, match_quota_users
from podlaw.repositories.sharing.tenants import Tenant, tenant_of


def share_quotas(units: Sequence[Documents], declared: Container[str]) -> list[SharedNamespace]:
    """Return the namespaces that units share under a quota."""
    by_namespace: dict[str, list[Documents]] = defaultdict(list)
    others: dict[str, dict[Documents, list[Subject]]] = defaultdict(dict)
    for unit in units:
        used = unit.used_namespaces | {name for name, users in unit.state.unknown_users.items() if users}
        for namespace in used:
            by_namespace[namespace].append(unit)
        for item in filter(is_in_namespace, unit.state.objects):
            if item.namespace not in used:
                others[item.namespace].setdefault(unit, []).append(item)

    shared: list[SharedNamespace] = []
    for namespace, users in sorted(by_namespace.items()):
        if quotas := {quota for unit in users for quota in unit.state.constraints_in(namespace, QUOTA)}:
            tenants = [tenant_of(unit, namespace, unit.name in declared) for unit in users]
            takes_quota = match_quota_users(quotas, (subject for unit in users for subject in unit.subjects))
            for unit, items in others[namespace].items():  # an autoscaler or a Service may be far from the workloads
                podless = list(filter(takes_quota, items))
                # The name of a unit hides the environments of its plain files, so those are left to `note_doubts`.
                if podless and not any(differ_in_environment(one.file, user.name) for one in podless for user in users):
                    tenants.append(tenant_of(unit, namespace, unit.name in declared, podless))
            for group in _form_groups(tenants):
                shared += _divide_by_environment(namespace, [tenant.unit for tenant in group])
    return shared


def _divide_by_environment(namespace: str, units: list[Documents]) -> list[SharedNamespace]:
    """Return the whole group and, for each quota that applies to only some of its units, a group of those."""
    quotas = {quota.place: quota for unit in units for quota in unit.state.constraints_in(namespace, QUOTA)}
    under_quotas = ([unit for unit in units if not unit.is_apart_from(quota)] for quota in quotas.values())
    groups = {tuple(unit.name for unit in group): group for group in (units, *under_quotas)}
    return [SharedNamespace(namespace, group) for group in groups.values()]


def _form_groups(tenants: Sequence[Tenant]) -> Iterator[list[Tenant]]:
    """Yield the groups of tenants that share a quota. One that fits several variants can be in the group of each."""
    grouped: set[Tenant] = set()
    for first in sorted(tenants, key=lambda tenant: len(tenant.quotas), reverse=True):
        if first in grouped:
            continue
        group = _gather_around(first, tenants)
        grouped.update(group)
        if len(group) > 1 and any(tenant.quotas for tenant in group):
            yield sorted(group, key=tenants.index)


def _gather_around(first: Tenant, tenants: Sequence[Tenant]) -> list[Tenant]:
    """Return a tenant and those that are probably deployed with it. The most similar names get to join first."""
    variants = list(filter(first.is_variant_of, tenants))
    group = [first]
    for other in sorted(tenants, key=lambda tenant: _count_common_words(first, tenant), reverse=True):
        can_join = other is not first and all(other.can_share_cluster(member) for member in group)
        if can_join and not _prefers_variant(other, first, variants):
            group.append(other)
    return group


def _prefers_variant(tenant: Tenant, first: Tenant, variants: Sequence[Tenant]) -> bool:
    """Whether a tenant rather belongs with a variant of ``first``, as ``api/prod`` does if that is ``web/dev``."""
    with_first = _count_common_words(tenant, first)
    possible = filter(tenant.can_share_cluster, variants)
    return any(_count_common_words(tenant, variant) > with_first for variant in possible)


def _count_common_words(first: Tenant, second: Tenant) -> int:
    return closeness(first.unit.name, second.unit.name, counts_words=True)

"""Finds the units that deploy into one namespace side by side, and so share its ResourceQuotas.

A *tenant* is a unit in one namespace. *Variants*, such as ``web/dev`` and ``web/prod``, deploy the same workload, so
they never count against a quota together.

Suppose that ``web/dev``, ``web/prod``, ``api/dev`` and ``api/prod`` all deploy into ``shop``, under the same quota. The
names then decide: ``web/dev`` and ``api/dev`` form one group, and ``web/prod`` and ``api/prod`` another.
"""

from collections import defaultdict
from collections.abc import Container, Iterator, Sequence

from podlaw.manifests.reach.folder_names import closeness
from podlaw.manifests.units.contents import Documents, SharedNamespace
from podlaw.manifests.units.subjects import QUOTA
from podlaw.repositories.sharing.tenants import Tenant, tenant_of


def share_quotas(units: Sequence[Documents], declared: Container[str]) -> list[SharedNamespace]:
    """Return the namespaces that units share under a quota."""
    by_namespace: dict[str, list[Documents]] = defaultdict(list)
    for unit in units:
        with_unknown_pods = {name for name, users in unit.state.unknown_users.items() if users}
        for namespace in unit.used_namespaces | with_unknown_pods:
            by_namespace[namespace].append(unit)

    shared: list[SharedNamespace] = []
    for namespace, users in sorted(by_namespace.items()):
        if len(users) > 1 and any(unit.state.constraints_in(namespace, QUOTA) for unit in users):
            tenants = [tenant_of(unit, namespace, unit.name in declared) for unit in users]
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

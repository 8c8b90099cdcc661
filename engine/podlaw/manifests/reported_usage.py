"""Reads the usage that ResourceQuotas report in their status."""

from collections.abc import Iterable

from podlaw.engine.values.quantity import QuantityError, parse
from podlaw.manifests.json_path import at
from podlaw.manifests.subjects import Subject


def keys_in_use(quotas: Iterable[Subject]) -> set[str]:
    """Return the keys, as in ``budget/requests.cpu``, under which quotas report more than nothing."""
    keys = set()
    for quota in quotas:
        used = at(quota.value, ("status", "used"))
        if isinstance(used, dict):
            keys |= {f"{quota.name}/{resource}" for resource, amount in used.items() if _is_positive(amount)}
    return keys


def _is_positive(amount: object) -> bool:
    try:
        return parse(str(amount)).exact > 0
    except QuantityError:
        return False  # the answer about the quota reports it

"""Says when a new LimitRange or quota may reject a container that no template shows, such as a mesh's sidecar.

The amounts of such a container are unknown, so the rules cannot judge it. This only tells whether the change is
stricter for any container.

For example, a LimitRange that lowers its ``max`` from 2Gi to 1Gi is stricter, and so is one that gets its first
``min``. One that only raises its ``max`` to 4Gi is not, so that change gets no note.
"""

from collections.abc import Sequence
from fractions import Fraction
from typing import Final, NamedTuple

from podlaw.engine.values.quantity import parse
from podlaw.manifests.json_path import at, items_at
from podlaw.manifests.objects.names import listed
from podlaw.manifests.units.subjects import CLAIM, LIMIT_RANGE, QUOTA, Subject
from podlaw.webhook.certainty import UNREAD_MUTATORS, other_mutators
from podlaw.webhook.view import MUTATORS, NamespaceSnapshot

_SIDECAR_RESOURCES: Final = ("cpu", "memory", "ephemeral-storage")
_DEFAULTS: Final = ("default", "defaultRequest")
_RATIO: Final = "maxLimitRequestRatio"


class _Setting(NamedTuple):
    """Identifies one amount in a LimitRange or quota."""

    object_name: str
    scope: str
    """The type of a LimitRange's item, or the scopes of a quota."""
    field: str
    resource: str


def note_on_injected(
    pods: Sequence[Subject], before: NamespaceSnapshot, after: NamespaceSnapshot, constraint: str
) -> str:
    """Return a note if a mutator selects one of the Pods, and the change may reject what it adds; else ""."""
    if not pods or not _is_stricter(_read_settings(before), _read_settings(after)):
        return ""
    if MUTATORS not in after:
        return f"Injected containers are not checked: {UNREAD_MUTATORS}"
    names = sorted({name for pod in pods for name in other_mutators(pod, after)})
    if not names:
        return ""
    return f"Injected containers are not checked: {listed(names)} may add some that {constraint} rejects"


def _is_stricter(old: dict[_Setting, Fraction], new: dict[_Setting, Fraction]) -> bool:
    for setting, amount in new.items():
        if setting.field == "defaultRequest":  # by itself, it rejects nothing
            continue
        if setting not in old:
            return True
        # A default limit is an upper bound too, for a container that has only a request.
        is_tighter = amount > old[setting] if setting.field == "min" else amount < old[setting]
        if is_tighter:
            return True

    # Any other change of a default matters where amounts are required, added up or divided.
    changes_default = any(setting.field in _DEFAULTS for setting, _ in old.items() ^ new.items())
    return changes_default and any(setting.field in ("hard", _RATIO) or setting.scope == "Pod" for setting in new)


def _read_settings(snapshot: NamespaceSnapshot) -> dict[_Setting, Fraction]:
    """Return the amounts of a namespace's LimitRanges and quotas that apply to containers."""
    amounts = {}
    for name, limit_range in snapshot[LIMIT_RANGE].items():
        items = [item for item in items_at(limit_range, "spec", "limits") if item.get("type") != CLAIM]
        for item in items:
            for field in ("min", "max", _RATIO, *_DEFAULTS):
                for resource, amount in (item.get(field) or {}).items():
                    amounts[_Setting(name, item.get("type", ""), field, resource)] = amount

    for name, quota in snapshot[QUOTA].items():
        scopes = f"{at(quota, ('spec', 'scopes'))} {at(quota, ('spec', 'scopeSelector'))}"
        for resource, amount in (at(quota, ("spec", "hard")) or {}).items():
            if resource.rpartition(".")[2] in _SIDECAR_RESOURCES:
                amounts[_Setting(name, scopes, "hard", resource)] = amount
    return {setting: parse(str(amount)).exact for setting, amount in amounts.items()}

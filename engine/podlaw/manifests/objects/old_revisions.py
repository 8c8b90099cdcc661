"""Finds the ReplicaSets in an export that their owners keep only for a rollback."""

import re
from collections import defaultdict
from collections.abc import Sequence
from typing import Any, Final

from podlaw.manifests.json_path import at, text_at

_REVISION_KEYS: Final = ("deployment.kubernetes.io/revision", "rollout.argoproj.io/revision")


def find_old_revisions(items: Sequence[Any]) -> set[int]:
    """Return the positions of the ReplicaSets without Pods whose owner has a later revision in the list."""
    positions_by_owner: dict[str, list[int]] = defaultdict(list)
    for position, item in enumerate(items):
        owner = text_at(item, "metadata", "ownerReferences", 0, "uid")
        if owner and _read_revision(item):
            positions_by_owner[owner].append(position)

    old: set[int] = set()
    for positions in positions_by_owner.values():
        latest = max(_read_revision(items[position]) for position in positions)
        earlier = (position for position in positions if _read_revision(items[position]) < latest)
        old.update(position for position in earlier if _has_no_pods(items[position]))
    return old


def _read_revision(item: Any) -> int:
    """Return the revision of a ReplicaSet; 0 if it has none, or is another kind of object."""
    if text_at(item, "kind") == "ReplicaSet":
        for key in _REVISION_KEYS:
            revision = text_at(item, "metadata", "annotations", key)
            if re.fullmatch("[0-9]{1,18}", revision):
                return int(revision)
    return 0


def _has_no_pods(replica_set: Any) -> bool:
    return at(replica_set, ("spec", "replicas")) == 0 and not at(replica_set, ("status", "replicas"))

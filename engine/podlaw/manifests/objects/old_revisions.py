"""Finds the ReplicaSets in an export that their owners keep only for a rollback."""

import re
from collections.abc import Sequence
from typing import Any, Final

from podlaw.manifests.json_path import at, text_at

_REVISION_KEYS: Final = ("deployment.kubernetes.io/revision", "rollout.argoproj.io/revision")


def find_old_revisions(items: Sequence[Any]) -> set[int]:
    """Return the positions of the ReplicaSets without Pods whose owner has a later revision in the list."""
    owners = [text_at(item, "metadata", "ownerReferences", 0, "uid") for item in items]
    revisions = list(map(_read_revision, items))
    latest = dict(sorted(zip(owners, revisions, strict=True)))  # a higher revision replaces a lower one

    earlier = (position for position, owner in enumerate(owners) if owner and 0 < revisions[position] < latest[owner])
    return {position for position in earlier if _has_no_pods(items[position])}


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

"""Tells whether two Pods with one owner do the same work, and whether a Pod can belong to a run of a CronJob.

Two Pods of an indexed Job are attempts at the same *task* if they have the same completion index. So are the Pods of
the Argo Workflows steps ``build(0)`` and ``build(1)``, but not those of ``build(0)`` and ``test(0)``.
"""

import re
from datetime import datetime, timedelta
from typing import Any, Final

from podlaw.manifests.json_path import text_at

_INDEX: Final = ("metadata", "labels", "batch.kubernetes.io/job-completion-index")
_ARGO_STEP: Final = ("metadata", "annotations", "workflows.argoproj.io/node-name")
_ARGO_ATTEMPT: Final = re.compile(r"\(\d+\)$")
_OWNERS_OF_ONE_TASK: Final = ("Job", "CronJob", "TaskRun")

_CLOCK_SKEW: Final = timedelta(days=1)
_MAX_DELAY: Final = timedelta(days=366)
"""A CronJob that was suspended starts its last missed run when it is resumed."""


def task_of(pod: Any, owner_kind: str) -> str | None:
    """Return a key that all attempts at one task of an owner share; None if the Pod does not show its task."""
    if owner_kind in _OWNERS_OF_ONE_TASK:
        return text_at(pod, *_INDEX)
    return _ARGO_ATTEMPT.sub("", text_at(pod, *_ARGO_STEP)) or None


def are_replicas(pod: Any, other: Any) -> bool:
    """Whether one Pod can stand in for another of its owner. The steps of a workflow cannot."""
    if text_at(pod, "spec", "restartPolicy") in ("", "Always"):
        return True
    # Some operators restart their replicas themselves. They give each group of replicas one prefix.
    prefix = text_at(pod, "metadata", "generateName")
    return bool(prefix) and prefix == text_at(other, "metadata", "generateName")


def fits_schedule(created: str, scheduled: datetime) -> bool:
    """Whether a Pod with this ``creationTimestamp`` can belong to the run of that time."""
    return (scheduled - _CLOCK_SKEW).isoformat() <= created <= (scheduled + _MAX_DELAY).isoformat()

"""Tells whether two Pods with one owner do the same work, and whether a Job is named like the run of a CronJob.

Two Pods of an indexed Job are attempts at the same *task* if they have the same completion index. So are the Pods of
the Argo Workflows steps ``build(0)`` and ``build(1)``, but not those of ``build(0)`` and ``test(0)``.

The Job ``backup-29000000`` is named like a run: the number is its scheduled time, in minutes since 1970.
"""

import re
from datetime import UTC, datetime, timedelta
from typing import Any, Final

from podlaw.manifests.json_path import text_at

_INDEX: Final = ("metadata", "labels", "batch.kubernetes.io/job-completion-index")
_ARGO_STEP: Final = ("metadata", "annotations", "workflows.argoproj.io/node-name")
_ARGO_ATTEMPT: Final = re.compile(r"\(\d+\)$")
_OWNERS_OF_ONE_TASK: Final = ("Job", "CronJob", "TaskRun")

_MINUTES: Final = re.compile(r".+-([0-9]{8})")
_FIRST_YEAR: Final = 2021
"""Since Kubernetes 1.21, the name of a CronJob's Job ends with its scheduled time, in minutes since 1970."""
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


def scheduled_time(job_name: str) -> datetime | None:
    """Return when a CronJob would have scheduled a Job of this name; None for other numbers, such as 20261230."""
    match = _MINUTES.fullmatch(job_name)
    if match is None:
        return None
    time = datetime.fromtimestamp(int(match[1]) * 60, UTC)
    return time if time.year >= _FIRST_YEAR else None


def fits_schedule(created: str, scheduled: datetime) -> bool:
    """Whether a Pod with this ``creationTimestamp`` can belong to the run of that time."""
    return (scheduled - _CLOCK_SKEW).isoformat() <= created <= (scheduled + _MAX_DELAY).isoformat()

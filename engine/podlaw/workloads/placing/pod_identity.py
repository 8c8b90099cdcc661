"""Identifies Pods on a node by namespace and name, and names the templates of workloads, which have no name."""

import re
from collections.abc import Iterable
from typing import Any

from podlaw.manifests.json_path import changed, text_at
from podlaw.manifests.units.subjects import DAEMON_SET, Subject

PodKey = tuple[str, str]
"""The namespace and name of a Pod."""


def bound_node(pod: Any) -> str:
    """Return the node that the manifest of a Pod names, "" if it names none."""
    return text_at(pod, "spec", "nodeName")


def is_daemon(subject: Subject) -> bool:
    """Whether a subject is the template of a DaemonSet."""
    return subject.owner is not None and subject.owner.kind == DAEMON_SET


class PodNames:
    """Gives the Pods and templates of one unit the names by which a summary lists them."""

    def __init__(self, subjects: Iterable[Subject]) -> None:
        self._taken = {(subject.namespace, subject.name) for subject in subjects if subject.owner is None}

    def add_to(self, pod: Any, subject: Subject) -> Any:
        """Return the manifest of a subject's Pod with a namespace and a name.

        A template gets the name of its workload, unless a Pod in the files has that name.
        """
        pod = changed(pod, ("metadata", "namespace"), subject.namespace)
        if text_at(pod, "metadata", "name"):
            return pod

        name = subject.stored_name
        if owner := subject.owner:
            workload = "-".join([owner.name, *re.findall("[a-z0-9]+", owner.group.lower())])
            if (subject.namespace, workload) not in self._taken:
                name = workload
        return changed(pod, ("metadata", "name"), name or None)

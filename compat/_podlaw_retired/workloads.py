"""The workloads as Python objects; the table of kinds replaced them."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from podlaw.manifests.kinds import shipped_kinds
from podlaw.manifests.workloads import CONTROLLERS, Controlled


@dataclass(frozen=True, slots=True)
class Workload:
    """A kind that creates Pods: its API groups, the path of its template, and the fields that its controller sets."""

    groups: tuple[str, ...]
    template: tuple[str, ...]
    controlled: Callable[[str, dict[str, Any]], Controlled]


WORKLOADS = {
    name: Workload(kind.groups, tuple(kind.entry["pods"][0]["template"].split(".")), CONTROLLERS[name])
    for name, kind in shipped_kinds().built_in.items()
    if name in CONTROLLERS
}
STATEFUL_SET = WORKLOADS["StatefulSet"]

"""Names the settings of a new Pod that can keep it off a node with room, and that podlaw does not check."""

from typing import Any, Final

from podlaw.manifests.json_path import at, items_at, text_at
from podlaw.manifests.units.subjects import Subject, containers
from podlaw.workloads.placing.pod_identity import bound_node

_REQUIRED_ANTI_AFFINITY: Final = ("affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution")


def describe_left_out(subject: Subject) -> str:
    """Return words such as "with host ports left out", to follow those that a Pod fits; "" if there are none."""
    pod = subject.value
    if subject.owner is None and bound_node(pod):
        return ""  # it is scheduled already

    spread = items_at(pod, "spec", "topologySpreadConstraints")
    settings = {
        "anti-affinity": bool(items_at(pod, "spec", *_REQUIRED_ANTI_AFFINITY)),
        "spread constraints": any(text_at(one, "whenUnsatisfiable") != "ScheduleAnyway" for one in spread),
        "host ports": _has_host_port(pod),
    }
    names = [name for name, is_set in settings.items() if is_set]
    return f"with {' and '.join(names)} left out" if names else ""


def _has_host_port(pod: Any) -> bool:
    ports = [port for container in containers(pod).values() for port in items_at(container, "ports")]
    if at(pod, ("spec", "hostNetwork")) is True:
        return bool(ports)
    return any(at(port, ("hostPort",)) for port in ports)

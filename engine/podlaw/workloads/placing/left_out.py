"""Names the settings of a new Pod that can keep it off a node with room, and that podlaw does not check."""

from podlaw.analysis.node_aliases import has_anti_affinity, has_host_port
from podlaw.manifests.json_path import items_at, text_at
from podlaw.manifests.units.subjects import Subject
from podlaw.workloads.placing.pod_identity import bound_node


def describe_left_out(subject: Subject) -> str:
    """Return words such as "with spread constraints left out", to follow those that a Pod fits; or ""."""
    pod = subject.value
    if subject.owner is None and bound_node(pod):
        return ""  # it is scheduled already

    spread = items_at(pod, "spec", "topologySpreadConstraints")
    settings = {
        "anti-affinity among replicas and across nodes": has_anti_affinity(pod),
        "spread constraints": any(text_at(one, "whenUnsatisfiable") != "ScheduleAnyway" for one in spread),
        "host ports of other new Pods": has_host_port(pod),
    }
    names = [name for name, is_set in settings.items() if is_set]
    return f"with {' and '.join(names)} left out" if names else ""

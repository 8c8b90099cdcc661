"""Tells whether an object without Pods, such as a Service or an autoscaler, may raise the need for quota."""

from collections.abc import Iterable

from podlaw.manifests.json_path import fields_at
from podlaw.manifests.units.subjects import DAEMON_SET, Subject


class QuotaDemand:
    """Judges objects beside some workloads and quotas."""

    def __init__(self, workloads: Iterable[Subject], quotas: Iterable[Subject] = ()) -> None:
        owners = [subject.owner or subject for subject in workloads]
        self._workload_names = {owner.name for owner in owners}
        self._has_daemon_set = any(owner.kind == DAEMON_SET for owner in owners)
        limited = (name for quota in quotas for name in fields_at(quota.value, "spec", "hard"))
        self._resources = {name.removeprefix("count/") for name in limited}

    def adds_pods(self, item: Subject) -> bool:
        """Whether an object is an autoscaler of a workload, or a Node that gets a Pod of a DaemonSet."""
        _kind, scaled = item.autoscaler_target or ("", None)  # only the name counts, as KEDA needs no kind
        return scaled in self._workload_names or (item.kind == "Node" and self._has_daemon_set)

    def takes_quota(self, item: Subject) -> bool:
        """Whether an object adds Pods, or a quota may count its kind."""
        stem = item.kind.lower()[:-1]  # a plural may change the last letter, as in `networkpolicies`
        return self.adds_pods(item) or any(resource.startswith(stem) for resource in self._resources)

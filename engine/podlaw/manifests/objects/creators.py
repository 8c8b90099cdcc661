"""The users as which Kubernetes' controllers create Pods and claims, with ``--use-service-account-credentials``.

``--user`` does not apply to the Pods of a built-in workload. For a Deployment's Pod, rules see the user
``system:serviceaccount:kube-system:replicaset-controller``.
"""

from typing import Any, Final

from podlaw.manifests.units.subjects import CLAIM, Subject

SYSTEM_ACCOUNTS: Final = "system:serviceaccounts:kube-system"

_EPHEMERAL_VOLUMES: Final = "ephemeral-volume-controller"
_ACCOUNTS: Final = {
    "Deployment": "replicaset-controller",
    "ReplicaSet": "replicaset-controller",
    "DaemonSet": "daemon-set-controller",
    "StatefulSet": "statefulset-controller",
    "ReplicationController": "replication-controller",
    "Job": "job-controller",
    "CronJob": "job-controller",
}


def creator_of(subject: Subject, owner_kind: str) -> dict[str, Any] | None:
    """Return the controller that creates a Pod or claim, as rules read a user; None if it is none of Kubernetes'."""
    is_ephemeral = subject.kind == CLAIM and "ephemeral" in subject.path
    account = _EPHEMERAL_VOLUMES if is_ephemeral else _ACCOUNTS.get(owner_kind)
    if account is None:
        return None
    groups = ["system:serviceaccounts", SYSTEM_ACCOUNTS, "system:authenticated"]
    return {"username": f"system:serviceaccount:kube-system:{account}", "groups": groups}

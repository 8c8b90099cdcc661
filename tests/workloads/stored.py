"""Objects as a cluster exports them."""

from tests.builders import container, deployment, manifest, pod

NO_ROOM = "0/3 nodes are available: 3 Insufficient cpu. preemption: 0/3 nodes are available."
FORBIDDEN = 'pods "web-0" is forbidden: failed quota: compute: must specify limits.cpu for: app'


def stored(value, status=None, **metadata):
    uid = f"uid-{value['kind']}-{value['metadata']['name']}"
    return value | {"metadata": value["metadata"] | {"uid": uid, **metadata}, "status": status or {}}


def replica(name, status, *containers, **spec):
    """A Pod of the Deployment web."""
    owner = {"kind": "ReplicaSet", "name": "web-5d9c", "uid": "uid-ReplicaSet-web-5d9c", "controller": True}
    labels = {"app": "web", "pod-template-hash": "5d9c"}
    value = pod(*containers, name=f"web-5d9c-{name}", **spec)
    return stored(value, status, generateName="web-5d9c-", labels=labels, ownerReferences=[owner])


def replica_set(status, *containers):
    owner = {"kind": "Deployment", "apiVersion": "apps/v1", "name": "web", "uid": "uid-Deployment-web"}
    value = manifest("ReplicaSet", "web-5d9c", "apps/v1", spec=deployment(*containers)["spec"])
    return stored(value, status, ownerReferences=[owner | {"controller": True}])


def stateful_set(existing):
    return stored(deployment() | {"kind": "StatefulSet"}, {"replicas": existing, "readyReplicas": existing})


def job(cpu, status):
    template = {"spec": pod(container(requests={"cpu": cpu}), restartPolicy="Never")["spec"]}
    return manifest("Job", "report", "batch/v1", spec={"template": template}, status=status)


def failed_create(workload):
    about = {"kind": workload["kind"], **workload["metadata"]}
    return manifest("Event", "web.1", reason="FailedCreate", type="Warning", message=FORBIDDEN, involvedObject=about)


def unschedulable(message=NO_ROOM):
    condition = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": message}
    return {"phase": "Pending", "conditions": [condition]}


def killed(finished_at):
    """The status of a Pod whose container runs again."""
    last = {"terminated": {"reason": "OOMKilled", "exitCode": 137, "finishedAt": finished_at}}
    status = {"name": "app", "ready": True, "restartCount": 1, "state": {"running": {}}, "lastState": last}
    return {"phase": "Running", "containerStatuses": [status]}

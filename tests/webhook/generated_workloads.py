"""Random workloads, with the labels and amounts that the house rules in ``rule_folders`` read."""

import os

from tests.builders import claim, container, pod

WORKLOADS = int(os.environ.get("PODLAW_WORKLOADS", "0"))


def some(chance, share, **choices):
    return {name: chance.choice(values) for name, values in choices.items() if chance.random() < share}


ACCOUNTS = {
    "Deployment": "replicaset-controller",
    "ReplicaSet": "replicaset-controller",
    "StatefulSet": "statefulset-controller",
    "DaemonSet": "daemon-set-controller",
    "ReplicationController": "replication-controller",
    "Job": "job-controller",
    **({"CronJob": "job-controller"} if WORKLOADS else {}),  # its first Pod takes up to a minute
}


def generated_workload(chance):
    kind = chance.choice(list(ACCOUNTS))

    def resources():
        requests = some(chance, 0.4, cpu=["100m", "350m"], memory=["64Mi", "600Mi"])
        return {"requests": requests, "limits": some(chance, 0.4, cpu=["500m", "2"], memory=["1Gi", "1536Mi"])}

    def claim_template(account):
        spec = claim(chance.choice(["1Gi", "10Gi", "11Gi", "60Gi"]))["spec"]
        return {"metadata": {"labels": some(chance, 0.5, by=[account, account, "other"])}, "spec": spec}

    labels = {"app": "web"} | some(chance, 0.5, by=[ACCOUNTS[kind], ACCOUNTS[kind], "other"])
    labels |= some(chance, 0.25, strict=["on"], bounded=["on"], free=["on"]) | some(chance, 0.1, agent=["on"])
    spec = pod(*[container(f"c{number}", **resources()) for number in range(chance.randint(1, 2))])["spec"]
    spec |= some(chance, 0.2, initContainers=[[container("init", **resources())]])
    volume = {"name": "scratch", "ephemeral": {"volumeClaimTemplate": claim_template("ephemeral-volume-controller")}}
    spec |= some(chance, 0.3, volumes=[[volume]])
    body = {"template": {"metadata": {"labels": labels}, "spec": spec}}
    if kind.endswith("Job"):
        spec["restartPolicy"] = "Never"
        if kind == "CronJob":
            body = {"schedule": "* * * * *", "concurrencyPolicy": "Forbid", "jobTemplate": {"spec": body}}
        return {"apiVersion": "batch/v1", "kind": kind, "metadata": {"name": "web"}, "spec": body}
    if kind == "StatefulSet":
        template = claim_template(ACCOUNTS[kind])
        template["metadata"]["name"] = "data"
        body["volumeClaimTemplates"] = [template]
    is_core = kind == "ReplicationController"
    body["selector"] = {"app": "web"} if is_core else {"matchLabels": {"app": "web"}}
    return {"apiVersion": "v1" if is_core else "apps/v1", "kind": kind, "metadata": {"name": "web"}, "spec": body}

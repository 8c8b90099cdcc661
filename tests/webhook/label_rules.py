"""House rules that read the labels of a namespace, and workloads of each kind to try them on."""

import re

from tests.builders import container, deployment, manifest

FILES = {
    "policy.yaml": """
policy: house
version: 1.0.0
extends: kubernetes-resources >=0.1.0 <1.0.0
defaults are applied: true
stages:
- {stage: houseDefaults, after: injection}
- {stage: houseRules, after: runtimeClassCheck, code: 403}
""",
    "caps.yaml": """
ruleset: caps
version: 1.0.0
stage: houseRules
rules:
- name: memory
  for each: {container: pod.allContainers}
  let:
    most: if (namespace.labels["team"] otherwise "") = "small" then 256Mi else 1Gi
  when: (container.limits["memory"] otherwise 0) > most
  deny: container {container.name} may use more than {most}
- name: storage
  when: (persistentVolumeClaim.requests["storage"] otherwise 0) > 10Gi
  deny: the claim has more than 10Gi
- name: owner
  when: namespace.labels["no-deployments"] is present and (owner.kind otherwise "") = "Deployment"
  deny: no Deployments
""",
    "defaults.yaml": """
ruleset: defaults
version: 1.0.0
stage: houseDefaults
rules:
- name: cpu
  for each: {container: pod.containers}
  fill: container.requests["cpu"]
  with: if namespace.labels["fast"] is present then 100m else 10m
""",
}
KINDS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController", "Job", "CronJob")


def workload(kind, name, memory, **fields):
    """A workload with one Pod, whose label `app` is its name."""
    spec = deployment(container(limits={"memory": memory}), name=name)["spec"]
    if kind in ("Job", "CronJob"):
        spec["template"]["spec"]["restartPolicy"] = "Never"
        spec = {"template": spec["template"]}
        if kind == "CronJob":
            spec = {"schedule": "0 0 29 2 *", "jobTemplate": {"spec": spec}}
        return manifest(kind, name, "batch/v1", spec=spec | fields)
    if kind == "ReplicationController":
        return manifest(kind, name, spec=spec | {"selector": {"app": name}} | fields)
    if kind == "DaemonSet":
        del spec["replicas"]
    return manifest(kind, name, "apps/v1", spec=spec | fields)


def named_in(warnings):
    """The names of the workloads whose Pods will be rejected, according to the warnings."""
    lists = re.findall(r"(?m)(?:will reject new Pods|and) of (.*)", "\n".join(warnings))
    return {title.split()[1] for titles in lists for title in titles.split(", ")}

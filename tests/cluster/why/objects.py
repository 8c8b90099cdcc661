"""Manifests for the tests of ``podlaw why``."""

from tests import builders
from tests.cli.situations import manifest

container = builders.container


def pod(*containers, **fields):
    return builders.within("", builders.pod(*containers, **fields))


def workload(kind, template=None, annotations=None, **spec):
    """A workload with the name and the spec of a Pod."""
    template = template or pod()
    name = template["metadata"]["name"]
    labels = {"app": name}
    spec["template"] = {"metadata": {"labels": labels, "annotations": annotations}, "spec": dict(template["spec"])}
    if kind == "ReplicationController":
        return manifest("v1", kind, name, spec=spec)
    if not kind.endswith("Job"):
        return manifest("apps/v1", kind, name, spec=spec | {"selector": {"matchLabels": labels}})
    spec["template"]["spec"]["restartPolicy"] = "Never"
    scheduled = {"schedule": "0 0 1 1 *", "jobTemplate": {"spec": spec}}
    return manifest("batch/v1", kind, name, spec=spec if kind == "Job" else scheduled)


def claim(size, name="data", **spec):
    return builders.within("", builders.claim(size, name, **spec))


def limit_range(**bounds):
    return builders.within("", builders.limit_range(**bounds))


def node(name, cpu, memory="8Gi", pool=""):
    """A node; only Pods with :func:`in_pool` may use one of a pool."""
    taints = [{"key": "pool", "effect": "NoSchedule"}] if pool else []
    room = {"cpu": cpu, "memory": memory, "ephemeral-storage": "1Ti", "pods": "500"}
    built = builders.node(name, room, capacity=room, conditions=[])
    return built | {"metadata": {"name": name, "labels": {"pool": pool}}, "spec": {"taints": taints}}


def in_pool(pool):
    return {"nodeSelector": {"pool": pool}, "tolerations": [{"key": "pool", "operator": "Exists"}]}


def mutation(name, fields):
    """An admission policy that merges a container into Pods with the annotation ``name``, as a webhook would."""
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}
    patch = {"expression": "Object{spec: Object.spec{containers: [Object.spec.containers{" + fields + "}]}}"}
    spec = {
        "matchConditions": [{"name": "asked", "expression": f"object.metadata.?annotations[?'{name}'].hasValue()"}],
        "matchConstraints": {"resourceRules": [rule]},
        "mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": patch}],
        "reinvocationPolicy": "Never",
    }
    version, kind = "admissionregistration.k8s.io/v1beta1", "MutatingAdmissionPolicy"
    return manifest(version, kind, name, spec=spec), manifest(
        version, f"{kind}Binding", name, spec={"policyName": name}
    )

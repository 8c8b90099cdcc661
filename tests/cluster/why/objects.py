"""Manifests for the tests of ``podlaw why``."""

from tests.cli.situations import manifest


def container(name="app", image="app:1", **resources):
    return {"name": name, "image": image, "resources": resources}


def pod(*containers, name="web", **spec):
    return manifest("v1", "Pod", name, spec={"containers": list(containers) or [container()], **spec})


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
    spec |= {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": size}}}
    return manifest("v1", "PersistentVolumeClaim", name, spec=spec)


def limit_range(**bounds):
    return manifest("v1", "LimitRange", "bounds", spec={"limits": [{"type": "Container", **bounds}]})


def node(name, cpu, memory="8Gi", pool=""):
    """A node; only Pods with :func:`in_pool` may use one of a pool."""
    taints = [{"key": "pool", "effect": "NoSchedule"}] if pool else []
    status = {"capacity": {"cpu": cpu, "memory": memory, "ephemeral-storage": "1Ti", "pods": "500"}}
    return manifest("v1", "Node", name, {"labels": {"pool": pool}}, spec={"taints": taints}, status=status)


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

"""Builds the objects for the guest, which has one processor, 2Gi of memory and 1Gi of disk."""

from tests import builders
from tests.cli.situations import manifest

_RESOURCES = {"cpu": "cpu", "mem": "memory", "disk": "ephemeral-storage"}
IN_MEMORY = {"medium": "Memory"}
WITH_DEFAULTS = "with-defaults"
"""The namespace with a LimitRange."""
WITH_RATIO = "with-ratio"
"""The namespace in which a memory limit is at most twice its request."""

_DEFAULTS = {"defaultRequest": {"cpu": "120m", "memory": "24Mi"}, "default": {"cpu": "1", "memory": "32Mi"}}
LIMIT_RANGE = builders.within(
    WITH_DEFAULTS, builders.limit_range("container-defaults", **_DEFAULTS, max={"memory": "256Mi"})
)
SURROUNDINGS = [
    manifest("v1", "Namespace", WITH_DEFAULTS),
    LIMIT_RANGE,
    manifest("v1", "Namespace", WITH_RATIO),
    builders.within(WITH_RATIO, builders.limit_range("ratio", maxLimitRequestRatio={"memory": "2"})),
    manifest("node.k8s.io/v1", "RuntimeClass", "heavy", handler="runc", overhead={"podFixed": {"memory": "16Mi"}}),
    manifest("scheduling.k8s.io/v1", "PriorityClass", "high", value=1000),
]


def resources(requests="", limits=""):
    """Return the amounts of texts such as ``cpu=1 mem=64Mi disk=1Gi``."""
    pairs = {"requests": requests.split(), "limits": limits.split()}
    return {
        side: {_RESOURCES[name]: amount for name, amount in (pair.split("=") for pair in pairs[side])}
        for side in pairs
        if pairs[side]
    }


def container(name="app", requests="", limits="", run=":", mounts=(), **more):
    """Return a container that runs a command, creates /tmp/done and sleeps. ``exit_code`` is that after SIGTERM."""
    exit_code = more.pop("exit_code", "")
    return builders.container(name, "example.test/busybox:1", **resources(requests, limits)) | {
        "imagePullPolicy": "Never",
        "command": ["sh", "-c", f"trap 'exit {exit_code}' TERM; {run}; : >/tmp/done; sleep 100000 & wait"],
        "volumeMounts": [{"name": volume, "mountPath": f"/{volume}"} for volume in mounts],
        **more,
    }


def pod(name, *containers, namespace="default", volumes=None, **spec):
    """Return a Pod; ``volumes`` are emptyDirs by name."""
    spec |= {
        "hostNetwork": True,
        "dnsPolicy": "Default",
        "enableServiceLinks": False,
        "automountServiceAccountToken": False,
        "terminationGracePeriodSeconds": 1,
        "volumes": [{"name": volume, "emptyDir": source} for volume, source in (volumes or {}).items()],
    }
    return builders.within(namespace, builders.pod(*containers, name=name, **spec))


def workload(kind, template, **spec):
    labels = {"app": template["metadata"]["name"]}
    spec["template"] = {"metadata": {"labels": labels}, "spec": template["spec"]}
    if kind == "Job":
        return {"apiVersion": "batch/v1", "kind": kind, "metadata": template["metadata"], "spec": spec}
    spec["selector"] = {"matchLabels": labels}
    return {"apiVersion": "apps/v1", "kind": kind, "metadata": template["metadata"], "spec": spec}


def deployment(template):
    return workload("Deployment", template)


def write(path, mebibytes):
    return f"dd if=/dev/zero of={path} bs=1M count={mebibytes}"


def hold(mebibytes):
    """Keep memory: dd fills its buffer, then waits for a reader that has stopped reading."""
    return f"mkfifo /tmp/pipe; dd if=/dev/zero of=/tmp/pipe bs={mebibytes}M count=1 & exec 3</tmp/pipe; head -c1 <&3"


def touch(mebibytes):
    """Use memory for a moment. The pause lets containerd start to watch for OOM kills."""
    return f"sleep 5; dd if=/dev/zero of=/dev/null bs={mebibytes}M count=1 || exit"


def statuses(stored):
    """Return the status of each container, except for init containers that have done their work."""
    early = stored["status"].get("initContainerStatuses", [])
    unfinished = (status for status in early if status["state"].get("terminated", {}).get("reason") != "Completed")
    return [*unfinished, *stored["status"].get("containerStatuses", [])]


def is_running(stored):
    """Whether all containers of a Pod run, and none has been restarted."""
    found = statuses(stored)
    return bool(found) and all("running" in status["state"] and not status["restartCount"] for status in found)


def has_died(stored):
    """Whether a Pod was ended, or one of its containers."""
    has_ended = any("terminated" in status["state"] or status["restartCount"] for status in statuses(stored))
    return has_ended or stored["status"]["phase"] == "Failed"

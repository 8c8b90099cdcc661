"""Completes the short workloads of tests with the fields that the API server requires."""

from podlaw.manifests.json_path import at, changed

LABELS = {"app": "a"}
_SELECTED = {("spec", "selector", "matchLabels"): LABELS, ("spec", "template", "metadata", "labels"): LABELS}
_REQUIRED = {
    **dict.fromkeys(("Deployment", "ReplicaSet", "DaemonSet", "StatefulSet"), _SELECTED),
    "Job": {("spec", "template", "spec", "restartPolicy"): "Never"},
    "CronJob": {
        ("spec", "schedule"): "@daily",
        ("spec", "jobTemplate", "spec", "template", "spec", "restartPolicy"): "Never",
    },
}


def whole(value):
    """Return an object with those that it lacks; one of another kind, or without a template, stays as it is."""
    if at(value, ("spec", "template", "spec")) or at(value, ("spec", "jobTemplate", "spec", "template", "spec")):
        for path, default in _REQUIRED.get(value["kind"], {}).items():
            value = changed(value, path, at(value, path) or default)
    return value

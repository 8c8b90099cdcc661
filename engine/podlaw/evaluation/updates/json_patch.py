"""Builds the JSON Patch with which the mutating webhook applies house defaults."""

import json
import re
from typing import Any, Final

from podlaw.evaluation.updates import as_written
from podlaw.manifests.json_path import at, changed, steps_of
from podlaw.messages.responses.topics import is_from_house_rule
from podlaw.v1 import policy_pb2 as pb

_LEFT_TO_KUBERNETES: Final = ("/status", "/metadata/annotations")
"""The paths that the webhook never patches."""

_RESOURCES_POINTER: Final = re.compile(r"/spec(/\w*[cC]ontainers/\d+)?/resources(/|$)")


def build_patch(value: Any, verdict: pb.Verdict) -> list[dict[str, Any]]:
    """Return the JSON Patch that gives an object the values of a verdict."""
    operations = json.loads(verdict.json_patch or "[]")
    patch = [operation for operation in operations if not operation["path"].startswith(_LEFT_TO_KUBERNETES)]
    is_pod = at(value, ("spec", "containers")) is not None
    if not is_pod:
        return patch

    # The verdict's patch applies to the Pod as it was written, whose amounts can differ from those of this one.
    patch = [operation for operation in patch if not _RESOURCES_POINTER.match(operation["path"])]
    return patch + _patch_container_resources(value, verdict) + _patch_pod_resources(value, verdict)


def _patch_container_resources(pod: Any, verdict: pb.Verdict) -> list[dict[str, Any]]:
    """Return operations that replace the whole ``resources`` of each container whose amounts change."""
    changes = as_written.differences(as_written.amounts_of(pod), as_written.amounts_in(verdict))
    patched_pod = as_written.with_changes(pod, changes)
    resources_paths = dict.fromkeys(path[:-2] for path in changes)  # without an end such as limits, cpu

    operations = []
    for path in resources_paths:
        pointer = "".join(f"/{step}" for step in path)
        operations.append({"op": "add", "path": pointer, "value": at(patched_pod, path)})
    return operations


def _patch_pod_resources(pod: Any, verdict: pb.Verdict) -> list[dict[str, Any]]:
    """Return the operation that replaces the pod-level ``resources``, if house rules change them.

    Kubernetes' own pod-level defaults are left to the API server: they must count containers that later webhooks add.
    """
    original = at(pod, ("spec", "resources"))
    resources = original
    for amount in verdict.values:
        if amount.path.startswith("spec.resources") and is_from_house_rule(amount):
            resources = changed(resources, steps_of(amount.path)[2:], amount.value)
    for amount in verdict.removed:
        if amount.path.startswith("spec.resources"):
            resources = changed(resources, steps_of(amount.path)[2:], None)

    if resources == original:
        return []
    return [{"op": "add", "path": "/spec/resources", "value": resources}]

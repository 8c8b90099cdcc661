"""The kubectl command that applies a fix to a stored workload."""

import json
from collections.abc import Iterator
from itertools import dropwhile
from typing import Any, Final

from podlaw.cli.output.text import quoted
from podlaw.manifests.json_path import Steps, at, path_text, set_nested, steps_of, text_at
from podlaw.manifests.objects.kinds import group_of, shipped_kinds
from podlaw.manifests.objects.names import controller_references
from podlaw.manifests.units.subjects import POD
from podlaw.workloads.answer import Answer, changes_of

_UID_LABELS: Final = {"labels": dict.fromkeys(("controller-uid", "batch.kubernetes.io/controller-uid"))}
"""A patch that removes the labels which Kubernetes generates for a Job."""


def fix_commands(answer: Answer, options: str) -> Iterator[str]:
    """Yield the command that fixes a stored workload, if there is one; ``options`` selects the cluster.

    It makes all changes in one patch, so that no rejected state lies in between.
    """
    subject = answer.subject
    workload = subject.owner
    if subject.source is not None or subject.kind != POD or workload is None:
        return
    changes = _change_tree(answer)
    if not changes or controller_references(workload.value):  # a controller would undo the patch
        return

    kind = shipped_kinds().find(workload.kind, workload.value)
    is_built_in = kind is not None and kind.is_built_in
    resource = workload.kind.lower()
    if not is_built_in:
        resource += f".{group_of(text_at(workload.value, 'apiVersion'))}"
    target = f"{quoted(f'{resource}/{workload.name}')} -n {quoted(subject.namespace)}{options}"

    path = _template_path(subject.path)
    merge_patch = _to_merge_patch(changes, subject.value)
    for key in reversed(path):
        merge_patch = {key: merge_patch}

    immutable_fields = tuple(kind.entry.get("immutable", ())) if kind else ()
    if path_text(path).startswith(immutable_fields):
        # The template cannot be patched, but a Job that never had a Pod can be replaced.
        if workload.kind == "Job" and not _has_started(workload.value):
            yield _job_replacement(workload.value, target, merge_patch, options)
    elif is_built_in:
        yield f"kubectl patch {target} -p {_quote_json(merge_patch)}"
    else:
        # Custom kinds take no strategic merge patch. A JSON Patch has positions, which hold for one generation only.
        guard = {"op": "test", "path": "/metadata/generation", "value": at(workload.value, ("metadata", "generation"))}
        json_patch = [guard, *_to_json_patch(changes, subject.value, path)]
        yield f"kubectl patch {target} --type=json -p {_quote_json(json_patch)}"


def _template_path(path: Steps) -> Steps:
    """Return the path of a Pod template within its workload, without the ``items[3]`` of a list around it."""
    return tuple(dropwhile(lambda step: isinstance(step, int) or step == "items", path))


def _quote_json(patch: Any) -> str:
    return quoted(json.dumps(patch, separators=(",", ":")))


def _has_started(job: Any) -> bool:
    counters = ("active", "succeeded", "failed", "terminating", "uncountedTerminatedPods", "conditions")
    return any(at(job, ("status", counter)) for counter in counters)


def _job_replacement(job: Any, target: str, patch: Any, options: str) -> str:
    """Return a pipeline that creates a Job again, without the selector that was generated for the old one."""
    if not at(job, ("spec", "manualSelector")):
        template = patch["spec"]["template"] | {"metadata": _UID_LABELS}
        patch = {"metadata": _UID_LABELS, "spec": {"selector": None, "template": template}}
    patched = f"kubectl patch {target} --dry-run=client -o json -p {_quote_json(patch)}"
    return f"{patched} | kubectl replace{options} --force -f -"


def _to_json_patch(tree: dict[Any, Any], value: Any, path: Steps) -> Iterator[dict[str, Any]]:
    """Yield the JSON Patch operations that apply a tree of changes to ``value``, which is at ``path``."""
    for key, branch in tree.items():
        present = at(value, (key,))
        pointer = "".join("/" + str(step).replace("~", "~0").replace("/", "~1") for step in (*path, key))
        if isinstance(branch, dict) and present is not None:
            yield from _to_json_patch(branch, present, (*path, key))
        elif branch:
            yield {"op": "add", "path": pointer, "value": branch}
        else:
            yield {"op": "remove", "path": pointer}


def _change_tree(answer: Answer) -> dict[Any, Any]:
    """Return the new amounts as nested dictionaries, with list indexes as keys too. None removes an amount.

    For example: ``{"spec": {"containers": {0: {"resources": {"limits": {"cpu": "1"}}}}}}``.
    """
    tree: dict[Any, Any] = {}
    for change in changes_of(answer):
        set_nested(tree, steps_of(change.path), change.after or None)
    return tree


def _to_merge_patch(tree: Any, value: Any) -> Any:
    """Return the changes as a strategic merge patch, in which the items of lists have their names."""
    if not isinstance(tree, dict):
        return tree
    if isinstance(value, list):
        return [
            {"name": at(value, (index, "name")), **_to_merge_patch(tree[index], value[index])} for index in sorted(tree)
        ]
    return {key: _to_merge_patch(branch, at(value, (key,))) for key, branch in tree.items()}

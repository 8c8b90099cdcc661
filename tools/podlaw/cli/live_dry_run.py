"""Asks the API server whether it would accept a Pod or claim, for `why --dry-run`."""

import json
from dataclasses import replace
from typing import Any

from podlaw.cli.live_reader import Live
from podlaw.cluster.errors import UnreadableError
from podlaw.cluster.resources import PODS
from podlaw.diagnosis.inventory import BUILT_IN
from podlaw.diagnosis.updates import is_unchanged
from podlaw.manifests.decoding.decoder import encode
from podlaw.manifests.json_path import changed, text_at
from podlaw.manifests.problems.empty_amounts import as_applied
from podlaw.manifests.units.state import ClusterState
from podlaw.manifests.units.subjects import CLAIM, POD, QUOTA, DryRun, Subject


def with_dry_run(subject: Subject, state: ClusterState, live: Live) -> Subject:
    """Return a new or changed Pod or claim with the cluster's answer to a dry run, and any other subject as it is."""
    is_stored = is_unchanged(subject, state) or (subject.owner is None and subject.source is None)
    if subject.kind not in (POD, CLAIM) or subject.error or subject.unchecked or is_stored:
        return subject

    manifest = json.loads(encode(as_applied(subject).value))
    if text_at(manifest, "metadata", "resourceVersion"):  # the API server rejects it in a new object, or if it is stale
        del manifest["metadata"]["resourceVersion"]
    resource = BUILT_IN[subject.kind.lower()]
    is_update = subject.owner is None and subject.object_key in state.previous
    replaced_name = subject.name if is_update else ""

    try:
        is_accepted, response = live.cluster.try_to_create(manifest, subject.namespace, resource, replaced_name)
    except UnreadableError as error:
        live.errors.append(str(error))
        return replace(subject, unchecked=f"the cluster did not decide about {error}")

    if text_at(response, "reason") == "AlreadyExists":  # storage comes after admission
        pod = _try_under_free_name(manifest, subject, live) if state.constraints_of(subject, QUOTA) else {}
        dry_run = DryRun(pod, note=f"admission accepts it; {subject.name} already exists")
    elif is_accepted:
        dry_run = DryRun(pod=response)
    else:
        dry_run = DryRun(message=text_at(response, "message") or "no reason")
    return replace(subject, dry_run=dry_run)


def _try_under_free_name(manifest: dict[str, Any], subject: Subject, live: Live) -> dict[str, Any]:
    """Return what admission makes of a StatefulSet's Pod whose name is taken; an empty dictionary if that fails."""
    if subject.kind != POD or subject.owner is None:
        return {}
    nameless = changed(manifest, ("metadata", "name"), None)  # it also has a `generateName`
    try:
        is_accepted, response = live.cluster.try_to_create(nameless, subject.namespace, PODS, "")
    except UnreadableError:
        return {}
    return response if is_accepted else {}

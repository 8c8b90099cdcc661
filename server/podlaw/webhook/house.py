"""Applies house rules to Pods, as Kubernetes knows neither their denials nor their defaults."""

import asyncio
import json
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from typing import Any, Final

from podlaw.cluster.errors import ClusterError
from podlaw.engine.house_defaults import ASSUMED, HOUSE_DENIAL
from podlaw.manifests.json_path import at, changed, steps_of
from podlaw.manifests.subjects import POD, Owner, Subject
from podlaw.manifests.workloads import subjects_of
from podlaw.v1 import policy_pb2 as pb
from podlaw.webhook.as_written import without_copied_requests
from podlaw.webhook.evaluation import Evaluation, NoAnswerError, findings_of
from podlaw.webhook.messages import AdmissionResponse, Review, controller_of
from podlaw.webhook.view import View, state_of
from podlaw.webhook.wording import rejection_text, response_with

_OWNER_SECONDS: Final = 0.3
_OWNER_LEVELS: Final = 2
"""A Pod belongs to a ReplicaSet or Job, and that to a Deployment or CronJob."""
_ROUNDING: Final = ("patched pod-level request is rounded", "patched pod-level limit is rounded")
"""The names of the rules that round what a house rule has set."""


async def house_answer(evaluation: Evaluation, view: View, *, can_deny: bool) -> AdmissionResponse:
    """Deny a Pod that breaks house rules, or warn. Its workload is read first, as rules may depend on it."""
    review = evaluation.review
    pod = Subject(POD, review.value, "", review.namespace)
    broken = await _broken_rules(evaluation, view, replace(pod, owner=(await _workload_of(review, view))[0]))
    return response_with((rejection_text(pod, finding) for finding in broken), is_denied=can_deny and bool(broken))


async def _broken_rules(evaluation: Evaluation, view: View, pod: Subject) -> list[pb.Finding]:
    """Return the denials of house rules; for an update, of those that the Pod breaks more often than before."""
    state, old = state_of(view.limits(pod.namespace), pod.namespace), evaluation.review.old
    pods = [pod] if old is None else [pod, replace(pod, value=old)]
    verdicts = await evaluation.verdicts([(subject, state) for subject in pods], ())
    if not all(verdicts):
        raise NoAnswerError("there was an error or no time")
    broken = list(_house_denials(verdicts[0]))
    counts = Counter(finding.name for finding in broken)
    counts.subtract(finding.name for verdict in verdicts[1:] for finding in _house_denials(verdict))
    return [finding for finding in broken if counts[finding.name] > 0]


def _house_denials(verdict: pb.Verdict | None) -> Iterator[pb.Finding]:
    """Yield the denials of house rules, also one that a house default hides: nothing will apply that any more."""
    yield from (finding for finding in findings_of(verdict) if finding.rule.house)
    for finding in findings_of(verdict, pb.SEVERITY_WARNING):
        if finding.name == ASSUMED.finding and (denial := finding.explanation.more.get(HOUSE_DENIAL)):
            yield pb.Finding(name=finding.name, rule=finding.rule, summary=denial)


async def _workload_of(review: Review, view: View) -> tuple[Owner | None, Any]:
    """Return the topmost workload of a Pod that can be read in time, and the manifest of its own controller."""
    owner, controller, value = None, None, review.value
    with suppress(TimeoutError, ClusterError):
        async with asyncio.timeout(_OWNER_SECONDS):
            for _ in range(_OWNER_LEVELS):
                if not (reference := controller_of(value)):
                    break
                value = await view.stored(reference["kind"], reference["name"], review.namespace)
                if not value or value["metadata"].get("uid") != reference.get("uid"):
                    break
                controller = controller or value
                owner = next(subjects_of(Subject(reference["kind"], value, "", review.namespace))).owner
    return owner, controller


async def house_defaults(evaluation: Evaluation, view: View) -> AdmissionResponse:
    """Answer with the JSON Patch of the verdict on a new Pod.

    Kubernetes' own pod-level defaults are left to the API server: they must count containers that later webhooks add.
    """
    review = evaluation.review
    state = state_of(view.limits(review.namespace), review.namespace)
    owner, controller = await _workload_of(review, view)
    written, copies = without_copied_requests(review.value, controller)
    pod = Subject(POD, written, "", review.namespace, owner=owner)
    (verdict,) = filter(None, await evaluation.verdicts([(pod, state)], ["jsonPatch"]))
    steps = json.loads(verdict.json_patch or "[]")
    steps += [{"op": "remove", "path": path} for path in sorted(copies.keys() - {step["path"] for step in steps})]
    steps = [step for step in steps if step["op"] != "add" or copies.get(step["path"]) != step["value"]]
    patch = [step for step in steps if not step["path"].startswith(("/status", "/spec/resources"))]
    pod_level = given = at(review.value, ("spec", "resources"))
    for value in verdict.values:
        rule = value.origin.rule  # only a house value can need rounding
        if value.path.startswith("spec.resources") and (rule.house or rule.rule in _ROUNDING):
            pod_level = changed(pod_level, steps_of(value.path)[2:], value.value)
    for value in verdict.removed:
        if value.path.startswith("spec.resources"):
            pod_level = changed(pod_level, steps_of(value.path)[2:], None)
    if pod_level != given:
        patch.append({"op": "add", "path": "/spec/resources", "value": pod_level})
    return AdmissionResponse(patch=json.dumps(patch) if patch else "")

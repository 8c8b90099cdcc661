"""The Pods that replace the running ones, and so get the defaults of new LimitRanges."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from functools import reduce
from typing import Any, NamedTuple

from podlaw.answers.answer import Answer, Ask
from podlaw.answers.namespace_request import evaluated_template
from podlaw.answers.pipeline import single_answers
from podlaw.engine.policy import shipped_policy
from podlaw.engine.values.quantity import Quantity, parse
from podlaw.fleet.answers import without_defaults
from podlaw.fleet.objects import Found, found
from podlaw.manifests.contents import Documents
from podlaw.manifests.decoder import encode
from podlaw.manifests.json_path import at, changed, text_at
from podlaw.manifests.subjects import POD, Subject, containers
from podlaw.v1 import policy_pb2 as pb


class Replacement(NamedTuple):
    """The answer for the new Pods of a workload, and how many running Pods they replace."""

    workload: str
    answer: Answer
    copies: int


def preview_replacements(
    unit: Documents, pods: Iterable[Any], place: str, wanted: pb.EvaluateRequest, ask: Ask
) -> list[Replacement]:
    """Evaluate the replacements of Pods, and note in the state of the unit what they take of its quotas.

    ``place`` is shown as the source of the Pods, and ``wanted`` has the settings for all requests.
    """
    subjects: dict[tuple[str, bytes], Subject] = {}
    copies: Counter[tuple[str, bytes]] = Counter()
    for pod in pods:
        for new in found(pod, POD):
            if not isinstance(new, Found) or new.kind != POD:
                continue
            key = new.workload, _amounts_key(new.value)
            copies[key] += 1
            if key not in subjects:
                subjects[key] = _build_subject(new, text_at(pod, "metadata", "name"), place, wanted.kubernetes)

    answers = single_answers(replace(unit, subjects=list(subjects.values())), wanted, ask)
    replacements = [Replacement(key[0], answer, copies[key]) for key, answer in zip(subjects, answers, strict=True)]
    for replacement in replacements:
        _add_usage(replacement, unit)
    return replacements


def _add_usage(replacement: Replacement, unit: Documents) -> None:
    """Add what all copies of a replacement take of each quota to ``used_by_replacements`` of the unit."""
    subject = replacement.answer.subject
    verdict = replacement.answer.verdict
    for key, amount in evaluated_template(subject, verdict or pb.Verdict()).quota_usage.items():
        quota, _, resource = key.partition("/")
        usage = unit.state.used_by_replacements.setdefault((subject.namespace, quota), {})
        amounts = [parse(amount)] * replacement.copies
        usage[resource] = reduce(Quantity.add, amounts, parse(usage.get(resource, "0"))).text


def _build_subject(new: Found, name: str, place: str, kubernetes: str) -> Subject:
    """Return a replacement without what admission added. It takes the place of the old Pod in the quotas."""
    value = changed(new.value, ("metadata", "name"), name)
    policy = shipped_policy()
    if policy is not None:
        value = without_defaults(value, policy, kubernetes)
    if text_at(value, "spec", "runtimeClassName"):
        value = changed(value, ("spec", "overhead"), None)
    return Subject(POD, {"apiVersion": "v1", "kind": POD, **value}, place, new.namespace, may_exist=True)


def _amounts_key(pod: Any) -> bytes:
    """Return the requests and limits of a Pod as a key: replicas that share them are evaluated once."""
    return encode([at(holder, ("resources",)) for holder in (pod.get("spec"), *containers(pod).values())])

"""The Pods that replace the running ones, and so get the defaults of new LimitRanges.

Suppose that three replicas run with a memory limit of 256Mi that a LimitRange gave them, and a file raises that default
to 512Mi. The old default is taken out of the Pods, and one of them is evaluated as a new Pod. The result is one
:class:`Replacement` with a limit of 512Mi and ``copies=3``.
"""

from collections import Counter
from collections.abc import Iterable
from dataclasses import replace
from functools import reduce
from typing import Any, Final, NamedTuple

from podlaw.audit.answers import find_read_parts
from podlaw.audit.objects import Found, found
from podlaw.audit.old_defaults import without_defaults
from podlaw.engine import Policy
from podlaw.engine.cache_key.relevance import encode_key
from podlaw.engine.policy import shipped_policy
from podlaw.engine.values.quantity import Quantity, parse
from podlaw.manifests.json_path import at, changed, steps_of, text_at
from podlaw.manifests.objects.stored_pods import without_class_values
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import ClusterState
from podlaw.manifests.units.subjects import POD, Subject, containers
from podlaw.messages.requests.cluster_versions import versions_of_request
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask
from podlaw.workloads.namespace_request import evaluated_template
from podlaw.workloads.single_objects import single_answers

_NAME: Final = ("metadata", "name")


class Replacement(NamedTuple):
    """The answer for the new Pods of a workload, and how many running Pods they replace."""

    workload: str
    answer: Answer
    copies: int


def preview_replacements(  # noqa: PLR0913
    unit: Documents,
    pods: Iterable[Any],
    cluster: str,
    template: pb.EvaluateRequest,
    ask: Ask,
    *,
    policy: Policy | None = None,
) -> list[Replacement]:
    """Evaluate the replacements of Pods, each set of replicas once.

    ``cluster`` is shown as the source of the Pods, and ``template`` is the base of all requests. With the ``policy``
    behind ``ask``, replicas are evaluated once even if they differ in fields that no rule reads.
    """
    version = versions_of_request(template).control_plane.minor
    subjects: dict[tuple[str, bytes], Subject] = {}
    copies: Counter[tuple[str, bytes]] = Counter()
    for pod in pods:
        for new in found(pod, POD):
            if not isinstance(new, Found) or new.kind != POD:
                continue
            subject = _build_subject(new, unit, cluster, version)
            if new.may_be_resized and unit.around(subject):  # only a LimitRange adds defaults
                subject = _keep_resized_amounts(subject, new, unit, template, ask)
            content = find_read_parts(subject, unit, policy, version) if policy else subject.value
            key = new.workload, encode_key(content)
            copies[key] += 1
            if key not in subjects:
                subjects[key] = replace(subject, value=changed(subject.value, _NAME, text_at(pod, *_NAME)))

    answers = single_answers(replace(unit, subjects=list(subjects.values())), template, ask)
    return [Replacement(key[0], answer, copies[key]) for key, answer in zip(subjects, answers, strict=True)]


def _keep_resized_amounts(
    subject: Subject, new: Found, unit: Documents, template: pb.EvaluateRequest, ask: Ask
) -> Subject:
    """Keep the amounts of a resized Pod if only a mix of them with defaults is rejected: no new Pod has that mix."""
    resized = subject
    for path, container in containers(new.value).items():
        value = changed(resized.value, (*steps_of(path), "resources"), at(container, ("resources",)))
        resized = replace(resized, value=value)
    with_defaults, with_own_amounts = single_answers(replace(unit, subjects=[subject, resized]), template, ask)
    return resized if with_defaults.refused and not with_own_amounts.refused else subject


def add_quota_usage(replacements: Iterable[Replacement], state: ClusterState) -> None:
    """Add what all copies of the replacements take of each quota to ``state.used_by_replacements``."""
    for _, answer, copies in replacements:
        for key, amount in evaluated_template(answer.subject, answer.verdict or pb.Verdict()).quota_usage.items():
            quota, _, resource = key.partition("/")
            usage = state.used_by_replacements.setdefault((answer.subject.namespace, quota), {})
            amounts = [parse(amount)] * copies
            usage[resource] = reduce(Quantity.add, amounts, parse(usage.get(resource, "0"))).text


def _build_subject(new: Found, unit: Documents, cluster: str, kubernetes: str) -> Subject:
    """Return a replacement without what admission added. It takes the place of the old Pod in the quotas."""
    value = without_defaults(new.value, shipped_policy(), kubernetes)
    if text_at(value, "spec", "runtimeClassName"):
        value = changed(value, ("spec", "overhead"), None)
    subject = Subject(POD, {"apiVersion": "v1", "kind": POD, **value}, cluster, new.namespace, may_exist=True)
    return replace(subject, value=without_class_values(subject.value, unit.state.inputs_for(subject)))

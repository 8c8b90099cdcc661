"""Judges each unfinished Pod of an export by the Pod that will replace it.

Suppose that three replicas run with a memory limit of 256Mi that a LimitRange gave them, and that the default is now
512Mi. The old default is taken out, and one of them is evaluated as a new Pod. A quota must then have room for 1536Mi.
"""

from collections.abc import Iterable, Iterator
from copy import deepcopy
from dataclasses import replace
from typing import Any, Final

from podlaw.engine.policy import shipped_policy
from podlaw.engine.runtime.json_compare import encode_key
from podlaw.manifests.objects.names import workload_title
from podlaw.manifests.objects.stored_pods import (
    as_replaced,
    has_finished,
    is_existing_pod,
    is_replaced_already,
    may_have_been_resized,
    without_class_values,
)
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.subjects import POD, Subject
from podlaw.messages.requests.cluster_versions import ClusterVersions
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask, split_by_unit
from podlaw.workloads.namespace_request import read_quota_usage
from podlaw.workloads.old_defaults import keep_defaults, without_defaults
from podlaw.workloads.single_objects import answer_unit
from podlaw.workloads.unit_versions import versions_of_units

WITHOUT_DEFAULTS: Final = "Stored Pods count without the defaults that they once got."


def with_replacements(  # noqa: PLR0913 - the options are named
    singles: Iterable[Answer],
    documents: Documents,
    options: pb.EvaluateRequest,
    ask: Ask,
    *,
    node: pb.NodeState | None,
    are_counted: bool,
) -> Iterator[Answer]:
    """Yield the answer about each subject. For a running Pod, yield that about its replacement if it matters.

    ``are_counted`` says that the caller, such as an audit, has evaluated the replacements of the Pods in quotas' usage.
    """
    by_unit = split_by_unit(singles, documents)
    for unit, versions in zip(documents.units, versions_of_units(documents, options, node), strict=True):
        replacements = Replacements(unit, versions, options, ask)
        for answer in by_unit[unit]:
            pod = answer.subject
            is_done = are_counted and pod.may_exist
            needs_replacement = answer.verdict is not None and is_running(pod) and not is_done
            new = replacements.evaluate(pod, as_stored=answer) if needs_replacement else answer
            # A Pod that no quota has counted yet takes its room as a new Pod, so the new amounts must be in its answer.
            if new is answer or (new.outcome is answer.outcome and pod.may_exist):
                yield answer
                continue
            if WITHOUT_DEFAULTS not in documents.remarks:
                documents.remarks.append(WITHOUT_DEFAULTS)
            yield replace(new, subject=pod, verdict=deepcopy(new.verdict), later=answer.later)


def is_running(subject: Subject) -> bool:
    """Whether a subject is a Pod of a cluster that has not finished."""
    return subject.owner is None and is_existing_pod(subject.value, subject.kind) and not has_finished(subject)


class Replacements:
    """Evaluates the Pods that replace those of one unit. Equal replicas share one answer."""

    def __init__(self, unit: Documents, versions: ClusterVersions, options: pb.EvaluateRequest, ask: Ask) -> None:
        self._unit = unit
        self._versions = versions
        self._options = options
        self._ask = ask
        self._answers: dict[bytes, Answer] = {}

    def evaluate(self, pod: Subject, as_stored: Answer | None = None) -> Answer:
        """Return the answer about the replacement of a Pod, and note in the unit's state what that takes of quotas.

        ``as_stored`` is the answer about the Pod itself. It is reused if admission has added nothing to that Pod.
        """
        new = replace(pod, value=as_replaced(pod.value), may_exist=False)
        submitted = self._undo_admission(new, new.value)
        answer = as_stored if as_stored and submitted == new.value else self._admit(pod, submitted)
        if answer.refused and answer.limit_ranges and may_have_been_resized(pod.value):
            # A resized request can exceed today's default limit, but a new Pod does not have it.
            resized = self._admit(pod, self._undo_admission(new, keep_defaults(new.value, shipped_policy())))
            answer = answer if resized.refused else resized

        by_pod = self._unit.state.used_by_replacements.setdefault(pod.namespace, {})
        workload = workload_title(pod.value, POD, pod.namespace)
        if not is_replaced_already(pod.value):
            by_pod[workload, pod.name] = read_quota_usage(answer.verdict or pb.Verdict())
        return answer

    def _undo_admission(self, pod: Subject, manifest: Any) -> Any:
        """Return a manifest of a Pod without what LimitRanges, a PriorityClass or a RuntimeClass once added to it."""
        manifest = without_class_values(manifest, self._unit.state.inputs_for(pod))
        policy, minor = shipped_policy(), self._versions.control_plane.minor
        return without_defaults(manifest, policy, minor if minor in policy.minors else "")

    def _admit(self, pod: Subject, manifest: Any) -> Answer:
        key = encode_key((pod.namespace, pod.may_exist, pod.unchecked, manifest))
        if key not in self._answers:
            new = replace(pod, value={"apiVersion": "v1", "kind": POD, **manifest})
            alone = self._unit.with_state(replace(self._unit.state, other_units=()), [new])
            (self._answers[key],) = answer_unit(alone, self._versions, self._options, self._ask)
        return self._answers[key]

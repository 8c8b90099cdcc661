"""Warns of the Pods that a VerticalPodAutoscaler can make, but that the namespace would not take.

Suppose that an autoscaler may raise a container's memory to 4Gi. Admission is asked about a Pod of that size, which a
LimitRange with a maximum of 2Gi rejects. If it is admitted, the quotas are checked with all replicas at that size.
"""

from collections.abc import Iterable, Iterator, Sequence
from copy import deepcopy
from dataclasses import replace
from typing import Any, Final

from podlaw.engine.values.records import Record
from podlaw.manifests.json_path import changed, steps_of
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.manifests.units.subjects import QUOTA, Subject, container_names
from podlaw.messages.responses.findings import SHORT_SUMMARY
from podlaw.messages.responses.outcome import identity_of, rejections_among, warning_message
from podlaw.messages.responses.topics import TOPIC
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import RefusedQuestion, read_conclusion
from podlaw.workloads.namespace_findings import parse_request_path
from podlaw.workloads.namespace_members import Member
from podlaw.workloads.namespace_question import NamespaceQuestion
from podlaw.workloads.namespace_request import evaluated_template

_SMALLEST: Final = "smallestPods"
_LARGEST: Final = "largestPods"
"""The conclusions of the rules about namespaces."""

_LOWER_MAXIMUM_HINT: Final = ". A lower maxAllowed helps, too"

TOO_LARGE: Final = "vertical-autoscalers/above-maximum"
TOO_SMALL: Final = "vertical-autoscalers/below-minimum"


class Resize(Record, frozen=True):
    """A Pod template at the smallest or largest size that the autoscaler named ``scaler`` can set.

    In the request about the namespace, ``member`` is the index of the workload, and ``template`` that of its template.
    Each of the ``amounts`` has a container, a resource, and the new request and limit.
    """

    member: int
    template: int
    is_largest: bool
    scaler: str
    amounts: list[dict[str, str]]

    def apply(self, subject: Subject, verdict: pb.Verdict) -> Subject:
        """Return the Pod with these amounts. The autoscaler sees it after the defaults of LimitRanges."""
        value: Any = subject.value
        paths = {name: path for path, name in container_names(value).items()}
        for default in verdict.values:
            if default.subject:
                value = changed(value, steps_of(default.path), default.value)

        for amount in self.amounts:
            for requirement in ("request", "limit"):
                steps = (*steps_of(paths[amount["container"]]), "resources", f"{requirement}s", amount["resource"])
                value = changed(value, steps, amount.get(requirement))
        return replace(subject, value=value)

    def rejections(self, verdict: pb.Verdict, before: pb.Verdict) -> Iterator[pb.Finding]:
        """Yield the rejections of the Pod that it did not have ``before``, and that the autoscaler does not avoid.

        The autoscaler keeps a Pod within the bounds of LimitRanges for whole Pods, as far as its policy allows. So such
        a bound only counts if even the smallest Pod is above it, or the largest below it.
        Rejections by quotas are left out, because the caller checks quotas with all replicas.
        """
        known = {(finding.name, finding.explanation.at) for finding in rejections_among(before.findings)}
        for finding in rejections_among(verdict.findings):
            explanation = finding.explanation
            if (finding.name, explanation.at) in known:
                continue

            is_about_whole_pod = not explanation.at.startswith("spec")  # then `at` names a sum instead of a field
            avoidable_bound = explanation.at_most if self.is_largest else explanation.at_least
            is_avoided = explanation.limit_range and is_about_whole_pod and avoidable_bound == explanation.bound
            if not is_avoided and (explanation.limit_range or finding.field or finding.rule.house):
                yield finding

    def warn_of_rejection(self, rejection: pb.Finding) -> pb.Finding:
        """Return the warning about a rejection of the Pod."""
        explanation = rejection.explanation
        name = TOO_LARGE if explanation.at_most and explanation.at_most == explanation.bound else TOO_SMALL
        text = f"its new Pods are rejected: {rejection.summary}. Change minAllowed, maxAllowed or controlledValues"
        return warning_message(name, self._at_bound(text), explanation={"resource": explanation.resource})

    def warn_of_shortage(self, shortage: pb.Finding) -> pb.Finding:
        """Return the warning about a finding that the namespace gets with this Pod."""
        text = self._at_bound(shortage.summary + _LOWER_MAXIMUM_HINT)
        warning = warning_message(TOO_LARGE, text, stage=shortage.stage, explanation=shortage.explanation)
        for key in ("shortage", TOPIC):  # today's replicas have room
            warning.explanation.more.pop(key, None)
        if short_summary := shortage.explanation.more.get(SHORT_SUMMARY):
            warning.explanation.more[SHORT_SUMMARY] = self._at_bound(short_summary + _LOWER_MAXIMUM_HINT)
        return warning

    def _at_bound(self, text: str) -> str:
        bound = "largest" if self.is_largest else "smallest"
        return f"at the {bound} size that VerticalPodAutoscaler {self.scaler} can set, {text}"


_ResizedPod = tuple[Resize, pb.EvaluatedTemplate]


def _resizes_in(verdict: pb.Verdict) -> list[Resize]:
    """Return the Pods that the rules ask to try, the smallest first."""
    return [
        Resize(int(pod["object"]), int(pod["template"]), name == _LARGEST, pod["scaler"], pod["amounts"])
        for name in (_SMALLEST, _LARGEST)
        for pod in read_conclusion(verdict, name, [])
    ]


def check_resizes(question: NamespaceQuestion, verdict: pb.Verdict) -> None:
    """Try the sizes that the verdict on a namespace lists, and add the warnings to its members."""
    largest_pods = _check_admission(question, _resizes_in(verdict))
    if not largest_pods:
        return
    try:
        at_largest = question.send(_build_resized_objects(question, largest_pods))
    except RefusedQuestion:
        return
    _warn_of_new_shortages(at_largest, question.members, largest_pods)


def _check_admission(question: NamespaceQuestion, resizes: Iterable[Resize]) -> list[_ResizedPod]:
    """Warn each member of its first rejected size. Return the largest Pods that remain to be checked against quotas."""
    largest_pods = []
    warned_members: set[int] = set()
    for resize in resizes:
        member = question.members[resize.member]
        original = member.templates[resize.template]
        pod = resize.apply(original.subject, original.verdict)
        verdict = question.admit(pod)
        if verdict is None or resize.member in warned_members:
            continue

        if rejection := next(resize.rejections(verdict, original.verdict), None):
            warned_members.add(resize.member)
            member.add_finding(resize.warn_of_rejection(rejection))
        elif resize.is_largest and question.state.constraints_in(question.namespace, QUOTA):
            verdict.ClearField("findings")  # so that the Pod counts as admitted
            largest_pods.append((resize, evaluated_template(pod, verdict)))
    return largest_pods


def _build_resized_objects(question: NamespaceQuestion, pods: Iterable[_ResizedPod]) -> list[pb.NamespaceObject]:
    """Return the objects of the namespace, with resized Pods instead of their own."""
    objects = question.build_objects()
    for resize, template in pods:
        workload = objects[resize.member]
        # The usage of the quotas includes the former Pods of a stored object, so this is an update.
        if is_stored(question.members[resize.member].subject.value) and not workload.HasField("stored"):
            workload.stored.CopyFrom(deepcopy(workload))
        workload.templates[resize.template].CopyFrom(template)
    return objects


def _warn_of_new_shortages(verdict: pb.Verdict, members: Sequence[Member], pods: Iterable[_ResizedPod]) -> None:
    """Warn each resized member of the first quota that it newly exceeds."""
    not_warned = {resize.member: resize for resize, _ in pods}
    for finding in verdict.findings:
        path = parse_request_path(finding.root)
        if path is None or path.input != "objects" or path.position not in not_warned:
            continue
        member = members[path.position]
        asks_for_quota = bool(finding.explanation.at_least)
        if asks_for_quota and identity_of(finding) not in map(identity_of, member.findings):
            resize = not_warned.pop(path.position)
            member.add_finding(resize.warn_of_shortage(finding))

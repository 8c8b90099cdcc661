"""Warns of the Pods that a VerticalPodAutoscaler can make, but that the namespace would not take.

Suppose that an autoscaler may raise a container's memory to 4Gi. Admission is asked about a Pod of that size, which a
LimitRange with a maximum of 2Gi rejects. If it is admitted, the quotas are checked with all replicas at that size.
"""

from collections.abc import Iterable, Sequence
from copy import deepcopy

from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.manifests.units.subjects import QUOTA
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import RefusedQuestion
from podlaw.workloads.namespace_findings import parse_request_path
from podlaw.workloads.namespace_members import Member
from podlaw.workloads.namespace_question import NamespaceQuestion
from podlaw.workloads.namespace_request import evaluated_template
from podlaw.workloads.resizes import Resize, resizes_in

_ResizedPod = tuple[Resize, pb.EvaluatedTemplate]


def check_resizes(question: NamespaceQuestion, verdict: pb.Verdict) -> None:
    """Try the sizes that the verdict on a namespace lists, and add the warnings to its members."""
    largest_pods = _check_admission(question, resizes_in(verdict))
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
        if asks_for_quota and not _is_known(finding, member):
            resize = not_warned.pop(path.position)
            member.add_finding(resize.warn_of_shortage(finding))


def _is_known(finding: pb.Finding, member: Member) -> bool:
    """Whether an object already has a finding of this name about the same key of a quota."""
    key = finding.name, finding.explanation.subject, finding.explanation.resource
    return any((old.name, old.explanation.subject, old.explanation.resource) == key for old in member.findings)

"""Asks the rules about namespaces whether each workload of a review has room for all its replicas."""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from podlaw.manifests.json_path import changed
from podlaw.manifests.state import ClusterState
from podlaw.manifests.subjects import Subject
from podlaw.messages.namespace_request import AMOUNTS, evaluated_template, namespace_object, namespace_request
from podlaw.messages.namespaces import shortages_among
from podlaw.v1 import policy_pb2 as pb


def room_questions(
    checks: Sequence[tuple[Subject, ClusterState]], verdicts: Sequence[pb.Verdict | None], *, is_new: bool
) -> dict[int, pb.EvaluateRequest]:
    """Return a request for each workload that lacks replicas and counts in a quota, by the position of its Pod."""
    workloads: dict[tuple[str, int], list[tuple[int, pb.Verdict]]] = defaultdict(list)
    for position, ((subject, state), verdict) in enumerate(zip(checks, verdicts, strict=True)):
        if verdict is not None:
            workloads[str(subject.owner), id(state)].append((position, verdict))
    questions = {}
    for created in workloads.values():
        first, pod_verdict = created[0]
        pod, state = checks[first]
        if pod.owner and pod.owner.missing and any(AMOUNTS in verdict.conclusions.more for _, verdict in created):
            value = changed(pod.owner.manifest, ("metadata", "uid"), None) if is_new else pod.owner.manifest
            templates = (evaluated_template(checks[position][0], verdict) for position, verdict in created)
            workload = namespace_object(pod.owner.kind, value, templates)
            questions[first] = namespace_request(state, pod.namespace, [workload], pod_verdict.kubernetes)
    return questions


def add_shortages(
    verdicts: list[pb.Verdict | None], positions: Iterable[int], answers: Iterable[pb.Verdict | None]
) -> None:
    """Add the shortages in the answers to the verdicts; an admitted Pod without an answer loses its verdict."""
    for position, answer in zip(positions, answers, strict=True):
        verdict = verdicts[position]
        if verdict is None or not verdict.allowed:
            continue
        if answer is None:
            verdicts[position] = None
            continue
        for finding in answer.findings:
            for text in shortages_among([finding]):
                verdict.findings.add(name=finding.name, severity=finding.severity, summary=text)

"""Keeps the past of a cluster from failing a run: a finished Pod, a CronJob's earlier run, an idle ReplicaSet."""

from collections.abc import Container, Iterator, Sequence
from dataclasses import replace

from podlaw.manifests.json_path import text_at
from podlaw.manifests.objects.names import controller_references
from podlaw.manifests.objects.stored_pods import has_finished
from podlaw.workloads.answer import Answer


def without_past_failures(answers: Sequence[Answer]) -> Iterator[Answer]:
    """Yield the answers. An object that nothing creates again is "not checked" where it would fail."""
    past = find_past(answers)
    for answer in answers:
        if answer not in past:
            yield answer
        elif answer.verdict is None or not answer.fails:
            yield replace(answer, is_past=True)
        else:
            cause = answer.refusals[0].summary if answer.refused else answer.why_not_checked
            reason = f"it has ended, and nothing creates it again. For a new one: {cause}"
            yield replace(answer.withdrawn(reason), orders=None, is_past=True)


def find_past(answers: Sequence[Answer]) -> set[Answer]:
    """Return the answers about what has ended, and is not created again."""
    workloads = {(answer.unit, *answer.subject.object_key) for answer in answers if answer.subject.owner}
    return {answer for answer in answers if _is_past(answer, workloads)}


def _is_past(answer: Answer, workloads: Container[tuple[str, ...]]) -> bool:
    """Whether it is a finished Pod, or a workload without Pods whose controller has the template for the next ones."""
    subject, owner = answer.subject, answer.subject.owner
    if subject.source is None or subject.source.is_live:  # `why` explains it
        return False
    if owner is None:
        return has_finished(subject)
    has_controller = any(
        (answer.unit, text_at(reference, "kind"), subject.namespace, text_at(reference, "name")) in workloads
        for reference in controller_references(owner.value)
    )
    return has_controller and (owner.has_ended or owner.replicas == 0)

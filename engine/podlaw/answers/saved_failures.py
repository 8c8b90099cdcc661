"""Quotes the rejection in the status of a saved workload. It may be out of date, so it is only a warning."""

from collections.abc import Iterable, Iterator
from typing import Final

from podlaw.answers.answer import Answer, Outcome
from podlaw.manifests.contents import Documents
from podlaw.v1 import policy_pb2 as pb

SAVED_FAILURE: Final = "status/rejected"
_NEXT_STEP: Final = "If its Pods are still missing, ask the cluster with `kubectl podlaw why`"


def with_saved_failures(answers: Iterable[Answer], documents: Documents) -> Iterator[Answer]:
    """Yield the answers with that warning. A rejected object does not get it, because its findings say more."""
    is_ignored = SAVED_FAILURE in documents.ignored
    for answer in answers:
        message = answer.subject.cluster_message
        if message and not is_ignored and answer.outcome is not Outcome.REJECTED:
            yield answer.with_findings([_quote_failure(message)])
        else:
            yield answer


def _quote_failure(message: str) -> pb.Finding:
    cause = f"its status says that the cluster rejected a Pod: {message.removesuffix('.')}."
    warning = pb.Finding(
        name=SAVED_FAILURE, severity=pb.SEVERITY_WARNING, summary=f"{cause} {_NEXT_STEP}", message=message
    )
    warning.explanation.more.update({"beforeStep": cause, "nextStep": f"{_NEXT_STEP}."})
    return warning

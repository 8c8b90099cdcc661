"""The one reader of the statuses in an export: it adds what they report to the answers, as warnings.

A status can report a rejected Pod, a Pod that waits for a node or a resize, an eviction, or a killed container.
What a cluster reports at the moment is left to `why`.
"""

from collections.abc import Iterable

from podlaw.engine.verdict import Outcome
from podlaw.manifests.json_path import at
from podlaw.manifests.units.contents import Documents
from podlaw.manifests.units.state import ClusterState
from podlaw.manifests.units.subjects import POD
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer, Ask
from podlaw.workloads.saved_failures import SAVED_SHORTAGE, RejectionEvents, find_saved_failure


def with_statuses(answers: Iterable[Answer], documents: Documents, ask: Ask, *, explains_deaths: bool) -> list[Answer]:
    """Return the answers with those warnings. `why` explains deaths itself, from what the cluster reports."""
    results = _with_saved_failures(answers, documents)
    has_pod_status = any(answer.subject.kind == POD and at(answer.subject.value, ("status",)) for answer in results)
    if not explains_deaths or not has_pod_status:
        return results

    from podlaw.diagnosis.saved import with_deaths  # other runs do without the diagnosis and its rules

    return list(with_deaths(results, documents, ask))


def _with_saved_failures(answers: Iterable[Answer], documents: Documents) -> list[Answer]:
    """Quote the failures other than deaths. A rejected object gets none, because its findings say more."""
    results = list(answers)
    states = {unit.name: unit.state for unit in documents.units}
    events = RejectionEvents(item for state in states.values() for item in state.objects)

    pending = []
    for position, answer in enumerate(results):
        warning = _find_failure_of(answer, states[answer.unit], events)
        if warning is None or answer.verdict is None or warning.name in documents.ignored:
            continue
        if warning.name == SAVED_SHORTAGE:
            from podlaw.workloads.placing.update_warnings import find_room_warnings

            if find_room_warnings(answer.verdict.on_node):  # podlaw has found that itself, with the amounts
                continue
            pending.append(answer.subject)
        results[position] = answer.with_findings([warning])

    if pending:
        from podlaw.workloads.placing.pending_pods import withdraw_fits

        withdraw_fits(pending, results)
    return results


def _find_failure_of(answer: Answer, state: ClusterState, events: RejectionEvents) -> pb.Finding | None:
    """Return the failure of an object in a file."""
    subject = answer.subject
    if subject.kind != POD or subject.dry_run is not None or answer.outcome is Outcome.REJECTED:
        return None
    if owner := subject.owner:
        if owner.is_observed:
            return None
        return find_saved_failure(owner.value, owner.kind) or events.find_failure(owner)

    is_observed = subject.source is None or subject.object_key in state.previous
    return None if is_observed else find_saved_failure(subject.value, POD)

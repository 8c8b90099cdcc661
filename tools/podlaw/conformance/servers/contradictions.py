"""Finds the fields of a server's response that contradict the rest of it.

A response gives some decisions in several fields, of which a facet reads one. For example, the facet ``admission``
reads the findings, whereas callers act on ``outcome``. These checks need no other answer to compare with, so they also
hold for users' own cases and house rules.

A response describes the Pod of the request twice: in ``verdict.on_node``, and among the Pods of ``node_report``.
"""

import json
from collections import Counter
from collections.abc import Callable, Collection, Iterator
from copy import deepcopy
from typing import Final

from podlaw.cases.answering.own_facets import qualified_name
from podlaw.conformance.case_files.amounts import is_same_amount
from podlaw.conformance.case_files.field_selectors import DECISION_PARTS, find_compared_facet
from podlaw.conformance.objections import Objection
from podlaw.conformance.servers import returned_objects
from podlaw.conformance.servers.response_fields import CAUSES_PRESSURE, OBJECT_PARTS
from podlaw.conformance.service_calls import Exchange
from podlaw.messages.responses.outcome import ADMISSIONS, is_rejected, outcome_of
from podlaw.v1 import policy_pb2 as pb

_OUTCOMES: Final = {number: name for name, number in pb.Admission.items()}
_MEANINGS: Final = {
    pb.ADMISSION_ADMITTED: "admits the object",
    pb.ADMISSION_REJECTED: "rejects the object",
    pb.ADMISSION_NOT_CHECKED: "leaves the object unchecked",
}
_DECISIONS: Final = {number: name for name, number in pb.Decision.items()}
_EVICTION: Final = "verdict.on_node.eviction"
_PRESSURE: Final = "nodePressure"
_OWN_POD: Final = "pod"
"""In the report on the node, this ``about`` marks the Pod of the request."""


def find_contradictions(
    exchanges: Collection[Exchange], facets: Collection[str], selectors: Collection[str]
) -> Iterator[Objection]:
    """Yield the contradictions in those parts of a case that its ``facets`` have, and the ``selectors`` choose."""
    for check, parts in _CHECKS.items():
        if facet := find_compared_facet(parts, facets, selectors):
            for exchange in exchanges:
                yield from (Objection(sentence, facet) for sentence in check(exchange))


def _check_decision(exchange: Exchange) -> Iterator[str]:
    """Compare ``outcome`` and ``allowed`` with the findings."""
    request, response = exchange.request, exchange.response
    if not (returned_objects.object_field(request) or request.limit_ranges or request.resource_quotas):
        return  # there is nothing to admit
    decision = ADMISSIONS[outcome_of(response.verdict)]
    # Another implementation may explain its doubt in `reason` alone. That contradicts only a recorded outcome.
    has_explained_doubt = response.outcome == pb.ADMISSION_NOT_CHECKED and response.reason
    if decision == pb.ADMISSION_ADMITTED and has_explained_doubt and not exchange.has_own_facets:
        decision = pb.ADMISSION_NOT_CHECKED

    if response.outcome != decision:
        yield f"outcome is {_OUTCOMES.get(response.outcome, response.outcome)}, but the verdict {_MEANINGS[decision]}"
    if decision == pb.ADMISSION_NOT_CHECKED:  # another implementation may set `allowed` from its rejections alone
        return
    if response.verdict.allowed != (decision == pb.ADMISSION_ADMITTED):
        yield f"verdict.allowed is {json.dumps(response.verdict.allowed)}, but the verdict {_MEANINGS[decision]}"


def _check_patch(exchange: Exchange) -> Iterator[str]:
    """Apply the patch as a caller would, and compare the result with the returned object."""
    field, verdict = returned_objects.object_field(exchange.request), exchange.response.verdict
    if not field or is_rejected(verdict):  # nobody stores a rejected object
        return
    if not verdict.json_patch and not verdict.HasField(field):  # a facet notices this, if it needs them
        return

    try:
        patched = returned_objects.apply_patch(verdict, returned_objects.decode_object(exchange.request, field))
    except returned_objects.PatchError as error:
        yield f"verdict.json_patch cannot be applied: {error}"
        return

    for difference in returned_objects.object_differences(returned_objects.decode_object(verdict, field), patched):
        yield (
            f"verdict.json_patch leads to {difference.answered} at {difference.place}, "
            f"but verdict.{field} has {difference.recorded}"
        )


def _check_eviction(exchange: Exchange) -> Iterator[str]:
    """Check the eviction of each Pod, and compare that of the request's Pod with the report on the node."""
    response = exchange.response
    yield from _check_against_first_cycle(response.verdict.on_node, "verdict.on_node")
    for index, pod in enumerate(response.node_report.pods):
        yield from _check_against_first_cycle(pod, f"node_report.pods[{index}]")

    own = response.verdict.on_node.eviction
    reported = _find_in_report(response).eviction
    for field in ("evicted", "has_assumed_thresholds"):
        if reported.evicted and getattr(reported, field) != getattr(own, field):
            yield f"{_EVICTION}.{field} differs from that of the same Pod in node_report"


def _check_against_first_cycle(pod: pb.PodOnNode, path: str) -> Iterator[str]:
    """Compare ``evicted``, which covers all cycles of the kubelet, with the first cycle, which cases record."""
    eviction = pod.eviction
    if not eviction.first_cycle:  # the facet then reads `evicted` itself
        return

    claim = f"{path}.eviction.evicted is {_DECISIONS.get(eviction.evicted, 'invalid')}"
    match eviction.evicted:
        case pb.DECISION_YES:
            if not eviction.check:
                yield f"{claim}, but no check evicts the Pod"
        case pb.DECISION_NO:
            if eviction.first_cycle == pb.DECISION_YES or eviction.check:
                yield f"{claim}, but the check {eviction.check!r} evicts the Pod"
            elif _is_unknown(pod, "eviction", _PRESSURE):
                yield f"{claim}, but the eviction is listed as unknown"
        case _:
            is_explained = eviction.evicted == pb.DECISION_UNKNOWN and pod.unknown
            if not is_explained:
                yield f"{claim}, but no reason is given"


def _check_victims(exchange: Exchange) -> Iterator[str]:
    """Compare the victims, which Kubernetes does not name, with the report on the node and with the warning."""
    response = exchange.response
    if not response.HasField("node_report") or exchange.has_own_facets:  # these include the victims themselves
        return
    victims = {victim.pod: victim.evicted for victim in response.verdict.on_node.eviction.victims}
    at_risk = {qualified_name(pod) for pod in response.node_report.pods if pod.eviction.evicted != pb.DECISION_NO}
    for name in sorted(victims.keys() - at_risk):
        yield f"{_EVICTION}.victims has {name}, but node_report does not evict it"
    for name in _find_certain_victims(exchange):
        if victims.get(name) != pb.DECISION_YES:
            yield f"{_EVICTION}.victims does not evict {name}, but node_report does because of the assumed usage"

    has_warning = any(finding.name == CAUSES_PRESSURE for finding in response.verdict.findings)
    if pb.DECISION_YES in victims.values() and not has_warning:
        yield f"verdict.findings lacks {CAUSES_PRESSURE}, but the Pod has victims"
    if has_warning and not exchange.request.node.assumed_usage:
        yield f"verdict.findings has {CAUSES_PRESSURE}, but no usage is assumed"


def _find_certain_victims(exchange: Exchange) -> list[str]:
    """Return the other Pods that pressure evicts, and that the server lets stay if no usage is assumed."""
    response = exchange.response
    evicted = [qualified_name(pod) for pod in response.node_report.pods if _is_evicted_neighbour(pod)]
    are_victims_unknown = _is_unknown(response.verdict.on_node, "victims", "eviction", _PRESSURE)
    if not evicted or not exchange.request.node.assumed_usage or are_victims_unknown:
        return []

    without_usage = deepcopy(exchange.request)
    without_usage.node.ClearField("assumed_usage")
    report = exchange.send(without_usage).node_report
    if report.conditions:  # the node is under pressure anyway
        return []
    staying = {qualified_name(pod) for pod in report.pods if pod.eviction.evicted == pb.DECISION_NO}
    return [name for name in evicted if name in staying]


def _is_evicted_neighbour(pod: pb.PodOnNode) -> bool:
    return pod.about != _OWN_POD and pod.eviction.evicted == pb.DECISION_YES and pod.eviction.check == _PRESSURE


def _check_qos_class(exchange: Exchange) -> Iterator[str]:
    """Compare the Pod's QoS class with that in the report on the node."""
    own = exchange.response.verdict.on_node.qos.qos_class
    reported = _find_in_report(exchange.response).qos.qos_class
    if reported and reported != own:
        yield f"verdict.on_node.qos.qos_class is {own}, but node_report has {reported}"


def _check_pod_counts(exchange: Exchange) -> Iterator[str]:
    """Compare the second number in "rank 2 of 5" with the report on the node."""
    counts = Counter(rank.signal for pod in exchange.response.node_report.pods for rank in pod.ranks)
    for rank in exchange.response.verdict.on_node.ranks:
        if rank.pod_count and rank.signal in counts and rank.pod_count != counts[rank.signal]:
            yield f"verdict.on_node.ranks has pod_count {rank.pod_count}, but node_report ranks {counts[rank.signal]}"


def _check_memory_limits(exchange: Exchange) -> Iterator[str]:
    """Compare each container's ``memory_max`` with the same limit in bytes."""
    for index, container in enumerate(exchange.response.verdict.on_node.containers):
        text, size = container.cgroup.memory_max, container.cgroup.memory_limit_bytes
        agrees = is_same_amount(text, size) if size > 0 else text == "no limit"
        if text and not agrees:
            yield f"verdict.on_node.containers[{index}].cgroup.memory_max is {text}, but memory_limit_bytes is {size}"


def _is_unknown(pod: pb.PodOnNode, *parts: str) -> bool:
    return any(unknown.part in parts for unknown in pod.unknown)


def _find_in_report(response: pb.EvaluateResponse) -> pb.PodOnNode:
    """Return what the report on the node says about the Pod of the request; an empty message if nothing."""
    return next((pod for pod in response.node_report.pods if pod.about == _OWN_POD), pb.PodOnNode())


_CHECKS: Final[dict[Callable[[Exchange], Iterator[str]], tuple[str, ...]]] = {
    _check_decision: DECISION_PARTS,
    _check_patch: OBJECT_PARTS,
    _check_eviction: ("onNode.evicted",),
    _check_victims: ("onNode.evicted",),
    _check_qos_class: ("onNode.qosClass",),
    _check_pod_counts: ("onNode.ranks",),
    _check_memory_limits: ("onNode.containers",),
}
"""Each check runs if one of these parts of a case is compared."""

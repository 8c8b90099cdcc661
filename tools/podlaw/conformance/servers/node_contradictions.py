"""The checks of :mod:`podlaw.conformance.servers.contradictions` that concern a Pod on a node."""

from collections import Counter
from collections.abc import Iterator
from typing import Final

from podlaw.cases.answering.own_facets import qualified_name
from podlaw.conformance.case_files.amounts import is_same_amount
from podlaw.conformance.servers.response_fields import CAUSES_PRESSURE
from podlaw.conformance.service_calls import Exchange
from podlaw.v1 import policy_pb2 as pb

_DECISIONS: Final = {number: name for name, number in pb.Decision.items()}
_EVICTION: Final = "verdict.on_node.eviction"
_PRESSURE: Final = "nodePressure"


def check_eviction(exchange: Exchange) -> Iterator[str]:
    """Compare ``evicted``, which covers all cycles of the kubelet, with the first cycle, which cases record."""
    response = exchange.response
    pods = {"verdict.on_node": response.verdict.on_node}
    pods |= {f"node_report.pods[{index}]": pod for index, pod in enumerate(response.node_report.pods)}
    for path, pod in pods.items():
        if objection := _object_to_eviction(pod):
            yield f"{path}.eviction.evicted is {_DECISIONS.get(pod.eviction.evicted, 'invalid')}, but {objection}"

    reported = _find_in_report(response).eviction
    for field in ("evicted", "has_assumed_thresholds"):
        if reported.evicted and getattr(reported, field) != getattr(response.verdict.on_node.eviction, field):
            yield f"{_EVICTION}.{field} differs from that of the same Pod in node_report"


def _object_to_eviction(pod: pb.PodOnNode) -> str:
    """Return what speaks against the Pod's ``evicted``; "" if nothing does."""
    eviction = pod.eviction
    if not eviction.first_cycle:  # the facet then reads `evicted` itself
        return ""
    if eviction.evicted == pb.DECISION_YES:
        return "" if eviction.check else "no check evicts the Pod"
    if eviction.evicted != pb.DECISION_NO:
        return "" if eviction.evicted == pb.DECISION_UNKNOWN and pod.unknown else "no reason is given"
    if eviction.first_cycle == pb.DECISION_YES or eviction.check:
        return f"the check {eviction.check!r} evicts the Pod"
    return "the eviction is listed as unknown" if _is_unknown(pod, "eviction", _PRESSURE) else ""


def check_victims(exchange: Exchange) -> Iterator[str]:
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
    """Return the other Pods that pressure evicts, if the server says that there is none without the assumed usage."""
    others = [pod for pod in exchange.response.node_report.pods if pod.about != "pod"]
    evicted = [pod for pod in others if pod.eviction.evicted == pb.DECISION_YES and pod.eviction.check == _PRESSURE]
    if not evicted or not exchange.request.node.assumed_usage:
        return []
    if _is_unknown(exchange.response.verdict.on_node, "victims", "eviction", _PRESSURE):
        return []

    request = pb.EvaluateRequest()
    request.CopyFrom(exchange.request)
    request.node.ClearField("assumed_usage")
    report = exchange.send(request).node_report
    staying = {qualified_name(pod) for pod in report.pods if pod.eviction.evicted == pb.DECISION_NO}
    return [] if report.conditions else [name for name in map(qualified_name, evicted) if name in staying]


def check_qos_class(exchange: Exchange) -> Iterator[str]:
    """Compare the Pod's QoS class with that in the report on the node."""
    own = exchange.response.verdict.on_node.qos.qos_class
    reported = _find_in_report(exchange.response).qos.qos_class
    if reported and reported != own:
        yield f"verdict.on_node.qos.qos_class is {own}, but node_report has {reported}"


def check_pod_counts(exchange: Exchange) -> Iterator[str]:
    """Compare the second number in "rank 2 of 5" with the report on the node."""
    counts = Counter(rank.signal for pod in exchange.response.node_report.pods for rank in pod.ranks)
    for rank in exchange.response.verdict.on_node.ranks:
        if rank.pod_count and rank.signal in counts and rank.pod_count != counts[rank.signal]:
            yield f"verdict.on_node.ranks has pod_count {rank.pod_count}, but node_report ranks {counts[rank.signal]}"


def check_memory_limits(exchange: Exchange) -> Iterator[str]:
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
    return next((pod for pod in response.node_report.pods if pod.about == "pod"), pb.PodOnNode())

"""Builds the messages ``PodOnNode`` and ``NodeReport`` from what the rules conclude about a node.

Suppose that a request has a new Pod, and a Node with two other Pods but no statistics. Each of the three gets a
``PodOnNode`` in the same steps:

1. Look up the conclusions about it (:mod:`pod_results`), and copy their details (:mod:`pod_details`).
2. List all that is unknown about it: here its eviction and its ranks, because the summary is missing.
3. With that list, decide whether it is evicted (:mod:`pod_eviction`), and whether the new Pod fits (:mod:`pod_fit`).

:mod:`node_findings` then adds the warnings.
"""

from collections.abc import Iterable, Iterator
from typing import Any

from podlaw.analysis.node_report import NodeSurvey
from podlaw.engine import RequestError
from podlaw.evaluation.doubts.unknown_requests import why_requests_unknown
from podlaw.evaluation.nodes import pod_eviction
from podlaw.evaluation.nodes.node_conclusions import FitConclusions, NodeConclusions, Unknown, read_conclusions
from podlaw.evaluation.nodes.node_findings import add_findings
from podlaw.evaluation.nodes.node_results import ASSUMED_USAGE, NEW_POD_PATH, NodeResults
from podlaw.evaluation.nodes.pod_details import add_resources, add_usage
from podlaw.evaluation.nodes.pod_fit import decide_fit, find_fit_unknowns, find_missing_input
from podlaw.evaluation.nodes.pod_results import read_pod
from podlaw.manifests.json_path import text_at
from podlaw.messages.requests.request import proto_path
from podlaw.messages.responses.filling import fill_message
from podlaw.messages.responses.outcome import UNUSABLE, not_checked_finding, unknown_to_report
from podlaw.v1 import policy_pb2 as pb


def check_assumed_usage(survey: NodeSurvey) -> None:
    """Raise :class:`~podlaw.engine.RequestError` for errors in the assumed usage.

    The rest of a node's state comes from a cluster, so its errors are only findings.
    """
    answers = (answer for answer in survey.details if answer.question == ASSUMED_USAGE)
    errors = [error for answer in answers for error in answer.refused if error.field.startswith(ASSUMED_USAGE)]
    if errors:
        raise RequestError(errors)


def node_messages(survey: NodeSurvey) -> tuple[pb.PodOnNode | None, pb.NodeReport]:
    """Return what happens to the Pod of the request, if it has one, and the report on the node."""
    results = NodeResults(survey)
    report = pb.NodeReport(name=text_at(results.inputs.get("node"), "metadata", "name"))
    report.conditions.extend(results.forecast.node_conditions)
    for shortage in results.forecast.shortages:
        fill_message(report.pressures.add(), shortage)

    forecasts = pod_eviction.forecasts_by_pod(results)
    pods = {}
    for path, manifest in results.list_pods().items():
        pods[path] = pb.PodOnNode(object=_refer_to(manifest), about=path, node_name=report.name)
        if path == NEW_POD_PATH:
            _fill_new_pod(pods[path], forecasts[path], results)
        else:
            _fill_other_pod(pods[path], forecasts[path], results)

    add_findings(pods, report, results)
    new_pod = pods.get(NEW_POD_PATH)
    if new_pod is not None:
        _warn_if_unknown(new_pod, report, results)
    if not results.inputs.get("onlyPod"):
        report.pods.extend(pod for pod in pods.values() if pod is not new_pod or results.is_new_pod_on_node)
    return new_pod, report


def _fill_other_pod(pod: pb.PodOnNode, forecast: pod_eviction.PodForecast, results: NodeResults) -> None:
    """Describe a Pod that is on the node already."""
    pod_results = read_pod(results, pod.about)
    conclusions = pod_results.conclusions
    unknown_resources = add_resources(pod, conclusions)
    add_usage(pod, forecast)

    unknowns = pod_eviction.update_unknowns([*pod_results.unanswered, *unknown_resources], forecast)
    unknowns += [unknown for unknown in conclusions.not_modelled if unknown.part != "fit"]
    _add_unknown(pod, unknowns)

    is_modelled = conclusions.models("eviction")
    eviction = pod_eviction.decide_eviction(
        forecast, None, unknowns, is_modelled=is_modelled, has_signal=results.has_signal
    )
    pod.eviction.CopyFrom(eviction)


def _fill_new_pod(pod: pb.PodOnNode, forecast: pod_eviction.PodForecast, results: NodeResults) -> None:
    """Describe the Pod of the request. Unlike the others, it has a fit, and can get other Pods evicted."""
    pod_results = read_pod(results, pod.about)
    conclusions = pod_results.conclusions
    fit = read_conclusions(FitConclusions, pod_results.fit)
    arrival = results.read_arrival()  # what keeps it off the node, and which Pods it gets evicted
    own_eviction = pod_eviction.find_own_eviction(results.read_forecast_alone(), forecast)
    unknown_resources = add_resources(pod, conclusions)
    add_usage(pod, forecast)

    unknowns = [*pod_results.unanswered, *unknown_resources, *find_missing_input(fit)]
    unknowns = pod_eviction.update_unknowns(unknowns, forecast)
    unknowns += _find_arrival_unknowns(fit, arrival, results.survey)
    if own_eviction is not None:  # its own usage gets it evicted, whatever else is unknown
        unknowns = pod_eviction.without_eviction_unknowns(unknowns)
    # What the rules do not model, such as pressure on Windows, comes last so that no step above can remove it.
    unknowns += conclusions.not_modelled
    _add_unknown(pod, unknowns)

    is_modelled = conclusions.models("eviction")
    eviction = pod_eviction.decide_eviction(
        forecast, own_eviction, unknowns, is_modelled=is_modelled, has_signal=results.has_signal
    )
    eviction.victims.extend(pod_eviction.list_victims(arrival, is_modelled=is_modelled))
    if results.is_new_pod_on_node:
        _add_sentence(eviction, results.forecast.disk_assumption)
    pod.eviction.CopyFrom(eviction)
    pod.fit.CopyFrom(decide_fit(fit, arrival, unknowns))


def _find_arrival_unknowns(fit: FitConclusions, arrival: NodeConclusions, survey: NodeSurvey) -> Iterator[Unknown]:
    """Yield what is unknown about the new Pod's requests, its fit and its victims."""
    if cause := why_requests_unknown(survey.admission):
        yield Unknown("requests", "runtimeClass", f"is missing: {cause}")
    yield from find_fit_unknowns(fit, arrival)
    for shortage in arrival.victim_doubts:
        yield from shortage.unknown


def _warn_if_unknown(pod: pb.PodOnNode, report: pb.NodeReport, results: NodeResults) -> None:
    """Warn if the new Pod's fit or eviction is unknown: an answer without findings must mean that all is well."""
    has_assumed_usage = bool(results.inputs.get(ASSUMED_USAGE))
    is_asked = results.inputs.get("node") is not None or has_assumed_usage
    if results.is_rejected or not is_asked:
        return
    unknown = unknown_to_report(pod, has_assumed_usage=has_assumed_usage)
    if unknown is None:
        return

    # An input that is unusable or not modelled has a warning of its own, which this one would repeat.
    already_reported = [finding.field for finding in report.findings if finding.name == UNUSABLE]
    not_modelled = read_pod(results, pod.about).conclusions.not_modelled
    already_reported += (proto_path(other.input) for other in not_modelled)
    if unknown.input not in already_reported:
        pod.findings.append(not_checked_finding(unknown, pod))


def _refer_to(manifest: Any) -> pb.ObjectReference:
    name = text_at(manifest, "metadata", "name") or text_at(manifest, "metadata", "generateName")
    return pb.ObjectReference(kind="Pod", namespace=text_at(manifest, "metadata", "namespace"), name=name)


def _add_unknown(pod: pb.PodOnNode, unknowns: Iterable[Unknown]) -> None:
    for unknown in unknowns:
        pod.unknown.add(part=unknown.part, input=proto_path(unknown.input), reason=unknown.reason)


def _add_sentence(eviction: pb.Eviction, sentence: str) -> None:
    if sentence:
        earlier = eviction.message.rstrip(". ")
        eviction.message = f"{earlier}. {sentence}" if earlier else sentence

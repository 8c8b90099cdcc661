"""``podlaw node``: says what a node is short of, which Pods it evicts, and whether a new Pod fits."""

import argparse
import json
import sys
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any, Final

from google.protobuf.json_format import MessageToDict

from podlaw.analysis.handover import receiver
from podlaw.answers.answer import Answer, Outcome
from podlaw.answers.input_names import InputNames
from podlaw.answers.local_client import LocalClient
from podlaw.answers.node_overview import build_overview
from podlaw.answers.old_node_rules import report_from
from podlaw.answers.pipeline import answers as answers_about
from podlaw.cli.cluster_version import covered_version
from podlaw.cli.nodes.details import Details
from podlaw.cli.nodes.files import NodeFiles, NodeFilesError, NodeSources
from podlaw.cli.nodes.new_pods import new_pod
from podlaw.cli.nodes.outcomes import EVICTING
from podlaw.cli.nodes.report_text import forecast, remarks, report_text, status_line
from podlaw.cli.nodes.simulation import simulate
from podlaw.cli.nodes.text import pod_name, steps_text
from podlaw.cli.options import LAYOUTS
from podlaw.cli.output.style import Style
from podlaw.cli.output.text import printable, printable_json, write_errors
from podlaw.cli.rules_folder import rules_folder
from podlaw.conformance.sync_cycles import step_of
from podlaw.diagnosis.symptoms import oom_kills
from podlaw.diagnosis.usage import workload_of
from podlaw.engine import Policy, RequestError, UnsupportedRequest
from podlaw.engine.inspection import questions
from podlaw.engine.questions import minor_of
from podlaw.manifests.decoder import encode
from podlaw.manifests.documents import Documents
from podlaw.manifests.kubelet_files import needs_thresholds
from podlaw.manifests.subjects import POD
from podlaw.messages.evaluation import evaluate
from podlaw.messages.findings import labelled
from podlaw.messages.nearest_version import kubelet_version, nearest_version, with_kubelet_version
from podlaw.messages.older_kubelet import control_plane_version
from podlaw.messages.request_builder import request_with, state_with
from podlaw.v1 import policy_pb2 as pb

_PARTS: Final = ("node", "pods", "summary", "kubelet_config")
_STEPS: Final = {
    "node": "add it with --node",
    "summary": "add each Pod's usage with --summary (`podlaw node --help` shows one), or type it in `podlaw ui`",
}


def run(options: argparse.Namespace) -> int:
    """Report on a node, or step through observations of it.

    Returns 0; 1 if a Pod is evicted, a new one does not fit, or the kubelet would not start; 2 if the input has errors.
    """
    policy = Policy.load(rules_folder(options.rules))
    files, names = NodeFiles(), InputNames()
    try:
        inputs, steps, workloads = _inputs(options, files)
        names = _input_names(options, inputs, files, policy)
        named = options.kubernetes or workloads.kubernetes
        version = named or covered_version(kubelet_version(inputs.get("node")), policy.minors, "kubelet")
        minor = minor_of(policy.outline, version)
        if options.what == "simulate":
            for name in filter(inputs.__contains__, ("summary", "signal")):  # no error: releases accepted them
                sys.stderr.write(f"podlaw: warning: `node simulate` ignores --{name}; it observes only --steps\n")
            return _simulate(policy, inputs, steps, minor, options.output)
        if options.pod and not named and version and _may_have_newer_server(options, minor, policy):
            inputs["node"], minor = with_kubelet_version(inputs["node"], minor), ""  # the calls choose the versions
        return _report(policy, inputs, workloads, minor, options, names=names)
    except NodeFilesError as error:
        errors = error.errors
    except RequestError as error:
        errors = [names.text(one.field, one.description) for one in error.violations]
    write_errors(errors)
    return 2


def _may_have_newer_server(options: argparse.Namespace, kubelet: str, policy: Policy) -> bool:
    """Whether admission assumes a newer version than the kubelet's, and no cluster says otherwise."""
    is_older = control_plane_version(kubelet) != kubelet
    if not is_older or options.what is None:
        return is_older
    from podlaw.cli.nodes.live import server_version

    return minor_of(policy.outline, nearest_version(server_version(options), policy.minors)[0]) != kubelet


def _input_names(
    options: argparse.Namespace, inputs: Mapping[str, Any], files: NodeFiles, policy: Policy
) -> InputNames:
    named = {"node": options.node, "summary": options.summary, "kubeletConfig": options.kubelet_config}
    named |= {f"pods[{index}]": files.places[id(pod)] for index, pod in enumerate(inputs["nodePods"])}
    has_usage = "metrics" in inputs or options.steps
    steps = {part: step for part, step in _STEPS.items() if part not in inputs and not has_usage}
    for question, _ in questions(policy):
        if question.each == "signal" and isinstance(question.of, tuple):
            steps["signal"] = f"use one of {', '.join(question.of)}"
    return InputNames({part: file for part, file in named.items() if file not in (None, "-")}, steps)


def _inputs(options: argparse.Namespace, files: NodeFiles) -> tuple[dict[str, Any], list[dict[str, Any]], Documents]:
    given, workloads = NodeSources(), Documents()
    if options.what and options.what.endswith((".yaml", ".yml", ".json")):
        raise NodeFilesError([f"each file needs an option of its own, such as --pods {options.what}"])
    if options.what not in (None, "simulate"):
        from podlaw.cli.nodes.live import live_inputs

        given, workloads = live_inputs(options)
    elif options.pod:
        workloads = files.workloads(options)
    given |= {part: file for part in _PARTS if (file := getattr(options, part, None))}
    inputs: dict[str, Any] = {"fillIn": True}
    if options.layout:
        inputs["diskInfo"] = LAYOUTS[options.layout]
    if "node" in given:
        inputs["node"] = files.one(given["node"], "Node")
    inputs["nodePods"] = files.objects(given.get("pods", ()), "Pod")
    if "summary" in given:
        inputs["summary"] = files.document(given["summary"])
    if "metrics" in given:
        inputs["metrics"] = files.metrics(given["metrics"], inputs["node"], inputs["nodePods"])
    if "kubelet_config" in given:
        is_measured = bool(options.steps) or "metrics" in inputs or needs_thresholds(inputs.get("summary"))
        inputs["kubeletConfig"] = files.settings(given["kubelet_config"], needs_thresholds=is_measured)
    if options.signal:
        inputs["signal"] = options.signal
    steps = files.steps(options.steps) if options.steps else []
    files.errors += _misuses(options, has_node="node" in given)
    files.done()
    return inputs, steps, workloads


def _misuses(options: argparse.Namespace, *, has_node: bool) -> Iterator[str]:
    """Yield an error for each option that lacks another one, or would play no part."""
    if options.pod and not has_node:
        yield "--pod asks whether a new Pod fits on a node: it needs --node"
    if getattr(options, "limit_ranges", None) and not options.pod:
        yield "--limit-ranges apply only to new Pods: name these with --pod"
    if getattr(options, "assumed_usage", None) and not options.pod:
        yield "--assumed-usage is that of new Pods: name these with --pod"
    if options.what != "simulate":
        if options.steps:
            yield "--steps is for `podlaw node simulate`"
        return
    if not options.steps:
        yield "`podlaw node simulate` needs --steps, a sequence of observations"
    if options.output == "html":
        yield "`podlaw node simulate` prints text or json, not html"
    if options.pod:
        yield "`podlaw node simulate` places no new Pod: leave out --pod"


def _report(  # noqa: PLR0913 - five arguments and an option
    policy: Policy,
    inputs: dict[str, Any],
    workloads: Documents,
    minor: str,
    options: argparse.Namespace,
    *,
    names: InputNames,
) -> int:
    assumed = getattr(options, "assumed_usage", None) or {}
    state = state_with(inputs)
    state.assumed_usage.update(assumed)
    found = _answers(policy, state, workloads, minor)
    pods = [answer for answer in found if answer.subject.kind == POD]
    new_pods = [new_pod(answer, names, has_assumed_usage=bool(assumed)) for answer in pods]
    response = _ask_about_node(policy, pb.EvaluateRequest(kubernetes=minor, node=state), pods, workloads)
    version = minor or next((pod.verdict.kubernetes for pod in pods if pod.verdict is not None), "")
    report, whole = response.node_report, build_overview(inputs, response.answers, version)
    details = Details.of(whole, inputs, names, report.findings)
    shown = report if receiver(policy) else report_from(whole)
    typed = {
        "nodeReport": MessageToDict(report, always_print_fields_with_no_presence=True),
        "newPods": [pod.as_json() for pod in new_pods],
    }
    if options.output == "json":
        for entry, pod in zip(whole["pods"], inputs["nodePods"], strict=True):
            entry.update(workload=workload_of(pod), oomKills=oom_kills(pod))
        text = _json(whole | {"policyVersion": policy.version, "policyDigest": policy.digest} | typed)
    elif options.output == "html":
        from podlaw.page.report import node_page

        text = node_page(typed | {"notes": [*forecast(report), status_line(details, shown), *remarks(details, report)]})
    else:
        is_verbose = getattr(options, "verbose", False)
        text = report_text(details, shown, new_pods, Style.of(sys.stdout), is_verbose=is_verbose)
    sys.stdout.write(text)
    others = [answer for answer in found if answer.subject.kind != POD and answer.outcome is not Outcome.ADMITTED]
    write_errors(f"{one.title}: {one.outcome}: {one.reason or labelled(one.refusals[0])}" for one in others)
    statuses = [*(pod.status for pod in new_pods), *(1 if answer.refused else 2 for answer in others)]
    return max([_status(whole, shown), *statuses])


def _ask_about_node(
    policy: Policy, request: pb.EvaluateRequest, pods: Sequence[Answer], workloads: Documents
) -> pb.EvaluateResponse:
    """Return the report on the node, with the untyped answers about it and about the first new Pod."""
    request.node.at = "0s"
    of_pod = request
    if pods:
        unit = next(unit for unit in workloads.parts if unit.unit == pods[0].unit)
        of_pod = request_with(unit.state.inputs_for(pods[0].subject), request)
    request.node.ClearField("assumed_usage")
    # A single new Pod whose usage is known has a place among the others.
    has_rank = len(pods) == 1 and pods[0].verdict is not None and pods[0].verdict.on_node.ranks
    response = evaluate(of_pod if has_rank else request, policy)
    if pods and not has_rank:
        of_pod.node.only_pod = True
        response.answers.extend(evaluate(of_pod, policy).answers)
    with suppress(RequestError, UnsupportedRequest):  # the Node is missing or damaged, or old rules lack the question
        request.question = "newPod"
        response.answers.add(question=request.question, verdict=evaluate(request, policy).verdict)
    return response


def _answers(policy: Policy, state: pb.NodeState, workloads: Documents, minor: str) -> list[Answer]:
    """Return what ``podlaw evaluate`` says about the objects of ``--pod`` on the node."""
    if not workloads.subjects:
        return []
    found = list(answers_about(workloads, pb.EvaluateRequest(kubernetes=minor), LocalClient(policy).ask, node=state))
    if errors := [text for answer in found for text in answer.error_texts]:
        raise NodeFilesError(list(dict.fromkeys(errors)))
    return found


def _status(whole: Mapping[str, Any], report: pb.NodeReport) -> int:
    if any(gap["about"] == "" for gap in whole["refused"]):
        return 2
    is_evicting = any(pod.eviction.evicted == pb.DECISION_YES for pod in report.pods)
    evictable = {pod_name(pod) for pod in report.pods if pod.ranks and not pod.eviction.is_protected}
    for pressure in (pressure for pressure in report.pressures if pressure.state == EVICTING):
        unmeasured = evictable - {pod.pod for pod in pressure.pods}  # these go first
        is_evicting |= bool(unmeasured) or any(pod.is_needed for pod in pressure.pods)
    return int(is_evicting or "configError" in whole)


def _simulate(policy: Policy, inputs: dict[str, Any], steps: list[dict[str, Any]], minor: str, output: str) -> int:
    answers = list(simulate(policy, inputs, steps, minor))
    if output == "json":
        shown = [{"at": step["at"], **step_of(one)} for step, one in zip(steps, answers, strict=True)]
        sys.stdout.write(_json(shown))
    else:
        sys.stdout.write(steps_text(steps, answers, Style.of(sys.stdout)))
    if any(one.get("configError") for one in answers):
        sys.stderr.write(f"podlaw: the kubelet does not start: {printable(answers[0]['configError'])}\n")
        return 1
    return int(any(one.get("evictions") or one.get("localStorageMessage") for one in answers))


def _json(value: Any) -> str:
    return f"{printable_json(json.dumps(json.loads(encode(value)), indent=2))}\n"

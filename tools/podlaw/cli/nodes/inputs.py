"""Turns the options of ``podlaw node`` into inputs for the rules, from files or from a cluster.

``options.what`` is the positional argument: the name of a node in a cluster, "simulate", or None.
"""

import argparse
from collections.abc import Iterator, Mapping
from typing import Any, Final

from podlaw.cli.nodes.files import NodeFiles, NodeSources
from podlaw.cli.options import LAYOUTS
from podlaw.engine import Policy
from podlaw.engine.values.records import Record
from podlaw.manifests.files.kubelet_files import needs_thresholds
from podlaw.manifests.problems.input_error import InputError
from podlaw.manifests.units.contents import Documents
from podlaw.workloads.input_names import InputNames

_FILE_OPTIONS: Final = ("node", "pods", "summary", "kubelet_config")
_HOW_TO_ADD: Final = {
    "node": "add it with --node",
    "summary": "add each Pod's usage with --summary (`podlaw node --help` shows one), or type it in `podlaw ui`",
}


class NodeInputs(Record, frozen=True):
    """Everything that was read for one run."""

    state: dict[str, Any]
    """The node, its Pods, statistics and settings, under the names that ``rules/node/facts.yaml`` declares."""
    pod_places: list[str]
    """Where each of those Pods is in its file."""
    workloads: Documents
    """The objects of ``--pod``."""
    assumed_usage: Mapping[str, str]
    steps: list[dict[str, Any]]
    """The observations for ``podlaw node simulate``."""


def read_inputs(options: argparse.Namespace) -> NodeInputs:
    """Read what the options name; raise :class:`InputError` with the errors in the files and options."""
    if options.what and options.what.endswith((".yaml", ".yml", ".json")):
        raise InputError([f"each file needs an option of its own, such as --pods {options.what}"])

    files = NodeFiles()
    if options.what in (None, "simulate"):
        sources = NodeSources()
        workloads = files.workloads(options) if options.pod else Documents()
    else:  # it is the name of a node in the cluster
        from podlaw.cli.nodes.live import live_inputs

        sources, workloads = live_inputs(options)

    # A file takes precedence over the cluster.
    for option in _FILE_OPTIONS:
        if file := getattr(options, option):
            sources[option] = file

    state = _read_state(sources, files, options)
    steps = files.steps(options.steps) if options.steps else []
    files.errors += _check_options(options, has_node="node" in sources)
    files.done()
    return NodeInputs(state, files.places["Pod"], workloads, options.assumed_usage or {}, steps)


def _read_state(sources: NodeSources, files: NodeFiles, options: argparse.Namespace) -> dict[str, Any]:
    state: dict[str, Any] = {"fillIn": True}  # missing settings get the kubelet's defaults
    if options.layout:
        state["diskInfo"] = LAYOUTS[options.layout]
    if "node" in sources:
        state["node"] = files.one(sources["node"], "Node")
    state["nodePods"] = files.objects(sources.get("pods", ()), "Pod")

    if "summary" in sources:
        state["summary"] = files.document(sources["summary"])
    if "metrics" in sources:
        state["metrics"] = files.metrics(sources["metrics"], state["node"], state["nodePods"])

    if "kubelet_config" in sources:
        is_measured = bool(options.steps) or "metrics" in state or needs_thresholds(state.get("summary"))
        state["kubeletConfig"] = files.settings(sources["kubelet_config"], needs_thresholds=is_measured)
    if options.signal:
        state["signal"] = options.signal
    return state


def _check_options(options: argparse.Namespace, *, has_node: bool) -> Iterator[str]:
    """Yield an error for each option that lacks another one, or would play no part."""
    if options.pod and not has_node:
        yield "--pod asks whether a new Pod fits on a node: it needs --node"
    if options.limit_ranges and not options.pod:
        yield "--limit-ranges apply only to new Pods: name these with --pod"
    if options.assumed_usage and not options.pod:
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


def name_inputs(inputs: NodeInputs, options: argparse.Namespace, policy: Policy) -> InputNames:
    """Return how messages refer to each input: by its file, or by how to supply it."""
    files = {"node": options.node, "summary": options.summary, "kubeletConfig": options.kubelet_config}
    for index, place in enumerate(inputs.pod_places):
        files[f"pods[{index}]"] = place
    named_files = {key: file for key, file in files.items() if file not in (None, "-")}

    has_usage = "metrics" in inputs.state or options.steps
    hints = {key: hint for key, hint in _HOW_TO_ADD.items() if key not in inputs.state and not has_usage}
    # A question that is asked for each signal lists the valid signals.
    for question, _ in policy.questions.values():
        if question.each == "signal" and isinstance(question.of, tuple):
            hints["signal"] = f"use one of {', '.join(question.of)}"
    return InputNames(named_files, hints)

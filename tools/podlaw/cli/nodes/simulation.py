"""Takes a node through a sequence of observations. A Pod that one cycle evicts is gone in the next."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

import msgspec

from podlaw.cases.answering.sync_cycles import Conclusions, looks
from podlaw.cli.nodes.conclusions import SyncCycle
from podlaw.engine import Policy
from podlaw.evaluation.call import evaluate
from podlaw.manifests.json_path import changed
from podlaw.manifests.objects.names import names_in_rules
from podlaw.messages.requests.request_builder import state_with
from podlaw.messages.responses.verdict import conclusions_json
from podlaw.v1 import policy_pb2 as pb


class SimulatedStep(NamedTuple):
    """The sync cycle at the time of one observation, with all its ``conclusions`` as JSON values for the output."""

    at: str
    cycle: SyncCycle
    conclusions: Conclusions


def simulate(
    policy: Policy, inputs: Mapping[str, Any], steps: Sequence[Mapping[str, Any]], minor: str
) -> Iterator[SimulatedStep]:
    """Yield the conclusions of the eviction manager for each step."""
    settings = {name: inputs[name] for name in ("kubeletConfig", "diskInfo", "fillIn") if name in inputs}
    pods = inputs["nodePods"]

    def ask(observation: Mapping[str, Any], question: str = "nodePressure") -> Conclusions:
        state = state_with({**settings, **observation, "nodePods": pods})
        request = pb.EvaluateRequest(kubernetes=minor, question=question, node=state)
        return conclusions_json(evaluate(request, policy).verdict.conclusions)

    def pods_measured_in(step: Mapping[str, Any]) -> set[str]:
        conclusions = ask({"summary": step.get("summary") or {}}, "usage")
        return {entry["pod"] for entry in conclusions.get("usage", ())}

    # `looks` evaluates one cycle for each step. It is lazy, so `ask` sees `pods` as the previous cycle left them.
    next_steps = [*steps[1:], {}]
    for step, next_step, conclusions in zip(steps, next_steps, looks(steps, ask), strict=True):
        cycle = msgspec.convert(conclusions, SyncCycle)
        yield SimulatedStep(step["at"], cycle, conclusions)

        victims = {eviction.pod for eviction in cycle.evictions}
        if len(victims) > 1:  # the kubelet picks one by chance, so only the next summary can tell which
            victims -= pods_measured_in(next_step)
        pods = _mark_evicted(pods, victims.union(cycle.local_storage_message))


def _mark_evicted(pods: Sequence[Any], victims: Collection[str]) -> list[Any]:
    named = zip(pods, names_in_rules(pods), strict=True)
    return [changed(pod, ("status", "phase"), "Failed") if name in victims else pod for pod, name in named]

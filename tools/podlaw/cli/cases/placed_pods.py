"""Finds the node on which ``podlaw evaluate`` places each Pod of some manifests, so that a case can contain it.

Placing a Pod can take several requests, and only the chosen result is returned. So this module notes each request as it
passes, and afterwards picks the one that gave this result.
"""

from typing import Any

from podlaw.cases.answering.whole_call import node_input
from podlaw.engine import Policy
from podlaw.manifests.units.contents import Documents
from podlaw.messages.requests.request import engine_request
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.local_client import LocalClient
from podlaw.workloads.placing.placement import with_nodes
from podlaw.workloads.single_objects import single_answers


def node_inputs(documents: Documents, policy: Policy, kubernetes: str) -> list[dict[str, Any] | None]:
    """Return for each subject the input of a case, which is the Pod and the state of its node; None if it has none."""
    recorder = _Recorder(policy)
    template = pb.EvaluateRequest(kubernetes=kubernetes)
    answers = single_answers(documents, template, recorder.ask)
    placed = with_nodes(answers, documents, recorder.ask, wanted=template, on_placed=recorder.keep_chosen_request)
    return list(map(recorder.inputs.get, placed))


class _Recorder:
    """Evaluates requests, and keeps the one that placed each Pod."""

    def __init__(self, policy: Policy) -> None:
        self.inputs: dict[Answer, dict[str, Any]] = {}
        self._policy = policy
        self._client = LocalClient(policy)
        self._attempts: dict[tuple[str, bytes], pb.EvaluateRequest] = {}
        """The requests about the Pod that is being placed, by their results."""

    def ask(self, request: pb.EvaluateRequest) -> pb.EvaluateResponse:
        response = self._client.ask(request)
        if response.verdict.HasField("on_node"):
            self._attempts.setdefault(_result_key(response.verdict.on_node), request)
        return response

    def keep_chosen_request(self, answer: Answer) -> None:
        if answer.verdict is not None and (request := self._attempts.get(_result_key(answer.verdict.on_node))):
            inputs = engine_request(request, self._policy).inputs
            self.inputs[answer] = {"pod": inputs["pod"], **node_input(inputs, request.node)}
        self._attempts.clear()


def _result_key(result: pb.PodOnNode) -> tuple[str, bytes]:
    """Identify a result. The node's name is not enough: a workload may be tried both beside a Pod and in its place."""
    return result.node_name, result.fit.SerializeToString()

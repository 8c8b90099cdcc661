"""Finds the node on which ``podlaw evaluate`` places each Pod of some manifests, so that a case can contain it.

Placing a Pod can take several requests, and only the chosen result is returned. So this module notes each request as it
passes, and afterwards picks the one that gave this result.
"""

from typing import Any

from podlaw.answers.answer import Answer
from podlaw.answers.local_client import LocalClient
from podlaw.answers.placing.placement import with_nodes
from podlaw.answers.single_objects import single_answers
from podlaw.conformance.whole_call import node_input
from podlaw.engine import Policy
from podlaw.manifests.contents import Documents
from podlaw.messages.request import engine_request
from podlaw.v1 import policy_pb2 as pb


def node_inputs(documents: Documents, policy: Policy, kubernetes: str) -> dict[int, dict[str, Any]]:
    """Return the input of a case for each placed Pod: the Pod and the state of its node, by ``id(subject)``."""
    client = LocalClient(policy)
    requests_by_result: dict[tuple[str, bytes], pb.EvaluateRequest] = {}

    def ask(message: pb.EvaluateRequest) -> pb.EvaluateResponse:
        response = client.ask(message)
        if response.verdict.HasField("on_node"):
            requests_by_result.setdefault(_result_key(response.verdict.on_node), message)
        return response

    inputs_by_subject = {}

    def keep_call(answer: Answer) -> None:
        if answer.verdict is not None and (message := requests_by_result.get(_result_key(answer.verdict.on_node))):
            inputs = engine_request(message, policy).inputs
            inputs_by_subject[id(answer.subject)] = {"pod": inputs["pod"], **node_input(inputs, message.node)}
        requests_by_result.clear()

    wanted = pb.EvaluateRequest(kubernetes=kubernetes)
    # The answers are not needed: consuming them runs the two functions above.
    list(with_nodes(single_answers(documents, wanted, ask), documents, ask, wanted=wanted, on_placed=keep_call))
    return inputs_by_subject


def _result_key(result: pb.PodOnNode) -> tuple[str, bytes]:
    """Identify a result. The node's name is not enough: a workload may be tried both beside a Pod and in its place."""
    return result.node_name, result.fit.SerializeToString()

"""Finds the node on which ``podlaw evaluate`` places each Pod of some manifests, so that a case can contain it."""

from typing import Any

from podlaw.answers.answer import Answer
from podlaw.answers.local_client import LocalClient
from podlaw.answers.pipeline import single_answers
from podlaw.answers.placement import with_nodes
from podlaw.conformance.whole_call import node_input
from podlaw.engine import Policy
from podlaw.manifests.contents import Documents
from podlaw.messages.request import engine_request
from podlaw.v1 import policy_pb2 as pb


def node_inputs(documents: Documents, policy: Policy, kubernetes: str) -> dict[int, dict[str, Any]]:
    """Return the Pod and the state of its node as the input of a case, by the ``id`` of each subject that has one."""
    client = LocalClient(policy)
    calls: dict[tuple[str, bytes], pb.EvaluateRequest] = {}

    def ask(message: pb.EvaluateRequest) -> pb.EvaluateResponse:
        response = client.ask(message)
        if response.verdict.HasField("on_node"):
            calls.setdefault(_identify(response.verdict.on_node), message)
        return response

    by_subject = {}

    def keep_call(answer: Answer) -> None:
        if answer.verdict is not None and (message := calls.get(_identify(answer.verdict.on_node))):
            inputs = engine_request(message, policy).inputs
            by_subject[id(answer.subject)] = {"pod": inputs["pod"], **node_input(inputs, message.node)}
        calls.clear()

    wanted = pb.EvaluateRequest(kubernetes=kubernetes)
    list(with_nodes(single_answers(documents, wanted, ask), documents, ask, wanted=wanted, on_placed=keep_call))
    return by_subject


def _identify(result: pb.PodOnNode) -> tuple[str, bytes]:
    """Tell the calls about a workload apart: on one node, it may be tried both beside a Pod and in its place."""
    return result.node_name, result.fit.SerializeToString()

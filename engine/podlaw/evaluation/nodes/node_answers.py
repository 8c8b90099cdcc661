"""Fills ``EvaluateResponse.answers``, which has the verdict of each single question about a node.

Successive requests about a node mostly have the same Pods. So ``derived`` keeps each serialized answer with its Pod,
and builds it again only if the verdict, the errors or the requested facets differ.
"""

from functools import partial
from sys import intern

from podlaw.analysis.node_report import NodeSurvey, QuestionResult
from podlaw.engine.runtime.kept import derived
from podlaw.messages.responses.verdict import answer_message
from podlaw.v1 import policy_pb2 as pb


def add_answers(response: pb.EvaluateResponse, survey: NodeSurvey, request: pb.EvaluateRequest) -> None:
    """Add each question's own verdict to ``response.answers``."""

    def serialize(answer: QuestionResult) -> bytes:
        return answer_message(answer, request).SerializeToString()

    node_pods = survey.after_admission.inputs.get("nodePods") or ()
    pods = {f"nodePods[{index}]": pod for index, pod in enumerate(node_pods)}
    facets = intern(" ".join(sorted(set(request.facets))))
    for answer in survey.answers:
        depends_on = answer.verdict, answer.refused, facets
        serialized = derived(pods.get(answer.about), answer.question, depends_on, partial(serialize, answer))
        message = response.answers.add()
        message.MergeFromString(serialized)
        message.about = answer.about  # the Pod may have had another index when it was cached

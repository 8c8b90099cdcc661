"""The two calls of the page, which both take and return JSON."""

import json
from collections.abc import Sequence
from typing import Final

import msgspec

from podlaw.cli.output.closing import limit_range_advice
from podlaw.cli.output.data import yaml_text
from podlaw.cli.output.page_data import page_data
from podlaw.cli.page.fixing import find_unwritable, fix_object
from podlaw.cli.page.wording import reword_for_page
from podlaw.engine import Policy, RequestError, UnsupportedRequest
from podlaw.manifests.problems.namespace_hints import list_named_namespaces
from podlaw.messages.encoding import decode
from podlaw.messages.requests.status import UnreadableError
from podlaw.server.answering import IsCancelled
from podlaw.server.jobs import Job, JobResult
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.local_client import LocalClient
from podlaw.workloads.response import answer_files, read_files

_ADD_LIMIT_RANGE: Final = (
    "No LimitRange was given for these objects: to check against those of your cluster, add them to the manifests."
)


class _FixRequest(msgspec.Struct):
    text: str
    namespace: str
    kubernetes: str
    index: int
    """The position of the object among the answers about the text."""


def answer_evaluate(job: Job, policies: Sequence[Policy], is_cancelled: IsCancelled, _: object) -> JobResult:
    """Answer an ``EvaluateManifestsRequest`` with what the page shows about its files."""
    policy = policies[0]
    request = decode(job.data, pb.EvaluateManifestsRequest())
    if _is_choice_outdated(request, policy):
        request.namespace = ""
    documents = read_files(request, policy)
    answered = answer_files(request, documents, policy, is_cancelled)

    answers, message = answered.answers, answered.message(documents)
    advice = _ADD_LIMIT_RANGE if limit_range_advice(answers, documents) else ""
    data = page_data(message, answers, documents, advice)
    text = "".join(file.text for file in request.files)
    reword_for_page(data, text)
    data["namespace"] = request.namespace
    obstacles = find_unwritable(text, answers, range(len(answers)))
    for index, card in enumerate(data["objects"]):
        card.update(storedAsYaml=_write_stored(message.objects[index]), obstacle=obstacles.get(index))
        card.update(identity=answers[index].subject.identity, line=answers[index].subject.line)
    return JobResult(json.dumps(data).encode())


def _is_choice_outdated(request: pb.EvaluateManifestsRequest, policy: Policy) -> bool:
    """Whether the namespace of a request was chosen for other manifests: these name only other namespaces."""
    if not request.namespace:
        return False
    documents = read_files(pb.EvaluateManifestsRequest(files=request.files), policy)
    named = list_named_namespaces(documents.subjects)
    return bool(named) and request.namespace not in named


def _write_stored(answer: pb.ObjectAnswer) -> str:
    """Return an object as Kubernetes stores it, in YAML; "" if it is rejected, or of a kind that gets no defaults."""
    candidates = (answer.verdict.pod, answer.verdict.persistent_volume_claim, *answer.verdict.limit_ranges)
    stored = next((candidate.text for candidate in candidates if candidate.text), "")
    return yaml_text(json.loads(stored)) if stored and answer.outcome != pb.ADMISSION_REJECTED else ""


def answer_fix(job: Job, policies: Sequence[Policy], is_cancelled: IsCancelled, _: object) -> JobResult:
    """Answer with the text in which an object is fixed."""
    try:
        request = msgspec.json.decode(job.data, type=_FixRequest)
    except msgspec.DecodeError as error:
        raise UnreadableError(str(error)) from None

    client = LocalClient(policies[0], is_cancelled, (RequestError, UnsupportedRequest))
    options = pb.EvaluateManifestsRequest(namespace=request.namespace, kubernetes=request.kubernetes)
    return JobResult(msgspec.json.encode(fix_object(request.text, request.index, options, client)))

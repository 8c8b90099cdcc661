"""The two calls of the page, which both take and return JSON."""

from collections.abc import Sequence

import msgspec

from podlaw.answers.local_client import LocalClient
from podlaw.answers.response import answer_files
from podlaw.cli.page.fixing import fix_object
from podlaw.cli.page.reading import read_text
from podlaw.engine import Policy, RequestError, UnsupportedRequest
from podlaw.messages.encoding import decode, encode
from podlaw.messages.requests.status import UnreadableError
from podlaw.server.answering import IsCancelled
from podlaw.server.jobs import Job, JobResult
from podlaw.v1 import policy_pb2 as pb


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
    documents = read_text(request, policy)
    answered = answer_files(request, documents, policy, is_cancelled)
    return JobResult(encode(answered.message(documents), job.data))


def answer_fix(job: Job, policies: Sequence[Policy], is_cancelled: IsCancelled, _: object) -> JobResult:
    """Answer with the text in which an object is fixed."""
    try:
        request = msgspec.json.decode(job.data, type=_FixRequest)
    except msgspec.DecodeError as error:
        raise UnreadableError(str(error)) from None

    client = LocalClient(policies[0], is_cancelled, (RequestError, UnsupportedRequest))
    options = pb.EvaluateManifestsRequest(namespace=request.namespace, kubernetes=request.kubernetes)
    return JobResult(msgspec.json.encode(fix_object(request.text, request.index, options, client)))

"""Evaluates recorded cases on a server."""

from typing import Final

from google.rpc import code_pb2

from podlaw.answers.answer import RefusedQuestion
from podlaw.cli.remote_client import RemoteClient
from podlaw.conformance.facets import Ask
from podlaw.conformance.messages import read_verdict
from podlaw.conformance.request_messages import request_message
from podlaw.conformance.whole_call import Call
from podlaw.engine import UnsupportedRequest
from podlaw.v1 import policy_pb2 as pb

_UNREACHABLE_CODES: Final = frozenset({code_pb2.UNAVAILABLE, code_pb2.CANCELLED})


class UnreachableError(Exception):
    """A server that does not answer."""


def by_server(door: RemoteClient) -> Ask:
    """Return a function that evaluates requests on a server; it raises what :func:`server_call` raises."""
    call = server_call(door)
    return lambda request: read_verdict(call(request_message(request)).verdict)


def server_call(client: RemoteClient) -> Call:
    """Return a function that calls ``Evaluate`` on a server.

    The function raises :class:`UnreachableError` if the server does not answer, :class:`UnsupportedRequest` if
    it does not support the request, and :class:`~podlaw.answers.answer.RefusedQuestion` for every other error status.
    """

    def call(message: pb.EvaluateRequest) -> pb.EvaluateResponse:
        try:
            return client.ask(message)
        except RefusedQuestion as refused:
            if refused.status.code in _UNREACHABLE_CODES:
                raise UnreachableError(refused.status.message) from None
            if refused.status.code == code_pb2.UNIMPLEMENTED:
                raise UnsupportedRequest(refused.status.message) from None
            raise

    return call

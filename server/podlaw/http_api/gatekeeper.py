"""An external data provider for Gatekeeper: each key is an ``EvaluateRequest`` as JSON, and its value the response.

Gatekeeper sends no deadline, and no headers of the user's choice. So the provider's URL can name a deadline for all
keys together, as in ``/gatekeeper?timeoutMs=1900``.
"""

import re
import time
from collections import deque
from typing import Annotated, Any, Final, Literal

import msgspec
from google.rpc import code_pb2, status_pb2
from starlette.requests import ClientDisconnect, Request
from starlette.responses import Response
from starlette.routing import Route

from podlaw.engine import Cancelled
from podlaw.http_api.policy import peer_name
from podlaw.messages.encoding import Json
from podlaw.messages.requests.status import UnreadableError
from podlaw.server.access import Caller
from podlaw.server.calls import MAX_REQUEST_BYTES, REQUEST_ID_KEY, Calls, request_id_of

MAX_KEYS: Final = 32
_MILLISECONDS: Final = re.compile("[1-9][0-9]{0,8}")
_JSON: Final = "application/json"
_KEY_ERRORS: Final = (code_pb2.INVALID_ARGUMENT, code_pb2.UNIMPLEMENTED)
"""Gatekeeper caches the error of a key, so a temporary one must be a system error."""


class _Keys(msgspec.Struct):
    keys: Annotated[list[str], msgspec.Meta(min_length=1, max_length=MAX_KEYS)]


class _ProviderRequest(msgspec.Struct):
    kind: Literal["ProviderRequest"]
    request: _Keys


def gatekeeper_route(calls: Calls) -> Route:
    """Return the route; Gatekeeper reads errors from the body, so they have status 200."""

    async def provide(request: Request) -> Response:
        body = {
            "apiVersion": "externaldata.gatekeeper.sh/v1beta1",
            "kind": "ProviderResponse",
            "response": {"idempotent": True, **await _evaluate_keys(request, calls)},
        }
        return Response(msgspec.json.encode(body), media_type=_JSON)

    return Route("/gatekeeper", provide, methods=["POST"])


async def _evaluate_keys(request: Request, calls: Calls) -> dict[str, Any]:
    """Make a call for each key. The first reads the body, so that access and limits apply as to any call."""
    address = f"{request.client.host}:{request.client.port}" if request.client else ""
    caller = Caller(peer_name(address), (), request.headers.get("authorization", ""))
    request_id = request_id_of(request.headers.get(REQUEST_ID_KEY, ""))
    keys: deque[str] = deque()
    items: list[dict[str, Any]] = []

    timeout = request.query_params.get("timeoutMs")
    if timeout is not None and not _MILLISECONDS.fullmatch(timeout):
        return {"systemError": "timeoutMs in the provider's URL is not a number of milliseconds: write timeoutMs=1900"}
    deadline = None if timeout is None else time.monotonic() + int(timeout) / 1000

    async def receive() -> bytes:
        if not items:
            keys.extend(await _read_keys(request))
        return Json(keys[0].encode())

    while keys or not items:  # before the first call, the keys are not known yet
        seconds = None if deadline is None else deadline - time.monotonic()
        answer = await calls.answer("Evaluate", caller, request_id, seconds, receive)
        status = status_pb2.Status.FromString(answer.status)
        if not answer.status:
            items.append({"key": keys.popleft(), "value": msgspec.Raw(answer.data)})
        elif keys and status.code in _KEY_ERRORS:
            items.append({"key": keys.popleft(), "error": status.message})
        else:
            return {"systemError": status.message}
    return {"items": items}


async def _read_keys(request: Request) -> list[str]:
    if not request.headers.get("content-type", "").startswith(_JSON):
        raise UnreadableError(f"the Content-Type must be {_JSON}")

    body = bytearray()
    try:
        async for chunk in request.stream():
            body += chunk
            if len(body) > MAX_REQUEST_BYTES:
                raise UnreadableError(f"it has more than {MAX_REQUEST_BYTES} bytes")
        return msgspec.json.decode(body, type=_ProviderRequest).request.keys
    except ClientDisconnect:
        raise Cancelled from None
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError) as error:
        raise UnreadableError(f"it is not a ProviderRequest: {error}") from None

"""The URL of Gatekeeper's provider can name a deadline."""

import asyncio
import json
from types import SimpleNamespace

import pytest
from starlette.requests import Request

from podlaw.http_api.gatekeeper import gatekeeper_route
from podlaw.server.jobs import JobResult


def provide(query, clock):
    """Return the response about two keys, and the time that each call gets. A call takes half a second."""
    allowed = []

    async def answer(_method, _caller, _request_id, seconds, receive):
        allowed.append(seconds)
        await receive()
        clock.advance(0.5)
        return JobResult(b"{}")

    async def receive_body():
        return {"type": "http.request", "body": b'{"kind": "ProviderRequest", "request": {"keys": ["a", "b"]}}'}

    scope = {"type": "http", "query_string": query.encode(), "headers": [(b"content-type", b"application/json")]}
    route = gatekeeper_route(SimpleNamespace(answer=answer))
    with clock.stopped():
        response = asyncio.run(route.endpoint(Request(scope, receive_body)))
    return json.loads(response.body)["response"], allowed


@pytest.mark.parametrize(("query", "expected"), [("timeoutMs=1900", [1.9, 1.4]), ("", [None, None])])
def test_all_keys_share_the_deadline(clock, query, expected):
    response, allowed = provide(query, clock)
    assert len(response["items"]) == 2
    assert allowed == pytest.approx(expected)


@pytest.mark.parametrize("value", ["", "0", "-1", "2s", "1.5", "9" * 400])
def test_a_deadline_must_be_a_number_of_milliseconds(clock, value):
    response, allowed = provide(f"timeoutMs={value}", clock)
    assert "write timeoutMs=1900" in response["systemError"]
    assert allowed == []

"""What gRPC clients rely on besides calls: reflection and pings."""

import asyncio

import grpc
import pytest
from google.protobuf.descriptor_pb2 import FileDescriptorProto
from grpc_reflection.v1alpha.reflection_pb2 import ServerReflectionRequest, ServerReflectionResponse

from podlaw.server import process
from podlaw.server.reflection import add_reflection
from podlaw.server.service import SERVICE_NAME
from tests.serving import DEADLINE

# The frames of HTTP/2 (RFC 9113): length, type, flags, stream and content.
PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + bytes.fromhex("000000 04 00 00000000")
PING = bytes.fromhex("000008 06 00 00000000") + b"12345678"
HEADER_BYTES = 9
GOAWAY = 7


def talk_to_server(client, changed_options=()):
    """Return what a client gets from a server that has podlaw's options and reflection, but no rules."""

    async def run():
        options = dict([*process._grpc_options(), *changed_options])  # noqa: SLF001 - rules take seconds to load
        server = grpc.aio.server(options=list(options.items()))
        add_reflection(server, SERVICE_NAME)
        port = server.add_insecure_port("127.0.0.1:0")
        await server.start()
        try:
            return await asyncio.wait_for(client(port), DEADLINE)
        finally:
            await server.stop(0)

    return asyncio.run(run())


@pytest.mark.parametrize("version", ["v1", "v1alpha"])
@pytest.mark.parametrize(
    ("symbol", "packages"),
    [
        ("podlaw.v1.PolicyService.Evaluate", ["podlaw.v1"]),
        ("podlaw.v1.EvaluateResponse.outcome", ["podlaw.v1"]),
        ("grpc.health.v1.Health.Check", ["grpc.health.v1"]),
        ("podlaw.v1.PolicyService.Evaluated", []),
        ("podlaw.v1.Other.Evaluate", []),
        ("Evaluate", []),
    ],
)
def test_reflection_finds_a_method(version, symbol, packages):
    async def ask(port):
        async with grpc.aio.insecure_channel(f"127.0.0.1:{port}") as channel:
            method = channel.stream_stream(f"/grpc.reflection.{version}.ServerReflection/ServerReflectionInfo")
            request = ServerReflectionRequest(file_containing_symbol=symbol).SerializeToString()
            return [ServerReflectionResponse.FromString(data) async for data in method(iter([request]))]

    (response,) = talk_to_server(ask)
    files = response.file_descriptor_response.file_descriptor_proto
    assert [FileDescriptorProto.FromString(file).package for file in files[:1]] == packages


async def ping_without_calls(port):
    """Send ten pings, at least 20 milliseconds apart; return why the server sends the client away, if it does."""
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    writer.write(PREFACE)
    try:
        for _ in range(10):
            await asyncio.sleep(0.02)
            writer.write(PING)
            content = b""
            while content != PING[HEADER_BYTES:]:
                header = await reader.readexactly(HEADER_BYTES)
                content = await reader.readexactly(int.from_bytes(header[:3]))
                if header[3] == GOAWAY:
                    return content[8:]
        return b""
    finally:
        writer.close()


@pytest.mark.parametrize(("milliseconds", "complaint"), [(1, b""), (3_600_000, b"too_many_pings")])
def test_an_idle_client_may_ping_as_often_as_the_setting_says(milliseconds, complaint):
    setting = "grpc.http2.min_ping_interval_without_data_ms", milliseconds
    assert talk_to_server(ping_without_calls, [setting]) == complaint

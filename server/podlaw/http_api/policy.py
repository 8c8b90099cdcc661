"""The ``PolicyService`` over HTTP, as JSON or protobuf: the Connect protocol, and gRPC-Web.

The workers decode the requests, because decoding a large JSON request can take seconds and would block the event loop.

Only binary gRPC-Web is accepted, not ``application/grpc-web-text``. There is no CORS, so a web page from another origin
needs a proxy.
"""

import time
from collections.abc import Iterable, Mapping
from contextvars import ContextVar
from typing import Any, Final, cast, override

from connectrpc.code import Code
from connectrpc.compression.gzip import GzipCompression
from connectrpc.errors import ConnectError, ErrorDetail
from connectrpc.method import IdempotencyLevel, MethodInfo, StreamType
from connectrpc.request import RequestContext
from connectrpc.server import ConnectASGIApplication, Endpoint
from google.protobuf.any_pb2 import Any as PackedDetail
from google.protobuf.json_format import MessageToDict
from google.rpc import code_pb2, status_pb2
from protobuf import DescService, message_from_json_value
from protobuf.wkt import Any as ConnectDetail
from protobuf.wkt import FileDescriptorSet, Struct

from podlaw.messages.encoding import Json
from podlaw.server.access import Caller
from podlaw.server.calls import MAX_REQUEST_BYTES, REQUEST_ID_KEY, Calls, request_id_of
from podlaw.server.service import SERVICE_NAME

PATH: Final = f"/{SERVICE_NAME}"

_GZIP_HEADER: Final = b"\x1f\x8b\x08"
_MAX_GZIP_MEMBERS: Final = 100

_Context = RequestContext[bytes, bytes]
_call_began: Final = ContextVar[float]("call_began")
"""When the headers of the current call arrived. The library waits for the body before it calls a method."""


class PolicyApplication(ConnectASGIApplication[Calls]):
    """Answers calls; requests and responses stay bytes here, because workers convert them."""

    def __init__(self, calls: Calls, methods: Iterable[str]) -> None:
        """Offer protobuf and JSON, and accept gzip. The limit on a request's size also applies after unpacking."""
        encodings = (_Encoding("proto", bytes), _Encoding("json", Json))
        self._methods = methods
        super().__init__(
            service=calls,
            desc=_describe_service(),
            read_max_bytes=MAX_REQUEST_BYTES,
            compressions=(_Gzip(),),
            codecs=encodings,
        )

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        """Answer a call; bytes in headers that are not UTF-8, which the library requires, are replaced."""
        _call_began.set(time.monotonic())
        headers = [
            (name, value.decode(errors="replace").encode())
            for name, value in scope["headers"]
            if not name.endswith(b"accept-encoding")  # compressing a large response would delay other calls
        ]
        await super().__call__({**scope, "headers": headers}, receive, send)

    @override
    def _build_endpoints(self, service: Calls) -> Mapping[str, Any]:
        """Return the methods by their paths. The library's generated code overrides this too."""
        return {f"{PATH}/{name}": _make_endpoint(name, service) for name in self._methods}


class _Gzip(GzipCompression):
    """Rejects a long series of gzip members. The library copies the rest after each, which would block the server."""

    def decompress(self, data: bytes | bytearray | memoryview, read_max_bytes: int | None = None) -> bytes:
        """Return an unpacked request."""
        if bytes(data).count(_GZIP_HEADER) > _MAX_GZIP_MEMBERS:
            raise ConnectError(Code.INVALID_ARGUMENT, "the request has too many gzip members: compress it as a whole")
        return super().decompress(data, read_max_bytes)


class _Encoding:
    """A codec that converts nothing. It only gives a request the type ``bytes`` or ``Json``, for the worker."""

    def __init__(self, name: str, kind: type[bytes]) -> None:
        self._name = name
        self._kind = kind

    def name(self) -> str:
        """Return the name in the content type, after ``application/``."""
        return self._name

    def encode(self, message: bytes) -> bytes:
        """Return a response."""
        return message

    def decode(self, data: bytes | bytearray, _: type[bytes]) -> bytes:
        """Return a request."""
        return self._kind(data)


def _describe_service() -> DescService:
    """Return a descriptor without methods, because the library would decode their requests."""
    package, _, name = SERVICE_NAME.rpartition(".")
    file: Any = {"name": "service.proto", "package": package, "service": [{"name": name}]}
    files = message_from_json_value(FileDescriptorSet, {"file": [file]})
    return cast(DescService, files.to_registry().service(SERVICE_NAME))


def _make_endpoint(name: str, calls: Calls) -> Endpoint[bytes, bytes]:
    async def handle(request: bytes, context: _Context) -> bytes:
        headers = context.request_headers
        request_id = request_id_of(headers.get(REQUEST_ID_KEY, ""))
        context.response_headers[REQUEST_ID_KEY] = request_id
        caller = Caller(peer_name(context.client_address or ""), (), headers.get("authorization", ""))
        seconds = None if context.timeout_ms is None else context.timeout_ms / 1000
        spent = time.monotonic() - _call_began.get()
        answer = await calls.answer(name, caller, request_id, seconds, request, spent=spent)
        if answer.status:
            raise _connect_error(status_pb2.Status.FromString(answer.status))
        return answer.data

    method = MethodInfo(
        name=name,
        service_name=SERVICE_NAME,
        input=bytes,
        output=bytes,
        idempotency_level=IdempotencyLevel.UNKNOWN,
        stream_type=StreamType.UNARY,
    )
    return Endpoint.unary(method=method, function=handle)


def peer_name(address: str) -> str:
    """Return an address as gRPC names it."""
    scheme = "ipv6" if address.count(":") > 1 else "ipv4"
    return f"{scheme}:{address}"


def _connect_error(status: status_pb2.Status) -> ConnectError:
    """Return the error of the Connect protocol for a status, with all details."""
    name = code_pb2.Code.Name(status.code)
    code = Code.CANCELED if name == "CANCELLED" else Code[name]
    return ConnectError(code, status.message, [_Detail(detail) for detail in status.details])


class _Detail(ErrorDetail):
    """A detail of an error, which JSON shows in a readable form, too."""

    def __init__(self, detail: PackedDetail) -> None:
        super().__init__(ConnectDetail(type_url=detail.type_url, value=detail.value))
        fields = MessageToDict(detail)
        del fields["@type"]
        self._fields = message_from_json_value(Struct, fields)

    def value(self, *_: Any) -> Any:
        """Return the fields; they become the field ``debug`` of the detail."""
        return self._fields

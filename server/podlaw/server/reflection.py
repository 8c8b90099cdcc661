"""gRPC server reflection, in the versions v1 and v1alpha: clients ask for either."""

from typing import Final

import grpc
from grpc_health.v1 import health
from grpc_reflection.v1alpha import reflection
from grpc_reflection.v1alpha.reflection_pb2 import ServerReflectionRequest, ServerReflectionResponse

_VERSIONS: Final = tuple(f"grpc.reflection.{version}.ServerReflection" for version in ("v1", "v1alpha"))


def add_reflection(server: grpc.aio.Server, service: str) -> None:
    """Offer the descriptions of a service; the messages of both versions have the same fields."""
    names = (service, health.SERVICE_NAME, *_VERSIONS)
    servicer = reflection.aio.ReflectionServicer(names)  # type: ignore[attr-defined] # the stubs are older
    method = grpc.stream_stream_rpc_method_handler(
        servicer.ServerReflectionInfo,
        request_deserializer=ServerReflectionRequest.FromString,
        response_serializer=ServerReflectionResponse.SerializeToString,
    )
    for version in _VERSIONS:
        handler = grpc.method_handlers_generic_handler(version, {"ServerReflectionInfo": method})
        server.add_generic_rpc_handlers((handler,))

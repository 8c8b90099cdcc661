"""gRPC server reflection, in the versions v1 and v1alpha: clients ask for either."""

from typing import Any, Final, cast

import grpc
from google.protobuf import descriptor_pb2, descriptor_pool, text_format
from grpc_health.v1 import health
from grpc_reflection.v1alpha import reflection
from grpc_reflection.v1alpha.reflection_pb2 import DESCRIPTOR, ServerReflectionRequest, ServerReflectionResponse

_VERSIONS: Final = tuple(f"grpc.reflection.{version}.ServerReflection" for version in ("v1", "v1alpha"))


class _PoolWithMethods:
    """The default pool of descriptors, in which a method is a symbol too, as the reflection protocol requires."""

    def __getattr__(self, name: str) -> Any:
        return getattr(descriptor_pool.Default(), name)

    def FindFileContainingSymbol(self, symbol: str) -> Any:  # noqa: N802 - protobuf's name
        pool = descriptor_pool.Default()
        try:
            return pool.FindFileContainingSymbol(symbol)
        except KeyError:
            return pool.FindMethodByName(symbol).containing_service.file


def add_reflection(server: grpc.aio.Server, service: str) -> None:
    """Offer the descriptions of a service; the messages of both versions have the same fields."""
    _describe_v1()
    names = (service, health.SERVICE_NAME, *_VERSIONS)
    servicer = reflection.aio.ReflectionServicer(names, cast("descriptor_pool.DescriptorPool", _PoolWithMethods()))
    method = grpc.stream_stream_rpc_method_handler(
        servicer.ServerReflectionInfo,
        request_deserializer=ServerReflectionRequest.FromString,
        response_serializer=ServerReflectionResponse.SerializeToString,
    )
    for version in _VERSIONS:
        handler = grpc.method_handlers_generic_handler(version, {"ServerReflectionInfo": method})
        server.add_generic_rpc_handlers((handler,))


def _describe_v1() -> None:
    """Register a descriptor for v1, which grpcio lacks: clients ask for one for each listed service."""
    pool = descriptor_pool.Default()
    try:
        pool.FindServiceByName(_VERSIONS[0])
    except KeyError:
        alpha = text_format.MessageToString(descriptor_pb2.FileDescriptorProto.FromString(DESCRIPTOR.serialized_pb))
        file = text_format.Parse(alpha.replace("v1alpha", "v1"), descriptor_pb2.FileDescriptorProto())
        file.ClearField("options")
        pool.AddSerializedFile(file.SerializeToString())

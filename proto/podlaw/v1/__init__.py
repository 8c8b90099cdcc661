"""Version 1 of the gRPC API. The ``policy_pb2`` modules are generated from ``policy.proto``, so do not edit them."""

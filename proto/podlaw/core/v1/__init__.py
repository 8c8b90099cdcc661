"""Protobuf messages for Kubernetes objects. The modules are generated from ``core.proto``, so do not edit them."""

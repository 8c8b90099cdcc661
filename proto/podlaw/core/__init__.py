"""Protobuf messages for Kubernetes objects, with one subpackage for each API version."""

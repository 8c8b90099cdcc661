"""Parts of responses as bytes: ``podlaw.messages.wire`` of 0.2.0."""

from collections.abc import Iterable

from podlaw.engine.verdict import Finding, Value
from podlaw.messages.responses.findings import finding_message, rule_message
from podlaw.messages.responses.verdict import _add_values
from podlaw.v1 import policy_pb2 as pb

__all__ = ["rule_message", "with_findings", "with_object", "with_order", "with_response", "with_values"]


def with_response(response: pb.EvaluateResponse) -> bytes:
    """Return a ``BatchEvaluateResponse`` with only this response."""
    batch = pb.BatchEvaluateResponse()
    batch.results.add().response.CopyFrom(response)
    return batch.SerializeToString()


def with_findings(findings: Iterable[Finding]) -> bytes:
    """Return a ``Verdict`` with only these findings."""
    return pb.Verdict(findings=map(finding_message, findings)).SerializeToString()


def with_object(kind: str, namespace: str, name: str) -> bytes:
    """Return a ``Finding`` with only the name of its object."""
    return pb.Finding(object={"kind": kind, "namespace": namespace, "name": name}).SerializeToString()


def with_order(names: Iterable[str]) -> bytes:
    """Return a ``Verdict`` with only this order."""
    return pb.Verdict(order=names).SerializeToString()


def with_values(values: Iterable[Value]) -> bytes:
    """Return a ``Verdict`` with only these values."""
    return _add_values(pb.Verdict(), values).SerializeToString()

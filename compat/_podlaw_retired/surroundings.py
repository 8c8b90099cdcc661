"""What built requests before ``ClusterState``."""

from collections.abc import Iterable, Mapping
from typing import Any

from podlaw.manifests.contents import Documents
from podlaw.manifests.json_path import text_at
from podlaw.manifests.state import ClusterState
from podlaw.manifests.subjects import Subject
from podlaw.messages.requests.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb


def request_about(
    subject: Subject,
    wanted: pb.EvaluateRequest,
    limit_ranges: Iterable[Any],
    quotas: Iterable[Any] = (),
    beside: Mapping[str, Any] | None = None,
) -> pb.EvaluateRequest:
    """Return a request about a subject; ``beside`` contains more objects, by the field of a request."""
    limits = {"limitRanges": list(limit_ranges), "resourceQuotas": list(quotas)}
    return request_with({**(beside or {}), **ClusterState().inputs_for(subject), **limits}, wanted)


def keys_beside(subject: Subject) -> dict[str, tuple[str, str]]:
    """Return the kind and the name of the Namespace and the PriorityClass of a subject, by the field of a request."""
    priority_class = text_at(subject.value, "spec", "priorityClassName")
    return {"namespace": ("Namespace", subject.namespace), "priority_class": ("PriorityClass", priority_class)}


def beside(self: Documents, subject: Subject) -> dict[str, Any]:
    """Return those of them that are known."""
    return {field: self.surroundings[key] for field, key in keys_beside(subject).items() if key in self.surroundings}


def is_own(finding: pb.Finding) -> bool:
    """Whether a finding is about the requested object, not about a LimitRange or ResourceQuota of its namespace."""
    return not finding.root.startswith(("limitRanges", "resourceQuotas"))

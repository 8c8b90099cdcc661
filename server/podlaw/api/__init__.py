"""podlaw as a library: ``Evaluate`` of the service, in your own process. See docs/library.md."""

from podlaw.api.evaluation import evaluate, load_rules
from podlaw.api.inputs import Manifest
from podlaw.engine import EvaluationFault, Policy, PolicyError, RequestError
from podlaw.v1.policy_pb2 import SEVERITY_REFUSED, SEVERITY_WARNING, Finding, Verdict

__all__ = [
    "SEVERITY_REFUSED",
    "SEVERITY_WARNING",
    "EvaluationFault",
    "Finding",
    "Manifest",
    "Policy",
    "PolicyError",
    "RequestError",
    "Verdict",
    "evaluate",
    "load_rules",
]

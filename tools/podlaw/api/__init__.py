"""podlaw as a library: ``Evaluate`` in your own process. See docs/library.md, and start at :mod:`.evaluation`."""

from podlaw.api.evaluation import Outcome, evaluate, load_rules, outcome_of
from podlaw.api.inputs import Manifest, node_state
from podlaw.api.manifests import evaluate_manifests
from podlaw.engine import EvaluationFault, Policy, PolicyError, RequestError
from podlaw.v1.policy_pb2 import (
    ADMISSION_ADMITTED,
    ADMISSION_NOT_CHECKED,
    ADMISSION_REJECTED,
    DECISION_NO,
    DECISION_UNKNOWN,
    DECISION_YES,
    SEVERITY_REFUSED,
    SEVERITY_WARNING,
    Finding,
    NodeState,
    PodOnNode,
    User,
    Verdict,
)

__all__ = [
    "ADMISSION_ADMITTED",
    "ADMISSION_NOT_CHECKED",
    "ADMISSION_REJECTED",
    "DECISION_NO",
    "DECISION_UNKNOWN",
    "DECISION_YES",
    "SEVERITY_REFUSED",
    "SEVERITY_WARNING",
    "EvaluationFault",
    "Finding",
    "Manifest",
    "NodeState",
    "Outcome",
    "PodOnNode",
    "Policy",
    "PolicyError",
    "RequestError",
    "User",
    "Verdict",
    "evaluate",
    "evaluate_manifests",
    "load_rules",
    "node_state",
    "outcome_of",
]

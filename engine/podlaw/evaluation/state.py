"""What the :mod:`.steps` of a call pass on to each other, and to the checks."""

from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

import msgspec

from podlaw.analysis.handover import IsCancelled, PlacedPod
from podlaw.engine import Policy, Request
from podlaw.engine.verdict import Verdict
from podlaw.manifests.problems.misspellings import Misspelling
from podlaw.messages.requests.cluster_versions import DEFAULT_VERSIONS, ClusterVersions
from podlaw.messages.requests.constraints import Skipped
from podlaw.messages.requests.node_objects import NodeObjects
from podlaw.messages.requests.snake_case import UnreadField
from podlaw.v1 import policy_pb2 as pb

type RunRules = Callable[[Call], pb.EvaluateResponse]


class InjectorSigns(msgspec.Struct):
    """What the rule about sidecars reads of a request, but admission does not: metadata about injectors, by input."""

    metadata: dict[str, dict[str, Any]]
    is_stored: bool
    uses_host_network: bool = False
    sidecars: list[dict[str, Any]] = []
    """The name and image of each container that is named like an injected one."""
    has_namespace: bool = True


class UnreadInput(NamedTuple):
    """Why the rules overlook a part of an object or of its constraints."""

    reason: str
    field: UnreadField | None = None


class Admission(NamedTuple):
    """What the rules of the API server were asked, and their answer before any doubt."""

    request: Request
    verdict: Verdict


class Call(msgspec.Struct):
    """One call, as far as the steps have got. Each step adds its results; copying them would slow small calls down."""

    message: pb.EvaluateRequest
    policy: Policy
    is_cancelled: IsCancelled
    silenced_rules: tuple[str, ...]
    node_objects: NodeObjects | None
    evaluate: Callable[[pb.EvaluateRequest], pb.EvaluateResponse]
    """Answers another request with the same rules and the same cache."""
    recall: Callable[[Call, RunRules], pb.EvaluateResponse] | None = None
    """Returns the result of the rules from the response cache, and runs them if it is not there."""

    # From `read_request`:
    request: Request = Request({})
    """While the rules run, it may lack the fields that no rule reads."""
    skipped: list[Skipped] = []
    versions: ClusterVersions = DEFAULT_VERSIONS
    injector_signs: InjectorSigns | None = None
    unknown_fields: Sequence[Misspelling] = ()
    unread: UnreadInput | None = None

    run_rules: RunRules | None = None
    """Runs the rules for a variant of this call, such as one with another version of the kubelet."""
    # Set only while the rules run, so an answer from the cache has neither:
    admission: Admission | None = None
    placed: PlacedPod | None = None

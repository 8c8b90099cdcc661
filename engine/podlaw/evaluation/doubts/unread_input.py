"""Warns about input that the rules overlook because of the way it is written.

One example is ``init_containers`` for ``initContainers``, as Kubernetes' Python client names the field.
"""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from typing import Any, Final, NamedTuple

from podlaw.engine import Policy
from podlaw.engine.input_adapter import NOT_CHECKED
from podlaw.engine.runtime.kept import derived
from podlaw.engine.verdict import Verdict, new_warning
from podlaw.evaluation.doubts.misspelt_constraints import misspelt_constraints
from podlaw.evaluation.doubts.withdrawal import withdraw_assurances
from podlaw.manifests.files.kubelet_files import unread_thresholds
from podlaw.manifests.json_path import path_text
from podlaw.manifests.problems.node_spelling import find_misspelt_field
from podlaw.messages.requests.request import admission_inputs, proto_path
from podlaw.messages.requests.snake_case import UnreadField, snake_case_field, snake_case_on_node
from podlaw.messages.responses.outcome import warning_message
from podlaw.messages.responses.topics import FIELD_PROBLEM, mark_as_node_note
from podlaw.v1 import policy_pb2 as pb

NOT_READ: Final = "node-state/not-read"


class UnreadInput(NamedTuple):
    """Why the rules overlook a part of an object or of its constraints."""

    reason: str
    field: UnreadField | None = None

    def leave_unchecked(self, verdict: Verdict) -> Verdict:
        """Return a verdict as "not checked". A rejection stands."""
        if verdict.is_rejected:
            return verdict
        return replace(verdict, allowed=False, findings=(new_warning(self.reason, NOT_CHECKED, {}), *verdict.findings))

    def leave_node_open(self, response: pb.EvaluateResponse) -> None:
        """Take back the assurances about a node that a field of the object could change."""
        if self.field:
            _withdraw_assurances(response, self.field)


def find_unread_input(inputs: Mapping[str, Any], policy: Policy) -> UnreadInput | None:
    """Return what the rules of admission overlook in a request, if anything."""
    is_on_node = "nodePods" in inputs
    objects = admission_inputs(inputs) if is_on_node else inputs
    if field := snake_case_field(objects, policy, is_on_node=is_on_node):
        return UnreadInput(f"{proto_path(field.path)} {field.reason}", field)
    reason = misspelt_constraints(inputs)
    return UnreadInput(reason) if reason else None


def check_node_state(inputs: Mapping[str, Any], policy: Policy, response: pb.EvaluateResponse) -> None:
    """Warn about fields and eviction thresholds that the rules overlook in the state of the node."""
    unread = snake_case_on_node(inputs, policy) if "nodePods" in inputs else None
    if unread:
        _withdraw_assurances(response, unread)
        _warn(response, unread)
    settings = inputs.get("kubeletConfig")
    if settings and (reason := derived(settings, NOT_READ, (), partial(unread_thresholds, settings))):
        _warn(response, UnreadField("kubeletConfig", reason))
    elif not unread and (misspelt := find_misspelt_field(inputs)):
        reason = f"is not a field that podlaw reads; correct it if you meant {misspelt.meant}"
        _warn(response, UnreadField(path_text(misspelt.path), reason), is_note=True)


def _withdraw_assurances(response: pb.EvaluateResponse, unread: UnreadField) -> None:
    for pod in (response.verdict.on_node, *response.node_report.pods):
        withdraw_assurances(pod, proto_path(unread.path), unread.reason)


def _warn(response: pb.EvaluateResponse, unread: UnreadField, *, is_note: bool = False) -> None:
    field = proto_path(unread.path)
    finding = warning_message(NOT_READ, f"{field} {unread.reason}", root="node", field=field)
    if is_note:
        mark_as_node_note(finding)
        finding.explanation.more[FIELD_PROBLEM] = unread.reason
    if response.HasField("node_report"):
        response.node_report.findings.append(finding)
    if response.verdict.HasField("on_node"):
        response.verdict.on_node.findings.append(finding)
    elif response.HasField("verdict"):
        response.verdict.findings.append(finding)

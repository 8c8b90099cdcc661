"""Warns about input that the rules overlook because of the way it is written.

In a Pod, that is a field in snake case, as Kubernetes' Python client writes ``init_containers``. In a LimitRange, a
quota or a Node, it can also be a misspelt field. The kubelet's configuration can have thresholds in a wrong form.
"""

from collections.abc import Iterator
from functools import lru_cache, partial
from itertools import islice
from typing import Any, Final

from podlaw.engine import Request
from podlaw.engine.input_adapter import NOT_CHECKED
from podlaw.engine.runtime.kept import derived
from podlaw.engine.verdict import new_warning
from podlaw.evaluation.doubts.withdrawal import Claim, Doubt
from podlaw.evaluation.state import Call, UnreadInput
from podlaw.manifests.decoding.plain_json import decode, encode
from podlaw.manifests.files.kubelet_files import unread_thresholds
from podlaw.manifests.json_path import path_text, text_at
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.problems.missing_constraints import misspelt_constraint
from podlaw.manifests.problems.misspellings import UNKNOWN_FIELD, misspellings
from podlaw.manifests.problems.node_spelling import find_misspelt_field
from podlaw.messages.requests import snake_case
from podlaw.messages.requests.constraints import CONSTRAINT_KINDS
from podlaw.messages.requests.request import admission_inputs, proto_path
from podlaw.messages.responses.findings import finding_message
from podlaw.messages.responses.outcome import CAUSE, warning_message
from podlaw.messages.responses.topics import FIELD_PROBLEM, mark_as_node_note
from podlaw.v1 import policy_pb2 as pb

NOT_READ: Final = "node-state/not-read"

_MAX_CACHED_BYTES: Final = 4096


def find_unread_input(call: Call, request: Request) -> UnreadInput | None:
    """Return what the rules of admission overlook in a request, if anything."""
    if request.question:
        return None
    objects = admission_inputs(request.inputs)
    if not call.unknown_fields:  # a field in snake case would be among them
        objects.pop("pod", None)
    if field := snake_case.snake_case_field(objects, call.policy, is_on_node="nodePods" in request.inputs):
        return UnreadInput(f"{proto_path(field.path, call.skipped)} {field.reason}", field)

    for name, kind in CONSTRAINT_KINDS.items():
        for value in objects.get(name, ()):
            data = encode(value)
            is_small = len(data) <= _MAX_CACHED_BYTES
            reason = _recall_misspelling(kind, data) if is_small else _find_misspelling(kind, value)
            if reason:
                return UnreadInput(reason)
    return None


@lru_cache(256)
def _recall_misspelling(kind: str, data: bytes) -> str | None:
    return _find_misspelling(kind, decode(data))


def _find_misspelling(kind: str, constraint: Any) -> str | None:
    """Return why the rules cannot apply a LimitRange or ResourceQuota as intended, if it is empty or misspelt."""
    if not constraint:
        return f"a {kind} of the request is empty"

    known_kind = shipped_kinds().built_in.get(kind)
    title = f"{kind} {text_at(constraint, 'metadata', 'name')}".strip()
    fields = {key: value for key, value in constraint.items() if key not in ("metadata", "status")}
    if known_kind and (misspelt := misspelt_constraint(title, "", islice(misspellings(known_kind, fields), 1))):
        return f"{misspelt.reason}; {snake_case.ADVICE}" if snake_case.is_from_to_dict(constraint) else misspelt.reason
    return None


def check_object(call: Call, _: pb.EvaluateResponse) -> Iterator[Doubt]:
    """Doubt the admission of an object if the rules overlook a part of it, or of its constraints."""
    if call.unread:
        explanation = {CAUSE: UNKNOWN_FIELD} if call.unread.field else {}
        yield Doubt(finding_message(new_warning(call.unread.reason, NOT_CHECKED, explanation)), Claim.ADMISSION)


def check_node_state(call: Call, response: pb.EvaluateResponse) -> Iterator[Doubt]:
    """Warn about fields and eviction thresholds that the rules overlook in the state of the node."""
    if not call.message.HasField("node"):
        return
    inputs = call.request.inputs
    in_snake_case = snake_case.snake_case_on_node(inputs, call.policy) if "nodePods" in inputs else None
    if in_snake_case:
        yield doubt_fit_and_safety(in_snake_case)
        yield from _show_in_each_part(_build_warning(in_snake_case), response)

    config = inputs.get("kubeletConfig")
    if config and (reason := derived(config, NOT_READ, (), partial(unread_thresholds, config))):
        yield from _show_in_each_part(_build_warning(snake_case.UnreadField("kubeletConfig", reason)), response)
    elif not in_snake_case and (misspelt := find_misspelt_field(inputs)):
        reason = f"is not a field that podlaw reads; correct it if you meant {misspelt.meant}"
        note = _build_warning(snake_case.UnreadField(path_text(misspelt.path), reason))
        mark_as_node_note(note)
        note.explanation.more[FIELD_PROBLEM] = reason
        yield from _show_in_each_part(note, response)


def doubt_fit_and_safety(unread: snake_case.UnreadField) -> Doubt:
    """Return the doubt that any Pod fits or escapes eviction, because the rules overlook a field."""
    return Doubt(pb.Finding(field=proto_path(unread.path), summary=unread.reason), Claim.FIT_AND_SAFETY)


def _build_warning(unread: snake_case.UnreadField) -> pb.Finding:
    field = proto_path(unread.path)
    return warning_message(NOT_READ, f"{field} {unread.reason}", root="node", field=field)


def _show_in_each_part(finding: pb.Finding, response: pb.EvaluateResponse) -> Iterator[Doubt]:
    if response.HasField("node_report"):
        yield Doubt(finding, part=response.node_report)
    if response.verdict.HasField("on_node"):
        yield Doubt(finding, part=response.verdict.on_node)
    if response.HasField("verdict"):
        yield Doubt(finding)

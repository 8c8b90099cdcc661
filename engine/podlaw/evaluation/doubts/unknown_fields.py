"""Warns about the fields of a Pod that Kubernetes does not have, and doubts its admission if they can hide amounts.

For example, no rule sees the containers under ``initcontainers``. kubectl rejects that Pod, and once the name is
corrected, a LimitRange may do so too.
"""

from collections.abc import Iterator
from functools import cache
from itertools import count, islice
from typing import Any, Final

import msgspec

from podlaw.engine import Request
from podlaw.engine.syntax.api_fields import field_tree, fields_of
from podlaw.engine.syntax.types import innermost
from podlaw.evaluation.doubts.unread_input import doubt_fit_and_safety
from podlaw.evaluation.doubts.withdrawal import Claim, Doubt
from podlaw.evaluation.state import Call
from podlaw.manifests.json_path import at, path_text
from podlaw.manifests.objects.kinds import shipped_kinds
from podlaw.manifests.objects.stored_pods import is_stored
from podlaw.manifests.problems.misspellings import Misspelling, find_unknown_fields
from podlaw.manifests.units.state import NOT_CHECKED
from podlaw.messages.responses.outcome import CAUSE, warning_message
from podlaw.v1 import policy_pb2 as pb

_MAX_FIELDS: Final = 100
"""The search stops here, so the last field stands for all that may follow."""
_PODS_BEFORE_QUICK_CHECK: Final = 50
"""Building the types for msgspec takes as long as searching this many Pods, so a short run does without them."""
_pods_seen = count()


def list_unknown_fields(request: Request) -> list[Misspelling]:
    """Return the fields of the Pod that Kubernetes does not have. A request with a ``question`` is not searched."""
    pod = request.inputs.get("pod")
    if pod is None or request.question or _passes_quick_check(pod):
        return []
    return list(islice(find_unknown_fields(pod, field_tree("Pod")), _MAX_FIELDS))


def check_pod(call: Call, response: pb.EvaluateResponse) -> Iterator[Doubt]:
    """Warn about each unknown field. If it can hide amounts, also doubt the admission, and the answers about a node."""
    # A Pod in snake case has many unknown fields. Its admission is in doubt already, so only the node is left.
    if call.unread and call.unread.field:
        yield doubt_fit_and_safety(call.unread.field)
        return
    pod: Any = call.request.inputs.get("pod")
    for number, unknown in enumerate(call.unknown_fields, 1):
        value = at(pod, unknown.path)
        more_may_follow = number == _MAX_FIELDS
        if value is None and not more_may_follow:
            continue

        path = path_text(unknown.path)
        reported = [finding.name for finding in response.verdict.findings if finding.explanation.at == path]
        if not reported and not is_stored(pod):  # a stored Pod can come from a later Kubernetes
            yield Doubt(warning_message(unknown.name, unknown.text, root="pod", explanation={"at": path}))
        if more_may_follow or shipped_kinds().may_hide_amounts(unknown.path, value):
            explanation = {"at": path, "more": {CAUSE: reported[0] if reported else unknown.name}}
            text = f"requests or limits may be hidden in the {unknown.text}"
            yield Doubt(warning_message(NOT_CHECKED, text, root="pod", explanation=explanation), Claim.ADMISSION)
            yield Doubt(
                pb.Finding(field=f"pod.{path}", summary="is an unknown field: correct it"), Claim.FIT_AND_SAFETY
            )


def _passes_quick_check(pod: Any) -> bool:
    """Whether msgspec shows that a Pod has no unknown field. Every call asks, and it is much quicker than a search."""
    if next(_pods_seen) < _PODS_BEFORE_QUICK_CHECK:
        return False
    try:
        msgspec.convert(pod, _build_struct("Pod"))
    except msgspec.ValidationError:
        return False
    return True


@cache
def _build_struct(api_type: str) -> Any:
    """Return a msgspec type that accepts only the fields of an API type, at any depth. It checks no plain values."""
    members = []
    for name, field in fields_of(api_type).items():
        inner = innermost(field.type).name
        struct = _build_struct(inner) if fields_of(inner) else None
        annotation = struct | list[struct] | None if struct else Any  # type: ignore[valid-type]
        members.append((name, annotation, None))  # each field is optional
    return msgspec.defstruct(api_type, members, forbid_unknown_fields=True, gc=False)

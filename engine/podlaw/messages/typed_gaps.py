"""Leaves an object unchecked if a rule uses a field that its typed message cannot carry."""

from collections.abc import Iterator
from typing import Any, Final, NamedTuple
from weakref import WeakKeyDictionary

from podlaw.core.v1 import core_pb2 as core
from podlaw.engine import Policy, Request
from podlaw.engine.inspection import rules_using
from podlaw.engine.syntax.facts import FactSchema, Field
from podlaw.manifests.state import NOT_CHECKED
from podlaw.messages.objects import is_typed
from podlaw.messages.outcome import rejections_among
from podlaw.messages.typed import field_at, message_in
from podlaw.v1 import policy_pb2 as pb

MESSAGES: Final[dict[str, Any]] = {
    "pod": core.Pod,
    "persistentVolumeClaim": core.PersistentVolumeClaim,
    "limitRanges": core.LimitRange,
    "node": core.Node,
    "nodePods": core.Pod,
}
"""The inputs that can be typed. The stored object of an update has the form of the new one."""

_SHIPPED_NAMES: Final = ("fieldNames", "metadataNames", "resourcesNames", "specNames")
"""Lists of the names of fields. Shipped rules search them for misspellings, which a message cannot have."""

_NOMINATION: Final = "status.nominatedNodeName"
"""Older clients lack this field, so a Pod that does not set it may still be nominated."""

_SHIPPED_NOMINATION: Final = "nominatedNode"
"""The shipped rules can do without it, because they warn about each waiting Pod. A house rule cannot."""


class _Gap(NamedTuple):
    """A rule that uses a field which an input lacks if it is typed."""

    input: str
    path: str
    rule: str
    affects_others: bool
    operations: tuple[str, ...] | None
    """None for a rule about the node, which runs with every operation."""


_gaps: Final[WeakKeyDictionary[Policy, list[_Gap]]] = WeakKeyDictionary()


def check_typed_objects(message: pb.EvaluateRequest, request: Request, policy: Policy, verdict: pb.Verdict) -> None:
    """Mark a verdict as not checked if it may differ from that of the text. Rejections by other rules stand."""
    if (known := _gaps.get(policy)) is None:
        known = _gaps[policy] = list(_find_gaps(policy))
    gaps = known and [gap for gap in known if _applies(gap, message, request)]
    if not gaps:
        return
    of_admission = [gap for gap in gaps if gap.operations is not None]
    rejections = rejections_among(verdict.findings)
    other_rules = {finding.name for finding in rejections} - {gap.rule for gap in of_admission}
    if other_rules and not any(gap.affects_others for gap in of_admission):
        return
    for finding in rejections:
        verdict.findings.remove(finding)
    verdict.allowed, verdict.stage, verdict.code, verdict.digest = True, "", 0, ""
    text = _describe(gaps[0])
    verdict.findings.add(name=NOT_CHECKED, severity=pb.SEVERITY_WARNING, summary=text, message=text)


def _describe(gap: _Gap) -> str:
    if gap.path == _NOMINATION:
        return f"{gap.rule} uses {gap.path}, which a typed Pod does not set: set it even if it is empty, or send text"
    return f"{gap.rule} uses {gap.path}, which a typed {MESSAGES[gap.input].__name__} cannot carry: send it as text"


def _applies(gap: _Gap, message: pb.EvaluateRequest, request: Request) -> bool:
    sent = {
        "pod": [message.pod],
        "persistentVolumeClaim": [message.persistent_volume_claim],
        "limitRanges": message.limit_ranges[:],
        "node": [message.node.node],
        "nodePods": [message.pod, *message.node.pods] if gap.operations is None else message.node.pods[:],
    }
    if gap.operations is None:
        is_run = "nodePods" in request.inputs
    else:
        is_run = f"{request.operation}/{request.subresource}".rstrip("/") in gap.operations
    return is_run and any(_lacks(one, gap.path) for one in sent[gap.input])


def _lacks(sent: pb.KubernetesObject, path: str) -> bool:
    if path == _NOMINATION and sent.pod.status.HasField("nominated_node_name"):
        return False
    return is_typed(sent)


def _find_gaps(policy: Policy) -> Iterator[_Gap]:
    for part in filter(None, (policy, policy.parts.get("node"))):
        for name in MESSAGES:
            paths = lost_fields(part.outline.fact_schema, name)
            for rule in rules_using(part, frozenset(paths)) if paths else ():
                # Most rules of admission read the fields of one Pod, not those of its neighbours.
                if part is not policy or name != "nodePods" or name in rule.words:
                    operations = rule.operations if part is policy else None
                    for fact in sorted(rule.words & paths.keys()):
                        yield _Gap(name, paths[fact], rule.finding, rule.affects_others, operations)


def lost_fields(schema: FactSchema, name: str) -> dict[str, str]:
    """Return the paths of the facts within an input that its typed message may lack, by the names of the facts."""
    if name not in schema.inputs:
        return {}
    type_ = schema.inputs[name].type
    return dict(_walk(schema, (type_.of or type_).name, MESSAGES[name].DESCRIPTOR, ()))


def _walk(schema: FactSchema, kind: str, descriptor: Any, start: tuple[str, ...]) -> Iterator[tuple[str, str]]:
    for fact in filter(_is_sent, schema.kinds[kind].fields.values()):
        field, element = field_at(descriptor, fact.path), fact.type.of or fact.type
        inner = field and message_in(field)
        path = ".".join(start + fact.path)
        if inner and element.kind:
            yield from _walk(schema, element.name, inner, start + fact.path)
        elif inner or not field:
            # A message has only some of the fields, so it cannot be read as a whole.
            yield fact.name, path
        elif path == _NOMINATION and fact.name != _SHIPPED_NOMINATION:
            yield fact.name, path


def _is_sent(fact: Field) -> bool:
    """Whether a fact comes from the caller."""
    return fact.path[:1] not in ((), ("podlaw",)) and not ("names" in fact.reading and fact.name in _SHIPPED_NAMES)

"""Converts findings to messages, and names their objects.

``root`` names the input that a finding is about, such as ``limitRanges[0]``. A key of its explanation that has no field
of its own in the message goes into the map ``more``.
"""

from collections.abc import Iterable, Mapping, Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, Any, Final

import msgspec

from podlaw.engine.verdict import HOUSE_CAUSES, REFUSED, WARNING, Comparison, Finding, RuleReference
from podlaw.manifests.objects.names import ObjectName, object_name
from podlaw.messages.requests.constraints import CONSTRAINT_KINDS, Skipped, restore_positions
from podlaw.messages.responses.fix_notes import CONTRADICTION, add_notes
from podlaw.messages.responses.outcome import rejections_among
from podlaw.messages.responses.readable_amounts import readable_sizes
from podlaw.messages.responses.topics import TOPIC, FindingTopic
from podlaw.v1 import policy_pb2 as pb

if TYPE_CHECKING:
    from podlaw.analysis.fixes import Fix

_KIND_BY_INPUT: Final = {"pod": "Pod", "persistentVolumeClaim": "PersistentVolumeClaim", **CONSTRAINT_KINDS}
_FIELD_BY_ROLE: Final = {
    field.json_name: field.name for field in pb.Explanation.DESCRIPTOR.fields if field.name != "more"
}
_SEVERITIES: Final = {REFUSED: pb.SEVERITY_REFUSED, WARNING: pb.SEVERITY_WARNING}
SHORT_SUMMARY: Final = "besideTable"
"""The key in ``more`` of the summary without what the finding's table repeats."""
_PROSE_ROLES: Final = (SHORT_SUMMARY, "inTable", "shortage", "table")


def labelled(finding: pb.Finding | Finding) -> str:
    """Return the summary of a finding for people; that of a house rule says so, as Kubernetes does not apply it."""
    summary = _readable_summary(finding) if isinstance(finding, Finding) else finding.summary
    return f"{summary} (house rule)" if finding.rule.house else summary


def _readable_summary(finding: Finding) -> str:
    """Return a summary with sizes as people write them, unless its very point is how Kubernetes prints one."""
    if finding.explanation.get(TOPIC) == FindingTopic.SPELLING:
        return finding.summary
    return readable_sizes(finding.summary)


def beside_table(finding: pb.Finding) -> str:
    """Return the summary of a finding for a screen that also shows its table, without what the table repeats."""
    more = finding.explanation.more
    short = "" if HOUSE_CAUSES in more else more.get(SHORT_SUMMARY)  # only the whole summary names the cause
    return labelled(pb.Finding(summary=short, rule=finding.rule) if short else finding)


def explains(warning: pb.Finding, rejection: pb.Finding) -> bool:
    """Whether a warning says what a LimitRange does to the rejected resource of the same container."""
    if not warning.explanation.limit_range or warning.explanation.resource != rejection.explanation.resource:
        return False
    warned_container = _owner_path(warning.explanation.at)
    return bool(warned_container) and warned_container == _owner_path(rejection.explanation.at)


def contradiction(finding: pb.Finding) -> str:
    """Return the requirements that contradict each other, so that a finding has no fix; "" if there are none."""
    return finding.explanation.more.get(CONTRADICTION, "")


def name_objects(response: pb.EvaluateResponse, inputs: Mapping[str, Any], skipped: Sequence[Skipped] = ()) -> None:
    """Add to each finding the name of the object that it is about, and point to that object in the request."""
    findings = response.verdict.findings[:]  # a slice is faster to loop over
    for answer in response.answers[:]:
        findings += answer.verdict.findings
    if response.HasField("orders"):
        for outcome in response.orders.outcomes:
            findings += outcome.findings

    names: dict[str, ObjectName] = {}
    for finding in findings:
        root = finding.root
        if root not in names:
            kind, value = object_at(root, inputs)
            names[root] = object_name(value, kind, inputs.get("owner") if kind == "Pod" else None)
        reference = finding.object
        reference.kind, reference.namespace, reference.name = names[root]
    if skipped:
        restore_positions(response, skipped)


def add_changes(findings: Sequence[pb.Finding], fix: Fix) -> None:
    """Add the changes of a fix to the findings that they solve; without changes, say why there is no fix."""
    rejections = rejections_among(findings)
    first_rejections: dict[tuple[str, str], pb.Finding] = {}
    for finding in rejections:
        first_rejections.setdefault((_owner_path(finding.explanation.at), finding.explanation.resource), finding)

    for change in fix.changes:
        amount_path = change.path.partition(".resources.")[2]  # such as limits[cpu]
        resource = amount_path.partition("[")[2].removesuffix("]")
        rejection = first_rejections.get((_owner_path(change.path), resource), rejections[0])
        rejection.changes.append(pb.Change(path=change.path, before=change.before, after=change.after))

    carrier = _choose_note_carrier(rejections, fix)
    add_notes(carrier, fix)
    if not fix.changes:
        carrier.no_fix = readable_sizes("; ".join(dict.fromkeys(finding.summary for finding in fix.conflict)))


def _choose_note_carrier(rejections: Sequence[pb.Finding], fix: Fix) -> pb.Finding:
    """Return the rejection that gets the notes about the fix as a whole."""
    candidates = [finding for finding in rejections if finding.changes]
    if not candidates and len(fix.conflict) == 1:  # a single requirement prevents a fix
        candidates = [finding for finding in rejections if finding.reported]
    return (candidates or rejections)[0]


def _owner_path(path: str) -> str:
    """Return the path of the container or Pod whose amount is at a path."""
    return path.partition(".resources.")[0]


def object_at(root: str, inputs: Mapping[str, Any]) -> tuple[str, Any]:
    """Return the kind and the value of the object at ``root``; without ``root``, of the one that a request is about."""
    root = root or next((name for name in _KIND_BY_INPUT if name in inputs), "")
    name, _, number = root.removesuffix("]").partition("[")
    value = inputs.get(name)
    if number and isinstance(value, list | tuple):
        value = value[int(number)]
    return _KIND_BY_INPUT.get(name, ""), value


@lru_cache(1024)
def rule_message(rule: RuleReference) -> pb.RuleReference:
    """Return the message that names a rule; it must not be changed."""
    return pb.RuleReference(**{name: getattr(rule, name) for name in pb.RuleReference.DESCRIPTOR.fields_by_name})


def read_rule(message: pb.RuleReference) -> RuleReference:
    """Return the rule that a message names."""
    return RuleReference(**{name: getattr(message, name) for name in message.DESCRIPTOR.fields_by_name})


def finding_message(finding: Finding, into: pb.Finding | None = None) -> pb.Finding:
    """Return the message of a finding, still without the name of its object; ``into`` is an empty one to fill."""
    message = pb.Finding() if into is None else into
    message.name, message.severity = finding.rule.finding, _SEVERITIES[finding.severity]
    message.type, message.stage, message.reported = finding.type, finding.stage, finding.reported
    message.root, message.field = finding.root, finding.field
    message.summary, message.message = _readable_summary(finding), finding.message
    message.rule.CopyFrom(rule_message(finding.rule))
    message.explanation.SetInParent()
    explanation(finding.explanation, message.explanation)
    message.comparisons.extend(comparisons(finding.comparisons))
    return message


def comparisons(found: Iterable[Comparison]) -> list[pb.Comparison]:
    """Return the messages of comparisons."""
    return [pb.Comparison(**msgspec.structs.asdict(comparison)) for comparison in found]


def explanation(roles: Mapping[str, str], into: pb.Explanation | None = None) -> pb.Explanation:
    """Return the message with the details of a finding, by role; ``into`` is an empty one to fill."""
    message = pb.Explanation() if into is None else into
    for role, text in roles.items():
        if role in _FIELD_BY_ROLE:
            setattr(message, _FIELD_BY_ROLE[role], text)
        else:
            message.more[role] = readable_sizes(text) if role in _PROSE_ROLES else text
    return message

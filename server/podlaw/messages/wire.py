"""Writes findings and values in protobuf's wire format, which is several times as fast as building their messages.

Joined messages are one message with the fields of all. So the fields that recur are serialized once, by protobuf, and
only the texts that differ are written here. To add a field, pass it to the message in ``_of_rule``, or append a
``_text``. All other parts of a response are ordinary messages.

Bytes are kept as Latin-1 texts: an f-string joins them fastest, and ASCII needs no conversion.
"""

from collections.abc import Callable, Iterable
from functools import lru_cache
from typing import Final

from google.protobuf.message import Message

from podlaw.engine.verdict import DECLARED, Finding, Origin, RuleReference, Value
from podlaw.v1 import policy_pb2 as pb


def _varint(number: int) -> str:
    return chr(number & 127 | 128) + _varint(number >> 7) if number >> 7 else chr(number)


_SHORT: Final = 1024
_LENGTHS: Final = tuple(map(_varint, range(_SHORT)))


def _tags(message: type[Message], *names: str) -> list[str]:
    """Return what begins each of some fields that are texts or messages."""
    return [_varint(message.DESCRIPTOR.fields_by_name[name].number << 3 | 2) for name in names]


def _serialized(message: Message) -> str:
    return message.SerializeToString().decode("latin-1")


def _field(tag: str, content: str) -> str:
    """Return a field whose content is serialized already."""
    size = len(content)
    return f"{tag}{_LENGTHS[size] if size < _SHORT else _varint(size)}{content}"


def _text(tag: str, text: str) -> str:
    return _field(tag, text.encode().decode("latin-1"))


def _texts(message: type[Message], *names: str) -> Callable[..., str]:
    """Return a function that takes a text for each of some fields, and returns these fields."""
    tags = _tags(message, *names)
    texts = "".join(f"{{{name}}}" for name in names)
    fields = " ".join(f"{tag!r} f'{{lengths[len({name})]}}{{{name}}}'" for tag, name in zip(tags, names, strict=True))
    is_plain = f"(texts := f'{texts}').isascii() and len(texts) < {_SHORT}"
    source = f"lambda {', '.join(names)}: {fields} if {is_plain} else ''.join(map(text, tags, [{', '.join(names)}]))"
    write: Callable[..., str] = eval(source, {"lengths": _LENGTHS, "text": _text, "tags": tags})  # noqa: S307 - names
    return write


_FINDINGS, _VALUES = _tags(pb.Verdict, "findings", "values")
_EXPLANATION, _COMPARISONS, _OBJECT = _tags(pb.Finding, "explanation", "comparisons", "object")
_ORIGIN, _EARLIER = *_tags(pb.Value, "origin"), *_tags(pb.Origin, "earlier")
_RESULTS, _RESPONSE = *_tags(pb.BatchEvaluateResponse, "results"), *_tags(pb.BatchResult, "response")
_ROLES: Final = {
    field.json_name: _tags(pb.Explanation, field.name)[0]
    for field in pb.Explanation.DESCRIPTOR.fields
    if field.name != "more"
}
_finding_texts: Final = _texts(pb.Finding, "summary", "message", "field", "root")
_comparison_texts: Final = _texts(pb.Comparison, "left", "operator", "right", "left_value", "right_value")
_value_texts: Final = _texts(pb.Value, "path", "subject", "list", "resource", "value")
_object_texts: Final = _texts(pb.ObjectReference, "kind", "namespace", "name")
_origin_texts: Final = _texts(pb.Origin, "source", "source_name")


def with_response(response: pb.EvaluateResponse) -> bytes:
    """Return a ``BatchEvaluateResponse`` with only this response; nesting the messages would copy it twice."""
    return _field(_RESULTS, _field(_RESPONSE, _serialized(response))).encode("latin-1")


def rule_message(rule: RuleReference) -> pb.RuleReference:
    """Return the message that names a rule."""
    return pb.RuleReference(
        ruleset=rule.ruleset,
        version=rule.version,
        rule=rule.rule,
        case=rule.case,
        file=rule.file,
        line=rule.line,
        since=rule.since,
        until=rule.until,
        house=rule.house,
    )


@lru_cache(1024)
def _of_rule(rule: RuleReference, severity: str, type_: str, stage: str, reported: bool) -> str:
    """Return the fields of a finding that do not depend on the object."""
    message = pb.Finding(
        name=rule.finding,
        severity=f"SEVERITY_{severity.upper()}",
        rule=rule_message(rule),
        type=type_,
        stage=stage,
        reported=reported,
    )
    return _serialized(message)


def with_findings(findings: Iterable[Finding]) -> bytes:
    """Return a ``Verdict`` with only these findings, still without the names of their objects."""
    fields = []
    for finding in findings:
        roles = ""
        for role, text in finding.explanation.items():
            if role not in _ROLES:
                roles += _serialized(pb.Explanation(more={role: text}))
            elif text.isascii() and len(text) < _SHORT:
                roles += f"{_ROLES[role]}{_LENGTHS[len(text)]}{text}"
            else:
                roles += _text(_ROLES[role], text)
        content = _of_rule(finding.rule, finding.severity, finding.type, finding.stage, finding.reported)
        content += _finding_texts(finding.summary, finding.message, finding.field, finding.root)
        content += _field(_EXPLANATION, roles)
        for sides in finding.comparisons:
            texts = _comparison_texts(sides.left, sides.operator, sides.right, sides.left_value, sides.right_value)
            content += _field(_COMPARISONS, texts)
        fields.append(_field(_FINDINGS, content))
    return "".join(fields).encode("latin-1")


def with_object(kind: str, namespace: str, name: str) -> bytes:
    """Return a ``Finding`` with only the name of its object."""
    return _field(_OBJECT, _object_texts(kind, namespace, name)).encode("latin-1")


@lru_cache(1024)
def _set_by(kind: str, rule: RuleReference | None) -> str:
    return _serialized(pb.Origin(kind=f"ORIGIN_KIND_{kind.upper()}", rule=rule_message(rule) if rule else None))


def _origin(tag: str, origin: Origin) -> str:
    kind, source, source_name, rule, earlier = origin
    content = _set_by(kind, rule) + _origin_texts(source, source_name)
    return _field(tag, content + _origin(_EARLIER, earlier) if earlier else content)


_recurring_origin: Final = lru_cache(512)(_origin)
_DECLARED: Final = _origin(_ORIGIN, DECLARED)


def with_values(values: Iterable[Value]) -> bytes:
    """Return a ``Verdict`` with only these values."""
    fields = []
    for path, subject, side, resource, value, origin in values:
        texts = _value_texts(path, subject, side, resource, value)
        if origin is DECLARED:
            texts += _DECLARED
        elif origin.kind == "filled" and len(origin.source) + len(origin.source_name) < _SHORT:
            texts += _recurring_origin(_ORIGIN, origin)
        else:
            texts += _origin(_ORIGIN, origin)
        fields.append(_field(_VALUES, texts))
    return "".join(fields).encode("latin-1")

"""The digest of a verdict, by which two answers are compared.

``proto/podlaw/v1/policy.proto`` documents what it covers (``Verdict.digest``), so that clients can compute it.
"""

import hashlib
from collections.abc import Mapping
from operator import itemgetter
from typing import Any

import msgspec

from podlaw.engine.verdict import Value, Verdict

MAX_FINDINGS = 1000
"""The most findings that an answer lists."""

_encode = msgspec.json.Encoder(order="deterministic").encode
_PATH_AND_VALUE = itemgetter(*map(Value._fields.index, ("path", "value")))
_EMPTY: tuple[object, ...] = ("", {}, [])


def digest(verdict: Verdict) -> str:
    """Return SHA-256 over the canonical form, in hexadecimal digits."""
    return hashlib.sha256(canonical(verdict)).hexdigest()


class _Decision(msgspec.Struct, rename="camel", gc=False):
    """What the digest covers, sorted by name."""

    allowed: bool
    code: int
    conclusions: dict[str, Any]
    findings: list[tuple[str, str, str, str]]
    kubernetes: str
    policy_digest: str
    stage: str
    values: dict[str, str]


def canonical(verdict: Verdict) -> bytes:
    """Return the decision as canonical JSON in UTF-8: keys sorted by code points, no white space."""
    conclusions = {}
    for name, value in verdict.conclusions.items():
        if value or value not in _EMPTY:  # 0 and false count
            conclusions[name] = shown(value)

    findings = []
    for finding in verdict.findings[:MAX_FINDINGS]:
        findings.append((finding.rule.finding, finding.severity, finding.field, finding.message))

    decision = _Decision(
        verdict.allowed,
        verdict.code,
        conclusions,
        findings,
        kubernetes=verdict.kubernetes,
        policy_digest=verdict.policy_digest,
        stage=verdict.stage,
        values=dict(map(_PATH_AND_VALUE, verdict.values)),
    )
    return _encode(decision)


def shown(value: Any) -> Any:
    """Return a conclusion as text, texts, or texts by name: numbers are decimal, booleans ``true`` or ``false``."""
    if type(value) is str:
        return value
    if type(value) is dict:  # the same result as for any Mapping below, without a call for each entry
        texts = {**value}
        for name, inner in value.items():
            if type(inner) is not str:
                texts[name] = str(inner) if type(inner) is int else shown(inner)
        return texts
    if isinstance(value, int):
        return str(value).lower()
    if isinstance(value, (list, tuple)):
        return [*map(shown, value)]
    return shown(dict(value)) if isinstance(value, Mapping) else str(value)

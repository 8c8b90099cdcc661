"""The digest of a verdict, by which two answers are compared.

``proto/podlaw/v1/policy.proto`` documents what it covers (``Verdict.digest``), so that clients can compute it.
"""

import hashlib
from collections.abc import Mapping
from typing import Any

import msgspec

from podlaw.engine.verdict import REFUSED, WARNING, Verdict
from podlaw.v1 import policy_pb2 as pb

MAX_FINDINGS = 1000
"""The most findings that an answer lists."""

_encode = msgspec.json.Encoder(order="deterministic").encode
_EMPTY: tuple[object, ...] = ("", {}, [])


def digest(verdict: Verdict, doubted: pb.Verdict | None = None) -> str:
    """Return SHA-256 over the canonical form, in hexadecimal digits."""
    return hashlib.sha256(canonical(verdict, doubted)).hexdigest()


def canonical(verdict: Verdict, doubted: pb.Verdict | None = None) -> bytes:
    """Return the decision as canonical JSON in UTF-8: keys sorted by code points, no white space.

    ``doubted`` is the message of the verdict, if doubts have changed its findings or ``allowed``.
    """
    # 0 and false count as values.
    conclusions = {name: shown(value) for name, value in verdict.conclusions.items() if value or value not in _EMPTY}

    findings = []
    for finding in (doubted or verdict).findings[:MAX_FINDINGS]:
        severity = REFUSED if finding.severity in (REFUSED, pb.SEVERITY_REFUSED) else WARNING
        findings.append((finding.name, severity, finding.field, finding.message))

    decision = {
        "allowed": (doubted or verdict).allowed,
        "code": verdict.code,
        "conclusions": conclusions,
        "findings": findings,
        "kubernetes": verdict.kubernetes,
        "policyDigest": verdict.policy_digest,
        "stage": verdict.stage,
        "values": {value.path: value.value for value in verdict.values},
    }
    return _encode(decision)


def shown(value: Any) -> Any:
    """Return a conclusion as text, texts, or texts by name: numbers are decimal, booleans ``true`` or ``false``."""
    if type(value) is str:
        return value
    if isinstance(value, int):
        return str(value).lower()
    if isinstance(value, (list, tuple)):
        return [*map(shown, value)]
    if isinstance(value, (dict, Mapping)):  # the first test is faster
        return {name: inner if type(inner) is str else shown(inner) for name, inner in value.items()}
    return str(value)

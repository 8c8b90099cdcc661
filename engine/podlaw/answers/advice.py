"""Makes the advice about many objects agree: one amount for each field of a LimitRange, and its place.

If one Pod needs a maximum of 2Gi and another 4Gi, both are advised to raise it to 4Gi.
"""

from collections.abc import Iterable, Sequence
from fractions import Fraction

from podlaw.answers.answer import Answer
from podlaw.answers.places import add_places
from podlaw.engine.values.functions import quantity_of
from podlaw.messages.fix_notes import set_alternative
from podlaw.v1 import policy_pb2 as pb

FieldKey = tuple[str, int, int, str, bool]
"""The file, line, column and path of a field, and whether it is to be removed."""


def size_of(amount: str) -> Fraction:
    """Return the value by which amounts are ordered; 0 for a text that is not a quantity."""
    quantity = quantity_of(amount)
    return Fraction(0 if quantity is None else quantity.exact)


def field_key(step: pb.AlternativeStep) -> FieldKey:
    """Return a key that is equal for all steps that set the same field, or that remove it."""
    return step.place.file, step.place.line, step.place.column, step.path, not step.after


def limit_steps(findings: Iterable[pb.Finding]) -> list[pb.AlternativeStep]:
    """Return the steps that change a LimitRange in a file."""
    return [step for finding in findings for step in finding.alternative_steps if step.root and step.place.file]


def settle_advice(answers: Sequence[Answer]) -> None:
    """Add places to the findings, and let each alternative name the largest amount that any object needs."""
    add_places(answers)
    findings = [finding for answer in answers for finding in answer.findings if limit_steps([finding])]
    steps = sorted(limit_steps(findings), key=lambda step: size_of(step.after))
    largest = {field_key(step): step for step in steps}  # the last one wins

    def text(step: pb.AlternativeStep) -> str:
        if not step.root or not step.place.file:
            return step.text
        common = largest[field_key(step)]
        reason = "" if size_of(common.after) == size_of(step.after) else "; another object needs that much"
        return f"{common.text} ({step.place.file}:{step.place.line}{reason})"

    for finding in findings:
        set_alternative(finding, map(text, finding.alternative_steps))

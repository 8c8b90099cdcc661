"""Makes the advice about many objects agree: one amount for each field of a LimitRange, and its place.

If one Pod needs a maximum of 2Gi and another 4Gi, both are advised to raise it to 4Gi.
"""

from collections.abc import Hashable, Iterable, Sequence
from fractions import Fraction

from podlaw.engine.values.functions import quantity_of
from podlaw.messages.responses.fix_notes import set_alternative
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer
from podlaw.workloads.places import add_places


def size_of(amount: str) -> Fraction:
    """Return the value by which amounts are ordered; 0 for a text that is not a quantity."""
    quantity = quantity_of(amount)
    return Fraction(0 if quantity is None else quantity.exact)


def field_key(step: pb.AlternativeStep) -> Hashable:
    """Return a key that is equal for all steps that set the same field, or that remove it."""
    is_removed = not step.after
    return step.place.file, step.place.line, step.place.column, step.path, is_removed


def limit_steps(findings: Iterable[pb.Finding]) -> list[pb.AlternativeStep]:
    """Return the steps that change a LimitRange in a file."""
    return [step for finding in findings for step in finding.alternative_steps if _edits_limit_range_file(step)]


def _edits_limit_range_file(step: pb.AlternativeStep) -> bool:
    is_in_limit_range = bool(step.root)  # a step in the rejected object itself has no root
    return is_in_limit_range and bool(step.place.file)


def settle_advice(answers: Sequence[Answer]) -> None:
    """Add places to the findings, and let each alternative name the largest amount that any object needs."""
    add_places(answers)
    findings = [finding for answer in answers for finding in answer.findings if limit_steps([finding])]
    smallest_first = sorted(limit_steps(findings), key=lambda step: size_of(step.after))
    largest = {field_key(step): step for step in smallest_first}  # among equals, the last

    def text(step: pb.AlternativeStep) -> str:
        if not _edits_limit_range_file(step):
            return step.text
        common = largest[field_key(step)]
        reason = "" if size_of(common.after) == size_of(step.after) else "; another object needs that much"
        return f"{common.text} ({step.place.file}:{step.place.line}{reason})"

    for finding in findings:
        set_alternative(finding, map(text, finding.alternative_steps))

"""Formats the answers for other orders of the LimitRanges in a namespace."""

from collections.abc import Iterator

from podlaw.cli.output.style import Style
from podlaw.messages.responses.findings import labelled
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.answer import Answer


def order_lines(answer: Answer, style: Style) -> Iterator[str]:
    """Yield the answers for all orders of the LimitRanges, if requested."""
    orders = answer.orders
    if orders is None or orders.possible == 1:
        return
    if orders.tried < orders.possible:
        text = f"Only the given order was tried: {len(answer.limit_ranges)} LimitRanges have too many."
        yield from style.paragraph(text, 2)
    elif not orders.depends:
        yield from style.paragraph(f"All {orders.possible} orders of the LimitRanges give the same answer.", 2)
    else:
        for outcome in orders.outcomes:
            yield from style.paragraph(_describe_outcome(outcome), 2, 2)


def _describe_outcome(outcome: pb.Outcome) -> str:
    order = ", ".join(outcome.order)
    if outcome.other_first:
        order += " (checked in a different order)"

    if not outcome.stage:
        filled = [value for value in outcome.values if value.origin.kind == pb.ORIGIN_KIND_FILLED]
        defaults = ", ".join(f"{value.path} {value.value}" for value in filled)
        result = "admitted" if outcome.allowed else "not checked"
        return f"{order}: {result}, with {defaults or 'no defaults'}"
    reasons = dict.fromkeys(map(labelled, outcome.findings))
    return f"{order}: rejected, because {'; '.join(reasons)}"

"""Decides where the loops of a shape count their work, so that a long evaluation can be cancelled or rejected.

Counting takes time, so *linear* loops do without it: those that visit each value of a request a fixed number of times.

    for each: {container: pod.containers, resource: keys of container.limits}    linear
    for each: {container: pod.containers, range: limitRanges}                    not linear

Only loops over unrelated lists multiply the work, so only their elements are counted in advance. Linear loops count
their rows one by one, and only if a single row can be slow.
"""

from collections.abc import Mapping, Sequence
from itertools import pairwise

from podlaw.engine.checker.checked_rules import CheckedBinding
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.module import Strategy
from podlaw.engine.codegen.plan import RowPlan


def format_count(amount: str) -> str:
    """Return the statement that counts combinations of facts, and checks the limits from time to time."""
    return f"if (tried := tried + {amount}) > CANCELLATION_INTERVAL: tried = e.check_limits(rows)"


def are_linear(loops: Sequence[CheckedBinding]) -> bool:
    """Whether nested loops visit each value of a request only a fixed number of times."""
    return all(_stays_linear(inner.source, outer.slot) for outer, inner in pairwise(loops))


def _stays_linear(source: Term, outer_slot: str) -> bool:
    """Whether an inner loop goes over a part of the outer loop's fact, or over a pair at most."""
    if source.operation == "list":
        return len(source.parts) <= 2  # noqa: PLR2004 - a pair
    only_reads = all(part.operation in ("variable", "field", "keys") for part in source.all())
    return only_reads and source.slots() == {outer_slot}


def may_have_slow_rows(row_plan: RowPlan, strategies: Mapping[str, Strategy]) -> bool:
    """Whether a single row can take long, because it has loops or calls definitions that may have some."""
    conditions = [binding.where for binding in row_plan.shape.bindings if binding.where is not None]
    for term in (*conditions, *row_plan.columns.values()):
        for subterm in term.all():
            if subterm.loops:
                return True
            if subterm.operation == "apply" and strategies[subterm.data] not in (Strategy.INLINE, Strategy.MEMO):
                return True
    return False

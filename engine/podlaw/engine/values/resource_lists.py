"""Functions of the rule language that multiply, divide and accumulate quantities; all are exact."""

from collections.abc import Iterable, Sequence

from podlaw.engine.values.functions import ZERO, Quantities, add_maps
from podlaw.engine.values.quantity import Quantity
from podlaw.engine.values.quantity.amount import fits_int64
from podlaw.engine.values.quantity.syntax import ParsedQuantity


def times(amounts: Quantities, factor: int) -> Quantities:
    """Return each quantity multiplied by a factor, in its own notation; no quantities for a factor of 0."""
    if factor == 1:
        return amounts
    return {name: product(amount, factor) for name, amount in amounts.items() if factor}


def product(amount: Quantity, factor: int) -> Quantity:
    """Return a multiple of a quantity, in its notation."""
    mantissa = amount.mantissa * factor
    is_big = amount.is_big or not fits_int64(mantissa)
    return Quantity(ParsedQuantity(mantissa, amount.exponent, amount.scale, is_big, amount.notation, ""))


def copies_within(amounts: Quantities, bounds: Quantities) -> int | None:
    """Return how often quantities fit into bounds; None if no quantity above 0 has a bound."""
    counts = [bounds[name].exact // each.exact for name, each in amounts.items() if each.sign > 0 and name in bounds]
    return max(min(*counts, 2**63 - 1), 0) if counts else None


def sums_within(summands: Iterable[Quantities], bounds: Quantities) -> Sequence[Quantities]:
    """Return the running total before each summand. A summand that would raise it above a bound is not added.

    With a bound of 5 CPUs, summands of 2, 4, 1 and 1 CPUs give the totals nothing, 2, 2 and 3.
    """
    sums = []
    total: Quantities = {}
    for summand in summands:
        sums.append(total)
        raised = add_maps(total, summand)
        if not any(summand.get(name, ZERO).sign > 0 and raised[name] > bound for name, bound in bounds.items()):
            total = raised
    return sums

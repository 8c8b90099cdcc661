"""An API server's answer is not compared if podlaw cannot try all orders of the limits."""

import pytest

from podlaw.conformance.clusters.ambiguity import NotComparableError, certain_fields
from podlaw.engine import UnsupportedRequest

ADMITTED = {"allowed": True}


def parts_with_limit_ranges(count):
    def answer_nothing(request):
        raise UnsupportedRequest(request.operation)

    limit_ranges = [{"metadata": {"name": f"range-{number}"}} for number in range(count)]
    return certain_fields(ADMITTED, [{"pod": {}, "limitRanges": limit_ranges}], "1.35", answer_nothing)


def test_a_single_order_needs_no_rules():
    assert parts_with_limit_ranges(1) == ADMITTED


@pytest.mark.parametrize(("count", "reason"), [(5, "the rules cannot tell"), (6, "too many possible orders")])
def test_orders_that_cannot_be_tried(count, reason):
    with pytest.raises(NotComparableError, match=reason):
        parts_with_limit_ranges(count)

"""Multiples and bounded sums of quantities."""

from podlaw.engine.values.quantity import parse
from podlaw.engine.values.resource_lists import copies_within, sums_within, times


def amounts(**texts):
    return {name: parse(text) for name, text in texts.items()}


def test_multiples_keep_their_notation_and_do_not_overflow():
    assert [amount.text for amount in times(amounts(a="500m", b="1.5Gi", c="1G"), 4).values()] == ["2", "6Gi", "4G"]
    assert times(amounts(a="4Ei"), 2**31)["a"].exact == 2**93
    assert times(amounts(a="1"), 0) == {}


def test_the_tightest_bound_decides_how_many_copies_fit():
    assert copies_within(amounts(a="400m", b="1", c="0", d="9"), amounts(a="2", b="6", c="-1")) == 5
    assert copies_within(amounts(a="1"), amounts(a="-3")) == 0
    assert copies_within(amounts(a="1"), {}) is None


def test_a_summand_that_does_not_fit_leaves_room_for_the_next():
    sums = sums_within([amounts(a=text) for text in "6641"], amounts(a="10", b="-1"))
    assert sums == [{}, amounts(a="6"), amounts(a="6"), amounts(a="10")]

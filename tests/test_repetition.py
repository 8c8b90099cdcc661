"""The sample of the long tests that CI takes."""

from types import SimpleNamespace

import pytest

from tests.repetition import ONE_IN, left_out


def items(function, count, *marks):
    return [SimpleNamespace(nodeid=f"{function}[{n}]", get_closest_marker=marks.__contains__) for n in range(count)]


@pytest.mark.parametrize("count", [1, 2, 3, 7])
def test_successive_seeds_run_everything_and_none_skips_a_function(count):
    sampled = items("a", count, "long", "sampled")
    others = [*items("a", 4, "sampled"), *items("b", 4, "long")]
    ran = set()
    for seed in range(40, 40 + ONE_IN):
        skipped = left_out([*sampled, *others], seed)
        assert not any(test is other for test in skipped for other in others)
        kept = {test.nodeid for test in sampled if test not in skipped}
        assert 1 <= len(kept) <= count // ONE_IN + 1
        ran |= kept
    assert len(ran) == count


def test_no_sample_has_the_slowest_tests():
    slowest = items("a", 3, "long", "slowest")
    assert left_out([*slowest, *items("b", 3, "long")], 1) == slowest

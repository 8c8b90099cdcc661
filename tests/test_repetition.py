"""The sample of the long tests that CI takes."""

from types import SimpleNamespace

import pytest

from tests.repetition import ONE_IN, left_out, third_of


def items(function, count, *marks):
    by_name = dict.fromkeys(marks, True)
    return [SimpleNamespace(nodeid=f"{function}[{n}]", get_closest_marker=by_name.get) for n in range(count)]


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


@pytest.mark.parametrize("marker", ["cluster", "kubelet"])
def test_the_tests_with_real_kubernetes_take_turns(marker):
    a, b, c = (items(name, 1, marker)[0] for name in "abc")
    alone = items("d", 1, "long", "sampled")
    assert [left_out([a, b, c, *alone], seed) for seed in range(3)] == [[b, c], [a, c], [a, b]]


def test_the_files_of_a_folder_are_spread_over_the_thirds(tmp_path):
    files = [tmp_path / f"test_{name}.py" for name in "abcdef"]
    for file in files:
        file.touch()
    assert sorted(map(third_of, files)) == [0, 0, 1, 1, 2, 2]


def test_no_sample_has_the_slowest_tests():
    slowest = items("a", 3, "long", "slowest")
    assert left_out([*slowest, *items("b", 3, "long")], 1) == slowest

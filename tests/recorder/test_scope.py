import pytest

from recorder.differential.scope import is_comparable
from tests.builders import container, pod


def limited(amount):
    return {"pod": pod(container(limits={"memory": amount}))}


@pytest.mark.parametrize("amount", ["9000000000000001", "8Pi", "1E", "-1e19", 1e22])
def test_an_amount_above_9_p_is_compared_only_before_1_38(amount):
    assert is_comparable("1.37", limited(amount))
    assert not is_comparable("1.38", limited(amount))


@pytest.mark.parametrize("amount", ["9P", "7Pi", "0e30", "Ei", None])
def test_other_amounts_are_compared(amount):
    assert is_comparable("1.38", limited(amount))


def test_a_large_figure_of_a_summary_is_no_amount():
    assert is_comparable("1.38", {"summary": {"node": {"memory": {"availableBytes": 2**63}}}})


def test_only_a_new_pod_can_have_swap():
    swapping = pod(container(limits={"swap": "1Gi"}))
    assert is_comparable("1.38", {"pod": swapping})
    assert not is_comparable("1.38", {"pod": swapping, "oldPod": swapping})

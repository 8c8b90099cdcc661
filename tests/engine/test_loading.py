"""Loading the shipped rules, without the sharing that the tests of commands use."""

from podlaw.engine import Policy
from tests.places import RULES


def test_each_load_gives_an_equal_policy_of_its_own(policy):
    loaded = Policy.load(RULES)
    assert loaded is not policy
    assert loaded.digest == policy.digest

"""The targets of `make fuzz` hold for their seeds, and for some changes of them."""

import random

import pytest

from tests.conftest import EVERY
from tests.fuzz.targets import SEEDS, VALUES, declared_paths, fact_readers, patches


@pytest.mark.parametrize("target", SEEDS)
def test_seeds_with_one_changed_byte(target):
    dice = random.Random(1)  # noqa: S311 - the same changes each time
    for seed in SEEDS[target]:
        target(seed)
        for at in dice.choices(range(len(seed)), k=20):
            target(seed[:at] + bytes([dice.choice(seed)]) + seed[at + 1 :])


@EVERY
@pytest.mark.parametrize("target", [fact_readers, patches])
@pytest.mark.slowest
def test_each_value_at_each_place_of_a_pod(target, every):
    for place in range(len(declared_paths("Pod"))):
        for value in range(place % every, len(VALUES), every):
            target(bytes([*divmod(place, 256), value]))

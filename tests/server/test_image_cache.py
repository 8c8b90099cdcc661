"""A full cache drops its oldest entries. In an image, those would be the rules of the default version."""

import pytest

from podlaw.engine import Policy
from podlaw.engine.cache import MAX_ENTRIES, Cache
from scripts.fill_cache import fill
from tests.places import RULES

VERSIONS_PER_YEAR = 3


@pytest.mark.long
def test_the_cache_of_the_image_has_room_for_another_year(monkeypatch):
    names, kept = set(), Cache.kept

    def count_without_compiling(cache, name, make, use):
        if not name.startswith("file "):  # only the tests cache single files
            names.add(name)
        return b"" if "/compiled/" in name or "/digest/" in name else kept(cache, name, make, use)

    monkeypatch.setattr(Cache, "kept", count_without_compiling)
    policy = Policy.load(RULES)
    fill(policy, with_bytecode=True)

    per_version = len(names) / len(policy.minors)
    assert per_version > len(policy.operations)
    assert len(names) + VERSIONS_PER_YEAR * per_version <= MAX_ENTRIES, "raise MAX_ENTRIES"

"""Python before 3.11.5 repeats a group wrongly if the repetition is possessive (CPython's gh-100061)."""

import re
import tracemalloc

import pytest

from podlaw.manifests.decoding.least_counts import JSON_STRING
from tests.sources import FILES

POSSESSIVE_GROUP = re.compile(r"(?<!\\)\)(?:[*+?]|\{+[\d,]+\}+)\+")


def test_no_group_is_repeated_possessively():
    found = [file.name for file in FILES if POSSESSIVE_GROUP.search(file.read_text())]
    assert not found, "write an atomic group: (?>(?:ab)*) instead of (?:ab)*+"


@pytest.mark.parametrize("repetition", ["*", "+", "?", "{1,3}"])
def test_the_search_finds_only_such_groups(repetition):
    assert POSSESSIVE_GROUP.search(f"(?:ab){repetition}+")
    assert not POSSESSIVE_GROUP.search(rf"(?>(?:ab){repetition})[ab]{repetition}+\){repetition}+")


@pytest.mark.parametrize("end", ['"', ""])
def test_a_string_with_many_escapes_needs_little_memory(end):
    text = '"' + r"[\"" * 300_000 + end
    tracemalloc.start()
    try:
        assert re.match(JSON_STRING, text).end() == len(text)
        assert tracemalloc.get_traced_memory()[1] < len(text)
    finally:
        tracemalloc.stop()

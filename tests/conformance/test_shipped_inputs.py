"""A shipped case keeps its input, so that an id means the same in every release."""

import json

import pytest

from tests.conformance.shipped_inputs import PINS, digest_of, pin_new_ids, read_digests, read_pins
from tests.places import CASES

CASE = {
    "id": "a",
    "kubernetes": "1.35",
    "input": {"signal": "pid.available", "stored": True},
    "expect": {"evicted": ""},
}


def test_each_shipped_id_has_its_pinned_input():
    pins, digests = read_pins(PINS), read_digests(CASES)
    changed = [case_id for case_id in digests if case_id in pins and digests[case_id] != pins[case_id]]
    unpinned = [case_id for case_id in digests if case_id not in pins]
    assert changed[:10] == [], f"{len(changed)} ids have another input: restore it, or give each case a new id"
    assert unpinned[:10] == [], "these ids are new: run `python -m tests.conformance.shipped_inputs`"


@pytest.mark.parametrize(
    ("change", "is_same_input"),
    [
        ({"input": {"signal": "memory.available", "stored": True}}, False),
        ({"kubernetes": "1.36"}, False),
        ({"input": {"stored": True, "signal": "pid.available"}}, True),
        ({"expect": {"evicted": "web"}, "note": "corrected", "tags": ["ranking"]}, True),
    ],
)
def test_only_the_input_and_the_version_are_pinned(change, is_same_input):
    assert (digest_of(CASE | change) == digest_of(CASE)) == is_same_input


def test_pinning_adds_new_ids_and_keeps_every_pin(tmp_path):
    (tmp_path / "cases.jsonl").write_text(f"{json.dumps(CASE)}\n{json.dumps(CASE | {'id': 'new'})}\n")
    (tmp_path / "pins.txt").write_text("00000000 a\n11111111 deleted\n")
    pin_new_ids(tmp_path, tmp_path / "pins.txt")
    assert read_pins(tmp_path / "pins.txt") == {"a": "00000000", "deleted": "11111111", "new": digest_of(CASE)}

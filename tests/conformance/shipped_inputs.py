"""Pins the input of each shipped case to its id, because users list ids as expected failures.

    python -m tests.conformance.shipped_inputs

adds the new ids. It never changes or removes a pin, so the id of a deleted case cannot get another input either.
"""

import hashlib
import json
from pathlib import Path

from tests.places import CASES

PINS = Path(__file__).with_suffix(".txt")


def digest_of(case):
    """The Kubernetes version belongs to the input. The order of keys and the spaces do not."""
    text = json.dumps([case["kubernetes"], case["input"]], sort_keys=True)
    return hashlib.sha256(text.encode()).hexdigest()[:8]


def read_digests(folder):
    """Return the digest of each case in a folder, by id."""
    digests = {}
    for file in sorted(folder.glob("*.jsonl")):
        for line in file.read_bytes().splitlines():
            case = json.loads(line)
            digests[case["id"]] = digest_of(case)
    return digests


def read_pins(file):
    """Return the pinned digests, by id."""
    lines = (line.partition(" ") for line in file.read_text("utf-8").splitlines())
    return {case_id: digest for digest, _, case_id in lines}


def pin_new_ids(folder, file):
    pins = read_digests(folder) | read_pins(file)  # an existing pin wins
    file.write_text("".join(f"{pins[case_id]} {case_id}\n" for case_id in sorted(pins)), "utf-8")


if __name__ == "__main__":
    pin_new_ids(CASES, PINS)

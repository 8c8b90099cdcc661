"""The recorded cases about ResourceQuotas, for the version of a real API server."""

import json

from recorder.differential.scope import is_comparable
from recorder.record import BASE
from tests.places import CASES


def _read(name):
    return [json.loads(line) for line in (CASES / name).read_bytes().splitlines()]


def quota_cases(minor, folder):
    """Write the cases into a folder, and return their file."""
    recorded = _read("resource-quota.jsonl")
    cases = [case for case in recorded if case["kubernetes"] == minor] or _from_base(recorded, minor)
    file = folder / "resource-quota.jsonl"
    file.write_text("".join(f"{json.dumps(case)}\n" for case in cases))
    return file


def _from_base(recorded, minor):
    """A version with a file of its own was asked the inputs of the base, and that file has the answers that differ."""
    differing = {case["id"].removesuffix(f"@{minor}"): case["expect"] for case in _read(f"kubernetes-{minor}.jsonl")}
    asked = (case for case in recorded if case["kubernetes"] == BASE and is_comparable(minor, case["input"]))
    return [case | {"kubernetes": minor, "expect": differing.get(case["id"], case["expect"])} for case in asked]

"""Situations from public reports, each with a control. expected.json says what a real control plane did."""

import json
import re

import pytest

from tests.places import ROOT

FOLDER = ROOT / "tests/situations/namespaces"
CASES = json.loads((FOLDER / "expected.json").read_text())


@pytest.mark.parametrize("case", CASES, ids=lambda case: case["file"])
def test_podlaw_foresees_what_happens(podlaw, case):
    ran = podlaw("evaluate", "--kubernetes", "1.34", "-o", "sarif", "-f", FOLDER / case["file"])
    results = json.loads(ran.out)["runs"][0]["results"]
    levels = {result["level"] for result in results if re.search(rf"\b{case['object']}\b", result["message"]["text"])}
    outcome = "refused" if "error" in levels else "warning" if "warning" in levels else "quiet"
    assert outcome == case["expect"], case["truth"]
    assert ran.status == int(case["expect"] == "refused"), case["truth"]

"""Edits of the five subjects, each a folder that extends the shipped rules, and what their answers must say.

To test another edit, put the changed rules into ``folders/``, and add the expected output to ``EDITS``.
"""

from pathlib import Path
from typing import NamedTuple

from tests.places import ROOT

FOLDERS, INPUTS = Path(__file__).parent / "folders", Path(__file__).parent / "inputs"
NODE, BOUNDS = ROOT / "examples/node-state/node.yaml", ROOT / "examples/limit-range.yaml"
POTATO = ROOT / "server/podlaw/page/examples/potato.yaml"
PRESSURE = INPUTS / "pods.yaml", INPUTS / "summary.json"


class Edit(NamedTuple):
    """The files to ask about beside the Node, a pattern that every answer has, and one that would contradict it."""

    files: tuple[Path, ...]
    says: str
    never: str


EDITS = {
    "priority-first": Edit(PRESSURE, "has priority 0; before shop", "before batch"),
    "budget-needs-all-limits": Edit((POTATO,), "potato", "budget of|at most 6Gi|above 6Gi|budget(:|_terms)"),
    "last-limit-range-wins": Edit((INPUTS / "two-ranges.yaml",), "50000 100000", "30000 100000"),
    "oom-by-allocatable": Edit((INPUTS / "burstable.yaml",), r"\b667\b", r"\b750\b"),
    "ratio-skips-missing": Edit((INPUTS / "ratio-without-limit.yaml",), "web", "limits the ratio|rejected"),
    "qos-by-memory": Edit(
        (INPUTS / "helpers.yaml",),
        "Only memory decides the class",
        "no cpu limit|limits of cpu|because container proxy",
    ),
    "maximum-excluded": Edit((BOUNDS, ROOT / "examples/at-the-maximum.yaml"), "less than 768Mi", "raise max.memory"),
    "protect-by-label": Edit(PRESSURE, "The label keep protects a Pod", "critical"),
    "class-of-first-container": Edit(
        (INPUTS / "helpers.yaml",), "The first container decides", "Burstable|no cpu limit"
    ),
    "double-budget": Edit((POTATO,), "above 12Gi, because storageBudget is replaced", "the total of its|contributes 0"),
    "best-effort-first": Edit(PRESSURE, "is BestEffort; before shop", "before logger"),
    "default-covers-request": Edit(
        (BOUNDS, ROOT / "examples/request-above-default-limit.yaml"), "35000 100000", "limit of 300m|adds 300m"
    ),
}

"""Expected outputs of commands, without the details that can change while the answer stays the same."""

import re
from pathlib import Path

GOLDEN = Path(__file__).parent
MASKS = (
    (r"\.yaml:\d+(?=\)|\n|$)", ".yaml:LINE"),
    (r"(rule +[\w-]+) \S+, (.+), case \d+:", r"\1 VERSION, \2, case N:"),
    (r"( +compared +.+\n?)+", "      compared    COMPARISONS\n"),
    (r"policy \S+ \w+\)", "policy VERSION DIGEST)"),
)


def masked(text: str) -> str:
    """Return the text with versions, places, case numbers and the wording of conditions left out."""
    for pattern, replacement in MASKS:
        text = re.sub(pattern, replacement, text)
    return text

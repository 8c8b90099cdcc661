"""The names of findings."""

import re
import unicodedata
from functools import lru_cache

from podlaw.engine.values.own_names import unqualified

NOT_CHECKED = "inputs/not-checked"
"""The warning that makes an admission "not checked". The engine or a rule gives it; it is part of the decision."""


@lru_cache(4096)
def finding_name(rule_set: str, rule: str, in_full: bool = False) -> str:
    """Return the stable name of what a rule finds, such as ``limit-range/maximum``.

    Letters other than a to z are left out, unless nothing else remains. ``in_full`` keeps them too: it is for rules
    whose names would otherwise clash.
    """
    return f"{unqualified(rule_set)}/{(not in_full and short_name(rule)) or _full_name(rule)}"


def short_name(rule: str) -> str:
    """Return the Latin letters and the digits in the name of a rule, with `-` for everything between them."""
    return re.sub("[^a-z0-9]+", "-", rule.lower()).strip("-")


def _full_name(rule: str) -> str:
    """Like :func:`short_name`, but keep the letters, marks (Unicode category M) and symbols (S) of all scripts."""
    text = unicodedata.normalize("NFC", rule.lower())
    kept = (c if c.isalnum() or (not c.isascii() and unicodedata.category(c)[0] in "MS") else " " for c in text)
    return "-".join("".join(kept).split())

"""The names of findings."""

import re
from functools import lru_cache

from podlaw.engine.values.own_names import unqualified


@lru_cache(4096)
def finding_name(rule_set: str, rule: str) -> str:
    """Return the stable name of what a rule finds, such as ``limit-range/maximum``."""
    return f"{unqualified(rule_set)}/{re.sub('[^a-z0-9]+', '-', rule.lower()).strip('-')}"

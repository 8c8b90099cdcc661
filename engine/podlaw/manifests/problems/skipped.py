"""Says how many objects of a kind were skipped.

The counts are keyed by a kind or a phrase in the singular. Programs read those keys, so only the text gets a plural.
"""

import re
from typing import Final

NO_KIND: Final = "(no kind)"
NO_NEW_OBJECT: Final = "entry of a decision log that is not about a new object"
OF_WORKLOAD: Final = " of a workload"
"""It follows a kind."""

_PLURAL_PHRASES: Final = {NO_KIND: NO_KIND, NO_NEW_OBJECT: "entries of a decision log that are not about a new object"}


def describe_skipped(number: int, key: str) -> str:
    """Return a text such as "3 Events" or "2 Jobs of workloads"."""
    return f"{number:,} {key if number == 1 else _plural_of_key(key)}"


def _plural_of_key(key: str) -> str:
    if key.endswith(OF_WORKLOAD):
        return f"{_plural_of_noun(key.removesuffix(OF_WORKLOAD))} of workloads"
    return _PLURAL_PHRASES.get(key) or _plural_of_noun(key)


def _plural_of_noun(noun: str) -> str:
    if noun.endswith(("ss", "us", "x", "ch", "sh")):
        return f"{noun}es"
    if noun.endswith("s"):  # such as Endpoints and PodMetrics
        return noun
    return re.sub("(?<![aeiou])y$", "ie", noun) + "s"

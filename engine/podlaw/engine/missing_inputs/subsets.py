"""Connects the doubts of a rule with the requests that need them.

A rule that reads the Namespace and the user has three doubts: one for each input, and one for both. Each is an optional
section of the compiled rules (``Shape.section``). A request switches on the sections for all subsets of its missing
inputs.
"""

from collections.abc import Collection, Iterator
from itertools import combinations


def list_subsets(names: Collection[str]) -> Iterator[tuple[str, ...]]:
    """Yield each choice of one or more names, sorted, the shortest first."""
    for size in range(1, len(names) + 1):
        yield from combinations(sorted(names), size)


def name_section(missing_inputs: tuple[str, ...], *, about_class_values: bool = False) -> str:
    """Return the name of the section that holds the doubts about exactly these inputs.

    The doubts ``about_class_values`` have their own: they need a class only for what it sets, such as the overhead.
    """
    prefix = "unknown values of" if about_class_values else "unknown"
    return f"{prefix} {' '.join(missing_inputs)}"

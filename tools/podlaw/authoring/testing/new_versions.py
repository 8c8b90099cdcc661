"""Examples and tests that only a newer version of Kubernetes fails.

In a folder that may be older than this version, they get advice. ``rules check`` only warns about such an example.
"""

from collections.abc import Iterable, Iterator
from typing import Any, Final

from podlaw.engine.policy import Policy
from podlaw.engine.syntax.minors import FIRST_ADDED_ABOVE
from podlaw.engine.syntax.yaml_nodes import plain_value, read
from podlaw.engine.values.minors import in_order, number

_VERSION_KEYS: Final = ("since", "until", "kubernetes")
_DATA_KEYS: Final = ("given", "expect", "concludes", "tables", "example tables")
"""What is below these keys is data, such as a label that happens to be called `kubernetes`."""


def find_last_passing(policy: Policy, first_failing: str, tried: Iterable[str]) -> str:
    """Return the version up to which an outdated example or test holds; "" if its failure counts."""
    if not policy.rules.tree.extends or number(first_failing) < number(FIRST_ADDED_ABOVE):
        return ""
    passing = [minor for minor in in_order(tried) if number(minor) < number(first_failing)]
    if not passing or _was_written_for(policy, first_failing):
        return ""
    return passing[-1]


def _was_written_for(policy: Policy, minor: str) -> bool:
    """Whether a file of the folder itself names a version or a later one, so that its author knew that version."""
    folder = (policy.rules.main or policy.rules).files
    if folder is None:
        return False
    named: set[str] = set()
    for file in folder.files:
        if isinstance(file.data, bytes):
            node, _ = read(file.data, file.name)
            if node is not None:
                named.update(_find_versions(plain_value(node)))
    return any(number(version) >= number(minor) for version in named.intersection(policy.minors))


def _find_versions(value: Any) -> Iterator[str]:
    if isinstance(value, list):
        for item in value:
            yield from _find_versions(item)
    elif isinstance(value, dict):
        for key, inner in value.items():
            if key in _VERSION_KEYS:
                yield str(inner)
            elif key not in _DATA_KEYS:
                yield from _find_versions(inner)


def advise_range(first_failing: str, noun: str) -> str:
    """Say what to write in an outdated example or test."""
    return (
        f'if that is right for {first_failing}, write `until: "{first_failing}"` in this {noun}, '
        f'and add one with `since: "{first_failing}"`'
    )


def describe_hole(rule: str, last_passing: str, first_failing: str) -> str:
    """Say that a rule no longer keeps an object out."""
    return f"rule `{rule}` has a hole: it rejects this object up to {last_passing}, but admits it on {first_failing}"


def advise_closing(first_failing: str) -> str:
    """Say how to close a hole."""
    return f"correct the rule; `podlaw rules vocabulary {first_failing}` shows the words that change"

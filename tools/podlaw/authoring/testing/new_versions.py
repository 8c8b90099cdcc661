"""Examples and tests that only a newer version of Kubernetes fails.

In a folder that may be older than this version, they get advice. ``rules check`` only warns about such an example.
"""

from collections.abc import Iterable, Iterator
from typing import Any, Final

from podlaw.engine.policy import Policy
from podlaw.engine.syntax.minors import FIRST_ADDED_ABOVE
from podlaw.engine.syntax.yaml_nodes import plain_value, read_file
from podlaw.engine.values.minors import in_order, number
from podlaw.manifests.json_path import leaves

_VERSION_KEYS: Final = ("since", "until", "kubernetes")
_DATA_KEYS: Final = frozenset(("given", "expect", "concludes", "tables", "example tables"))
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
        node, _ = read_file(file)
        if node is not None:
            named.update(_find_versions(plain_value(node)))
    return any(number(version) >= number(minor) for version in named.intersection(policy.minors))


def _find_versions(value: Any) -> Iterator[str]:
    for path, leaf in leaves(value):
        if path and path[-1] in _VERSION_KEYS and _DATA_KEYS.isdisjoint(path):
            yield str(leaf)


def explain_outdated(failure: str, noun: str, leaking_rule: str, passing: str, failing: str) -> tuple[str, str]:
    """Return the message and the advice for an example or test that holds up to one version, and fails on the next.

    ``leaking_rule`` names the rule that no longer keeps the object out, if that is the cause.
    """
    if leaking_rule:
        hole = f"rule `{leaking_rule}` has a hole: it rejects this object up to {passing}, but admits it on {failing}"
        return hole, f"correct the rule; `podlaw rules vocabulary {failing}` shows the words that change"
    step = f'write `until: "{failing}"` in this {noun}, and add one with `since: "{failing}"`'
    return failure, f"if that is right for {failing}, {step}"

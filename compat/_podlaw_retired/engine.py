"""What the package ``engine`` exported at commit 44580e0."""

from collections.abc import Callable, Iterator, Mapping
from typing import Any

from podlaw.analysis import node_report
from podlaw.engine import Policy


def report(
    policy: Policy, inputs: Mapping[str, Any], minor: str = "", interrupted: Callable[[], bool] | None = None
) -> Iterator[node_report.Answer]:
    """Yield the answers to all questions for which the inputs suffice."""
    return node_report.report(policy, inputs, minor, interrupted)

"""Quotes messages and rejections in the report of a failed test or example."""

from collections import Counter
from collections.abc import Collection, Iterable, Sequence

from podlaw.engine.values.grouping import grouped
from podlaw.engine.values.own_names import as_written
from podlaw.engine.verdict import Finding


def list_messages(rejections: Sequence[Finding], expected: Collection[str] = ()) -> list[str]:
    """Return the texts that ``denies`` must list for some rejections.

    Kubernetes has no message for some errors, such as a missing field. The summary then takes its place, unless the
    author has ``expected`` the empty message.
    """
    if "" in expected:
        return [rejection.message for rejection in rejections]
    return [rejection.message or rejection.summary for rejection in rejections]


def describe_rejections(rejections: Sequence[Finding]) -> str:
    """Name each rule that rejected, with its messages."""
    by_rule = grouped(rejections, lambda rejection: as_written(rejection.name))
    return "; ".join(f"rejected by {rule}: {quote_all(list_messages(found))}" for rule, found in by_rule.items())


def quote_all(texts: Iterable[str]) -> str:
    """Quote each text once, and say how often it occurs if it is repeated."""
    phrases = []
    for text, count in Counter(texts).items():
        quoted = f"`{text}`" if text else "without a message"
        phrases.append(quoted if count == 1 else f"{quoted} ({count} times)")
    return "; ".join(phrases) or "nothing"

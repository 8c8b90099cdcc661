"""Removes from a verdict the warnings that ``ignore`` in the settings hides.

Usually, the settings list the name of the warning. But some warnings that podlaw 0.10.0 called ``order/random`` are now
called ``default-limits/order-of-the-limitranges-decides``, and ``ignore: [order/random]`` still hides those.
"""

from collections.abc import Container, Iterable
from typing import Final

from podlaw.analysis.orders import RANDOM_ORDER
from podlaw.engine.values.finding_names import NOT_CHECKED
from podlaw.engine.verdict import is_undecided_check
from podlaw.v1 import policy_pb2 as pb

ORDER_OF_DEFAULTS: Final = "default-limits/order-of-the-limitranges-decides"


def drop_ignored(verdict: pb.Verdict, ignored: Container[str], *, is_resize: bool = False) -> pb.Verdict:
    """Remove the ignored warnings from a verdict, which may be on a resize, and return it. Rejections always stay."""

    def is_ignored(warning: pb.Finding) -> bool:
        if warning.name in ignored:  # an undecided check is an error, and stays
            return not (warning.name == NOT_CHECKED and is_undecided_check(warning.explanation.more))
        if warning.name != ORDER_OF_DEFAULTS or RANDOM_ORDER.finding not in ignored:
            return False
        # In 0.10.0, the rule left these two situations to `order/random`.
        return is_resize or _is_request_under_limit(warning, verdict.values)

    kept = [one for one in verdict.findings if one.severity != pb.SEVERITY_WARNING or not is_ignored(one)]
    del verdict.findings[:]
    verdict.findings.extend(kept)
    return verdict


def _is_request_under_limit(warning: pb.Finding, values: Iterable[pb.Value]) -> bool:
    """Whether a warning is about a default request, and the container has a limit of that resource.

    That limit is a default too: a container with its own limit gets an equal request, and no default one.
    """
    by_path = {value.path: value for value in values}
    amount = by_path.get(warning.explanation.at)
    if amount is None or amount.list != "requests":
        return False
    limits = {(value.subject, value.resource) for value in by_path.values() if value.list == "limits"}
    return (amount.subject, amount.resource) in limits

"""Decides whether ``ignore`` in the settings hides a finding. Every command asks :func:`is_ignored`.

Usually, the settings list the name of the warning. But some warnings that podlaw 0.10.0 called ``order/random`` are now
called ``default-limits/order-of-the-limitranges-decides``, and ``ignore: [order/random]`` still hides those.
"""

from collections.abc import Container, Iterable
from typing import Final

from podlaw.analysis.orders import RANDOM_ORDER
from podlaw.engine.values.finding_names import NOT_CHECKED
from podlaw.engine.verdict import Finding, Value, is_undecided_check
from podlaw.v1 import policy_pb2 as pb

ORDER_OF_DEFAULTS: Final = "default-limits/order-of-the-limitranges-decides"

_Values = Iterable[Value | pb.Value]


def is_ignored(
    warning: str | Finding | pb.Finding, ignored: Container[str], values: _Values = (), *, is_resize: bool = False
) -> bool:
    """Whether the settings hide a warning, under its present name or under the one that it had in 0.10.0.

    :param warning: the warning, or only its name if it is not from the verdict on a Pod.
    :param values: the requests and limits in that verdict.
    :param is_resize: whether that verdict is on a resize.
    """
    if isinstance(warning, str):
        return warning in ignored
    if warning.name in ignored:
        explanation = warning.explanation.more if isinstance(warning, pb.Finding) else warning.explanation
        return not (warning.name == NOT_CHECKED and is_undecided_check(explanation))  # that is an error
    if warning.name != ORDER_OF_DEFAULTS or RANDOM_ORDER.finding not in ignored:
        return False
    # In 0.10.0, the rule left these two situations to `order/random`.
    return is_resize or _is_request_under_limit(warning, values)


def drop_ignored(verdict: pb.Verdict, ignored: Container[str], *, is_resize: bool = False) -> pb.Verdict:
    """Remove the ignored warnings from a verdict, and return it. Rejections always stay."""
    kept = [
        finding
        for finding in verdict.findings
        if finding.severity != pb.SEVERITY_WARNING
        or not is_ignored(finding, ignored, verdict.values, is_resize=is_resize)
    ]
    del verdict.findings[:]
    verdict.findings.extend(kept)
    return verdict


def _is_request_under_limit(warning: Finding | pb.Finding, values: _Values) -> bool:
    """Whether a warning is about a default request, and the container has a limit of that resource.

    That limit is a default too: a container with its own limit gets an equal request, and no default one.
    """
    path = warning.explanation.at if isinstance(warning, pb.Finding) else warning.explanation.get("at")
    by_path = {value.path: value for value in values}
    amount = by_path.get(path or "")
    if amount is None or amount.list != "requests":
        return False
    limits = {(value.subject, value.resource) for value in by_path.values() if value.list == "limits"}
    return (amount.subject, amount.resource) in limits

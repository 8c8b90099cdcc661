"""What a report says once about a whole run: the constraints that the input lacks, and the versions that the rules do.

`evaluate` and `audit` both ask here.
"""

from collections.abc import Collection, Sequence
from copy import deepcopy
from dataclasses import replace
from typing import Final, NamedTuple

from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import Documents
from podlaw.messages.requests.nearest_version import NEAREST_VERSION
from podlaw.workloads.answer import Answer
from podlaw.workloads.ignoring import drop_ignored

_NONE_FOUND: Final = "No LimitRange was found: to check against those of your cluster, add their file to -f."
_NONE_APPLIED: Final = "No LimitRange was applied: add one for these namespaces to -f"


class Coverage(NamedTuple):
    """Which constraints the input has for a Pod or claim."""

    has_limit_range: bool
    has_quota: bool


def advise_on_limit_ranges(coverages: Collection[Coverage], *, has_others: bool, can_move: bool = False) -> str:
    """Say what to do if no object has a LimitRange, and some have no quota either; else return "".

    :param has_others: whether the input has LimitRanges for other namespaces.
    :param can_move: whether `-n` gives a namespace to objects that name none.
    """
    if any(coverage.has_limit_range for coverage in coverages) or all(coverage.has_quota for coverage in coverages):
        return ""
    if not has_others:
        return _NONE_FOUND
    return f"{_NONE_APPLIED}, or use -n if objects name none." if can_move else f"{_NONE_APPLIED}."


def describe_uncovered(what: str) -> str:
    """Return the clause about some objects or namespaces without constraints, while others have them."""
    return f"no LimitRange or quota was found for {what}"


def version_warning(notice: str) -> Notice:
    """Return the warning about a run for which the nearest version has answered."""
    return Notice("kubernetes", notice, name=NEAREST_VERSION)


def lift_version_notices(answers: Sequence[Answer], documents: Documents) -> list[Answer]:
    """Move the notices about versions from the answers, which all repeat them, to the warnings of the documents."""
    results = []
    notices: dict[str, None] = {}
    for answer in answers:
        repeated = [finding.summary for finding in answer.findings if finding.name == NEAREST_VERSION]
        notices |= dict.fromkeys(repeated)
        if answer.verdict is None or not repeated:
            results.append(answer)
        else:
            results.append(replace(answer, verdict=drop_ignored(deepcopy(answer.verdict), {NEAREST_VERSION})))

    documents.warnings += [warning for warning in map(version_warning, notices) if warning not in documents.warnings]
    return results

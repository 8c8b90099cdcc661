"""The one verdict on a set of objects. The exit status, the JSON, the service, the library and the page only show it.

Suppose that a quota has room for two of the three Pods of a Deployment. Its answer is "admitted", because Kubernetes
admits such a Pod. But the shortage is a failure, so the set is rejected.
"""

from collections.abc import Sequence
from typing import NamedTuple

from podlaw.analysis.orders import RANDOM_ORDER
from podlaw.engine.verdict import Outcome
from podlaw.manifests.problems.notices import Notice
from podlaw.manifests.units.contents import Documents
from podlaw.workloads.answer import Answer
from podlaw.workloads.outcomes import as_reported
from podlaw.workloads.results import Level, Result, answer_results, input_results


class SetVerdict(NamedTuple):
    """The outcome of a set of objects, what fails it, and whether podlaw could not do all its work."""

    outcome: Outcome
    failures: list[Notice]
    has_error: bool


def judge(answers: Sequence[Answer], documents: Documents) -> SetVerdict:
    """Return the verdict on the answers of the pipeline. A failure is at its field if the findings have places."""
    results = [result for answer in answers if answer.fails for result in answer_results(answer, documents)]
    failures = [result for result in (*results, *input_results(documents)) if result.fails]
    has_error = bool(documents.errors) or any(answer.has_error for answer in answers)

    is_all_checked = {as_reported(answer).outcome for answer in answers} == {Outcome.ADMITTED}
    outcome = Outcome.decide(
        has_rejection=any(map(_is_rejection, failures)),
        has_doubt=has_error or bool(failures or documents.unchecked) or not is_all_checked,
    )
    return SetVerdict(outcome, [failure.notice for failure in failures], has_error)


def _is_rejection(failure: Result) -> bool:
    """Whether Kubernetes rejects some Pod or claim. It uses every order of the LimitRanges sooner or later."""
    return failure.level in (Level.REJECTION, Level.WARNING) or failure.notice.name == RANDOM_ORDER.finding

"""What all formats say about a run as a whole."""

from collections.abc import Sequence

from podlaw.answers.answer import Answer, Outcome
from podlaw.answers.ignoring import is_ignored
from podlaw.manifests.contents import Documents
from podlaw.manifests.notices import Notice


def overall_outcome(answers: Sequence[Answer], documents: Documents) -> Outcome:
    """Return "rejected" if an object is; "admitted" only if there are objects, and everything was checked."""
    outcomes = {answer.outcome for answer in answers}
    if Outcome.REJECTED in outcomes:
        return Outcome.REJECTED
    is_complete = outcomes == {Outcome.ADMITTED} and not documents.errors and not documents.unchecked
    return Outcome.ADMITTED if is_complete else Outcome.NOT_CHECKED


def input_warnings(documents: Documents) -> list[Notice]:
    """Return the warnings of reading that the settings do not ignore."""
    return [notice for notice in documents.warnings if not is_ignored(notice.name, documents.ignored)]

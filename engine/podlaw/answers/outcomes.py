"""What all formats say about a run as a whole."""

from collections.abc import Sequence

from podlaw.answers.answer import OUTCOMES, Answer, Outcome
from podlaw.answers.ignoring import is_ignored
from podlaw.manifests.contents import Documents
from podlaw.manifests.notices import Notice
from podlaw.messages.responses.outcome import decide_admission


def overall_outcome(answers: Sequence[Answer], documents: Documents) -> Outcome:
    """Return "rejected" if an object is; "admitted" only if there are objects, and everything was checked."""
    outcomes = {answer.outcome for answer in answers}
    is_complete = outcomes == {Outcome.ADMITTED} and not documents.errors and not documents.unchecked
    return OUTCOMES[decide_admission(has_rejection=Outcome.REJECTED in outcomes, has_doubt=not is_complete)]


def input_warnings(documents: Documents) -> list[Notice]:
    """Return the warnings of reading that the settings do not ignore."""
    return [notice for notice in documents.warnings if not is_ignored(notice.name, documents.ignored)]

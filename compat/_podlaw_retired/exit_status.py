"""The exit status of answers without their input."""

from collections.abc import Iterable

from podlaw.answers.answer import Answer
from podlaw.cli.evaluation import status_of
from podlaw.manifests.contents import Documents


def exit_status(found: Iterable[Answer]) -> int:
    """Return 2 if an object has no answer, else 1 if one is rejected, else 0."""
    return status_of(list(found), Documents(), is_strict=False)

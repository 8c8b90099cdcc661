"""Decides the exit status of the commands that check or compare objects."""

from collections.abc import Callable


def choose_status(*, has_error: bool, has_failure: bool, is_strict: bool, is_clean: Callable[[], bool]) -> int:
    """Return 2 if a command could not do all its work, else 1 for a failure such as a rejection, else 0.

    With `--strict`, it is also a failure if the result is not clean: it has warnings, or something was not checked.
    That can take a pass over all answers, so ``is_clean`` is called only if the status depends on it.
    """
    if has_error:
        return 2
    if has_failure or (is_strict and not is_clean()):
        return 1
    return 0

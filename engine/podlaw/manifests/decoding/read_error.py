"""An error of reading that keeps its place."""

from typing import Any, Self


class ReadError(str):
    """``PLACE: REASON``, with its parts as fields. It goes into the same lists as errors that are plain text."""

    place: str
    reason: str
    file: str
    line: int
    column: int

    def __new__(cls, place: str, reason: str, file: str = "", line: int = 0, column: int = 0) -> Self:
        """Join the place and the reason; an error without a place is only its reason."""
        error = super().__new__(cls, f"{place}: {reason}" if place else reason)
        error.place, error.reason, error.file, error.line, error.column = place, reason, file, line, column
        return error

    def __getnewargs__(self) -> tuple[Any, ...]:
        return self.place, self.reason

    @classmethod
    def of(cls, error: str) -> ReadError:
        """Return the parts of an error; a plain string has no place."""
        return error if isinstance(error, ReadError) else cls("", error)

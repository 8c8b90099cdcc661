"""Versions of policies, and ranges of them as npm writes them."""

import re
from typing import Final

_BOUND: Final = re.compile(r"(>=|<=|>|<|=|\^|~|)([0-9]{1,9}(?:\.[0-9]{1,9}){0,2})(?:\.[x*]){0,2}")


def version_number(version: str) -> tuple[int, ...]:
    """Return a version such as ``1.10.0`` as numbers, which compare as versions do."""
    return tuple(int(part) for part in version.split(".") if part)


def is_in_range(version: str, text: str, syntax: re.Pattern[str] = _BOUND) -> bool:
    """Whether a version meets all bounds of a range, such as ``>=1.2.0 <2.0.0``; false for an invalid range.

    ``syntax`` matches one bound. Its two groups are the operator and the numbers.
    """
    # Commas and blanks separate bounds, except for the blanks after an operator.
    words = re.sub(r"(?<=[<>=^~]) +", "", text.replace(",", " ")).split()
    for word in words:
        match = syntax.fullmatch(word)
        if not match or not _meets(version_number(version), match[1], version_number(match[2])):
            return False
    return bool(words)


def _meets(version: tuple[int, ...], operator: str, bound: tuple[int, ...]) -> bool:
    if operator in ("^", "~"):
        # `^` pins the numbers up to the first that is not 0, and `~` pins the major and minor version.
        first_nonzero = next((index for index, part in enumerate(bound) if part), len(bound))
        pinned = bound[: first_nonzero + 1 if operator == "^" else 2]
        return version >= bound and version[: len(pinned)] == pinned

    # Compare only as many numbers as the bound has, so that 1.2.5 meets `<=1.2`.
    prefix = version[: len(bound)]
    if prefix < bound:
        return operator in ("<", "<=", "!=")
    if prefix > bound:
        return operator in (">", ">=", "!=")
    return operator in ("", "=", "<=", ">=")

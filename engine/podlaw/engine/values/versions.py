"""Versions of policies, and ranges of them as npm writes them."""

import re
from typing import Final

_BOUND: Final = re.compile(r"(>=|<=|>|<|=|\^|~|)([0-9]{1,9}(?:\.[0-9]{1,9}){0,2})(?:\.[x*]){0,2}")


def version_number(version: str) -> tuple[int, ...]:
    """Return a version such as ``1.10.0`` as numbers, which compare as versions do."""
    return tuple(int(part) for part in version.split(".") if part)


def is_in_range(version: str, text: str) -> bool:
    """Whether a version meets all bounds of a range, such as ``>=1.2.0 <2.0.0``; false for an invalid range."""
    words = re.sub(r"(?<=[<>=^~]) +", "", text.replace(",", " ")).split()
    return bool(words) and all(_meets(version_number(version), word) for word in words)


def _meets(version: tuple[int, ...], word: str) -> bool:
    if not (match := _BOUND.fullmatch(word)):
        return False
    sign, bound = match[1] or "=", version_number(match[2])
    if sign in ("^", "~"):
        first_nonzero = next((index for index, part in enumerate(bound) if part), len(bound))
        fixed = bound[: first_nonzero + 1 if sign == "^" else 2]
        return version >= bound and version[: len(fixed)] == fixed
    start = version[: len(bound)]
    return ("=" if start == bound else "<" if start < bound else ">") in sign

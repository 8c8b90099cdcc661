"""Spells sizes and counts for people, and finds the word behind a typo; rules and commands share these."""

from collections.abc import Callable, Iterable
from fractions import Fraction
from typing import Final

_STEP: Final = 1024
_UNITS: Final = ("Ki", "Mi", "Gi", "Ti", "Pi", "Ei")
BYTE_FORMATS: Final[dict[str, Callable[[int, int], int]]] = {
    "bytes": lambda amount, unit: (2 * amount + unit) // (2 * unit),
    "bytes rounded up": lambda amount, unit: -(-amount // unit),
    "bytes rounded down": lambda amount, unit: amount // unit,
}
"""How each format of a size divides and rounds; ``bytes`` rounds to the nearest. Fractions would be much slower."""


def plural(count: int, noun: str, *, separator: str = "") -> str:
    """Return a count with its noun: `1 byte`, `2 bytes`. With the ``separator`` ",", thousands are grouped."""
    ending = "" if count == 1 else "s"
    return f"{count:{separator}} {noun}{ending}"


def in_bytes(size: int | Fraction, form: str = "bytes") -> str:
    """Return a size in the largest binary unit that it reaches, with at most one decimal: `1.5Gi`."""
    divide = BYTE_FORMATS[form]
    amount, divisor = size.as_integer_ratio()
    if abs(amount) < _STEP * divisor:
        return plural(divide(amount, divisor), "byte")
    for unit in _UNITS:
        divisor *= _STEP
        tenths = divide(amount * 10, divisor)
        if abs(tenths) < 10 * _STEP or unit == _UNITS[-1]:
            break

    sign = "-" if tenths < 0 else ""
    whole, tenth = divmod(abs(tenths), 10)
    decimal = f".{tenth}" if tenth else ""
    return f"{sign}{whole}{decimal}{unit}"


def is_one_typo_apart(first: str, second: str) -> bool:
    """Whether at most one letter is wrong, missing or added, or two neighbouring letters are swapped."""
    while first and second and first[0] == second[0]:
        first, second = first[1:], second[1:]
    is_swapped = first[:2] == second[:2][::-1] and first[2:] == second[2:]
    return is_swapped or first[1:] in (second, second[1:]) or first == second[1:]


def closest(word: str, known: Iterable[str], similarity: float) -> str:
    """Return the known word that differs in case, in the order of its letters, or little else; "" if there is none."""
    from difflib import get_close_matches
    from unicodedata import normalize

    word = normalize("NFKC", word[:200]).strip().lower()
    by_lower_case = {other.lower(): other for other in known}
    anagrams = [other for other in by_lower_case if sorted(other) == sorted(word)]
    candidates = anagrams or get_close_matches(word, by_lower_case, 1, similarity)
    return by_lower_case[candidates[0]] if candidates else ""

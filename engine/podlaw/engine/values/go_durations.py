"""Durations and times as Go reads and prints them (``ParseDuration``, ``Duration.String``, RFC 3339)."""

import re
from datetime import datetime
from fractions import Fraction
from functools import lru_cache
from typing import Final

_NANOSECOND: Final = 1
_MICROSECOND: Final = 1000 * _NANOSECOND
_MILLISECOND: Final = 1000 * _MICROSECOND
_SECOND: Final = 1000 * _MILLISECOND
_MINUTE: Final = 60 * _SECOND
_HOUR: Final = 60 * _MINUTE
_UNITS: Final = {
    "ns": _NANOSECOND,
    "us": _MICROSECOND,
    "\N{MICRO SIGN}s": _MICROSECOND,
    "\N{GREEK SMALL LETTER MU}s": _MICROSECOND,
    "ms": _MILLISECOND,
    "s": _SECOND,
    "m": _MINUTE,
    "h": _HOUR,
}
_TERM: Final = re.compile(r"(?!\Z)(?P<whole>[0-9]*+)(?:\.(?P<fraction>[0-9]*+))?(?P<unit>[^.0-9]*+)")
"""One term, such as ``1.5h``. It matches anywhere but at the end, so no part of a text is skipped."""
_MAX: Final = 2**63
_WRAPS_AT: Final = 2**64
_MAX_DIGITS: Final = 20
"""A number with this many digits is at least 10^19, more than any duration."""


class DurationError(ValueError):
    """A text is not a duration; the message is Go's."""


@lru_cache(8)  # each question about a node reads the same few settings
def parse_duration(text: str) -> int:
    """Return the nanoseconds of a duration such as ``1h30m``.

    :raises DurationError: if the text is not a duration, or one that int64 cannot represent.
    """
    unsigned = text[1:] if text.startswith(("-", "+")) else text
    if unsigned == "0":  # the only duration without a unit
        return 0
    if not unsigned:
        raise _invalid(text)

    total = 0
    for term in _TERM.finditer(unsigned):
        total = (total + _parse_term(term, text)) % _WRAPS_AT  # as Go's uint64 does
        if total > _MAX:
            raise _invalid(text)

    if text.startswith("-"):
        return -total
    if total == _MAX:  # int64 has -2^63, but not 2^63
        raise _invalid(text)
    return total


def _parse_term(term: re.Match[str], text: str) -> int:
    """Return the nanoseconds of one term of the duration ``text``. The errors come in Go's order."""
    whole, fraction, unit_name = term.groups(default="")
    count = _parse_whole(whole)
    if count is None or not (whole or fraction):
        raise _invalid(text)
    if not unit_name:
        raise DurationError(f"time: missing unit in duration {_quote(text)}")
    if unit_name not in _UNITS:
        raise DurationError(f"time: unknown unit {_quote(unit_name)} in duration {_quote(text)}")

    unit = _UNITS[unit_name]
    nanoseconds = count * unit + _parse_fraction(fraction, unit)
    if nanoseconds > _MAX:
        raise _invalid(text)
    return nanoseconds


def duration_of(text: str) -> int | None:
    """Return the nanoseconds of a duration; absent if the text is not a duration."""
    try:
        return parse_duration(text)
    except DurationError:
        return None


def duration_error(text: str) -> str:
    """Return Go's error message for a text that is not a duration; "" for a duration."""
    try:
        parse_duration(text)
    except DurationError as error:
        return str(error)
    return ""


def duration_text(nanoseconds: int) -> str:
    """Return a duration as Go prints it: ``1h0m0s``, ``1m30s``, ``1.5ms``, ``0s``."""
    if nanoseconds < 0:
        return "-" + duration_text(-nanoseconds)
    if nanoseconds == 0:
        return "0s"
    if nanoseconds < _MICROSECOND:
        return f"{nanoseconds}ns"
    if nanoseconds < _MILLISECOND:
        return _format_in_unit(nanoseconds, _MICROSECOND) + "\N{MICRO SIGN}s"
    if nanoseconds < _SECOND:
        return _format_in_unit(nanoseconds, _MILLISECOND) + "ms"

    hours, rest = divmod(nanoseconds, _HOUR)
    minutes, rest = divmod(rest, _MINUTE)
    seconds = _format_in_unit(rest, _SECOND)
    if hours:
        return f"{hours}h{minutes}m{seconds}s"
    if minutes:
        return f"{minutes}m{seconds}s"
    return f"{seconds}s"


def _parse_whole(digits: str) -> int | None:
    """Return a whole number, None if it is above 2^63."""
    digits = digits.lstrip("0") or "0"
    if len(digits) >= _MAX_DIGITS or int(digits) > _MAX:
        return None
    return int(digits)


def _parse_fraction(digits: str, unit: int) -> int:
    """Return the nanoseconds for the digits after the point. Like Go, this computes with float64."""
    number = 0
    scale = 1.0
    for digit in digits:
        longer = number * 10 + int(digit)
        if longer > _MAX:
            break  # Go ignores the digits that would overflow
        number = longer
        scale *= 10
    return int(float(number) * (float(unit) / scale))


def _format_in_unit(nanoseconds: int, unit: int) -> str:
    """Return a decimal number without trailing zeros. The unit is a power of ten."""
    whole, rest = divmod(nanoseconds, unit)
    if not rest:
        return str(whole)
    decimals = len(str(unit)) - 1
    return f"{whole}.{rest:0{decimals}d}".rstrip("0")


def _invalid(text: str) -> DurationError:
    return DurationError(f"time: invalid duration {_quote(text)}")


def _quote(text: str) -> str:
    """Return a text in quotes; control and non-ASCII characters become the escaped bytes of their UTF-8."""
    pieces = []
    for character in text:
        if character < " " or character > "\x7f":
            pieces += [f"\\x{byte:02x}" for byte in character.encode("utf-8", "surrogatepass")]
        elif character in '"\\':
            pieces.append(f"\\{character}")
        else:
            pieces.append(character)
    return '"' + "".join(pieces) + '"'


_TIME: Final = re.compile(
    r"([0-9]{4})-([0-9]{2})-([0-9]{2})T([0-9]{2}):([0-9]{2}):([0-9]{2})"
    r"(?:[.,](?P<fraction>[0-9]+))?"
    r"(?:Z|(?P<zone_sign>[+-])(?P<zone_hours>[0-9]{2}):(?P<zone_minutes>[0-9]{2}))"
)
_CYCLE_YEARS: Final = 400
_CYCLE_DAYS: Final = 146_097
"""The calendar repeats after this many years, or days."""
_FRACTION_DIGITS: Final = 9
"""The digits of a second that count: nanoseconds."""


@lru_cache(64)  # all requests of a command have the same time
def time_of(text: str) -> Fraction | None:
    """Return a time of RFC 3339 in seconds since the year 1 began in UTC; absent if the text is not a time."""
    match = _TIME.fullmatch(text)
    if match is None:
        return None
    local_seconds = _count_local_seconds(match)
    zone_offset = _read_zone_offset(match)
    if local_seconds is None or zone_offset is None:
        return None

    digits = match["fraction"] or ""
    nanoseconds = int(digits[:_FRACTION_DIGITS].ljust(_FRACTION_DIGITS, "0"))
    return local_seconds - zone_offset + Fraction(nanoseconds, _SECOND)


def _count_local_seconds(match: re.Match[str]) -> int | None:
    """Return the whole seconds since the year 1 began, ignoring the zone; None if the date or time does not exist."""
    year, month, day, hour, minute, second = map(int, match.groups()[:6])
    # `datetime` has no year 0, so compute within the second cycle of the calendar, and shift the result.
    cycles, year_in_cycle = divmod(year, _CYCLE_YEARS)
    try:
        elapsed = datetime(_CYCLE_YEARS + year_in_cycle, month, day, hour, minute, second) - datetime(1, 1, 1)
    except ValueError:
        return None
    days = elapsed.days + (cycles - 1) * _CYCLE_DAYS
    return days * 86400 + elapsed.seconds


def _read_zone_offset(match: re.Match[str]) -> int | None:
    """Return the seconds by which the zone is ahead of UTC; None if that is out of range."""
    hours = int(match["zone_hours"] or 0)
    minutes = int(match["zone_minutes"] or 0)
    if hours > 24 or minutes > 60:  # noqa: PLR2004 - Go accepts 24 and 60 too
        return None
    offset = hours * 3600 + minutes * 60
    return -offset if match["zone_sign"] == "-" else offset

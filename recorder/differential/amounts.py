"""Generates quantities: common sizes, and the many ways to write each of them.

Sizes are integers that count thousandths, the smallest amount that Kubernetes keeps in a resource list.
"""

import re
from decimal import Decimal
from typing import Any, Final

from recorder.differential.draw import Draw

THOUSAND: Final = 1000
KIBI: Final = 1024
MEBI: Final = THOUSAND * KIBI**2
GIBI: Final = MEBI * KIBI

_CPU: Final = (1, 10, 50, 100, 200, 250, 300, 500, 750, 1000, 1000, 1500, 2000, 2500, 4000, 8000, 16000)
_MEMORY: Final = tuple(MEBI * n for n in (4, 16, 50, 64, 100, 128, 200, 256, 512, 1000, 1024, 1536, 2048, 4096, 16384))
_STORAGE: Final = tuple(GIBI * n for n in (1, 2, 5, 8, 10, 20, 50, 100, 500, 1024))
USUAL: Final = {"cpu": _CPU, "memory": _MEMORY, "ephemeral-storage": _STORAGE, "storage": _STORAGE}
_COUNTS: Final = tuple(THOUSAND * n for n in (1, 1, 1, 2, 2, 4, 8, 16))

_NEGATIVE: Final = re.compile(r"-\d")
_BINARY: Final = ("Ki", "Mi", "Gi", "Ti", "Pi")
_DECIMAL: Final = ("k", "M", "G", "T", "P")
_MAX_DIGITS: Final = 15
"""A float represents this number of digits exactly."""

UNUSUAL: Final = (
    *("0", 0, "0m", "-1", "-100m", "-1Gi", "1n", "1u", "999u", "0.0005", "1.0001", "0.1Ki", "1.5Gi", "0.3Gi", None),
    *("9007199254740993", "9223372036854775", "9223372036854775807", "9223372036854775808", "999999999999999999"),
    *("1E", "9E", "10E", "10000E", "1Ei", "7Ei", "8Ei", "10Ei", "1e18", "1e19", "12e-3", "1E3", "1e3", "5e0", "0e0"),
    *("16000e-3", "0010", "+2", "1.", ".5", "1.500", "1.50", "-0", "+", "m", "Ki", "1024Ki", "3000000000000000", 1e22),
)
"""Amounts that Kubernetes can read, but few people write."""

BROKEN: Final = (
    *("", " ", "abc", "1 Gi", "1GB", "1gi", "1K", "1MB", "0x10", "1,5", "1.2.3", "1e", "1mm", "--1", "Ei", "1_000"),
    *("100%", "1Gi\t", "½", "1Gib", "1.5.Gi", "e3", "NaN", "unlimited"),
)
"""Texts that are not quantities."""


def size(draw: Draw, resource: str) -> int:
    """Return a typical size for a resource, in thousandths."""
    if resource.startswith("hugepages-"):
        page = GIBI if resource.endswith("1Gi") else 2 * MEBI
        return page * draw.randint(1, 8)
    return draw.choice(USUAL.get(resource, _COUNTS))


def near(draw: Draw, amount: int) -> int:
    """Return an amount, or one just above or below it."""
    step = THOUSAND if amount % THOUSAND == 0 and draw.chance(0.5) else 1
    return max(amount + draw.choice((0, 0, step, -step)), 0)


def as_stored(value: Any) -> Any:
    """Return a part of a Pod or claim without negative amounts: no cluster stores any."""
    if isinstance(value, dict):
        return {name: as_stored(one) for name, one in value.items()}
    if isinstance(value, list):
        return [as_stored(one) for one in value]
    return "1" if isinstance(value, str) and _NEGATIVE.match(value) else value


def written(draw: Draw, amount: int) -> Any:
    """Return an amount as a value of a manifest: mostly as people write it, sometimes in another notation."""
    if draw.odd(0.6):
        return draw.choice(BROKEN) if draw.chance(0.06) and not draw.stored else draw.choice(UNUSUAL)
    if draw.chance(0.85):
        return usual(amount)
    return draw.choice(_notations(amount))


def usual(amount: int) -> str:
    """Return the notation that people use: the largest suffix that fits."""
    whole, rest = divmod(amount, THOUSAND)
    if rest:
        return f"{amount}m"
    return _shortened(whole, KIBI, _BINARY) or str(whole)


def _notations(amount: int) -> list[Any]:
    """Return other ways to write an amount."""
    whole, rest = divmod(amount, THOUSAND)
    plain = f"{Decimal(amount) / THOUSAND:f}"
    found: list[Any] = [
        f"{amount}m",
        f"{amount}e-3",
        f"{amount * THOUSAND}u",
        plain,
        f"{plain}0" if rest else f"{plain}.0",
    ]
    if len(plain) <= _MAX_DIGITS:
        found.append(float(plain) if rest else whole)
    if rest:
        return found
    found += [f"+{whole}", f" {whole} ", f"0{whole}", f"{whole}e0", _shortened(whole, THOUSAND, _DECIMAL) or str(whole)]
    for power, suffix in enumerate(_BINARY, 1):
        scaled = Decimal(whole) / KIBI**power
        if scaled >= Decimal("0.1") and len(f"{scaled:f}") <= _MAX_DIGITS:
            found.append(f"{scaled:f}{suffix}")
    return found


def _shortened(whole: int, base: int, suffixes: tuple[str, ...]) -> str:
    """Return a whole number with the largest suffix that leaves a whole number, "" if none does."""
    power = 0
    while whole and whole % base == 0 and power < len(suffixes):
        whole //= base
        power += 1
    return f"{whole}{suffixes[power - 1]}" if power else ""

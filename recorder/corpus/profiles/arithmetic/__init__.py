"""Inputs that catch mistakes in a program's arithmetic, such as floats, 32-bit integers and rounding to whole Mi.

They stay within docs/profiles.md: no quantity is above 2Ti, and the thousandths of every quantity and total fit into
53 bits, so only products go beyond. Larger quantities are in ``recorder.corpus.large_amounts``.
"""

from typing import Final

DECIMALS: Final = {"below": ("2.01", 2010), "above": ("4.03", 4030)}
"""Decimals with their thousandths, by the side on which a float misses them once it is multiplied by its unit."""

LARGEST: Final = 2**41
"""2Ti in bytes. Neither 32 bits nor a comparison with a tolerance can tell it from one byte less."""

UNITS: Final = {
    "1": 1,
    "1k": 10**3,
    "1M": 10**6,
    "1G": 10**9,
    "1T": 10**12,
    "1Ki": 2**10,
    "1Mi": 2**20,
    "1Gi": 2**30,
    "1Ti": 2**40,
}
"""One of each unit, in bytes. Their sum is odd, so its spelling does not depend on the order of the terms."""


def in_every_unit(template: str) -> list[str]:
    """Return a container and sidecars whose total is the sum of ``UNITS``; ``{}`` in the template is the amount."""
    first, *others = map(template.format, UNITS)
    return [first, *(f"sidecar: {other}" for other in others)]

"""Inputs for the profile ``quantities``.

Kubernetes also accepts a few texts that its own grammar does not, such as ``Ki`` without a number, and leaves a few
as they were written, such as ``+1``. No library should have to copy that, so the profile has none of them.
"""

from collections.abc import Iterator
from typing import Final

from recorder.corpus.profiles.pods import Named

_SUFFIXES: Final = ("n", "u", "m", "", "k", "M", "G", "T", "P", "E", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei")
_NUMBERS: Final = ("1", "1.5", ".25", "-2")
"""Each is written with every suffix."""

_GROUPS: Final = {
    "number": (
        *("0", "0.0", "-0", "0m", "0Gi", "0e3", "007000", "5000.", "8.Gi", "0.5", "1.50"),
        *("+1000", "+0.5Gi", "-0.5", "-1536Mi", "2.01", "4.03", "1.1Gi", "0.3Mi", "0.5Ki", "0.9765625Ki"),
    ),
    "canonical": (
        *("1000", "1024", "1048576", "2000m", "1000000u", "1000n", "1500M", "2000000k", "1000P"),
        *("1024Ki", "2048Mi", "1025Mi", "1000Mi", "1024Ti", "1024Pi"),
    ),
    "exponent": (
        *("1e3", "10E2", "1000e0", "1e2", "1e4", "12e6", "1.5e3", "1.5E8", "10e+2", "1e-3", "5e-1", "1.5e-3", "1e-9"),
        *("-2e3", ".5e1", "1e18", "129e6"),
    ),
    "precision": (
        *(
            "0.1n",
            "-0.1n",
            "1.0000000001",
            "0.0000000015",
            "1e-10",
            "0.000000000001Ki",
            "0.0001",
            "123456789.12345678",
        ),
        *("9007199254740993", "9223372036854775807", "9007199254740993m", "7.5Ei"),
    ),
    "invalid": (
        *("", "abc", "1K", "1ki", "1mi", "1gi", "1GI", "1g", "1GB", "1GiB", "1B", "1i", "1 Gi", "1Gi1", "1mm"),
        *("1,5", "1_000", "1.2.3", "--1", "1-", "0x10", "1e", "1e1.5", "1e3Gi", "50%", "NaN", "Inf", "1µ"),
    ),
}
"""The position of a text in its group is a part of its id, so add new ones at the end."""


def written() -> Iterator[Named]:
    """Yield the inputs. Ids do not have the texts, which can differ only in their case."""
    with_suffixes = tuple(number + suffix for suffix in _SUFFIXES for number in _NUMBERS)
    for group, texts in {"suffix": with_suffixes, **_GROUPS}.items():
        for position, text in enumerate(texts):
            yield f"{group}/{position:02}", {"quantity": text}

"""Finds the cases that come with podlaw."""

from pathlib import Path
from typing import Final

SHIPPED: Final = "shipped"
"""The name by which commands take them."""


def shipped_files() -> dict[str, Path]:
    """Return the files by name, such as ``shipped/qos.jsonl``: compressed ones in a wheel, or those of a checkout."""
    package = Path(__file__).resolve().parents[1]
    files = [*(package / SHIPPED).glob("*.jsonl.gz")] or [*package.parents[2].glob("tests/cases/*.jsonl")]
    return {f"{SHIPPED}/{file.name.removesuffix('.gz')}": file for file in sorted(files)}

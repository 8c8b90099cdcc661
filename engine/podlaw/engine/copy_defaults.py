"""Reads ``copy_defaults.json``, the one table of defaults for what a copy of the rules lacks."""

import json
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any


@cache
def defaults(section: str) -> Mapping[str, Any]:
    """Return the rows of one section of the table."""
    rows: Mapping[str, Any] = json.loads(Path(__file__).with_suffix(".json").read_bytes())[section]["rows"]
    return rows

"""Adds the recorded cases to the wheel, compressed. An editable installation reads those of the checkout.

If ``PODLAW_SHIPPED_CACHE`` names a folder that ``scripts/fill_cache.py`` has filled, the wheel gets that too.
"""

import gzip
import os
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class CompressedCases(BuildHookInterface):
    """Writes ``tests/cases/NAME.jsonl`` as ``podlaw/conformance/shipped/NAME.jsonl.gz``."""

    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        """Compress the files into a temporary folder."""
        self._folder = TemporaryDirectory()
        if version == "editable":
            return
        if cache := os.environ.get("PODLAW_SHIPPED_CACHE"):
            build_data["force_include"][cache] = "podlaw/shipped_cache"

        files = sorted(Path(self.root).glob("tests/cases/*.jsonl"))
        if not files:
            raise FileNotFoundError("tests/cases has no .jsonl file, but the wheel needs the recorded cases")
        for file in files:
            packed = Path(self._folder.name, f"{file.name}.gz")
            packed.write_bytes(gzip.compress(file.read_bytes(), mtime=0))
            build_data["force_include"][str(packed)] = f"podlaw/conformance/shipped/{packed.name}"

    def finalize(self, *_: object) -> None:
        """Remove the temporary folder."""
        self._folder.cleanup()

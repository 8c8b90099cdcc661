"""Adds the generated code of ``proto/`` to the client. A source archive contains that code already."""

from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface


class GeneratedCode(BuildHookInterface):
    """Includes ``proto/podlaw`` as ``podlaw``."""

    def initialize(self, _version: str, build_data: dict[str, Any]) -> None:
        """Name the folder, if this is a checkout."""
        if not Path(self.root, "podlaw").is_dir():
            build_data["force_include"]["../../proto/podlaw"] = "podlaw"

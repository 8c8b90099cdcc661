"""The commands under ``podlaw cases``."""

from typing import Final

from podlaw.cli.command import CommandGroup

COMMAND: Final = CommandGroup(
    "cases", "record cases, and replay them against any implementation", ("replay", "record", "answer")
)

"""The arguments and the help of ``podlaw lsp``."""

import argparse
from typing import Final

from podlaw.cli.command import Command, RulesUse


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    parser.add_argument("--stdio", action="store_true", help="has no effect: some editors always add it")


COMMAND: Final = Command(
    "lsp",
    "check and complete rule files in your editor",
    add_arguments,
    ("podlaw lsp",),
    lambda _: RulesUse(),
)

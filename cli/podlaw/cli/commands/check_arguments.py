"""The arguments and the help of ``podlaw check``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.folder(parser)


COMMAND: Final = Command(
    "check", "check rules and their examples", add_arguments, ("podlaw check", "podlaw check my-rules/")
)

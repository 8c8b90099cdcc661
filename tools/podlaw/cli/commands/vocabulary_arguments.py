"""The arguments and the help of ``podlaw rules vocabulary``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    what = "list only the words with this text in their name, location or description"
    parser.add_argument("word", metavar="WORD", nargs="?", help=what)
    options.rules(parser)


COMMAND: Final = Command(
    "vocabulary",
    "list or search the words that rules can use",
    add_arguments,
    ("podlaw rules vocabulary", "podlaw rules vocabulary image", "podlaw rules vocabulary --rules my-rules/"),
)

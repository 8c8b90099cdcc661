"""The arguments and the help of ``podlaw conform``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.rules(parser)


COMMAND: Final = Command(
    "conform",
    "answer cases from standard input",
    add_arguments,
    ("podlaw conform < requests.jsonl", "podlaw conform --rules my-rules/ < requests.jsonl"),
)

"""The arguments and the help of ``podlaw cases answer``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.rules(parser)


COMMAND: Final = Command(
    "answer",
    "answer cases from standard input, for `replay --program`",
    add_arguments,
    ("podlaw cases answer < requests.jsonl", "podlaw cases answer --rules my-rules/ < requests.jsonl"),
)

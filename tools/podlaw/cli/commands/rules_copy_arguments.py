"""The arguments and the help of ``podlaw rules copy``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command, RulesUse


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    parser.add_argument("name", metavar="NAME", help="a built-in rule or rule set, or the name of a finding")
    parser.add_argument(
        "destination", metavar="FOLDER", type=options.policy, help="your rules folder, which is created if necessary"
    )


COMMAND: Final = Command(
    "copy",
    "copy a built-in rule into your folder, to edit it",
    add_arguments,
    ("podlaw rules copy limit-range/maximum my-rules/", "podlaw rules copy ranking my-rules/"),
    lambda _: RulesUse(),
)

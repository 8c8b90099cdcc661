"""The arguments and the help of ``podlaw explain``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.manifests(parser)
    options.strict(parser)
    parser.add_argument("-v", "--verbose", action="count", default=0, help="show every check and rule that took effect")
    options.output(parser, "text", "json", "yaml")


COMMAND: Final = Command(
    "explain",
    "show how each request and limit is set and checked",
    add_arguments,
    (
        "podlaw explain -f pod.yaml limits.yaml",
        "podlaw explain -f manifests/ -n shop",
        "podlaw explain -f pod.yaml -o json",
    ),
    options.rules_for_manifests,
)

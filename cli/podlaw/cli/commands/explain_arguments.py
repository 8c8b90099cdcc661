"""The arguments and the help of ``podlaw explain``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.manifests(parser)
    options.strict(parser)
    options.output(parser, "text", "json", "yaml")


COMMAND: Final = Command(
    "explain",
    "show every step: values, defaults, checks, rules",
    add_arguments,
    (
        "podlaw explain -f pod.yaml limits.yaml",
        "podlaw explain -f manifests/ -n shop",
        "podlaw explain -f pod.yaml -o json",
    ),
)

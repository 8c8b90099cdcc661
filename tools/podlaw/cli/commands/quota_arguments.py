"""The arguments and the help of ``podlaw quota``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.manifests(parser)
    options.strict(parser, "fail if some usage is unknown, or if a problem remains under the suggested quotas")
    options.output(parser, "text", "json", "yaml")
    parser.add_argument(
        "--nodes", metavar="N", type=options.whole(1, 1_000_000), help="how many nodes run a Pod of each DaemonSet"
    )


COMMAND: Final = Command(
    "quota",
    "say how much quota each namespace needs",
    add_arguments,
    ("podlaw quota -f manifests/", "podlaw quota -f manifests/ --nodes 12 -o yaml > quota.yaml"),
    options.rules_for_manifests,
)

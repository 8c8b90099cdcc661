"""The arguments and the help of ``podlaw rules exceptions``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command, RulesUse


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.rules(parser)
    options.filename(parser, required=False, what="also say which objects in these manifests use each exception")
    options.namespace(parser)
    options.kubernetes(parser)
    options.config(parser)
    parser.add_argument(
        "--within",
        type=options.whole(0, 36500),
        metavar="DAYS",
        help="list only the exceptions that have expired or will expire within DAYS days, and exit with status 1 if "
        "there are any",
    )


COMMAND: Final = Command(
    "exceptions",
    "list the exceptions to your rules, and when they expire",
    add_arguments,
    (
        "podlaw rules exceptions --rules my-rules/ --within 30",
        "podlaw rules exceptions --rules my-rules/ -f manifests/",
    ),
    lambda given: RulesUse([given.rules], reads_manifests=True),
)

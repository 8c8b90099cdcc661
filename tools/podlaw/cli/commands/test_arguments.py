"""The arguments and the help of ``podlaw rules test``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command, RulesUse


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.folder(parser)
    parser.add_argument(
        "--tests",
        metavar="PATH",
        nargs="+",
        type=options.path,
        help="files or folders of tests (default: those within the rules folder)",
    )
    options.junit(parser)
    parser.add_argument(
        "--coverage",
        action="store_true",
        help="show the rules, branches and sides of comparisons that no example, test or recorded case covers",
    )
    options.cases(parser, "also replay these recorded cases, and show the coverage with them")
    options.least(parser, "show the coverage, and fail if it is below this value")


COMMAND: Final = Command(
    "test",
    "run the tests in a rules folder",
    add_arguments,
    ("podlaw rules test", "podlaw rules test my-rules/ --least 90"),
    lambda given: RulesUse([given.rules], tests=given.tests or ()),
)

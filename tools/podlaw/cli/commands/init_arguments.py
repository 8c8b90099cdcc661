"""The arguments and the help of ``podlaw rules init``."""

import argparse
from pathlib import Path
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command, RulesUse


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    folder = Path("house")
    parser.add_argument(
        "folder",
        metavar="FOLDER",
        nargs="?",
        type=options.policy,
        default=folder,
        help="a new folder (default: %(default)s)",
    )
    parser.add_argument(
        "--only",
        metavar="RULE",
        nargs="+",
        type=options.text,
        default=[],
        help="add only these starter rules, and turn them on; docs/write-rules.md lists them (default: add the rules "
        "that stay off until you give them a value)",
    )
    parser.add_argument(
        "--with-defaults",
        action="store_true",
        help="also add the rules that set defaults; they need a mutating webhook",
    )
    parser.add_argument(
        "--schemas", action="store_true", help="only write or update the schemas for editors in FOLDER/.schemas"
    )


COMMAND: Final = Command(
    "init",
    "start a folder of your own rules",
    add_arguments,
    ("podlaw rules init my-rules/", "podlaw rules init my-rules/ --only memory-limit image-tag"),
    lambda _: RulesUse(),
)

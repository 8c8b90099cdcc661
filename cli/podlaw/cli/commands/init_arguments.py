"""The arguments and the help of ``podlaw init``."""

import argparse
from pathlib import Path
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    folder = Path("house")
    parser.add_argument(
        "folder",
        metavar="FOLDER",
        nargs="?",
        type=options.path,
        default=folder,
        help="a new folder (default: %(default)s)",
    )
    parser.add_argument(
        "--only", metavar="RULE", nargs="+", type=options.text, default=[], help="only these rules (default: all)"
    )


COMMAND: Final = Command(
    "init",
    "start a folder of your own rules",
    add_arguments,
    ("podlaw init my-rules/", "podlaw init my-rules/ --only memory-limit image-tag"),
)

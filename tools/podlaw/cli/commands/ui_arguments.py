"""The arguments and the help of ``podlaw ui``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.rules(parser)
    parser.add_argument("--listen", metavar="ADDR", help="host:port (default: a port on 127.0.0.1)")
    parser.add_argument("--no-browser", action="store_true", help="only print the address")
    parser.add_argument(
        "--insecure", action="store_true", help="allow other machines to open the page, without a password"
    )


COMMAND: Final = Command(
    "ui",
    "open a page that checks manifests while you type",
    add_arguments,
    ("podlaw ui", "podlaw ui --rules my-rules/", "podlaw ui --listen 127.0.0.1:9000 --no-browser"),
)

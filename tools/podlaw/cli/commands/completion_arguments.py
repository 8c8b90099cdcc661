"""The arguments and the help of ``podlaw completion``."""

import argparse
from typing import Final

from podlaw.cli.command import Command, RulesUse


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    parser.add_argument("shell", metavar="SHELL", choices=("bash", "zsh", "tcsh", "fish"), help="%(choices)s")


COMMAND: Final = Command(
    "completion",
    "complete commands, options and files with Tab",
    add_arguments,
    ("source <(podlaw completion bash)", "podlaw completion fish > ~/.config/fish/completions/podlaw.fish"),
    lambda _: RulesUse(),
)

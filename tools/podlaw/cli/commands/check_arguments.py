"""The arguments and the help of ``podlaw rules check``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command, RulesUse


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.folder(parser)
    options.strict(parser, "also fail for a hint, a warning, or a copy whose original has changed")
    lock = parser.add_mutually_exclusive_group()
    lock.add_argument("--lock", action="store_true", help="record the current rules and their versions in policy.lock")
    lock.add_argument(
        "--locked", action="store_true", help="for CI: fail if rules or versions differ from those in policy.lock"
    )
    lock.add_argument(
        "--renew-lock",
        action="store_true",
        help="rewrite a policy.lock from before 0.7.0 that an upgrade of podlaw has outdated",
    )


COMMAND: Final = Command(
    "check",
    "check rules and their examples",
    add_arguments,
    ("podlaw rules check", "podlaw rules check my-rules/"),
    lambda given: RulesUse([given.rules], is_strict=given.strict, shows_partial_edits=True),
)

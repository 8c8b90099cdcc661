"""The arguments and the help of ``podlaw rules mutants``."""

import argparse
import os
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command

_DEFAULT_PROCESSES: Final = 8


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.folder(parser)
    options.cases(parser)
    options.file(
        parser,
        "--equivalent",
        "the mutants that change no result: on each line, the text after `survives:`, "
        f"under a # comment that says why (default: {options.EQUIVALENT_FILE} of the rules)",
    )
    parser.add_argument("--only", metavar="RULESET", type=options.text, nargs="+", help="change only these rule sets")
    options.shard(parser, "split the mutants into N parts, and run only part I")
    options.processes(parser, default=min(os.cpu_count() or 1, _DEFAULT_PROCESSES))
    options.least(parser, "fail if the score is below this value (default: %(default)g)", 100.0)
    parser.add_argument("--all", action="store_true", help="show every mutant and the test that killed it")
    options.output(parser, "text", "json")


COMMAND: Final = Command(
    "mutants",
    "find changes of rules that no test would notice",
    add_arguments,
    ("podlaw rules mutants my-rules/ --cases cases/", "podlaw rules mutants --only limit-range"),
)

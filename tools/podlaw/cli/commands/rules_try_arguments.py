"""The arguments and the help of ``podlaw rules try``."""

import argparse
import re
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command, RulesUse

_LOOP: Final = re.compile(r"\s*([A-Za-z][A-Za-z0-9]*)\s*(?::|=|\sin\s)\s*(\S.*)", re.DOTALL)


def _parse_loop(value: str) -> tuple[str, str]:
    """Split the value of ``--for-each`` into the name of the variable and the expression for its list."""
    if match := _LOOP.fullmatch(value):
        return match[1], match[2]
    raise argparse.ArgumentTypeError(f"{value!r} is not NAME: LIST, such as 'container: pod.allContainers'")


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    parser.add_argument("expression", metavar="EXPRESSION", help="an expression of the rule language")
    parser.add_argument(
        "--for-each",
        metavar="'NAME: LIST'",
        type=_parse_loop,
        action="append",
        default=[],
        help="a loop, as under `for each` in a rule; can be repeated",
    )
    options.filename(parser, required=False)
    options.namespace(parser)
    options.kubernetes(parser, "the Kubernetes version (default: 1.35)")
    options.rules(parser)
    options.config(parser)


COMMAND: Final = Command(
    "try",
    "evaluate an expression on your manifests",
    add_arguments,
    (
        "podlaw rules try pod.effectiveRequests -f pod.yaml limits.yaml",
        "podlaw rules try c.limits --for-each 'c: pod.allContainers' -f pod.yaml",
        "podlaw rules try '1Gi - 100Mi'",
    ),
    lambda given: RulesUse([given.rules], reads_manifests=True),
)

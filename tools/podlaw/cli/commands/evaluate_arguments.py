"""The arguments and the help of ``podlaw evaluate``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.manifests(parser)
    options.strict(parser)
    options.output(parser, "text", "json", "yaml", "sarif", "github", "junit", "html")
    parser.add_argument(
        "-v", "--verbose", action="count", default=0, help="also show rules, Kubernetes' messages and admitted objects"
    )
    fixing = parser.add_mutually_exclusive_group()
    fixing.add_argument("--fix", action="store_true", help="write the safe fixes into the files")
    fixing.add_argument("--diff", action="store_true", help="show what --fix would write")
    parser.add_argument("--allow-empty", action="store_true", help="do not fail if there is nothing to evaluate")
    options.assumed_usage(parser)
    parser.add_argument(
        "--orders",
        action="store_true",
        help="show the result for every order in which Kubernetes can apply the LimitRanges (at most 5 of them)",
    )


COMMAND: Final = Command(
    "evaluate",
    "say what Kubernetes rejects, and how to fix it",
    add_arguments,
    (
        "podlaw evaluate -f deployment.yaml limits.yaml",
        "podlaw evaluate -f pod.yaml --assumed-usage ephemeral-storage=7Gi",
        "podlaw evaluate -f . --fix",
        "podlaw evaluate -f . -o github",
        "kustomize build . | podlaw evaluate -f -",
    ),
    options.rules_for_manifests,
)

"""The arguments and the help of ``podlaw upgrade``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    parser.set_defaults(kubernetes="")
    options.where(parser)
    options.filename(parser, required=True)
    options.namespace(parser)
    options.config(parser)
    options.user(parser)
    options.minors(parser, is_required=True)
    options.strict(parser, "also fail if something is not checked")
    options.output(parser, "text", "json")


COMMAND: Final = Command(
    "upgrade",
    "show how a Kubernetes upgrade affects your manifests",
    add_arguments,
    ("podlaw upgrade --from 1.35 --to 1.37 -f manifests/", "podlaw upgrade --to 1.36 -f pod.yaml -o json"),
    options.rules_for_manifests,
)

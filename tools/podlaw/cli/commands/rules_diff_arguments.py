"""The arguments and the help of ``podlaw rules diff``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command, RulesUse

_EXIT: Final = "exit status:\n  0  no difference found\n  1  something differs\n  2  the command could not do its work"


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    parser.epilog = f"{parser.epilog}\n\n{_EXIT}"
    for name in ("old", "new"):
        parser.add_argument(
            name, metavar=name.upper(), type=options.policy, help="a rules folder, or `shipped` for the built-in rules"
        )
    supplied = parser.add_mutually_exclusive_group()
    options.filename(supplied, required=False)
    supplied.add_argument(
        "--decisions", metavar="LOG", nargs="+", type=options.path, help="decision logs of a server, or folders of them"
    )
    options.context(supplied, "no cluster")
    options.kubeconfig(parser)
    what = 'the namespace of objects that have none (default: "default"; when reading a cluster, all namespaces)'
    options.namespace(parser, what)
    options.kubernetes(parser, "the Kubernetes version (default: 1.35)")
    options.config(parser)
    options.user(parser)
    options.strict(parser, "also fail if something is not checked")
    options.output(parser, "text", "json")


COMMAND: Final = Command(
    "diff",
    "compare two rules folders, and show the affected objects",
    add_arguments,
    ("podlaw rules diff shipped my-rules/", "podlaw rules diff old/ new/ -f manifests/"),
    lambda given: RulesUse([given.old, given.new], reads_manifests=True, is_strict=given.strict),
)

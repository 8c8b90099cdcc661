"""The arguments and the help of ``podlaw why``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    parser.add_argument(
        "names",
        metavar="KIND/NAME",
        nargs="*",
        help="workloads, Pods, PVCs, custom resources or one node, as kubectl names them (default: all workloads)",
    )
    options.filename(parser, required=False)
    options.cluster(parser)
    where = parser.add_mutually_exclusive_group()
    what = "the namespace to examine, and that of manifests without one (default: that of the context)"
    options.namespace(where, what)
    where.add_argument("-A", "--all-namespaces", action="store_true", help="read all namespaces")
    parser.add_argument(
        "--dry-run",
        action="store_true",
        help="also send each Pod and PVC to the API server with dryRun=All, which stores nothing",
    )
    options.where(parser)
    options.kubernetes(parser, "the Kubernetes version (default: that of the cluster)")
    options.config(parser)
    options.user(parser)
    options.strict(parser)
    options.output(parser, "text", "json", "yaml")
    parser.add_argument("-v", "--verbose", action="count", default=0, help="also show rules and Kubernetes' messages")


COMMAND: Final = Command(
    "why",
    "say why Pods in a cluster are missing, waiting or killed",
    add_arguments,
    ("kubectl podlaw why deployment/web", "kubectl podlaw why -A", "kubectl podlaw why -f deployment.yaml -n shop"),
    options.rules_for_manifests,
)

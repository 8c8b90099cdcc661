"""The arguments and the help of ``podlaw audit``."""

import argparse
from pathlib import Path
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command, RulesUse


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.filename(parser, required=False, what="the output of `kubectl get`, also as .jsonl, .gz or .zst")
    for name, metavar, what in (
        ("context", "NAME", "read this context of the kubeconfig; can be repeated"),
        (
            "limit-ranges",
            "FILE",
            "show what changes if you apply these LimitRanges; each replaces an existing one with the same name",
        ),
    ):
        parser.add_argument(
            f"--{name}", metavar=metavar, action="extend", nargs="+", type=options.text, default=[], help=what
        )
    options.kubeconfig(parser)
    options.namespace(parser, "read only this namespace of the clusters, and put manifests without a namespace into it")
    parser.add_argument(
        "--rules",
        metavar="DIR",
        action="append",
        type=options.policy,
        help="the rules folder; give the option twice to compare two folders",
    )
    options.minors(parser, is_required=False)
    options.kubernetes(parser, "the Kubernetes version (default: that of the cluster or its newest Node, or 1.35)")
    parser.add_argument(
        "--nodes",
        metavar="FILE",
        nargs="*",
        type=options.text,
        help="also check the nodes, using these saved responses of /stats/summary (without files: read them from the "
        "clusters)",
    )
    options.processes(parser, default=1)
    parser.add_argument("--ray", metavar="ADDRESS", help="use a Ray cluster: its address, or `auto`")
    options.config(parser)
    options.user(parser)
    options.strict(parser, "also fail on warnings, and on what is not checked")
    options.output(parser, "text", "jsonl", "html")


def named_folders(given: argparse.Namespace) -> list[Path | None]:
    """Return the rules folders; of two, the old one is first. None stands for the default."""
    return given.rules or [None]


COMMAND: Final = Command(
    "audit",
    "check all workloads of a cluster, or preview a change",
    add_arguments,
    (
        "podlaw audit -f cluster.json",
        "podlaw audit --context prod --limit-ranges stricter.yaml",
        "podlaw audit -f dump/ --from 1.35 --to 1.37 --processes 4",
    ),
    lambda given: RulesUse(named_folders(given), reads_manifests=True, is_strict=given.strict),
)

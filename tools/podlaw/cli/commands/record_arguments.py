"""The arguments and the help of ``podlaw cases record``."""

import argparse
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command, RulesUse


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    parser.usage = "%(prog)s (-f | --requests | --audit-log) FILE [options]"
    options.rules(parser)
    what = parser.add_mutually_exclusive_group(required=True)
    options.filename(what, required=False)
    what.add_argument(
        "--requests",
        metavar="FILE",
        help="cases, a decision log, or requests (`id`, `input`, `facets`) as JSON Lines; - is standard input",
    )
    what.add_argument(
        "--audit-log",
        metavar="FILE",
        type=options.text,
        nargs="+",
        action="extend",
        help="the audit log of an API server, or - for standard input",
    )
    options.file(parser, "--limits", "the cluster's LimitRanges and quotas when its audit log began")
    options.namespace(parser)
    options.kubernetes(parser, "the Kubernetes version (default: 1.35)")
    options.config(parser)


COMMAND: Final = Command(
    "record",
    "write cases from manifests or an audit log",
    add_arguments,
    (
        "podlaw cases record -f manifests/",
        "podlaw cases record --requests requests.jsonl",
        "podlaw cases record --audit-log audit.log",
    ),
    lambda given: RulesUse([given.rules], reads_manifests=True),
)

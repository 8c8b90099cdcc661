"""The arguments and the help of ``podlaw cases replay``."""

import argparse
import shlex
from typing import Final

from podlaw.cli import options
from podlaw.cli.command import Command, RulesUse


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.where(parser)
    what = "the policy version, range or digest to ask the server for (default: the one that answered a logged call)"
    parser.add_argument("--policy", metavar="VERSION", default="", help=what)
    parser.add_argument(
        "cases",
        metavar="CASES",
        nargs="+",
        type=options.path,
        help="case files, folders of .jsonl files, or `shipped` for the cases that come with podlaw",
    )
    _add_selection_options(parser)
    _add_report_options(parser)
    _add_target_options(parser)


def _add_selection_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "--profile",
        metavar="NAME",
        help="a profile: quantities, requests, limit-range, qos, local-storage, eviction, or all for the last four",
    )
    parser.add_argument(
        "--kubernetes",
        metavar="MINORS",
        type=_parse_list,
        default=[],
        help="only cases of these Kubernetes versions, such as 1.35,1.36",
    )
    for name, metavar, text in (
        ("operation", "OPERATION", "only cases of this operation"),
        ("prefix", "TEXT", "only cases whose id starts with TEXT"),
        ("id", "ID", "only this case; a failure shows its input"),
        ("facets", "NAMES", "only these facets, or parts such as admission.allowed, separated by commas"),
    ):
        parser.add_argument(f"--{name}", metavar=metavar, default="", help=text)
    for name, text in (
        ("tags", "only cases with one of these tags, separated by commas"),
        ("exclude-tags", "skip cases with one of these tags"),
    ):
        parser.add_argument(f"--{name}", metavar="TAGS", type=_parse_list, action="extend", default=[], help=text)
    parser.add_argument(
        "--by-value", action="store_true", help="compare quantities by value, so that 1024Mi and 1073741824 match 1Gi"
    )
    options.shard(parser, "split the cases into N parts by their ids, and run only part I")


def _add_report_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument(
        "--show", metavar="N", type=options.whole(0), default=10, help="how many cases to show (default: %(default)d)"
    )
    options.file(
        parser,
        "--expected-failures",
        "a file with the ids of cases that are known to fail, one per line; the run ignores these failures, but "
        "fails if such a case passes",
    )
    options.junit(parser)
    options.output(parser, "text", "json")


def _add_target_options(parser: argparse.ArgumentParser) -> None:
    program = parser.add_argument_group("another implementation")
    program.add_argument(
        "--program",
        metavar="COMMAND",
        type=_check_command,
        help="test this program, which must read and answer cases as `podlaw cases answer` does",
    )
    program.add_argument(
        "--timeout",
        metavar="SECONDS",
        type=options.number(0.01, 3600),
        default=30,
        help="how long the program may take for each case (default: %(default)d)",
    )

    cluster = parser.add_argument_group("a cluster, through dry runs")
    options.context(cluster, "no cluster")
    options.kubeconfig(cluster)
    cluster.add_argument(
        "--create-namespaces", action="store_true", help="allow podlaw to create and delete scratch namespaces"
    )


def _parse_list(value: str) -> list[str]:
    return [options.text(item.strip()) for item in value.split(",")]


def _check_command(value: str) -> str:
    """Accept a command line if it can be split into words, and the first one is not empty."""
    try:
        options.text("".join(shlex.split(value)[:1]))
    except ValueError as error:
        raise argparse.ArgumentTypeError(str(error).lower()) from None
    return value


COMMAND: Final = Command(
    "replay",
    "compare answers with recorded cases",
    add_arguments,
    (
        "podlaw cases replay shipped --profile qos --program ./mine",
        "podlaw cases replay cases.jsonl --server 127.0.0.1:50051",
    ),
    lambda given: RulesUse([given.rules], has_server=bool(given.server)),
)

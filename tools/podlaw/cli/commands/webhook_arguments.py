"""The arguments and the help of ``podlaw webhook``."""

import argparse
from typing import Final

from podlaw.cli import options, serve_options
from podlaw.cli.command import Command, RulesUse


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.rules(parser)
    serve_options.locked(parser)
    parser.add_argument(
        "--default-mode",
        choices=("warn", "deny", "off"),
        default="warn",
        help="the mode of namespaces without the label podlaw.dev/mode (default: %(default)s)",
    )
    parser.add_argument(
        "--ignore-looser-labels",
        action="store_true",
        help="ignore a podlaw.dev/mode label that is less strict than the default mode",
    )
    parser.add_argument(
        "--ignore-mutator",
        action="append",
        default=[],
        metavar="NAME",
        help="a mutating webhook or admission policy that changes no request, limit or image; unless you list it, "
        "deny mode only warns about workloads whose Pods it might fix; can be repeated",
    )
    parser.add_argument(
        "--registration",
        action="store",  # it may be empty
        default="",
        metavar="NAME",
        help="the name of the webhook configurations; the webhook keeps a secret path in them, so that only the API "
        "server can send reviews",
    )
    serve_options.listen(parser, "127.0.0.1:8443")
    serve_options.certificate(parser, required=True)
    options.cluster(parser)
    serve_options.workers(parser.add_argument_group("load"))
    serve_options.logs_and_stop(parser)


COMMAND: Final = Command(
    "webhook",
    "run the admission webhook",
    add_arguments,
    ("podlaw webhook --listen 0.0.0.0:8443 --tls-cert tls.crt --tls-key tls.key",),
    lambda given: RulesUse([given.rules], has_server=True),
)

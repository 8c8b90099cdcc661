"""The arguments and the help of ``podlaw webhook``."""

import argparse
from typing import Final

from podlaw.cli import options, serve_options
from podlaw.cli.command import Command


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Add the arguments to the parser."""
    options.rules(parser)
    serve_options.listen(parser, "127.0.0.1:8443")
    serve_options.certificate(parser, required=True)
    options.cluster(parser)
    serve_options.workers(parser.add_argument_group("load"))
    serve_options.log(parser.add_argument_group("log"))
    serve_options.stop(parser.add_argument_group("stop"))


COMMAND: Final = Command(
    "webhook",
    "warn or deny in a cluster, and apply house defaults",
    add_arguments,
    ("podlaw webhook --listen 0.0.0.0:8443 --tls-cert tls.crt --tls-key tls.key",),
)

"""``podlaw lsp``: the language server for rule files."""

import argparse
import sys

from podlaw.installation import missing_extra
from podlaw.manifests.problems.input_error import InputError


def run(_: argparse.Namespace) -> int:
    """Serve an editor until it ends, then return 0; return 2 if pygls is not installed."""
    try:
        from podlaw.cli.language_server import RuleServer
    except ModuleNotFoundError:
        raise InputError([missing_extra("this command", "lsp")]) from None
    if sys.stdin.isatty():
        raise InputError(["this command is for editors to start: see docs/rule-language.md#editors"])
    RuleServer().run()
    return 0

"""``podlaw lsp``: the language server for rule files."""

import argparse
import sys

from podlaw.installation import missing_extra


def run(_: argparse.Namespace) -> int:
    """Serve an editor until it ends, then return 0; return 2 if pygls is not installed."""
    try:
        from podlaw.cli.language_server import RuleServer
    except ModuleNotFoundError:
        sys.stderr.write(f"podlaw: {missing_extra('this command', 'lsp')}\n")
        return 2
    if sys.stdin.isatty():
        sys.stderr.write("podlaw: this command is for editors to start: see docs/rule-language.md#editors\n")
        return 2
    RuleServer().run()
    return 0

"""``podlaw completion``: prints a script that completes commands, options and files in a shell."""

import argparse
import sys
from collections.abc import Mapping
from typing import Any, Final

from podlaw.cli.arguments import parser
from podlaw.installation import missing_extra
from podlaw.manifests.problems.input_error import InputError

_FILE_METAVARS: Final = ("FILE", "PATH", "CASES")
_FOLDER_METAVARS: Final = ("DIR", "RULES")
_BASH_FILES: Final = """\
# After `-f FILE`, another file or an option can follow; shtab itself offers only files there.
_podlaw_files() {
  case "${COMP_WORDS[COMP_CWORD]}" in
    -*) compgen -W "${current_option_strings[*]}" -- "${COMP_WORDS[COMP_CWORD]}" ;;
    *) compgen -f -- "$1" ;;
  esac
}"""


def run(options: argparse.Namespace) -> int:
    """Print the script and return 0; return 2 if the package that writes it is not installed."""
    try:
        import shtab
    except ModuleNotFoundError:
        raise InputError([missing_extra("this command", "completion")]) from None

    files = {**shtab.FILE, "bash": "_podlaw_files", "preamble": {"bash": _BASH_FILES}}
    top = parser()
    _complete_paths(top, dict.fromkeys(_FILE_METAVARS, files) | dict.fromkeys(_FOLDER_METAVARS, shtab.DIRECTORY))
    sys.stdout.write(shtab.complete(top, options.shell) + "\n")
    return 0


def _complete_paths(parser: argparse.ArgumentParser, completers: Mapping[Any, object]) -> None:
    """Tell shtab which arguments of a parser and its subcommands are paths. ``completers`` is keyed by metavar."""
    for action in parser._actions:  # noqa: SLF001 - argparse has no public list of them
        if isinstance(action, argparse._SubParsersAction):  # noqa: SLF001 - it has no public name
            action.help = "the command"  # shtab leaves out arguments whose help is suppressed
            for command in action.choices.values():
                _complete_paths(command, completers)
        elif action.metavar in completers:
            vars(action)["complete"] = completers[action.metavar]

"""Runs the ``podlaw`` command."""

import argparse
import contextlib
import io
import os
import sys
from collections.abc import Sequence
from pathlib import Path

from podlaw.cli.arguments import parse
from podlaw.cli.folder_warnings import warn_of_folders
from podlaw.cli.output.text import printable_lines, write_errors
from podlaw.cli.rules_folder import NoRulesError, rules_folder
from podlaw.engine import PolicyError, RequestError
from podlaw.manifests.names import counted
from podlaw.manifests.settings_error import SettingsError


def main(arguments: Sequence[str] | None = None) -> int:
    """Run the command and return its exit status."""
    sys.stdout = sys.stdout or open(os.devnull, "w", encoding="utf-8")  # noqa: PTH123, SIM115 - closed by the caller
    given = parse(sys.argv[1:] if arguments is None else arguments)
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors="backslashreplace")  # works with every encoding of the terminal
    try:
        may_lack_rules = warn_of_folders(given)
        status: int = given.run(given)
        sys.stdout.flush()
    except BrokenPipeError:  # the reader of the output has closed the pipe
        _stop_writing()
        return 2
    except OSError as error:  # such as a full disk or a deleted file
        place = f"{error.filename}: " if error.filename else ""
        write_errors([f"{place}{error.strerror or error}"])
        _stop_writing()
        return 2
    except PolicyError as error:
        from podlaw.cli.output.frames import framed

        problems = framed(error.problems, _places(given))
        sys.stderr.write(f"{problems}podlaw: the rules have {counted(len(error.problems), 'problem')}\n")
        return 2
    except (NoRulesError, RequestError, SettingsError) as error:
        sys.stderr.write(printable_lines(f"podlaw: {error}\n"))
        return 2
    return status or int(may_lack_rules and getattr(given, "strict", False))


def _stop_writing() -> None:
    """Discard the remaining output, so that flushing it at exit does not fail again."""
    with contextlib.suppress(io.UnsupportedOperation):
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


def _places(given: argparse.Namespace) -> list[Path]:
    """Return the paths of the rules and tests that a command uses."""
    if "old" in given:
        return [given.old, given.new]
    tests: list[Path] = getattr(given, "tests", None) or []
    return [*tests, rules_folder(getattr(given, "folder", None) or given.rules)]

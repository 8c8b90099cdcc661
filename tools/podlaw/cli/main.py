"""Runs the ``podlaw`` command.

After an internal error, the exit status is 2, so that CI can tell a crash from a rejected Pod, which gives 1.
"""

import argparse
import contextlib
import io
import os
import sys
from collections.abc import Sequence
from importlib import import_module
from pathlib import Path

from podlaw.cli.arguments import parse
from podlaw.cli.command import RulesUse
from podlaw.cli.folder_warnings import warn_of_folders
from podlaw.cli.output.text import printable_lines, write_errors
from podlaw.cli.rules_folder import NoRulesError, rules_folder
from podlaw.cluster.errors import ClusterError
from podlaw.engine import PolicyError, RequestError
from podlaw.engine.load_once import loading_once
from podlaw.manifests.problems.input_error import InputError
from podlaw.manifests.problems.settings_error import SettingsError


def main(arguments: Sequence[str] | None = None) -> int:
    """Parse the arguments, run the command, and return its exit status: 2 if it could not do its work."""
    # Python has no `sys.stdout` if the caller has closed it, as in `podlaw >&-`.
    sys.stdout = sys.stdout or open(os.devnull, "w", encoding="utf-8")  # noqa: PTH123, SIM115 - open until the exit
    options = parse(sys.argv[1:] if arguments is None else arguments)
    rules_use = options.command.rules_use(options)
    _escape_unencodable_output()

    try:
        with loading_once():
            return _run_command(options, rules_use)
    except BrokenPipeError:  # the reader of the output has closed the pipe
        _stop_writing()
    except OSError as error:  # such as a full disk or a deleted file
        place = f"{error.filename}: " if error.filename else ""
        write_errors([f"{place}{error.strerror or error}"])
        _stop_writing()
    except PolicyError as error:
        _report_rule_problems(error, rules_use)
    except InputError as error:
        write_errors(error.errors)
    except ClusterError as error:
        write_errors([str(error)])
    except (NoRulesError, RequestError, SettingsError) as error:
        sys.stderr.write(printable_lines(f"podlaw: {error}\n"))
    return 2


def _run_command(options: argparse.Namespace, rules_use: RulesUse) -> int:
    may_lack_rules = warn_of_folders(rules_use)
    status: int = import_module(f"podlaw.cli.commands.{options.module}").run(options)
    sys.stdout.flush()  # a write that fails must do so here, where it is reported

    if not status and may_lack_rules and rules_use.is_strict:
        return 1
    return status


def _escape_unencodable_output() -> None:
    """Make the output work with every encoding of the terminal."""
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors="backslashreplace")


def _report_rule_problems(error: PolicyError, rules_use: RulesUse) -> None:
    from podlaw.cli.output.frames import framed
    from podlaw.manifests.objects.names import counted

    problems = framed(error.problems, _rule_paths(rules_use))
    sys.stderr.write(f"{problems}podlaw: the rules have {counted(len(error.problems), 'problem')}\n")


def _stop_writing() -> None:
    """Discard the remaining output, so that flushing it at exit does not fail again."""
    with contextlib.suppress(io.UnsupportedOperation):
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


def _rule_paths(rules_use: RulesUse) -> list[Path]:
    """Return the paths of the rules and tests that a command uses."""
    paths = list(rules_use.tests)
    for option in rules_use.folders:
        with contextlib.suppress(NoRulesError):  # the problems are in the other folder
            paths.append(rules_folder(option))
    return paths

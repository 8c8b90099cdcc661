"""How a command is declared.

``commands/NAME.py`` has its ``run``, and ``commands/NAME_arguments.py`` its ``COMMAND``. They are two files so that
help and completion load neither the code of a command nor an optional dependency.
"""

import argparse
from collections.abc import Callable, Sequence
from importlib import import_module
from pathlib import Path
from typing import NamedTuple

from podlaw.engine.values.records import Record


class RulesUse(NamedTuple):
    """How a run uses rules. It decides which warnings about them come first, and where their problems are shown."""

    folders: Sequence[Path | None] = ()
    """None stands for the default folder."""
    tests: Sequence[Path] = ()
    reads_manifests: bool = False
    is_strict: bool = False
    """Whether the run fails if a file may have lost rules."""
    has_server: bool = False
    """Whether a server evaluates the rules, which warns in its own log."""
    shows_partial_edits: bool = False
    """Whether the command prints these warnings itself, with their source lines."""


class Command(Record, frozen=True):
    """A command: what it does, its arguments, and examples of its use."""

    name: str
    help: str
    arguments: Callable[[argparse.ArgumentParser], None]
    examples: tuple[str, ...]
    rules_use: Callable[[argparse.Namespace], RulesUse] = lambda options: RulesUse([options.rules])


class CommandGroup(Record, frozen=True):
    """A command that only holds others; ``members`` are the names of their modules."""

    name: str
    help: str
    members: tuple[str, ...]


def declared(module: str) -> Command | CommandGroup:
    """Return what ``commands/MODULE_arguments.py`` declares."""
    command: Command | CommandGroup = import_module(f"podlaw.cli.commands.{module}_arguments").COMMAND
    return command

"""How a command is declared.

``commands/NAME.py`` has its ``run``, and ``commands/NAME_arguments.py`` its ``COMMAND``. They are two files so that
help and completion load neither the code of a command nor an optional dependency.
"""

import argparse
from collections.abc import Callable
from dataclasses import dataclass
from importlib import import_module


@dataclass(frozen=True, slots=True)
class Command:
    """A command: what it does, its arguments, and examples of its use."""

    name: str
    help: str
    arguments: Callable[[argparse.ArgumentParser], None]
    examples: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class CommandGroup:
    """A command that only holds others; ``members`` are the names of their modules."""

    name: str
    help: str
    members: tuple[str, ...]


def declared(module: str) -> Command | CommandGroup:
    """Return what ``commands/MODULE_arguments.py`` declares."""
    command: Command | CommandGroup = import_module(f"podlaw.cli.commands.{module}_arguments").COMMAND
    return command

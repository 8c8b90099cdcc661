"""How a command is declared.

``commands/NAME.py`` has its ``run``, and ``commands/NAME_arguments.py`` its ``COMMAND``. They are two files so that
help and completion load neither the code of a command nor an extra.
"""

import argparse
from collections.abc import Callable
from dataclasses import dataclass
from importlib import import_module


def runner(command: str) -> Callable[[argparse.Namespace], int]:
    """Return a function that runs a command; it imports the module of the command when it is called."""

    def run(given: argparse.Namespace) -> int:
        status: int = import_module(f"podlaw.cli.commands.{command}").run(given)
        return status

    return run


@dataclass(frozen=True, slots=True)
class Command:
    """A command: what it does, its arguments, and examples of its use."""

    name: str
    help: str
    arguments: Callable[[argparse.ArgumentParser], None]
    examples: tuple[str, ...]

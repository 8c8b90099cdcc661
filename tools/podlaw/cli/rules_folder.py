"""Finds the rules folder of a command."""

import os
import shlex
from pathlib import Path
from typing import Final

from podlaw.engine import PolicyError
from podlaw.engine.syntax.rule_files import MANIFEST, folder_named, rule_files, shipped_folder

VARIABLE: Final = "PODLAW_RULES"


class NoRulesError(Exception):
    """There is no rules folder where one was expected."""


def rules_folder(option: Path | None) -> Path:
    """Return the folder in the option, else in ``PODLAW_RULES``, else the one of this installation."""
    named = option or (folder_named(os.environ[VARIABLE]) if os.environ.get(VARIABLE) else None)
    if named is not None:
        if named.is_file() or _holds_only_manifests(named):
            hint = f"To check manifests, run: podlaw evaluate -f {shlex.quote(str(named))}"
            raise NoRulesError(f"{named} is not a rules folder. {hint}")
        if not named.is_dir():
            raise NoRulesError(f"{named}: no such folder")
        return named
    shipped = shipped_folder()
    if shipped.is_dir():
        return shipped
    raise NoRulesError(f"this installation has no rules folder: name one with --rules or {VARIABLE}")


def _holds_only_manifests(folder: Path) -> bool:
    try:
        return folder.is_dir() and not (folder / MANIFEST).exists() and not rule_files(folder).files
    except PolicyError:  # loading the folder reports it
        return False

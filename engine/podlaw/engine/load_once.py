"""Lets all steps of a command share the rules that the first of them has loaded.

That saves time, and the whole output is about the same rules, even if somebody saves a file meanwhile. Servers and
editors still follow edits, because they read the files themselves.
"""

from collections.abc import Callable
from contextlib import AbstractContextManager
from contextvars import ContextVar
from pathlib import Path
from typing import Any

_loaded_by_folder: ContextVar[dict[Path, Any]] = ContextVar("loaded_by_folder")


def loading_once() -> AbstractContextManager[object]:
    """Within this block, ``Policy.load`` returns the same policy whenever it gets the same path."""
    return _loaded_by_folder.set({})


def load_once[Loaded](folder: Path, load: Callable[[Path], Loaded]) -> Loaded:
    """Return ``load(folder)``, or its earlier result within the same block of :func:`loading_once`."""
    loaded: dict[Path, Loaded] = _loaded_by_folder.get({})
    if folder not in loaded:
        loaded[folder] = load(folder)
    return loaded[folder]

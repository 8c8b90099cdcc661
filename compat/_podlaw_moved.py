"""Keeps moved modules importable as ``podlaw.OLD.NAME``. A package that has lost a module imports this one."""

import sys
from collections.abc import Sequence
from importlib.machinery import ModuleSpec


class LastFinder:
    """Is asked only about modules that no other finder has, so today's names cost nothing."""

    @staticmethod
    def find_spec(name: str, path: Sequence[str] | None = None, _target: object = None) -> ModuleSpec | None:
        """Return an alias if the module has moved."""
        if not name.startswith("podlaw."):
            return None
        from _podlaw_old_names import moved_module

        return moved_module(name, path)


sys.meta_path.append(LastFinder)

"""Loads the C extension of durable_rules."""

import os
import sys
from importlib import import_module
from types import ModuleType
from typing import Final


def _load() -> ModuleType:
    """Import it with lazy binding: its callbacks, which podlaw never sets, need a function that Python lacks."""
    flags = sys.getdlopenflags()
    sys.setdlopenflags(flags & ~os.RTLD_NOW | os.RTLD_LAZY)
    try:
        return import_module("durable_rules_engine")
    except ImportError as error:
        from podlaw.installation import rebuild_command

        message = f"durable_rules cannot be loaded ({error}): run `{rebuild_command()}`"
        raise ImportError(message, name=error.name) from error
    finally:
        sys.setdlopenflags(flags)


durable: Final = _load()

"""The version of this installation, and the commands that complete or repair it."""

import shlex
import sys
from importlib.util import find_spec
from pathlib import Path
from typing import Final

_COMPILER_FLAG: Final = "CPPFLAGS=-DPyEval_CallObject=PyObject_CallObject"
"""durable_rules calls a function that Python has removed. This flag substitutes its successor."""


def installed_version() -> str:
    """Return the version of podlaw. The lookup is slow, so its module is imported only here."""
    from importlib import metadata

    try:
        return metadata.version("podlaw")
    except metadata.PackageNotFoundError:
        return "(not installed)"


def missing_extra(feature: str, extra: str) -> str:
    """Return the message for a feature whose extra is not installed.

    Its command names the packages of the extra and never podlaw, because on PyPI that name is not ours.
    """
    packages = _requirements(extra)
    advice = f"run `{_install_command(*packages)}`" if packages else "see docs/install.md"
    return f'{feature} needs the extra "{extra}": {advice}'


def rebuild_command() -> str:
    """Return the command that compiles durable_rules again, instead of reusing a broken build."""
    return f"{_COMPILER_FLAG} {_install_command('--force-reinstall', '--no-cache-dir', 'durable_rules==2.0.28')}"


def _requirements(extra: str) -> list[str]:
    """Return the packages of an extra; none in a checkout that is not installed."""
    from importlib import metadata

    try:
        declared = metadata.requires("podlaw") or []
    except metadata.PackageNotFoundError:
        return []

    requirements = (requirement.replace('"', "'").partition(";") for requirement in declared)
    return [package.strip() for package, _, marker in requirements if f"extra == '{extra}'" in marker]


def _install_command(*arguments: str) -> str:
    """Return a command that installs into this environment. Those of pipx and uv have no pip of their own."""
    environment = Path(sys.prefix)
    if (environment / "pipx_metadata.json").exists():
        installer = ["pipx", "runpip", environment.name, "install"]
    elif find_spec("pip"):
        installer = [sys.executable, "-m", "pip", "install"]
    else:
        installer = ["uv", "pip", "install", "--python", sys.executable]
    return shlex.join([*installer, *arguments])

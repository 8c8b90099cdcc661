"""What to install, and how to run programs without the variables that lead to the checkout."""

import os
import re
import subprocess
import sys

from tests.places import ROOT

UNSET = {"PYTHONPATH", "PODLAW_RULES", "PYTHONDONTWRITEBYTECODE", "CPPFLAGS"}
PYTHONS = os.environ.get("PODLAW_PYTHONS", sys.executable).split(os.pathsep)
COMPILERS = os.environ.get("PODLAW_COMPILERS", "cc").split(os.pathsep)


def released(pattern):
    """Return a file in dist/."""
    files = list((ROOT / "dist").glob(pattern))
    assert len(files) == 1, "run `make dist`"
    return files[0]


def install_commands():
    """Return the commands of the manual that install podlaw outside the checkout."""
    return re.findall(r"(?m)^ {4}(.*(?:pipx?|uv tool) install .*)", (ROOT / "docs/install.md").read_text("utf-8"))


def run(folder, *command, status=0, **variables):
    """Return the output of a command, which must end with this status."""
    environment = {name: value for name, value in os.environ.items() if name not in UNSET} | variables
    ran = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False, timeout=600)
    assert ran.returncode == status, ran.stdout + ran.stderr
    return ran.stdout

"""Runs programs without the variables that lead to the checkout."""

import os
import subprocess

UNSET = {"PYTHONPATH", "PODLAW_RULES", "PYTHONDONTWRITEBYTECODE"}


def run(folder, *command, status=0, **variables):
    """Return the output of a command, which must end with this status."""
    environment = {name: value for name, value in os.environ.items() if name not in UNSET} | variables
    ran = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=False, timeout=600)
    assert ran.returncode == status, ran.stdout + ran.stderr
    return ran.stdout

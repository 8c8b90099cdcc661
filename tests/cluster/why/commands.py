"""Runs the commands that ``podlaw why`` prints."""

import os
import subprocess


def follow(namespace, command):
    """Run a printed command in a shell, and return the warnings of the API server."""
    path = os.pathsep.join([str(namespace.cluster.programs), os.environ["PATH"]])
    ran = subprocess.run(
        ["/bin/sh", "-c", command], env=os.environ | {"PATH": path}, capture_output=True, text=True, check=False
    )
    assert ran.returncode == 0, ran.stderr
    return ran.stderr


def printed_command(namespace):
    (command,) = (line for line in namespace.output.splitlines() if line.startswith("    kubectl "))
    return command

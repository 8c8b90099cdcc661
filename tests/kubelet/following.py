"""Asks ``podlaw why`` about the guest, and follows its advice as a user would."""

import json
import os
import subprocess
import sys
from contextlib import redirect_stdout
from io import StringIO
from pathlib import Path

from podlaw.cli.main import main
from podlaw.manifests.json_path import changed, steps_of


def why(guest, *words):
    """Return the output of the command."""
    with redirect_stdout(StringIO()) as output:
        main(["why", *words, "--kubeconfig", str(guest.cluster.kubeconfig)])
    return output.getvalue()


def advice_for(guest, manifest):
    """Return the advice about a Pod or Deployment. Its explanation has to fit on a screen."""
    words = f"{manifest['kind']}/{manifest['metadata']['name']}", "-n", manifest["metadata"]["namespace"]
    print(text := why(guest, *words))  # noqa: T201 - for `pytest -s`
    (answer,) = json.loads(why(guest, *words, "-o", "json"))["pods"]
    symptom = next(symptom for symptom in answer["symptoms"] if "advice" in symptom)
    assert symptom["node"] in text
    assert len(text.splitlines()) <= 24
    return symptom["advice"]


def run(guest, command, statuses=(0,)):
    """Run a command as it is printed, and return its output."""
    folders = guest.cluster.programs, Path(sys.executable).parent, os.environ["PATH"]
    environment = os.environ | {"PATH": os.pathsep.join(map(str, folders))}
    ran = subprocess.run(
        ["/bin/sh", "-c", command], env=environment, capture_output=True, text=True, timeout=300, check=False
    )
    print(command, ran.stdout, sep="\n")  # noqa: T201 - for `pytest -s`
    assert ran.returncode in statuses, ran.stderr
    return ran.stdout


def advised(manifest, advice):
    """Return a Pod with the amounts that podlaw proposes."""
    assert advice["changes"]
    for change in advice["changes"]:
        manifest = changed(manifest, steps_of(change["path"]), change["after"])
    return manifest


def replace(guest, *pods):
    """Delete Pods, and create them again."""
    names = {pod["metadata"]["name"]: pod["metadata"]["namespace"] for pod in pods}
    for name, namespace in names.items():
        guest.cluster.call("DELETE", f"/api/v1/namespaces/{namespace}/pods/{name}")
    guest.wait("the old Pods are gone", lambda: not names.keys() & guest.pods().keys())
    guest.cluster.apply(*pods)

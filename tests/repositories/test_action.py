"""The action for GitHub, run with the command line in its file."""

import os
import shlex
import subprocess
import sys

import pytest
import yaml

from tests.places import PYTHONPATH, ROOT

MANIFEST = """\
apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  containers:
  - name: app
    image: a
    resources:
      requests:
        cpu: 2
      limits:
        cpu: 1
"""
WRONG = "Pod default/web: container app requests 2 cpu, more than its limit of 1. Fix: "


@pytest.fixture
def project(tmp_path):
    """A folder with one refused Pod, and `podlaw` where the action installs it."""
    (tmp_path / "deploy").mkdir()
    (tmp_path / "deploy" / "web.yaml").write_text(MANIFEST)
    (tmp_path / "values.yaml").write_text("replicas: 1\n")
    podlaw = tmp_path / "temp" / "podlaw" / "bin" / "podlaw"
    podlaw.parent.mkdir(parents=True)
    podlaw.write_text(f'#!/bin/sh\nexec {shlex.quote(sys.executable)} -m podlaw "$@"\n')
    podlaw.chmod(0o755)
    return tmp_path


def run(project, command, **variables):
    environment = os.environ | {
        "PATH": f"{project / 'temp' / 'podlaw' / 'bin'}:{os.environ['PATH']}",
        "PYTHONPATH": PYTHONPATH,
        "RUNNER_TEMP": str(project / "temp"),
    }
    return subprocess.run(
        command, cwd=project, env=environment | variables, capture_output=True, text=True, check=False, timeout=120
    )


@pytest.mark.long
@pytest.mark.parametrize(
    ("given", "status"),
    [
        ({}, 1),
        ({"files": "values.yaml deploy", "arguments": "--allow-empty"}, 1),
        ({"files": "values.yaml", "arguments": "--allow-empty"}, 0),
    ],
    ids=str,
)
def test_action(project, given, status):
    """GitHub runs `run` in a file with these options of bash, after it has put the inputs into `env`."""
    action = yaml.safe_load((ROOT / "action.yml").read_text())
    step = action["runs"]["steps"][-1]
    assert step["shell"] == "bash"
    inputs = {name: str(one["default"]) for name, one in action["inputs"].items()} | given
    values = {f"${{{{ inputs.{name} }}}}": value for name, value in inputs.items()}
    script = project / "temp" / "step.sh"
    script.write_text(step["run"])
    command = ["bash", "--noprofile", "--norc", "-eo", "pipefail", script]
    ran = run(project, command, **{name: values[value] for name, value in step["env"].items()})
    assert ran.stderr == ""
    assert ran.returncode == status
    lines = [line for line in ran.stdout.splitlines() if not line.startswith("::notice title=podlaw::For Kubernetes")]
    assert len(lines) == status
    for line in lines:
        assert line.startswith("::error file=deploy/web.yaml,line=10,col=9,title=")
        assert WRONG in line


@pytest.mark.renderers
def test_action_renders(project):
    (project / "deploy" / "kustomization.yaml").write_text("resources: [web.yaml]\nnamespace: shop")
    step = yaml.safe_load((ROOT / "action.yml").read_text())["runs"]["steps"][-1]
    ran = run(project, ["bash", "-ec", step["run"]], FILES=".", ARGUMENTS="")
    assert ran.stdout.startswith("::error file=deploy/web.yaml,line=10,col=9,title=")
    assert "Pod shop/web" in ran.stdout

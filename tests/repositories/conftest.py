"""A repository as the current folder, and the real Helm and Kustomize for tests marked `renderers`."""

import json
import os
import shutil
from pathlib import Path

import pytest
import yaml

from podlaw.repositories.inputs.programs import Runner


@pytest.fixture(autouse=True)
def renderers(request, monkeypatch):
    if request.node.get_closest_marker("renderers"):
        if folder := os.environ.get("PODLAW_API_SERVER"):
            monkeypatch.setenv("PATH", folder, prepend=os.pathsep)
        assert all(map(shutil.which, ("helm", "kustomize", "kubectl"))), "run `make test-repositories`"


@pytest.fixture
def repository(podlaw, tmp_path, monkeypatch):
    """Write files, and run `podlaw evaluate -f .` or other arguments on them."""
    root = tmp_path / "repository"
    root.mkdir()
    monkeypatch.chdir(root)

    def run(files, *arguments, command="evaluate"):
        for name, text in files.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text)
        return podlaw(*command.split(), *(() if "-f" in arguments else ("-f", ".")), *arguments)

    return run


@pytest.fixture
def verdict(repository):
    """Return the status and outcome for some fixed files, and for further files with these lists of objects."""

    def ask(fixed, *files):
        shutil.rmtree(Path("plain"), ignore_errors=True)
        plain = {f"plain/{number}.yaml": yaml.safe_dump_all(objects) for number, objects in enumerate(files)}
        ran = repository(fixed | plain, "-o", "json")
        return ran.status, json.loads(ran.out)["outcome"]

    return ask


def built(folder, root):
    """Yield the resources of a kustomization, each with its origin."""
    for name in yaml.safe_load((folder / "kustomization.yaml").read_text()).get("resources", ()):
        path = (folder / name).resolve()
        if path.is_dir():
            yield from built(path, root)
            continue
        for value in yaml.safe_load_all(path.read_text()):
            origin = f"  annotations:\n    config.kubernetes.io/origin: |\n      path: {os.path.relpath(path, root)}\n"
            yield yaml.safe_dump(value).replace("\nmetadata:\n", f"\nmetadata:\n{origin}")


@pytest.fixture
def rendered(monkeypatch):
    """Mocks of Helm and Kustomize. Returns what Helm prints for each Kubernetes version; by default, the template."""
    texts = {}

    def run(runner, command, _on_failure):
        if command[0] == "kustomize":
            return "---\n".join(built(runner.folder, runner.folder)).encode()
        given = (text for version, text in texts.items() if version in " ".join(command[:-1]))
        text = next(given, Path(command[-1], "templates/web.yaml").read_text())
        return f"---\n# Source: web/templates/web.yaml\n{text}".encode() if text else b""

    monkeypatch.setattr(Runner, "run", run)
    for module in ("charts", "kustomizations"):
        monkeypatch.setattr(f"podlaw.repositories.renderers.{module}.installed", lambda name: name)
    return texts

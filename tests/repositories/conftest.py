"""A repository as the current folder, and the real Helm and Kustomize for tests marked `renderers`."""

import os
import shutil

import pytest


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

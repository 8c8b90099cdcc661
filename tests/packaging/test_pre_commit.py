"""The hook of the last commit, installed and run by the real pre-commit."""

import json
import re
import sys
from functools import partial

import pytest

from tests.packaging.running import run
from tests.places import ROOT
from tests.repositories.manifests import deployment, limit_range

pytestmark = [pytest.mark.wheel, pytest.mark.slowest]


def test_hook(tmp_path):
    tools, project = tmp_path / "tools", tmp_path / "project"
    run(tmp_path, sys.executable, "-m", "venv", tools)
    run(tmp_path, tools / "bin/pip", "install", "--no-compile", "pre-commit>=4,<5")
    run(tmp_path, "git", "init", project)
    git = partial(run, project, "git", "-c", "user.name=test", "-c", "user.email=test@example.com")
    revision = run(ROOT, "git", "rev-parse", "HEAD").strip()

    def rejected(files, *arguments, status=1, args=()):
        config = {"repos": [{"repo": str(ROOT), "rev": revision, "hooks": [{"id": "podlaw", "args": args}]}]}
        for name, text in (files | {".pre-commit-config.yaml": json.dumps(config)}).items():
            (project / name).write_text(text)
        git("add", ".")
        home = str(tmp_path / "hooks")
        output = run(project, tools / "bin/pre-commit", "run", *arguments, status=status, PRE_COMMIT_HOME=home)
        git("commit", "-m", "Change")
        return sum(map(int, re.findall(r"^✗ (\d+) rejected", output, re.MULTILINE)))

    def many(*memory):
        return {f"{number}.yaml": deployment(*memory, name=f"web-{number}") for number in range(20)}

    assert rejected(many() | {"limits.yaml": limit_range()}, "--all-files") == 20
    assert rejected({"new.yaml": deployment()}) == 21, "the unchanged LimitRange applies, and older rejections count"
    assert rejected(many("1Gi") | {"new.yaml": deployment("1Gi")}, status=0, args=["--kubernetes", "1.36"]) == 0
    assert rejected({"data.json": "[1]"}, status=0) == 0
    assert rejected({"limits.yaml": limit_range("512Mi")}) == 21, "unchanged workloads are under the new LimitRange"
    in_shop = {"limits.yaml": limit_range(), "new.yaml": deployment(namespace="shop")}
    assert rejected(in_shop, args=["-n", "shop"]) == 1

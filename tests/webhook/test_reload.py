"""Behind a real API server, no review waits for the compiler: that can take all its time, and let the object pass."""

import os
import signal

import pytest

from tests import builders
from tests.places import PYTHONPATH
from tests.webhook.real_cluster import real_cluster
from tests.webhook.rule_folders import write_folder

pytestmark = pytest.mark.cluster

NOTES_LATE_COMPILING = """
import os, pathlib
from podlaw.engine.rules import Rules

def noting(*arguments, code=Rules._code):
    pathlib.Path(__file__).with_name("a worker compiled").touch()
    return code(*arguments)

os.register_at_fork(after_in_child=lambda: setattr(Rules, "_code", noting))
"""


def pod_of_team(team, name):
    pod = builders.within("strict", builders.pod(name=name))
    pod["metadata"]["labels"] = {"team": team}
    return pod


def test_the_first_update_after_a_reload_compiles_nothing(tmp_path, monkeypatch):
    (tmp_path / "sitecustomize.py").write_text(NOTES_LATE_COMPILING)
    monkeypatch.setattr("tests.serving.PYTHONPATH", f"{tmp_path}{os.pathsep}{PYTHONPATH}")
    file = write_folder(tmp_path / "house", "labels") / "labels.yaml"

    with real_cluster(tmp_path) as cluster, cluster.webhook("--rules", file.parent) as webhook:
        cluster.server.apply(pod_of_team("open", "stored"))
        assert "a closed team" in cluster.tried(pod_of_team("closed", "new")).stderr

        file.write_text(file.read_text().replace("a closed team", "a former team"))
        webhook.running.process.send_signal(signal.SIGHUP)
        assert cluster.tried(pod_of_team("closed", "new")).returncode == 1
        webhook.running.wait_for("serving", 2)

        cluster.server.apply(pod_of_team("other", "stored"))  # only an allowed change reaches the rules for updates
        assert "a former team" in cluster.tried(pod_of_team("closed", "stored")).stderr
        assert webhook.send("GET", "/readyz")[0] == 200
    assert not (tmp_path / "a worker compiled").exists()

"""No review waits for the compiler: that can take all its time, and let the object pass."""

import os
import signal

import pytest

from tests import builders
from tests.cluster.fake_cluster import fake_cluster
from tests.places import PYTHONPATH
from tests.serving import started, wait_until
from tests.webhook.asking import asked
from tests.webhook.conftest import DEFAULT, limit_range
from tests.webhook.real_cluster import real_cluster
from tests.webhook.rule_folders import write_folder

NOTES_LATE_COMPILING = """
import os, pathlib
from podlaw.engine.caching.modules import ModuleStore

def noting(*arguments, code=ModuleStore._read_or_compile):
    pathlib.Path(__file__).with_name("a worker compiled").touch()
    return code(*arguments)

os.register_at_fork(after_in_child=lambda: setattr(ModuleStore, "_read_or_compile", noting))
"""

HOLDS_OTHER_VERSIONS = """
import time
from podlaw.server import preparation
from podlaw.webhook import view

def prepare_rest(policies, prepare=preparation.prepare_rest, **options):
    while not pathlib.Path(__file__).with_name("go on").exists():
        time.sleep(0.01)
        yield "a step"
    yield from prepare(policies, **options)

preparation.prepare_rest = prepare_rest
view._VERSION_SECONDS = 0.1
"""


def pod_of_team(team, name):
    pod = builders.within("strict", builders.pod(name=name))
    pod["metadata"]["labels"] = {"team": team}
    return pod


@pytest.mark.cluster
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


@pytest.mark.long
def test_only_an_upgrade_waits_for_the_other_versions(tmp_path, monkeypatch):
    (tmp_path / "sitecustomize.py").write_text(NOTES_LATE_COMPILING + HOLDS_OTHER_VERSIONS)
    monkeypatch.setattr("tests.serving.PYTHONPATH", f"{tmp_path}{os.pathsep}{PYTHONPATH}")
    monkeypatch.setattr("tests.webhook.asking.serving", started)

    with fake_cluster(tmp_path, limit_range("shop", DEFAULT)) as cluster:
        cluster.version = "v1.37.2-eks-4096722"
        with asked(tmp_path, cluster.kubeconfig) as webhook:
            wait_until(lambda: webhook.send("GET", "/readyz")[0] == 200)
            webhook.running.process.send_signal(signal.SIGHUP)
            webhook.running.wait_for("serving", 2)

            cluster.version, reads = "v1.99.0", cluster.requests.count("/version")
            wait_until(lambda: cluster.requests.count("/version") > reads + 1)
            assert "will be rejected" in webhook.warnings("Deployment web")[0]
            assert webhook.send("GET", "/readyz")[0] == 200

            (tmp_path / "go on").touch()
            webhook.running.wait_for("prepared")
            assert "do not cover Kubernetes v1.99.0" in webhook.warnings("Deployment web")[0]
    assert not (tmp_path / "a worker compiled").exists()

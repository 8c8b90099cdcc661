"""An audit on a Ray cluster that loses a node has the same result as one in this process."""

from os.path import relpath
from pathlib import Path

import pytest

from bench.fleet import fleet
from podlaw.audit import files
from podlaw.audit.question import Question, Side
from podlaw.audit.running import counted
from podlaw.audit.survey import survey
from tests.places import RULES

# Ray itself warns
pytestmark = [pytest.mark.ray, pytest.mark.filterwarnings("ignore::DeprecationWarning")]

NODES = 3


@pytest.fixture
def ray_cluster(tmp_path, monkeypatch):
    """Nodes of one core each on this machine; the first one also runs the driver."""
    # Without these settings, Ray looks for a route to the internet, and asks the metadata services of clouds.
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.setenv("RAY_USAGE_STATS_ENABLED", "0")
    monkeypatch.setenv("RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER", "0")
    (tmp_path / "ray_bootstrap_config.yaml").write_text("provider: {type: local}")
    from ray.cluster_utils import Cluster

    cluster = Cluster()
    for _ in range(NODES):
        cluster.add_node(num_cpus=1, include_dashboard=False)
    try:
        yield cluster
    finally:
        cluster.shutdown()


def test_a_lost_node(ray_cluster, tmp_path, monkeypatch):
    from podlaw.audit.on_ray import counted_on_ray

    file = tmp_path / "fleet.jsonl"
    file.write_text("\n".join(fleet(20_000, 500, 3, 1)))
    monkeypatch.setattr(files, "_PART", file.stat().st_size // 60)
    monkeypatch.setattr(files, "_TAIL", 10_000)
    monkeypatch.chdir(tmp_path)  # the nodes stay in another folder
    found = survey([(file.name, "")])
    question = Question((Side(Path(relpath(RULES))),), "2026-01-01T00:00:00Z", found.states)
    expected = dict(counted(question, found.parts, 1))
    done = []
    for one in counted_on_ray(question, found.parts, ray_cluster.address):
        if len(done) == 5:
            ray_cluster.remove_node(ray_cluster.list_all_nodes()[-1], allow_graceful=False)
        done.append(one)
    assert len(done) == len(expected)
    assert dict(done) == expected

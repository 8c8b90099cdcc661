"""``podlaw why`` on the captures of a real kubelet."""

import pytest

from podlaw.diagnosis import clock
from tests.cluster.fake_cluster import PLURALS, fake_cluster
from tests.kubelet.replay import CAPTURED, capture


@pytest.fixture
def replay(podlaw, tmp_path, monkeypatch):
    """Runs the command on some objects. ``kubelet`` is a capture whose summary the node answers with."""
    for kind in ("Event", "ReplicaSet", "DaemonSet", "Job", "CronJob"):
        monkeypatch.setitem(PLURALS, kind, f"{kind.lower()}s")

    def run(found, *words, kubelet=None, now=CAPTURED, forbidden=()):
        monkeypatch.setattr(clock, "now", lambda: now)
        with fake_cluster(tmp_path, *found) as cluster:
            cluster.forbidden = forbidden
            cluster.documents["/api/v1/nodes/guest"] = capture("host-path")["node"]
            if kubelet:
                cluster.kubelets["/api/v1/nodes/guest/proxy/stats/summary"] = capture(kubelet)["summary"]
                cluster.kubelets["/api/v1/nodes/guest/proxy/configz"] = capture(kubelet)["configz"]
            monkeypatch.setenv("KUBECONFIG", str(cluster.kubeconfig))
            ran = podlaw("why", *words)
        return ran._replace(out=" ".join(ran.out.split()))

    return run

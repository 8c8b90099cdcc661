"""The summaries count what was skipped in the plural."""

import pytest
import yaml

from podlaw.manifests.problems.skipped import describe_skipped
from tests.builders import manifest, pod
from tests.workloads.stored import stored


@pytest.mark.parametrize(
    ("number", "key", "text"),
    [
        (1, "Event", "1 Event"),
        (2, "Ingress", "2 Ingresses"),
        (2, "NetworkPolicy", "2 NetworkPolicies"),
        (2, "Gateway", "2 Gateways"),
        (2, "Endpoints", "2 Endpoints"),
        (2000, "ReplicaSet of a workload", "2,000 ReplicaSets of workloads"),
    ],
)
def test_plurals(number, key, text):
    assert describe_skipped(number, key) == text


def test_only_the_text_of_an_audit_has_plurals(podlaw, tmp_path):
    finished = [stored(pod(name=name), {"phase": "Succeeded"}) for name in "ab"]
    events = [manifest("Event", name) for name in "abc"]
    file = tmp_path / "export.yaml"
    file.write_text(yaml.dump_all([pod(), *finished, *events]))
    assert "Skipped: 3 Events, 2 finished Pods\n" in podlaw("audit", "-f", file).out
    assert '"reason": "finished Pod", "count": 2' in podlaw("audit", "-f", file, "-o", "jsonl").out

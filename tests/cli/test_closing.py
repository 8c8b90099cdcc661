"""The end of the report of `evaluate`."""

import pytest
import yaml

from tests.builders import claim, container, deployment, limit_range, manifest, pod, quota
from tests.repositories.manifests import words

SMALL = container(limits={"cpu": "1", "memory": "1Gi"})
ELSEWHERE = pod(name="far") | {"metadata": {"name": "far", "namespace": "other"}}
STATEFUL = manifest(
    "StatefulSet",
    "db",
    "apps/v1",
    spec=deployment(SMALL)["spec"] | {"volumeClaimTemplates": [claim(), claim(name="b")]},
)
ENDS = {
    "no limits": (
        [deployment(), pod(SMALL, name="a"), claim()],
        (
            "✓ 2 workloads and 1 claim would be admitted -v shows more Pods: 1 Guaranteed, 1 BestEffort. No LimitRange "
            "was found: to check against those of your cluster, add their file to -f."
        ),
    ),
    "limits do not count": (
        [deployment(), limit_range(default={"cpu": "1"}), quota({"pods": "9"}), ELSEWHERE],
        (
            "✓ 2 workloads would be admitted -v shows more Pods: 1 Burstable, 1 BestEffort. Checked against LimitRange "
            "bounds and ResourceQuota compute; no limits were found for 1."
        ),
    ),
    "a StatefulSet counts once": (
        [STATEFUL, limit_range(type="PersistentVolumeClaim", min={"storage": "2Gi"})],
        "✗ 1 rejected -v shows more Pods: 1 Guaranteed. Checked against LimitRange bounds.",
    ),
    "only limits": (
        [limit_range(default={"cpu": "1"})],
        "✓ 1 LimitRange would be admitted; there is no workload or claim -v shows more",
    ),
    "a rejected limit": ([limit_range(min={"cpu": "2"}, max={"cpu": "1"})], "✗ 1 LimitRange rejected -v shows more"),
}


@pytest.mark.parametrize(("objects", "end"), ENDS.values(), ids=ENDS)
def test_the_closing_line(podlaw, tmp_path, objects, end):
    (tmp_path / "all.yaml").write_text(yaml.dump_all(objects))
    assert words(podlaw("evaluate", "-f", tmp_path / "all.yaml")).endswith(end)


@pytest.mark.parametrize(
    ("other", "text"), [("6Gi", "The same for Pod shop/b"), ("5Gi", "Also Pod shop/b: memory 5Gi in")]
)
def test_the_same_means_the_same_amounts(podlaw, tmp_path, other, text):
    pods = [pod(container(limits={"memory": size}), name=name) for name, size in (("a", "6Gi"), ("b", other))]
    (tmp_path / "all.yaml").write_text(yaml.dump_all([*pods, limit_range(max={"memory": "4Gi"})]))
    assert text in words(podlaw("evaluate", "-f", tmp_path / "all.yaml"))

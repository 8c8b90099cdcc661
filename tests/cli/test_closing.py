"""The end of the report of `evaluate`."""

import pytest
import yaml

from tests.builders import claim, container, deployment, limit_range, manifest, namespace, node, pod, quota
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
            "✓ 2 workloads and 1 PVC would be admitted -v shows more QoS: 1 Guaranteed, 1 BestEffort. No LimitRange "
            "was found: to check against those of your cluster, add their file to -f."
        ),
    ),
    "limits do not count": (
        [deployment(), limit_range(default={"cpu": "1"}), quota({"pods": "9"}), ELSEWHERE],
        (
            "✓ 2 workloads would be admitted -v shows more QoS: 1 Burstable, 1 BestEffort. Checked against LimitRange "
            "bounds and ResourceQuota compute; no LimitRange or quota was found for 1 object."
        ),
    ),
    "only a quota": (
        [deployment(), quota({"pods": "9"}), ELSEWHERE],
        (
            "Checked against ResourceQuota compute; no LimitRange or quota was found for 1 object. "
            "No LimitRange was found: to "
            "check against those of your cluster, add their file to -f."
        ),
    ),
    "a StatefulSet counts once": (
        [STATEFUL, limit_range(type="PersistentVolumeClaim", min={"storage": "2Gi"})],
        "✗ 1 rejected -v shows more QoS: 1 Guaranteed. Checked against LimitRange bounds.",
    ),
    "only limits": (
        [limit_range(default={"cpu": "1"})],
        "✓ 1 LimitRange is valid -v shows more",
    ),
    "only limits, with a warning": (
        [limit_range(default={"cpu": "500"}, defaultRequest={"cpu": "100m"})],
        "! 1 LimitRange is valid, with a warning -v shows more",
    ),
    "a rejected limit": ([limit_range(min={"cpu": "2"}, max={"cpu": "1"})], "✗ 1 LimitRange rejected -v shows more"),
}


@pytest.mark.parametrize(("objects", "end"), ENDS.values(), ids=ENDS)
def test_the_closing_line(podlaw, tmp_path, objects, end):
    (tmp_path / "all.yaml").write_text(yaml.dump_all(objects))
    assert words(podlaw("evaluate", "-f", tmp_path / "all.yaml")).endswith(f"{end} For Kubernetes 1.35 (the default).")


@pytest.mark.parametrize(
    ("other", "text"), [("6Gi", "The same for Pod shop/b"), ("5Gi", "Also Pod shop/b: memory 5Gi in")]
)
def test_the_same_means_the_same_amounts(podlaw, tmp_path, other, text):
    pods = [pod(container(limits={"memory": size}), name=name) for name, size in (("a", "6Gi"), ("b", other))]
    (tmp_path / "all.yaml").write_text(yaml.dump_all([*pods, limit_range(max={"memory": "4Gi"})]))
    assert text in words(podlaw("evaluate", "-f", tmp_path / "all.yaml"))


def test_a_warning_for_several_lists_other_amounts(podlaw, tmp_path):
    objects = [quota({"pods": "6"})]
    for name, replicas in (("a", 15), ("b", 12)):
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}
        spec = {"scaleTargetRef": target, "maxReplicas": replicas}
        objects += [deployment(name=name), manifest("HorizontalPodAutoscaler", name, "autoscaling/v2", spec=spec)]
    (tmp_path / "all.yaml").write_text(yaml.dump_all(objects))
    text = words(podlaw("evaluate", "-f", tmp_path / "all.yaml"))
    assert "Deployment shop/a and 1 more" in text
    assert f"Also Deployment shop/b in {tmp_path}" in text
    assert text.count("a scales to 15 replicas") == 1
    assert text.count("b scales to 12 replicas") == 1


def test_autoscalers_that_only_together_outgrow_the_quota_get_one_warning(podlaw, tmp_path):
    objects = [quota({"pods": "8"})]
    for name in "abc":
        spec = {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": name}, "maxReplicas": 4}
        objects += [deployment(name=name), manifest("HorizontalPodAutoscaler", name, "autoscaling/v2", spec=spec)]
    (tmp_path / "all.yaml").write_text(yaml.dump_all(objects))
    assert words(podlaw("evaluate", "-f", tmp_path / "all.yaml")).count("if the other autoscalers scale up") == 1


def test_skipped_files_have_a_plural(podlaw, tmp_path):
    for name, text in (("a", "a: 1"), ("b", "b: 1"), ("app", yaml.dump(deployment()))):
        (tmp_path / f"{name}.yaml").write_text(text)
    assert "Skipped: 2 other files" in podlaw("evaluate", "-f", tmp_path).out


@pytest.mark.parametrize(
    ("objects", "counts"),
    [
        ([deployment(replicas=3)], "✗ 1 admitted (1 short of quota)"),
        ([deployment(name=name) for name in "abc"], "✗ 3 admitted (3 short of quota)"),
        ([deployment(replicas=2)], "! 1 workload would be admitted (1 with warnings)"),  # only its update lacks room
    ],
)
def test_the_closing_line_says_if_pods_will_be_missing(podlaw, tmp_path, objects, counts):
    (tmp_path / "all.yaml").write_text(yaml.dump_all([*objects, quota({"pods": "2"})]))
    text = words(podlaw("evaluate", "-f", tmp_path / "all.yaml"))
    assert counts in text
    assert ("quota is too small" in text) == ("short" in counts), text


def test_the_table_of_one_quota_fits_a_terminal(podlaw, tmp_path):
    large = container(limits={"ephemeral-storage": "3Gi"})
    budget = quota({"limits.ephemeral-storage": "4Gi", "requests.ephemeral-storage": "4Gi"}, name="petstore-quota")
    (tmp_path / "all.yaml").write_text(yaml.dump_all([deployment(large, replicas=2), budget]))
    lines = podlaw("evaluate", "-f", tmp_path / "all.yaml").out.splitlines()
    rows = [line for line in lines if "Gi" in line or "needed" in line]
    assert rows[0].split()[:2] == ["quota", "petstore-quota"]
    assert len(rows) == 3
    assert max(map(len, rows)) <= 80


def test_one_cause_without_amounts_is_told_once(podlaw, tmp_path):
    old = [deployment(name=name) | {"apiVersion": "extensions/v1beta1"} for name in "abc"]
    (tmp_path / "all.yaml").write_text(yaml.dump_all(old))
    text = words(podlaw("evaluate", "-f", tmp_path / "all.yaml"))
    assert text.count("was removed") == 1
    assert "The same for Deployment shop/b, Deployment shop/c" in text


@pytest.mark.parametrize(
    ("item", "text"),
    [
        ({"default": {"cpu": 500}}, "thousandths are written 500m"),
        ({"default": {"memory": "2Mi"}}, "too small to start a container"),
        ({"default": {"cpu": "500m", "memory": "6Mi"}, "max": {"cpu": 200}, "defaultRequest": {"cpu": "1m"}}, ""),
    ],
)
def test_a_slip_in_a_default_gets_one_warning(podlaw, tmp_path, item, text):
    (tmp_path / "all.yaml").write_text(yaml.dump_all([deployment(), deployment(name="b"), limit_range(**item)]))
    ran = podlaw("evaluate", "--strict", "-f", tmp_path / "all.yaml")
    if text:
        assert words(ran).count(text) == 1
    assert ran.status == (1 if text else 0), ran.out


@pytest.mark.parametrize(
    "invalid",
    [
        pytest.param(limit_range(min={"cpu": "2"}, max={"cpu": "1"}), id="min above max"),
        pytest.param(quota({"cpu": "-1"}), id="negative quota"),
    ],
)
@pytest.mark.parametrize("other", [pytest.param(namespace(), id="Namespace"), pytest.param(node(), id="Node")])
def test_invalid_limits_are_rejected_whatever_surrounds_them(podlaw, tmp_path, invalid, other):
    (tmp_path / "all.yaml").write_text(yaml.dump_all([invalid, other]))
    ran = podlaw("evaluate", "-f", tmp_path / "all.yaml")
    assert f"✗ 1 {invalid['kind']} rejected" in words(ran)
    assert ran.status == 1


def test_claims_beyond_a_quota_are_told_with_their_amounts_and_not_again(podlaw, tmp_path):
    mounting = pod(volumes=[{"name": "a", "persistentVolumeClaim": {"claimName": "b"}}])
    claims = [claim(size, name=name) for name, size in (("a", "10Gi"), ("b", "8Gi"), ("c", "5Gi"))]
    (tmp_path / "all.yaml").write_text(
        yaml.dump_all([quota({"requests.storage": "10Gi"}), *claims, mounting, STATEFUL])
    )
    text = words(podlaw("evaluate", "-f", tmp_path / "all.yaml"))
    assert "Also PersistentVolumeClaim shop/c: requests.storage 5Gi" in text
    assert "!" not in text
    assert "-v shows 2 minor warnings" in text
    assert "together need 25Gi" in words(podlaw("evaluate", "-v", "-f", tmp_path / "all.yaml"))


def test_an_unchecked_stateful_set_is_listed_as_it_is_counted(podlaw, tmp_path):
    (tmp_path / "all.yaml").write_text(yaml.dump_all([STATEFUL, limit_range(max={"memory": "${M}"})]))
    text = words(podlaw("evaluate", "-f", tmp_path / "all.yaml"))
    assert "✗ 1 not checked" in text
    assert "and 2 more" not in text


def test_a_shortage_is_listed_before_other_warnings(podlaw, tmp_path):
    slip = pod(container(requests={"cpu": "250"})) | {"metadata": ELSEWHERE["metadata"]}
    (tmp_path / "all.yaml").write_text(yaml.dump_all([slip, quota({"pods": "1"}), deployment(replicas=2)]))
    assert podlaw("evaluate", "-f", tmp_path / "all.yaml").out.startswith("✗ Deployment")

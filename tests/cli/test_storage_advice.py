"""Advice about local storage covers logs, volumes and the disk of the node."""

import pytest
import yaml

from tests.builders import container, manifest, pod

SIZE = {"cpu": "4", "memory": "8Gi", "ephemeral-storage": "100Gi", "pods": "110"}
NODE = manifest("Node", "node-1", status={"capacity": SIZE, "conditions": [{"type": "Ready", "status": "True"}]})
LOG_SETTINGS = {"containerLogMaxSize": "100Mi", "containerLogMaxFiles": 3}
CONFIGURATION = {"apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration", **LOG_SETTINGS}


@pytest.fixture
def screen(podlaw, tmp_path):
    def run(command, *objects, nodes=(NODE,)):
        file = tmp_path / "objects.yaml"
        file.write_text(yaml.dump_all([*objects, *nodes]))
        return " ".join(podlaw(command, "-f", file).out.split())

    return run


def evicted_pod(message, app, **spec):
    status = {"phase": "Failed", "reason": "Evicted", "message": message}
    return pod(app, nodeName="node-1", **spec) | {"status": status}


@pytest.mark.parametrize(
    ("settings", "logs"), [([], "50Mi"), ([CONFIGURATION], "300Mi"), ([{"kubeletconfig": LOG_SETTINGS}], "300Mi")]
)
def test_the_log_settings_among_the_files_count(screen, settings, logs):
    message = "Pod ephemeral local storage usage exceeds the total limit of containers 80Mi. "
    saved = evicted_pod(message, container(limits={"ephemeral-storage": "80Mi"}))
    assert f"Logs grow to {logs}" in screen("evaluate", saved, *settings)


@pytest.mark.parametrize(("limit", "is_too_small"), [("49Mi", True), ("50Mi", False)])
@pytest.mark.parametrize(
    "others",
    [
        pytest.param([], id="alone"),
        pytest.param([container("large", limits={"ephemeral-storage": "1Gi"})], id="beside a large container"),
    ],
)
def test_a_limit_below_the_size_of_logs(screen, limit, is_too_small, others):
    text = screen("explain", pod(container(limits={"ephemeral-storage": limit}), *others))
    assert text.count("logs can grow to 50Mi") == int(is_too_small)


@pytest.mark.parametrize(
    "empty_dir", [pytest.param({}, id="no sizeLimit"), pytest.param({"sizeLimit": "2Gi"}, id="sizeLimit")]
)
@pytest.mark.parametrize(("usage", "may_be_the_disk"), [("1023Mi", True), ("1Gi", False)])
def test_a_volume_does_not_hide_a_full_disk(screen, empty_dir, usage, may_be_the_disk):
    message = (
        "The node was low on resource: ephemeral-storage. Threshold quantity: 3Gi, available: 2Gi. "
        f"Container app was using {usage}, request is 0, has larger consumption of ephemeral-storage. "
    )
    app = container() | {"volumeMounts": [{"name": "data", "mountPath": "/data"}]}
    saved = evicted_pod(message, app, volumes=[{"name": "data", "emptyDir": empty_dir}])
    text = screen("evaluate", saved)
    assert ("enlarge the disk" in text) == may_be_the_disk, text


@pytest.mark.parametrize("nodes", [(), (NODE,)], ids=["alone", "with a Node"])
@pytest.mark.parametrize(("limit", "is_too_small"), [("299Mi", True), ("300Mi", False)])
def test_explain_uses_the_log_settings_among_the_files(screen, nodes, limit, is_too_small):
    text = screen("explain", pod(container(limits={"ephemeral-storage": limit})), CONFIGURATION, nodes=nodes)
    assert ("with this kubelet, logs can grow to 300Mi" in text) == is_too_small, text


def test_explain_keeps_the_budget_if_the_configuration_is_wrong(screen):
    wrong = CONFIGURATION | {"containerLogMaxFiles": "many"}
    text = screen("explain", pod(container(limits={"ephemeral-storage": "1Gi"})), wrong, nodes=())
    assert "The kubelet's configuration is not used" in text
    assert "Storage budget 1Gi" in text


def test_explain_names_a_volume_in_memory_without_a_node(screen):
    shared_memory = pod(volumes=[{"name": "shm", "emptyDir": {"medium": "Memory", "sizeLimit": "1Gi"}}])
    text = screen("explain", shared_memory, nodes=())
    assert "Volume shm is in memory, and holds at most 1Gi. Its files count as memory of the container" in text
    assert screen("explain", shared_memory).count("Volume shm") == 1


def test_a_large_budget_needs_a_persistent_volume_rather_than_smaller_logs(screen):
    message = "Pod ephemeral local storage usage exceeds the total limit of containers 10Gi. "
    text = screen("evaluate", evicted_pod(message, container(limits={"ephemeral-storage": "10Gi"})))
    assert "move large files to a persistent volume" in text
    assert "Logs grow" not in text


def test_a_persistent_volume_with_an_image_creates_no_pods(screen):
    csi = {"driver": "rbd.csi.ceph.com", "volumeHandle": "archive", "volumeAttributes": {"imageName": "archive"}}
    text = screen("evaluate", manifest("PersistentVolume", "archive", spec={"csi": csi}), pod())
    assert "not checked" not in text

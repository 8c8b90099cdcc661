"""The commands choose their Kubernetes version alike, and say which one has answered."""

import base64
import json
import re
import zlib
from pathlib import Path

import pytest

from tests.cluster.fake_cluster import fake_cluster
from tests.mid_upgrade import FULL, MESHED, SHARED_MEMORY, node_of, volume_usage

FILES = {
    "old.json": node_of("1.37"),
    "new.json": node_of("1.38", "new"),
    "meshed.json": MESHED,
    "shm.json": SHARED_MEMORY,
    "summary.json": volume_usage(FULL),
}
FORMATS = [f"evaluate -o {name}" for name in ("text", "sarif", "junit", "github", "html")]


@pytest.fixture
def podlaw(podlaw, tmp_path, monkeypatch):
    """The command, among the files."""
    monkeypatch.chdir(tmp_path)
    for name, value in FILES.items():
        Path(name).write_text(json.dumps(value))
    return podlaw


def words(text):
    if packed := re.search(r'id="data">([^<]*)', text):
        text = zlib.decompress(base64.urlsafe_b64decode(packed[1])).decode()
    return " ".join(text.split())


@pytest.mark.parametrize("command", [*FORMATS, "explain", "audit", "audit -o html"])
@pytest.mark.parametrize(
    ("nodes", "shown", "status"),
    [
        ("", "1.35 (the default)", 0),
        ("old.json new.json", "1.38 (from Node new)", 1),
        ("new.json old.json", "1.38 (from Node new)", 1),
    ],
)
def test_the_version_is_shown_once_with_its_origin(podlaw, command, nodes, shown, status):
    ran = podlaw(*f"{command} -f meshed.json {nodes}".split())
    assert words(ran.out).count(shown) == 1
    assert ran.status == status


def test_a_named_version_wins_and_needs_no_origin(podlaw):
    ran = podlaw("evaluate", "-f", "meshed.json", "new.json", "--kubernetes", "1.37")
    assert words(ran.out).endswith("For Kubernetes 1.37.")
    assert ran.status == 0


def test_an_older_node_evicts_beside_a_newer_one(podlaw):
    assert "The kubelet evicts" in podlaw("evaluate", "-f", "new.json", "old.json", "shm.json", "summary.json").out


def test_the_warning_about_an_older_kubelet_leads_to_its_answer(podlaw):
    command = ["evaluate", "-f", "old.json", "shm.json", "summary.json"]
    named = words(podlaw(*command, "--kubernetes", "1.38").out)
    assert "The kubelet evicts" not in named
    advice = re.search(r"(--kubernetes) (\S+) shows its answer", named).groups()
    assert "The kubelet evicts" in podlaw(*command, *advice).out


@pytest.mark.parametrize("command", ["node old --pod meshed.json", "why -f meshed.json"])
@pytest.mark.parametrize(("emulated", "status", "notices"), [("38", 1, 0), ("37", 0, 1)])
def test_a_live_server_admits_by_its_own_version(podlaw, command, emulated, status, notices):
    with fake_cluster(Path.cwd(), node_of("1.37")) as cluster:
        cluster.documents["/api/v1/nodes/old"] = node_of("1.37")
        cluster.kubelets["/api/v1/nodes/old/proxy/stats/summary"] = volume_usage(0)
        cluster.documents["/version"] = {"gitVersion": "v1.38.0", "emulationMajor": "1", "emulationMinor": emulated}
        ran = podlaw(*command.split(), "--kubeconfig", cluster.kubeconfig)
    assert ran.status == status, ran.out + ran.err
    assert f"1.{emulated} (from the API server)" in words(ran.out)
    assert ran.err.count("emulates") == notices


@pytest.mark.parametrize("command", ["evaluate", "explain", "node", "audit"])
def test_the_help_names_the_default_of_the_rules(podlaw, policy, command):
    assert f"or {policy.default_minor})" in words(podlaw(command, "--help").out)


@pytest.mark.parametrize("command", ["evaluate", "audit", "quota"])
def test_a_named_node_chooses_the_version_of_all_units(podlaw, command):
    for folder in (Path("apps/dev"), Path("apps/prod")):
        folder.mkdir(parents=True)
        (folder / "pod.json").write_text(json.dumps(MESHED))
    assert "For Kubernetes 1.38 (from Node new)." in words(podlaw(command, "-f", "apps", "new.json").out)


@pytest.mark.parametrize("command", ["upgrade", "audit"])
def test_an_upgrade_starts_from_the_settings_or_the_remaining_nodes(podlaw, command):
    arguments = (command, "--to", "v1.38.2", "-f", "meshed.json", "old.json", "new.json")
    ran = podlaw(*arguments)
    assert re.search(r"1.37 \(from Node old\) (->|and) 1.38", words(ran.out))
    assert ran.status == 1

    Path("podlaw.yaml").write_text('kubernetes: "1.36"')
    assert "Kubernetes 1.36 " in words(podlaw(*arguments).out)


def test_an_audit_does_not_compare_the_version_of_its_nodes_with_itself(podlaw):
    ran = podlaw("audit", "--to", "1.38", "-f", "new.json", "meshed.json")
    assert ran.status == 1, ran.out
    assert "1.35 (the default) and 1.38" in ran.out


def test_the_warning_about_an_older_kubelet_can_be_ignored(podlaw):
    command = ["evaluate", "--strict", "--kubernetes", "1.38", "-f", "old.json", "shm.json", "summary.json"]
    assert podlaw(*command).status == 1
    Path("podlaw.yaml").write_text("ignore: [{finding: kubernetes/older-kubelet, reason: The upgrade has begun.}]")
    ran = podlaw(*command)
    assert ran.status == 0, ran.out

"""``node``, ``evaluate`` and ``audit`` read the inputs about a node alike: its version, Pods and files."""

import json
import re

import pytest

from podlaw.manifests.units.subjects import Source
from podlaw.repositories.inputs.settings import Settings
from podlaw.repositories.reading import read_sources
from tests.builders import GI, MI, container, deployment, limit_range, manifest, node, pod, quota, summary, usage
from tests.places import RULES
from tests.repositories.manifests import words

HALF = container(requests={"cpu": "500m"})
SUMMARY = summary(usage(memory=GI), memory={"availableBytes": 300 * MI, "workingSetBytes": GI})
SETTINGS = {"evictionHard": {"memory.available": "500Mi"}}
CONFIGURATION = {"apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration", **SETTINGS}
RUNNING = pod(nodeName="node-1")


@pytest.fixture
def saved(tmp_path):
    def save(name, *objects):
        (tmp_path / name).write_text("".join(f"---\n{json.dumps(value)}\n" for value in objects))
        return tmp_path / name

    return save


def with_selector(labels):
    workload = deployment()
    workload["spec"]["selector"]["matchLabels"] = labels
    return workload


@pytest.mark.parametrize(
    ("objects", "cause", "status"),
    [
        pytest.param([with_selector({"app": "other"})], "`selector` does not match", 1, id="wrong selector"),
        pytest.param([with_selector({"app": "web"})], "", 0, id="right selector"),
        pytest.param(
            [quota({"cpu": "700m"}), pod(HALF, name="a"), pod(HALF, name="b")], "allows 700m", 1, id="quota for one Pod"
        ),
        pytest.param([quota({"cpu": "1"}), pod(HALF, name="a"), pod(HALF, name="b")], "", 0, id="quota for both Pods"),
        pytest.param(
            [quota({"services": "0"}), manifest("Service", "web"), pod()],
            "it needs 1 services",
            1,
            id="no Service allowed",
        ),
    ],
)
def test_node_rejects_what_evaluate_rejects(podlaw, saved, objects, cause, status):
    on, new = saved("node.yaml", node()), saved("new.yaml", *objects)
    for ran in (podlaw("evaluate", "-f", on, new), podlaw("node", "--node", on, "--pod", new)):
        assert cause in words(ran)
        assert ran.status == status


@pytest.mark.parametrize(
    ("limits", "cause", "status"),
    [
        pytest.param(limit_range(max={"cpu": "100m"}), "bounds adds 100m", 1, id="same namespace"),
        pytest.param(
            limit_range(max={"cpu": "100m"}) | {"metadata": {"name": "everywhere"}},
            "everywhere adds 100m",
            1,
            id="no namespace",
        ),
        pytest.param(
            limit_range(max={"cpu": "100m"}) | {"metadata": {"name": "bounds", "namespace": "other"}},
            "",
            0,
            id="other namespace",
        ),
        pytest.param(quota({"cpu": "100m"}), "has only 100m left", 1, id="quota"),
        pytest.param(manifest("ConfigMap", "a"), "has no LimitRange", 2, id="no limits"),
    ],
)
def test_node_applies_the_limits_of_the_settings(podlaw, saved, monkeypatch, limits, cause, status):  # noqa: PLR0913, PLR0917 - fixtures
    on, new = saved("node.yaml", node()), saved("new.yaml", pod(HALF))
    saved("limits.yaml", limits)
    monkeypatch.chdir(saved("podlaw.yaml", {"limitRanges": ["limits.yaml"]}).parent)
    for ran in (podlaw("evaluate", "-f", on, new), podlaw("node", "--node", on, "--pod", new)):
        assert cause in words(ran)
        assert ran.status == status


def test_the_settings_name_the_version_for_a_new_pod(podlaw, saved, monkeypatch):
    on, new = saved("node.yaml", node(nodeInfo={"kubeletVersion": "v1.37.0"})), saved("new.yaml", pod())
    monkeypatch.chdir(saved("podlaw.yaml", {"kubernetes": "1.34"}).parent)
    assert json.loads(podlaw("node", "--node", on, "--pod", new, "-o", "json").out)["kubernetes"] == "1.34"


@pytest.mark.parametrize(("named", "version"), [((), "1.37"), (("--kubernetes", "1.34"), "1.34")])
def test_the_version_is_that_of_the_node_unless_one_is_named(podlaw, saved, named, version):
    on, new = saved("node.yaml", node(nodeInfo={"kubeletVersion": "v1.37.0"})), saved("new.yaml", pod())
    (entry,) = json.loads(podlaw("evaluate", "-f", on, new, "-o", "json", *named).out)["pods"]
    assert entry["verdict"]["kubernetes"] == version
    assert json.loads(podlaw("node", "--node", on, "--pod", new, "-o", "json", *named).out)["kubernetes"] == version


@pytest.mark.parametrize(("name", "status"), [("node-1", 1), ("node-2", 0)])
def test_only_the_pods_of_the_node_take_room(podlaw, saved, name, status):
    pods = saved("pods.yaml", pod(container(requests={"cpu": "3900m"}), name="large", nodeName=name))
    on, new = saved("node.yaml", node()), saved("new.yaml", pod(HALF))
    ran = podlaw("evaluate", "--strict", "-f", on, pods, new)
    assert ("the node has 100m of 4 free" in words(ran)) == bool(status), ran.out
    assert ran.status == status
    ran = podlaw("node", "--node", on, "--pods", pods, "--pod", new)
    assert ran.status == status
    assert ("Pods of other nodes do not count" in ran.out) == (name == "node-2"), ran.out


@pytest.mark.long
def test_a_pod_on_its_node_is_ranked_although_house_rules_reject_it(podlaw, saved):
    file = saved("all.yaml", node(), RUNNING, SUMMARY)
    (entry,) = json.loads(podlaw("evaluate", "-f", file, "--rules", "examples/house", "-o", "json").out)["pods"]
    assert entry["outcome"] != "admitted"
    assert entry["verdict"]["onNode"]["ranks"][0]["rank"] == 1


@pytest.mark.parametrize(
    "documents",
    [
        [CONFIGURATION],
        [{"kubeletconfig": SETTINGS}],
        [manifest("ClusterConfiguration", "a", "kubeadm.k8s.io/v1beta4"), CONFIGURATION],
    ],
    ids=["file", "configz", "kubeadm"],
)
def test_both_commands_read_a_configuration(podlaw, saved, documents):
    files = {"node": [node()], "pods": [RUNNING], "summary": [SUMMARY], "kubelet-config": documents}
    paths = {name: saved(f"{name}.yaml", *objects) for name, objects in files.items()}
    assert "evicted/node-pressure" in podlaw("evaluate", "-f", *paths.values(), "-o", "json").out
    ran = podlaw("node", *(word for name, path in paths.items() for word in (f"--{name}", path)))
    assert "threshold of 500Mi" in words(ran)
    assert ran.status == 1


@pytest.mark.parametrize(
    ("option", "documents", "text"),
    [
        ("--kubelet-config", [manifest("ConfigMap", "kubelet-config")], "is of kind ConfigMap"),
        ("--kubelet-config", [{"kind": "Status", "code": 403}], "is of kind Status"),
        ("--kubelet-config", [SUMMARY], "is the output of a kubelet's /stats/summary, not"),
        ("--kubelet-config", [{"replicas": 1}], "is not a kubelet's configuration"),
        ("--kubelet-config", [{"kind": "KubeletConfig", "spec": {"maxPods": 9}}], "not a kubelet's configuration\n"),
        (
            "--kubelet-config",
            [{"kind": "KubeletConfig", "spec": {"kubeletConfig": {"evictionHard": {"memory.available": "600Mi"}}}}],
            "not a kubelet's configuration. It has thresholds in spec.kubeletConfig.evictionHard, which podlaw",
        ),
        ("--kubelet-config", ["--eviction-hard=memory.available<1Gi"], "has thresholds in flags, which podlaw"),
        ("--kubelet-config", [["--eviction-soft=memory.available<1Gi"]], "has thresholds in flags, which podlaw"),
        ("--kubelet-config", ["--max-pods=9"], "is not a kubelet's configuration\n"),
        ("--summary", [{"kubeletconfig": SETTINGS}], "is a kubelet's configuration, not"),
        ("--summary", [], "is empty"),
        ("--node", [], "is empty"),
    ],
)
def test_a_file_of_another_kind_gets_one_line(podlaw, saved, option, documents, text):
    ran = podlaw("node", "--pods", saved("pods.yaml", RUNNING), option, saved("wrong.yaml", *documents))
    assert ran.out == ""
    assert len(ran.err.splitlines()) == 1
    assert ran.status == 2
    assert text in ran.err


@pytest.mark.parametrize(
    "value",
    [
        pytest.param({}, id="empty"),
        pytest.param(SUMMARY, id="summary"),
        pytest.param({"replicas": 1}, id="values of a chart"),
        pytest.param({"kubeletconfig": SETTINGS}, id="kubelet configuration"),
    ],
)
def test_no_other_document_passes_for_a_new_pod(podlaw, saved, value):
    ran = podlaw("node", "--node", saved("node.yaml", node()), "--pod", saved("wrong.yaml", value))
    assert ran.out == ""
    assert len(ran.err.splitlines()) == 1
    assert ran.status == 2
    assert "wrong.yaml" in ran.err


@pytest.mark.parametrize(("option", "is_simulated"), [("--limit-ranges", False), ("--steps", False), ("--pod", True)])
def test_a_file_that_would_play_no_part_is_an_error(podlaw, saved, option, is_simulated):
    values = {"--limit-ranges": limit_range(), "--steps": {"at": "0s"}, "--pod": pod()}
    mode = ("simulate", "--steps", saved("steps.yaml", {"at": "0s", "summary": SUMMARY})) if is_simulated else ()
    ran = podlaw("node", *mode, "--node", saved("node.yaml", node()), option, saved("more.yaml", values[option]))
    assert ran.out == ""
    assert len(ran.err.splitlines()) == 1
    assert ran.status == 2
    assert option in ran.err


def test_audit_has_the_findings_of_the_report(podlaw, saved):
    short = summary(usage(memory=GI), memory={"availableBytes": MI, "workingSetBytes": GI})
    on = saved("node.yaml", node(conditions=[]))
    pods, statistics = saved("pods.yaml", RUNNING), saved("summary.yaml", short)
    report = json.loads(podlaw("node", "--node", on, "--pods", pods, "--summary", statistics, "-o", "json").out)
    (finding,) = report["nodeReport"]["pods"][0]["findings"]
    assert finding["summary"] in podlaw("audit", "-f", on, pods, "--nodes", statistics, "-o", "jsonl").out


@pytest.mark.parametrize(("policy_name", "is_unknown"), [("static", True), ("none", False)])
def test_the_report_says_what_it_does_not_model(podlaw, saved, policy_name, is_unknown):
    pods = saved("pods.yaml", pod(container(limits={"cpu": "2", "memory": "1Gi"})))
    text = podlaw("node", "--pods", pods, "--kubelet-config", saved("k.yaml", {"cpuManagerPolicy": policy_name})).out
    assert ("the cgroup is unknown for 1 Pod" in text) == is_unknown, text
    assert ("200000 100000" in text) != is_unknown, text


@pytest.mark.parametrize(("name", "is_replaced"), [("limits", True), ("others", False)])
def test_node_reads_new_pods_as_evaluate_does(podlaw, saved, name, is_replaced):
    strict, lax = limit_range(max={"cpu": "100m"}), limit_range(max={"cpu": "2"})
    strict["metadata"]["name"], lax["metadata"]["name"] = "limits", name
    new, on = saved("new.yaml", strict, lax, pod(HALF)), saved("node.yaml", node())
    for ran in (podlaw("evaluate", "-f", on, new), podlaw("node", "--node", on, "--pod", new)):
        assert ("replaces the one in" in " ".join((ran.out + ran.err).split())) == is_replaced, ran.out + ran.err


def test_the_limits_of_the_settings_apply_in_every_namespace_of_a_cluster(saved):
    limits = limit_range(max={"cpu": "100m"})
    del limits["metadata"]["namespace"]
    settings = Settings(limit_ranges=(str(saved("limits.yaml", limits)),))
    documents = read_sources([Source("cluster", json.dumps(pod(HALF)).encode(), is_live=True)], "", settings)
    assert [len(documents.around(subject)) for subject in documents.subjects if subject.kind == "Pod"] == [1]


def test_node_says_what_it_skips(podlaw, saved):
    on, new, other = saved("node.yaml", node()), saved("new.yaml", pod()), saved("map.yaml", manifest("ConfigMap", "a"))
    assert "skipped: 1 ConfigMap" in podlaw("node", "--node", on, "--pod", new, "--pod", other).err
    assert not podlaw("node", "--node", on, "--pod", new).err


def test_only_the_main_call_surveys_a_node():
    callers = [
        file.name
        for root in ("engine", "server", "tools")
        for file in (RULES.parent / root).rglob("*.py")
        if re.search(r"analysis\.node_report import .*\bsurvey\b", file.read_text())
    ]
    assert callers == ["steps.py"]


def test_the_summary_of_a_large_node_may_exceed_the_size_of_an_object(podlaw, saved):
    large = saved("summary.json", SUMMARY | {"padding": "x" * 4 * MI})
    assert podlaw("node", "--pods", saved("pods.yaml", RUNNING), "--summary", large).status == 0


def test_a_kubelet_configuration_alone_gets_a_next_step(podlaw, tmp_path):
    (tmp_path / "kubelet.yaml").write_text("kind: KubeletConfiguration\nevictionHard: {nodefs.available: 8%}\n")
    assert "--summary" in podlaw("node", "--kubelet-config", tmp_path / "kubelet.yaml").out


@pytest.mark.parametrize("first_unit", ["a", "b"])
def test_a_problem_names_the_kubelet_configuration_of_its_own_unit(podlaw, saved, tmp_path, first_unit):
    faulty = CONFIGURATION | {"evictionHard": {"memory.available": "500MB"}}
    for name, configuration in (("a", faulty), ("b", CONFIGURATION)):
        (tmp_path / name).mkdir()
        saved(f"{name}/objects.yaml", node(name=name), pod(HALF, name=name))
        saved(f"{name}/kubelet.yaml", configuration)
    names = sorted("ab", key=lambda name: name != first_unit)
    units = [{"paths": [f"{name}/objects.yaml", f"{name}/kubelet.yaml"]} for name in names]
    (tmp_path / "podlaw.yaml").write_text(json.dumps({"units": units}))

    ran = podlaw("evaluate", "--config", tmp_path / "podlaw.yaml", "-f", tmp_path)
    assert "a/kubelet.yaml: keeps the kubelet from starting" in words(ran)
    assert "b/kubelet.yaml" not in words(ran)

"""``podlaw why`` calls a request the fix only if it helps, and says what it costs."""

import json
from datetime import UTC, datetime

import pytest

from tests import builders
from tests.diagnosis.crashes import edited, symptoms, without
from tests.diagnosis.stored_pods import stored
from tests.kubelet.replay import objects
from tests.repositories.manifests import words

NOW = datetime(2026, 12, 28, 14, 23, tzinfo=UTC)
REQUESTS = ("spec", "template", "spec", "containers", 0, "resources", "requests")
MODEL = objects("volume-in-memory")
LOW = builders.manifest("PriorityClass", "low", "scheduling.k8s.io/v1", value=-10)
AGENT = [*objects("daemon-without-room"), LOW | {"metadata": {"name": "low"}}]


@pytest.fixture
def why(replay):
    return lambda found, *words, **more: replay(found, *words, "-n", "default", now=NOW, **more)


def replaced(found, old, new):
    assert old in json.dumps(found)
    return json.loads(json.dumps(found).replace(old, new))


@pytest.mark.parametrize("kubelet", ["volume-in-memory", None])
def test_a_volume_in_memory_counts_for_its_own_pod(why, kubelet):
    """The container stayed within its 64Mi, and an init container filled a volume of up to 400Mi."""
    out = why(MODEL, "deploy/model", kubelet=kubelet).out
    assert "container app: requests.memory: 464Mi" in out
    assert "To apply the fix" in out
    assert "other Pods" not in out
    assert " 0 bytes" not in out


@pytest.mark.parametrize(("amount", "status"), [("464Mi", 0), ("65Mi", 1)])
def test_only_a_request_that_includes_the_volume_is_in_place(why, amount, status):
    found = edited(MODEL, "Deployment", (*REQUESTS, "memory"), amount)
    ran = why(found, "deploy/model", kubelet="volume-in-memory")
    assert ("✗ Deployment default/model" in words(ran)) == bool(status), ran.out
    assert ran.status == status


@pytest.mark.parametrize(("used", "is_fix"), [("2Mi", False), ("511Mi", False), ("512Mi", True)])
def test_a_request_is_no_fix_if_the_pod_used_less_disk_than_the_node_was_short(why, used, is_fix):
    found = replaced(
        MODEL,
        "memory. Threshold quantity: 750Mi, available: 710916Ki. ",
        f"ephemeral-storage. Threshold quantity: 3Gi, available: 2560Mi. Container app was using {used}, request is 0.",
    )
    (death,) = symptoms(why(found, "deploy/model", "-o", "json"))
    assert death["advice"]["isFix"] == is_fix
    after = why(edited(found, "Deployment", (*REQUESTS, "ephemeral-storage"), "512Mi"), "deploy/model")
    assert after.status == (0 if is_fix else 1)
    assert ("Next: free or enlarge the disk" in after.out) != is_fix, after.out


@pytest.mark.parametrize(("neighbour", "fits"), [("500Mi", False), ("456Mi", False), ("455Mi", True)])
def test_the_pod_of_a_daemon_set_does_not_wait_for_another_node(why, neighbour, fits):
    """Beside a neighbour of 500Mi, the real node had 67Mi free for it."""
    spare = builders.node("spare", {"cpu": "8", "memory": "8Gi", "pods": "110"})
    out = why([*replaced(AGENT, '"500Mi"', f'"{neighbour}"'), spare], "ds/agent", kubelet="daemon-without-room").out
    assert "requests.memory: 112Mi" in out
    assert "does not run unless it has a higher priority" in out
    assert "wait" not in out
    assert ("Node guest has too little memory free" in out) != fits, out


@pytest.mark.parametrize("is_daemon", [True, False])
def test_an_unschedulable_pod_of_a_daemon_set_gets_a_step(why, is_daemon):
    agent = next(one for one in AGENT if one["kind"] == "DaemonSet")
    condition = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable"}
    status = {"phase": "Pending", "conditions": [condition | {"message": "1 Insufficient memory."}]}
    pod = stored(builders.pod(builders.container(requests={"memory": "112Mi"})), status, agent if is_daemon else None)
    out = why([*edited(without(AGENT, "Event"), "Node", ("spec", "taints"), []), pod], "pod/web").out
    assert "Short of memory" in out
    assert ("Next: move other Pods off that node" in out) == is_daemon, out


@pytest.mark.parametrize("is_live", [True, False])
@pytest.mark.parametrize("phases", [("Succeeded", "Failed", "Running"), ("Running",) * 3])
def test_finished_pods_that_fill_a_quota_are_counted(why, podlaw, tmp_path, phases, is_live):
    found = [stored(builders.pod(name=f"run-{at}"), {"phase": phase}) for at, phase in enumerate(phases)]
    found.append(builders.within("default", builders.quota({"count/pods": "3"}, {"count/pods": "3"})))
    new, file = builders.within("default", builders.deployment()), tmp_path / "new.yaml"
    file.write_text("\n---\n".join(map(json.dumps, [*([] if is_live else found), new])))
    ran = why(found, "-f", file) if is_live else podlaw("evaluate", "-f", file)
    assert ran.status == 1
    assert ("includes 2 finished Pods" in " ".join(ran.out.split())) == ("Failed" in phases), ran.out
    assert ("delete" in ran.out) == ("Failed" in phases), ran.out


@pytest.mark.parametrize(("namespace", "is_counted"), [("default", True), ("other", False)])
def test_finished_pods_count_only_in_their_namespace(replay, namespace, is_counted):
    finished = builders.within(namespace, stored(builders.pod(name="run"), {"phase": "Succeeded"}))
    quota = builders.within("default", builders.quota({"count/pods": "1"}, {"count/pods": "1"}))
    ran = replay([finished, quota, stored(builders.deployment())], "-A")
    assert "count/pods" in ran.out
    assert ("includes 1 finished Pod" in ran.out) == is_counted, ran.out

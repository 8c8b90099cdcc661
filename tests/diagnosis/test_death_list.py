"""Every death is found, whatever is left of it. The objects are those of a real kubelet, or changed from them."""

from datetime import timedelta

import pytest

from podlaw.manifests.json_path import changed
from tests import builders
from tests.diagnosis.crashes import STATUS, crashed, edited, symptoms, without
from tests.kubelet.replay import CAPTURED, capture, objects
from tests.repositories.manifests import words


@pytest.mark.parametrize("words", [("job/import",), ("pod/import-nfv4k",), ()])
def test_a_complete_job_that_was_cut_short(replay, words):
    ran = replay(objects("exit-0"), *words, "-n", "batch")
    assert ran.status == 1
    assert "storage budget of 10Mi" in ran.out
    assert "although it was cut short" in ran.out


def test_a_complete_job_without_a_death(replay):
    assert replay(without(objects("exit-0"), "Event"), "job/import", "-n", "batch").status == 0


@pytest.mark.parametrize(("failed", "status"), [(None, 1), (1, 0)])
def test_a_complete_job_whose_evicted_pod_is_gone(replay, failed, status):
    found = edited(without(objects("exit-0"), "Pod"), "Job", ("status", "failed"), failed)
    ran = replay(found, "job/import", "-n", "batch")
    assert "Pod import-nfv4k: Evicted" in words(ran)
    assert ran.out.startswith("✗" if status else "!")
    assert ran.status == status


def test_a_complete_job_has_made_up_for_a_pod_that_failed(replay):
    found = edited(objects("exit-0"), "Pod", ("status", "phase"), "Failed")
    assert replay(found, "job/import", "-n", "batch").status == 0


@pytest.mark.parametrize("lacking", [(), ("Event",), ("Pod",)])
def test_the_condition_or_the_event_is_enough(replay, lacking):
    ran = replay(without(objects("exit-0"), *lacking), "deploy/worker", "-n", "plain", "-o", "json")
    assert ran.status == 1
    assert [item["advice"]["cause"] for item in symptoms(ran) if "advice" in item] == ["memory-pressure"]


@pytest.mark.parametrize(
    "words", [("deploy/once",), ("pod/once-869d879c46-lb4m9",), ("pod", "once-869d879c46-lb4m9"), ()]
)
def test_only_the_event_is_left(replay, words):
    ran = replay(objects("only-events"), *words, "-n", "plain")
    assert ran.err == ""
    assert ran.status == 1
    assert "only its name connects" in ran.out
    assert "kubectl patch deployment/once" in ran.out


@pytest.mark.parametrize("words", [("pod/once-869d879c46-lb4m9",), ("pods",), ()])
def test_an_event_without_any_owner(replay, words):
    ran = replay(objects("only-events", "events"), *words, "-n", "plain")
    assert ran.err == ""
    assert ran.status == 1
    assert "sizeLimit of 10Mi" in ran.out


def test_a_pod_that_never_existed(replay):
    ran = replay(objects("only-events"), "pod/other", "-n", "plain")
    assert ran.out == ""
    assert ran.status == 2
    assert "not found" in ran.err


@pytest.mark.parametrize(
    ("path", "value"),
    [
        (("involvedObject", "name"), "logger-cache"),
        (("involvedObject", "name"), "logger-2-74kns"),
        (("involvedObject", "namespace"), "other"),
        (("lastTimestamp",), "2026-01-01T00:00:00Z"),
        (("type",), "Normal"),
    ],
)
def test_an_event_that_is_not_about_the_workload(replay, path, value):
    assert replay(edited(objects("logs"), "Event", path, value), "ds/logger", "-n", "plain").status == 0


def test_a_pod_that_exists_is_not_matched_by_name(replay):
    identities = [event["involvedObject"] for event in capture("logs")["events"]["items"]]
    others = [builders.pod() | {"metadata": identity} for identity in identities]
    assert replay([*objects("logs"), *others], "ds/logger", "-n", "plain").status == 0


def test_restarts_by_a_probe_without_a_last_state(replay):
    ran = replay(objects("probe-loop"), "-n", "slow")
    assert ran.status == 1
    assert "cpu limit of 20m (the default of LimitRange defaults)" in ran.out
    assert "Fix" not in ran.out


def test_restarts_without_any_evidence_get_no_tick(replay):
    assert replay(without(objects("probe-loop"), "Event"), "-n", "slow").out[0] == "!"


@pytest.mark.parametrize(
    ("found", "cause"),
    [
        pytest.param(crashed(137, events=["Unhealthy"]), "failed-probe", id="killed after a probe"),
        pytest.param(
            crashed(0, "Completed", events=["Unhealthy", "Killing"]), "failed-probe", id="ended after a probe"
        ),
        pytest.param(crashed(1, events=["Unhealthy"]), None, id="own error after a probe"),
        pytest.param(crashed(137), "killed", id="killed"),
        pytest.param(crashed(137, "ContainerStatusUnknown"), None, id="status unknown"),
        pytest.param(
            crashed(1, message="detected memory limit: 256MiB; exit code 137"), None, id="137 only in the message"
        ),
    ],
)
def test_reason_and_exit_code_decide(replay, found, cause):
    found = [changed(item, ("message",), item["message"] + "\n") if item["kind"] == "Event" else item for item in found]
    (symptom,) = symptoms(replay(found, "-n", "slow", "-o", "json"))
    assert symptom.get("advice", {}).get("cause") == cause
    assert not symptom.get("advice", {}).get("isFix")


def test_a_sidecar_that_is_stopped_is_no_death(replay):
    def ended(name, code):
        return [{"name": name, "state": {"terminated": {"reason": "Error", "exitCode": code}}}]

    sidecar = builders.container("proxy", limits={"memory": "64Mi"}) | {"restartPolicy": "Always"}
    status = {"phase": "Failed", "initContainerStatuses": ended("proxy", 137), "containerStatuses": ended("app", 1)}
    ran = replay([builders.pod(initContainers=[sidecar]) | {"status": status}], "-n", "shop", "-o", "json")
    assert [symptom["container"] for symptom in symptoms(ran)] == ["app"]


@pytest.mark.parametrize(("days", "status"), [(0, 1), (2, 0)])
def test_an_old_kill_is_history(replay, days, status):
    ran = replay(crashed(137, "OOMKilled"), "-n", "slow", now=CAPTURED + timedelta(days))
    assert ran.status == status
    assert ("kubectl patch" in ran.out) == bool(status), ran.out


def test_an_old_kill_is_no_history_while_the_container_is_down(replay):
    found = edited(crashed(137, "OOMKilled"), "Pod", (*STATUS, "state"), {"waiting": {"reason": "CrashLoopBackOff"}})
    ran = replay(found, "-n", "slow", now=CAPTURED + timedelta(90))
    assert "Container app was OOMKilled" in words(ran)
    assert ran.status == 1


def test_several_deaths_give_the_largest_usage_and_all_nodes(replay):
    first = capture("leak")["events"]["items"][0]
    later = first | {"message": first["message"].replace("534472Ki", "70Mi"), "source": {"host": "other"}}
    later |= {"metadata": first["metadata"] | {"name": "later"}, "lastTimestamp": "2026-12-26T10:50:00Z"}
    later["involvedObject"] = first["involvedObject"] | {"name": "leak-55d47996d6-bcdfg", "uid": "later"}
    ran = replay([*objects("leak"), later], "deploy/leak", "-n", "plain")
    assert "and 1 more: Evicted on nodes guest, other" in ran.out
    assert "used 522Mi" in ran.out


def test_no_eviction_is_said_only_of_the_other_workloads(replay):
    ran = replay([*without(objects("only-events"), "Event"), *objects("leak")[:-1]], "-n", "plain")
    assert "Evicted" in ran.out
    assert "The other workloads have " in ran.out


def test_the_tick_says_what_was_checked(replay):
    ran = replay(without(objects("only-events"), "Event"), "deploy/once", "-n", "plain")
    assert ran.status == 0
    assert ran.out.startswith("✓ Deployment plain/once is running")
    assert "1 of 1 Pod ready, 0 restarts, and no eviction in any status or event. For Kubernetes" in ran.out


@pytest.mark.parametrize(("ready", "status"), [("Unknown", 1), ("True", 0)])
def test_a_pod_on_a_lost_node(replay, ready, status):
    found = without(objects("only-events"), "Event")
    found = edited(found, "Pod", ("status", "conditions"), [{"type": "Ready", "status": "False"}])
    report = {"type": "Ready", "status": ready, "message": "Kubelet stopped posting node status."}
    ran = replay(edited(found, "Node", ("status", "conditions"), [report]), "-n", "plain")
    assert ran.status == status
    assert "not ready" in ran.out
    assert ("stopped posting" in ran.out) == bool(status), ran.out
    assert "podlaw node" not in ran.out  # without pressure, it would point back


def test_a_job_that_deleted_its_evidence(replay):
    assert "restartPolicy: Never, which keeps" in replay(objects("job-on-failure"), "-n", "shop").out

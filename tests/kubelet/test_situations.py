"""Workloads under real controllers, whose programs exit with 0 when they are told to stop, beside healthy neighbours.

Each test runs the command that ``podlaw why`` prints, with no amount of its own. The Pod must then survive or be
stopped by its own cap, and no neighbour may die that lived before.
"""

import json

import pytest

from podlaw.manifests.json_path import at, steps_of
from tests.kubelet.following import advice_for, run, why
from tests.kubelet.pods import (
    WITH_DEFAULTS,
    WITH_RATIO,
    container,
    deployment,
    has_died,
    hold,
    pod,
    resources,
    statuses,
    touch,
    workload,
    write,
)
from tests.kubelet.test_limits import CANARY, after_a_check, named

pytestmark = [pytest.mark.kubelet, pytest.mark.long]

NEIGHBOUR = deployment(pod("neighbour", container(requests="cpu=50m mem=8Mi", run=hold(20), exit_code=0)))


def program(name="app", **more):
    return container(name, exit_code=0, **more)


def name_of(manifest):
    return manifest["metadata"]["name"]


def evictions(guest, name):
    events = guest.cluster.items("/api/v1/events?fieldSelector=reason=Evicted")
    return [event for event in events if event["involvedObject"]["name"].startswith(f"{name}-")]


def wait_for_death(guest, manifest):
    name = name_of(manifest)
    guest.wait(f"{name} has died", lambda: evictions(guest, name) or any(map(has_died, named(guest, name))))


def follow(guest, manifest, cause):
    """Wait for a death, and run the one command that is printed for it. Return the advice."""
    wait_for_death(guest, manifest)
    advice = advice_for(guest, manifest)
    assert advice["cause"] == cause
    (command,) = advice["commands"]
    run(guest, command)
    return advice


def successor(guest, manifest, advice):
    """Return the name of a Pod that has the advised amounts."""

    def found():
        for one in named(guest, name_of(manifest)):
            if all(at(one, steps_of(change["path"])) == change["after"] for change in advice["changes"]):
                return name_of(one)
        return None

    return guest.wait(f"{name_of(manifest)} has a new Pod", found)


def start(guest, *manifests):
    """Start workloads, and return the name of the Pod of each when it has done its work."""
    guest.cluster.apply(*manifests)
    names = [successor(guest, manifest, {"changes": []}) for manifest in manifests]
    guest.wait_for_work(*names)
    return names


def assert_alive(guest, *names):
    pods = guest.pods()
    assert [name for name in names if name not in pods or has_died(pods[name])] == []


class TestKills:
    def test_trial_limits(self, guest):
        setup = program("setup", limits="mem=32Mi") | {"command": ["sh", "-c", touch(48)]}
        sharing = program("cache", limits="mem=70Mi", run=hold(50)), program("worker", run=f"sleep 20; {hold(40)}")
        manifests = [
            deployment(pod("init", program(), initContainers=[setup])),
            deployment(pod("shared", *sharing, resources=resources(limits="mem=80Mi"))),
            deployment(
                pod("ratio", program(requests="mem=16Mi", limits="mem=32Mi", run=touch(48)), namespace=WITH_RATIO)
            ),
            workload(
                "StatefulSet",
                pod("db", program(run=touch(48)), namespace=WITH_DEFAULTS),
                updateStrategy={"type": "OnDelete"},
            ),
        ]
        (neighbour,) = start(guest, NEIGHBOUR)
        guest.cluster.apply(*manifests)
        advice = [follow(guest, manifest, "memory-limit") for manifest in manifests]
        assert "delete each" in advice[-1]["notes"][-1]
        guest.cluster.call("DELETE", f"/api/v1/namespaces/{WITH_DEFAULTS}/pods/db-0")
        guest.wait_for_work(*(successor(guest, *pair) for pair in zip(manifests, advice, strict=True)))
        assert_alive(guest, neighbour)


class TestOtherEnds:
    def test_no_patch_where_memory_is_not_the_cause(self, guest):
        probe = {
            "exec": {"command": ["sh", "-c", "echo memory limit; false"]},
            "periodSeconds": 5,
            "timeoutSeconds": 30,
        }
        manifests = {
            "failed-probe": deployment(pod("probed", program(limits="mem=64Mi", livenessProbe=probe))),
            "killed": pod("exits", program(limits="mem=64Mi", run="sleep 5; exit 137"), restartPolicy="Never"),
        }
        guest.cluster.apply(*manifests.values())
        guest.wait(
            "probed has restarted", lambda: any(s["restartCount"] for p in named(guest, "probed") for s in statuses(p))
        )
        for cause, manifest in manifests.items():
            wait_for_death(guest, manifest)
            advice = advice_for(guest, manifest)
            assert (advice["cause"], advice["isFix"], advice["commands"]) == (cause, False, [])

    def test_the_next_run_of_a_cron_job(self, guest):
        report = program(limits="mem=32Mi") | {"command": ["sh", "-c", touch(48)]}
        job = workload("Job", pod("report", report, restartPolicy="Never"), backoffLimit=0)
        spec = {"schedule": "* * * * *", "concurrencyPolicy": "Forbid", "jobTemplate": {"spec": job["spec"]}}
        cron_job = job | {"kind": "CronJob", "spec": spec}
        guest.cluster.apply(cron_job)
        name = successor(guest, cron_job, follow(guest, cron_job, "memory-limit"))
        guest.wait("the run has ended", lambda: has_died(guest.pods()[name]))
        assert [status["state"]["terminated"]["reason"] for status in statuses(guest.pods()[name])] == ["Completed"]


class TestStorage:
    def test_evictions_that_leave_no_failed_pod(self, guest):
        filling = program(run=write("/data/f", 8), mounts=["data"], limits="disk=7Mi")
        volumes = {"data": {"sizeLimit": "5Mi"}}
        indexed = workload("Job", pod("export", filling, volumes=volumes, restartPolicy="Never"), backoffLimit=0)
        indexed["spec"] |= {"completionMode": "Indexed", "completions": 1}
        both = deployment(pod("both", filling, volumes=volumes))
        lines = "yes $(printf %01000d 0) | head -n 12000"
        logger = workload("DaemonSet", pod("logger", program(limits="disk=4Mi", run=lines)))
        (neighbour,) = start(guest, NEIGHBOUR)
        guest.cluster.apply(indexed, both, logger, CANARY)
        advice = follow(guest, both, "volume-size"), follow(guest, logger, "storage-budget")
        guest.wait("the Job has ended", lambda: any(map(has_died, named(guest, "export"))))
        assert advice_for(guest, indexed)["cause"] == "volume-size"
        guest.cluster.call("DELETE", f"/api/v1/namespaces/default/pods/{name_of(named(guest, 'export')[0])}")
        guest.wait("its Pod is gone", lambda: not named(guest, "export"))
        assert advice_for(guest, indexed)["cause"] == "volume-size"
        names = successor(guest, both, advice[0]), successor(guest, logger, advice[1])
        guest.wait_for_work(*names)
        after_a_check(guest, {names[0]: 8, names[1]: 0})
        assert_alive(guest, neighbour)
        for words in ("deployment/both", "daemonset/logger"):
            assert json.loads(why(guest, words, "-n", "default", "-o", "json"))["outcome"] == "admitted"


def growing(first, step):
    """Return a command that takes memory without end. The pause lets the kubelet measure the first part."""
    take = "dd if=/dev/zero of=/tmp/p$i bs=${size}M count=1 & exec 3</tmp/p$i; head -c1 <&3; sleep 9999"
    turn = f"mkfifo /tmp/p$i; ({take}) & sleep $pause & wait $!; i=$((i+1)); size={step}; pause=10"
    return f"i=0; size={first}; pause=45; while :; do {turn}; done"


class TestLeak:
    def test_the_cap_stops_the_leaking_pod_alone(self, guest):
        important = deployment(pod("api", program(requests="mem=16Mi", run=hold(150)), priorityClassName="high"))
        leak = deployment(pod("leak", program(requests="cpu=150m mem=64Mi", run=growing(600, 40))))
        neighbours = start(guest, NEIGHBOUR, important)
        guest.cluster.apply(leak)
        advice = follow(guest, leak, "memory-pressure")
        assert advice["role"] == "culprit"
        name = successor(guest, leak, advice)
        guest.wait("its cap has stopped it", lambda: has_died(guest.pods()[name]))
        assert advice_for(guest, guest.pods()[name])["cause"] == "memory-limit"
        assert_alive(guest, *neighbours)


class TestBystander:
    def test_a_request_saves_it_from_a_culprit_with_a_higher_priority(self, guest):
        hog = pod("hog", program(requests="cpu=150m mem=64Mi", run=growing(750, 80)), priorityClassName="high")

        def fill():
            guest.cluster.apply(hog)
            guest.wait("the culprit is evicted", lambda: has_died(guest.pods()["hog"]))

        start(guest, NEIGHBOUR)
        fill()
        advice = follow(guest, NEIGHBOUR, "memory-pressure")
        assert advice["role"] == "bystander"
        name = successor(guest, NEIGHBOUR, advice)
        guest.cluster.call("DELETE", "/api/v1/namespaces/default/pods/hog")
        guest.wait("the node is calm", lambda: "hog" not in guest.pods() and guest.conditions() == {"Ready"})
        guest.wait("the new Pod has started", lambda: statuses(guest.pods()[name]))
        guest.wait_for_work(name)
        fill()
        assert_alive(guest, name)


class TestFullDisk:
    def test_the_cap_stops_the_pod_that_fills_the_disk(self, guest):
        steps = "fallocate -l 500M /f; sleep 45; while :; do fallocate -l 20M $(mktemp); sleep 15 & wait $!; done"
        filler = deployment(pod("filler", program(run=steps)))
        (neighbour,) = start(guest, NEIGHBOUR)
        guest.cluster.apply(filler)
        advice = follow(guest, filler, "disk-pressure")
        assert advice["role"] == "culprit"
        name = successor(guest, filler, advice)
        guest.wait("its cap has stopped it", lambda: has_died(guest.pods()[name]))
        assert advice_for(guest, guest.pods()[name])["cause"] == "storage-budget"
        assert_alive(guest, neighbour)

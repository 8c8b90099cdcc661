"""Workloads under real controllers, whose programs exit with 0 when they are told to stop, beside healthy neighbours.

Each test runs the command that ``podlaw why`` prints, with no amount of its own. The Pod must then survive or be
stopped by its own cap, and no neighbour may die that lived before.
"""

import json
import re

import pytest

from tests.command_line import amounts_in
from tests.kubelet.following import advice_for, advised, run, why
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
from tests.kubelet.waiting import CANARY, after_a_check, named
from tests.kubelet.workloads import (
    NEIGHBOUR,
    assert_alive,
    assert_stays_capped,
    events,
    follow,
    growing,
    has_failed,
    name_of,
    program,
    start,
    successor,
    wait_for_death,
)

pytestmark = [pytest.mark.kubelet, pytest.mark.long]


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
            assert advice["cause"] == cause
            assert advice["isFix"] is False
            assert advice["commands"] == []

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


class TestSmallPod:
    def test_a_request_saves_it_from_a_large_pod_with_a_higher_priority(self, guest):
        steps = growing(750, 80, turns=7)  # it stops, or on a slow day the kernel would be faster than the kubelet
        hog = pod("hog", program(requests="cpu=150m mem=64Mi", run=steps), priorityClassName="high")
        # Pressure keeps a BestEffort replacement away. Others are admitted and evicted again, so the large Pod stays.
        small = deployment(pod("small", container(run=hold(20), exit_code=0)))

        def fill():
            guest.cluster.apply(hog)
            guest.wait("the large Pod is evicted", lambda: has_died(guest.pods()["hog"]))

        start(guest, small)
        fill()
        advice = follow(guest, small, "memory-pressure")
        guest.cluster.call("DELETE", "/api/v1/namespaces/default/pods/hog")
        guest.wait("the node is calm", lambda: "hog" not in guest.pods() and guest.conditions() == {"Ready"})
        name = successor(guest, small, advice)
        guest.wait_for_work(name)
        fill()
        assert_alive(guest, name)


class TestFullDisk:
    def test_the_cap_stops_the_pod_that_fills_the_disk(self, guest):
        steps = "fallocate -l 570M /f; sleep 30; while :; do fallocate -l 20M $(mktemp); sleep 15 & wait $!; done"
        # The pause keeps the replacement from the old template off the disk until the patch has removed it.
        filler = deployment(pod("filler", program(run=f"sleep 20; {steps}")))
        guest.cluster.apply(filler)
        advice = follow(guest, filler, "disk-pressure")
        assert advice["role"] == "culprit"
        name = successor(guest, filler, advice)
        # It starts only now: the kubelet goes on evicting until its statistics show that the uncapped Pod is gone.
        (neighbour,) = start(guest, NEIGHBOUR)
        guest.wait("its cap has stopped it", lambda: has_died(guest.pods()[name]))
        assert_stays_capped(guest, name, "storage-budget")
        assert_alive(guest, neighbour)


PROXY = program("proxy", limits="mem=32Mi", run=touch(48), restartPolicy="Always")
SIDECAR = deployment(pod("meshed", program(), initContainers=[PROXY]))
MILLIBYTES = deployment(pod("milli", program(limits="mem=512m")))
CHILD = workload("StatefulSet", pod("store", program(run=f"({touch(48)})"), namespace=WITH_DEFAULTS))
SHORT = program(limits="mem=32Mi", run=touch(48))
RETRIED = workload("Job", pod("retried", SHORT, restartPolicy="OnFailure"), backoffLimit=1)
PROBE = {"exec": {"command": ["sleep", "2"]}, "periodSeconds": 20, "timeoutSeconds": 1}
THROTTLED = deployment(pod("throttled", program(limits="cpu=50m", run="while :; do :; done & :", livenessProbe=PROBE)))
FAILING = container(limits="disk=4Mi", run=write("/f", 8), exit_code=1)
FAILED = workload("Job", pod("import", FAILING, restartPolicy="Never"), backoffLimit=1)


@pytest.fixture(scope="class")
def side_by_side(guest):
    """Starts the workloads of a class at once, beside a neighbour that has to outlive them."""
    (neighbour,) = start(guest, NEIGHBOUR)
    guest.cluster.apply(SIDECAR, MILLIBYTES, CHILD, RETRIED, THROTTLED, FAILED, CANARY)
    yield
    assert_alive(guest, neighbour)


@pytest.mark.usefixtures("side_by_side")
class TestMoreKills:
    def test_a_sidecar(self, guest):
        def is_backing_off():
            found = [status for one in named(guest, "meshed") for status in statuses(one)]
            return any(status["restartCount"] >= 2 and "running" not in status["state"] for status in found)

        # While a sidecar runs again, the kubelet may not report its last end. The first restart follows at once.
        guest.wait("the kubelet delays its restart", is_backing_off)
        guest.wait_for_work(successor(guest, SIDECAR, follow(guest, SIDECAR, "memory-limit")))

    def test_a_limit_in_millibytes(self, guest):
        guest.wait("its sandbox has failed", lambda: events(guest, "milli", "FailedCreatePodSandBox"))
        advice = advice_for(guest, MILLIBYTES)
        (command,) = advice["commands"]
        run(guest, command)
        guest.wait_for_work(successor(guest, MILLIBYTES, advice))

    def test_a_stateful_set_that_is_stuck(self, guest):
        advice = follow(guest, CHILD, "memory-limit")
        assert "delete it" in advice["notes"][-1]
        guest.cluster.call("DELETE", f"/api/v1/namespaces/{WITH_DEFAULTS}/pods/store-0")
        guest.wait_for_work(successor(guest, CHILD, advice))

    def test_a_job_that_deletes_the_evidence(self, guest):
        guest.wait("the Job has given up", lambda: has_failed(guest, "retried") and not named(guest, "retried"))
        assert "restartPolicy: Never" in " ".join(why(guest, "job/retried", "-n", "default").split())
        again = workload("Job", pod("again", SHORT, restartPolicy="Never"), backoffLimit=0)
        guest.cluster.apply(again)
        wait_for_death(guest, again)
        assert advice_for(guest, again)["cause"] == "memory-limit"

    def test_a_job_that_is_evicted_until_it_gives_up(self, guest):
        guest.wait("the Job has given up", lambda: has_failed(guest, "import"))
        advice = advice_for(guest, FAILED)
        assert advice["cause"] in ("storage-budget", "container-storage")
        assert advice["commands"] == []
        template = advised(FAILED["spec"]["template"], advice)
        guest.cluster.apply(
            again := workload("Job", template | {"metadata": {"name": "raised", "namespace": "default"}})
        )
        name = successor(guest, again, advice)
        guest.wait_for_work(name)
        after_a_check(guest, {name: 8})

    def test_a_throttled_container(self, guest):
        def current_run():
            found = [status for one in named(guest, "throttled") for status in statuses(one)]
            return next((status for status in found if "running" in status["state"]), {"restartCount": 0})

        def counts(cpu_stat):
            return {name: int(count) for name, count in map(str.split, cpu_stat.splitlines())}

        # The probe ends each run after about a minute, and `exec` needs one that lasts.
        earlier = current_run()["restartCount"]
        status = guest.wait(
            "a probe has just restarted it", lambda: (now := current_run())["restartCount"] > earlier and now
        )
        (stored,) = named(guest, "throttled")
        cgroup = f"/sys/fs/cgroup/kubepods/burstable/pod{stored['metadata']['uid']}"
        before = counts(guest.shell(f"cat {cgroup}/{status['containerID'].rpartition('/')[2]}/cpu.stat"))
        advice = advice_for(guest, THROTTLED)
        assert (advice["cause"], advice["commands"]) == ("failed-probe", [])
        assert "50m" in amounts_in(advice["steps"][0])
        (command,) = advice["measure"]
        assert counts(run(guest, command))["nr_throttled"] > before["nr_throttled"]
        # The Pod's cgroup has the same limit, so the container's own share of throttled periods depends on chance.
        of_pod = counts(guest.shell(f"cat {cgroup}/cpu.stat"))
        assert 2 * of_pod["nr_throttled"] > of_pod["nr_periods"]


HOG_FIRST = r"now: \S+ default/hog"


def exhaust(guest, hog, cause):
    """Let a Pod that is never evicted use up a resource. Return what is said about the neighbour."""
    start(guest, NEIGHBOUR)
    guest.cluster.apply(hog | {"spec": hog["spec"] | {"priorityClassName": "system-node-critical"}})
    wait_for_death(guest, NEIGHBOUR)
    advice = advice_for(guest, NEIGHBOUR)
    assert (advice["cause"], advice["role"]) == (cause, "")
    command = f"podlaw node guest --kubeconfig {guest.cluster.kubeconfig}"
    answers = why(guest, "deployment/neighbour", "-n", "default"), run(guest, command, statuses=(0, 1))
    return [" ".join(answer.split()) for answer in answers]


class TestInodes:
    def test_the_pod_with_the_files_is_named(self, guest):
        steps = "cd /data; seq 6000 | xargs touch; sleep 45; seq 6001 12000 | xargs touch"
        hog = pod("hog", program(run=steps, mounts=["data"]), volumes={"data": {}})
        for answer in exhaust(guest, hog, "inode-pressure"):
            assert re.search(HOG_FIRST, answer)
            assert "used outside Pods" not in answer


class TestProcessIds:
    def test_the_pod_with_the_processes_is_named(self, guest):
        steps = "for i in $(seq 350); do sleep 9999 & done; sleep 60; for i in $(seq 150); do sleep 9999 & done"
        most = "/proc/sys/kernel/threads-max"
        before = guest.shell(f"cat {most}; echo 880 >{most}").strip()
        try:
            answers = exhaust(guest, pod("hog", program(run=steps)), "pid-pressure")
        finally:
            guest.shell(f"echo {before} >{most}")
        for answer in answers:
            assert re.search(HOG_FIRST, answer)


class TestHostPath:
    def test_the_volume_is_named(self, guest):
        def shows_usage_outside_pods():
            return re.search(r"outside\s+Pods", why(guest, "deployment/neighbour", "-n", "default"))

        hog = pod("hog", program(run="fallocate -l 750M /out/f", mounts=["out"]))
        hog["spec"]["volumes"] = [{"name": "out", "hostPath": {"path": "/var/out", "type": "DirectoryOrCreate"}}]
        try:
            _, about_node = exhaust(guest, hog, "disk-pressure")
            # That figure is unknown while an evicted Pod has lost its statistics, but still counts as ready.
            guest.wait("the usage outside Pods is shown", shows_usage_outside_pods)
        finally:
            guest.shell("rm -r /var/out")
        assert "/var/out of Pod default/hog" in about_node

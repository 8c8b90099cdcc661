"""Each command that `podlaw node` advises is run as it is printed, and has to show the real cause."""

import re
from contextlib import contextmanager

import pytest

from tests.kubelet.following import run
from tests.kubelet.guest import THRESHOLDS
from tests.kubelet.pods import container, pod
from tests.kubelet.pressure import MEMORY, evicted, press

pytestmark = [pytest.mark.kubelet, pytest.mark.long]

IMAGES = "/var/lib/containerd"


def report(guest):
    return " ".join(run(guest, f"podlaw node guest --kubeconfig {guest.cluster.kubeconfig}").split())


def advice(guest, start):
    """Wait for a report that starts like this, and return it with the output of each command that it advises."""
    text = guest.wait(f"the report starts with {start!r}", lambda: (text := report(guest)).startswith(start) and text)
    commands = re.findall("`(.*?)`", text.partition("Next: ")[2])
    assert commands, text
    return text, {command.split()[0]: output_of(guest, command) for command in commands}


def output_of(guest, command):
    if command.startswith("podlaw "):
        return run(guest, f"{command} --kubeconfig {guest.cluster.kubeconfig}", statuses=(0, 1))
    # The shell of the guest prefers its built-in programs to those on the PATH.
    output = guest.shell(f"/usr/bin/{command} >/output 2>&1; echo status $?; cat /output")
    print(command, output, sep="\n")  # noqa: T201 - for `pytest -s`
    status, _, output = output.partition("\n")
    assert status == "status 0", output
    return output


def counts(du_output):
    return {folder: int(count) for count, folder in (line.split("\t") for line in du_output.splitlines())}


def mount_points(text, df_output):
    """Return where the disks are mounted whose size the report names."""
    (size,) = re.findall(r"a disk of (\d+)", text)
    disks = [line.split() for line in df_output.splitlines()[1:]]
    return [disk[-1] for disk in disks if abs(int(re.match(r"\d+", disk[1])[0]) - int(size)) <= 1]


@contextmanager
def pressure(guest, condition, cause, remedy):
    guest.shell(cause)
    try:
        guest.wait(f"the Node reports {condition}", lambda: condition in guest.conditions())
        yield
    finally:
        guest.shell(remedy)
    guest.clear()


class TestOutsidePods:
    """The guest has /var on a partition of its own."""

    def test_disk_space(self, guest):
        fill = "mkdir /var/old-logs; fallocate -l 750M /var/old-logs/f"
        with pressure(guest, "DiskPressure", fill, "rm -r /var/old-logs"):
            _, outputs = advice(guest, "Node guest is short of disk space")
        assert counts(outputs["du"])["/var/old-logs"] >= 750 << 10

    def test_inodes(self, guest):
        fill = "mkdir /var/mail; cd /var/mail; seq 10000 | xargs touch"
        with pressure(guest, "DiskPressure", fill, "rm -r /var/mail"):
            _, outputs = advice(guest, "Node guest is short of inodes")
        assert counts(outputs["du"])["/var/mail"] >= 10000

    def test_memory(self, guest):
        group = "/sys/fs/cgroup/backup"
        fill = f"mkdir {group}; read own _ </proc/self/stat; echo $own >{group}/cgroup.procs; {press(MEMORY, 100)}"
        with pressure(guest, "MemoryPressure", fill, f"rm /dev/shm/ballast.*; rmdir {group}"):
            _, outputs = advice(guest, "Node guest is short of memory")
        groups = [line.split()[0] for line in outputs["systemd-cgtop"].splitlines()]
        assert next(name for name in groups if name != "/") == "/backup"

    def test_process_ids(self, guest):
        most = "/proc/sys/kernel/threads-max"
        lower = f"echo $(($(awk -F '[ /]' '{{print $5}}' /proc/loadavg) + 200)) >{most}"
        with pressure(guest, "PIDPressure", lower, f"echo {guest.shell(f'cat {most}').strip()} >{most}"):
            _, outputs = advice(guest, "Node guest is short of process IDs")
        _, *largest = (line.split()[1] for line in outputs["ps"].splitlines()[:3])
        assert sorted(largest) == ["containerd", "kubelet"]  # nothing else has threads


class TestAfterAnEviction:
    def test_the_report_names_the_pod_and_leaves_the_node_alone(self, guest):
        guest.run_kubelet(evictionPressureTransitionPeriod="20m")
        writer = container(run="sleep 20; fallocate -l 750M /data/f", mounts=["data"])
        guest.cluster.apply(pod("import", writer, volumes={"data": {}}))
        guest.wait("the Pod is evicted", lambda: evicted(guest))
        guest.wait("its files are gone", lambda: guest.summary()["node"]["fs"]["availableBytes"] > 800 << 20)

        text, outputs = advice(guest, "Node guest still reports DiskPressure")
        assert "default/import" in text.partition("Largest users")[0]
        assert "enlarge" not in text
        assert "import" in outputs["podlaw"]
        guest.run_kubelet()


@pytest.fixture(scope="class")
def _disk_of_images(guest):
    guest.run_containerd(f"mount -t ext4 /dev/vdc {IMAGES}")
    free_inodes = int(guest.shell(f"stat -f -c %d {IMAGES}"))
    of_images = {"imagefs.available": "100Mi", "imagefs.inodesFree": str(free_inodes - 2000)}
    guest.run_kubelet(evictionHard=THRESHOLDS | of_images)
    yield
    if not guest.is_spoiled:
        guest.run_containerd(f"umount {IMAGES}")
        guest.run_kubelet()


@pytest.mark.usefixtures("_disk_of_images")
class TestDiskOfImages:
    def test_disk_space(self, guest):
        fill = f"mkdir {IMAGES}/left-over; fallocate -l 200M {IMAGES}/left-over/f"
        with pressure(guest, "DiskPressure", fill, f"rm -r {IMAGES}/left-over"):
            text, outputs = advice(guest, "Node guest is short of disk space")
        assert "separate disk" in text
        assert counts(outputs["du"])[f"{IMAGES}/left-over"] >= 200 << 10
        assert mount_points(text, outputs["df"]) == [IMAGES]

    def test_inodes(self, guest):
        fill = f"mkdir {IMAGES}/left-over; cd {IMAGES}/left-over; seq 4000 | xargs touch"
        with pressure(guest, "DiskPressure", fill, f"rm -r {IMAGES}/left-over"):
            text, outputs = advice(guest, "Node guest is short of inodes")
        assert "separate disk" in text
        assert counts(outputs["du"])[f"{IMAGES}/left-over"] >= 4000
        assert mount_points(text, outputs["df"]) == [IMAGES]

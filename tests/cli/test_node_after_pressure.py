"""``podlaw node`` on a Node whose condition outlasts its pressure, and on one with a separate disk of images."""

import json

import pytest

from tests.builders import GI, MI, node, pod, summary, usage, within

SETTINGS = {"evictionHard": {"memory.available": "100Mi", "nodefs.available": "10%", "imagefs.available": "15%"}}
CHANGES_OF_THE_NODE = ("enlarge", "larger node", "systemReserved", "another node")
NOON = "2026-03-02T12:00:00Z"


def evicted(name, message="The node was low on resource: ephemeral-storage. ", time=NOON):
    conditions = [{"type": "DisruptionTarget", "status": "True", "lastTransitionTime": time}]
    status = {"phase": "Failed", "reason": "Evicted", "message": message, "conditions": conditions}
    return within("shop", pod(name=name, nodeName="node-1")) | {"status": status}


def disk(free, size=100):
    return {"availableBytes": free * GI, "capacityBytes": size * GI}


@pytest.fixture
def report(podlaw, tmp_path):
    def run(condition, *others, free=84, images=None, free_memory=3 * GI, web=20 * MI, settings=SETTINGS):  # noqa: PLR0913
        memory = {"availableBytes": free_memory, "workingSetBytes": 4 * GI - free_memory}
        measured = {"memory": memory, "fs": disk(free), "runtime": {"imageFs": images or disk(free)}}
        files = {
            "node": node(conditions=[{"type": condition, "status": "True", "lastTransitionTime": NOON}]),
            "pods": {"items": [within("shop", pod(nodeName="node-1")), *others]},
            "summary": summary(usage(memory=20 * MI, layers={"app": web}), **measured),
            "kubelet-config": settings,
        }
        options = []
        for name, value in files.items():
            if value is not None:
                (tmp_path / name).write_text(json.dumps(value))
                options += [f"--{name}", tmp_path / name]
        return podlaw("node", *options)

    return run


def words(ran):
    return " ".join(ran.out.split())


def test_the_headline_names_the_pod_that_was_just_evicted(report):
    ran = report("DiskPressure", evicted("import"))
    assert words(ran).startswith(
        "Node node-1 still reports DiskPressure, but its figures no longer show it."
        " The kubelet has just evicted shop/import."
    )
    assert "Next: `podlaw why -A`" in ran.out
    assert "`du " not in ran.out
    assert ran.status == 0


@pytest.mark.parametrize(
    ("other", "is_named"),
    [
        (evicted("other", time="2026-03-02T11:59:50Z"), True),
        (evicted("other", time="soon"), True),
        (evicted("other", "The node was low on resource: inodes. "), True),
        (evicted("other", time="2026-03-01T12:00:00Z"), False),
        (evicted("other", "The node was low on resource: memory. "), False),
        (evicted("other", "Pod was rejected: The node had condition: [DiskPressure]. "), False),
        (evicted("other", "Pod ephemeral local storage usage exceeds the total limit of containers 1Gi. "), False),
    ],
)
def test_only_evictions_for_this_pressure_are_named(report, other, is_named):
    text = words(report("DiskPressure", evicted("import"), other))
    assert ("has just evicted shop/import, shop/other." in text) == is_named
    assert ("has already evicted 1 other Pod" in text) != is_named


@pytest.mark.parametrize("settings", [SETTINGS, None])
@pytest.mark.parametrize(
    ("condition", "figures"),
    [
        ("DiskPressure", {}),
        ("DiskPressure", {"free": 16}),
        ("DiskPressure", {"free": 16, "web": 70 * GI}),
        ("MemoryPressure", {}),
        ("MemoryPressure", {"free_memory": 101 * MI}),
    ],
)
def test_no_change_of_the_node_is_advised(report, condition, figures, settings):
    text = words(report(condition, settings=settings, **figures))
    assert text.startswith(f"Node node-1 still reports {condition}")
    assert "Next: Ask again later" in text
    assert [change for change in CHANGES_OF_THE_NODE if change in text] == []


def test_a_disk_that_is_still_short_is_called_so(report):
    text = words(report("DiskPressure", evicted("import"), free=14))
    assert text.startswith("Node node-1 is short of disk space.")
    assert "enlarge the disk" in text
    assert "separate disk" not in text


def test_a_separate_disk_of_images_is_named_and_searched(report):
    ran = report("DiskPressure", images=disk(1, size=40))
    assert "imagefs.available (the separate disk of images) is 1Gi of 40Gi" in words(ran)
    assert "`du -x -d 3 /var/lib/containerd/`" in ran.out  # on one line
    assert "a disk of 40Gi" in words(ran)


def test_the_main_disk_is_searched_if_that_is_the_short_one(report):
    ran = report("DiskPressure", free=1, images=disk(30, size=40))
    assert "`du -x -d 3 / /var /var/lib`" in ran.out
    assert "separate disk" not in words(ran)

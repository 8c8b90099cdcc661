"""What a view cannot show: the thresholds that podlaw may assume, and the reasons for which it may say "unknown".

If you make podlaw answer "unknown" for a new reason, you must show that it cannot know the answer. Add an entry to
``REASONS``, with two nodes that look the same in a view but evict different Pods.
"""

from collections.abc import Callable
from dataclasses import replace
from typing import Final, NamedTuple

from recorder.views.calls import Call, View
from recorder.views.growth import outcome
from recorder.views.machines import DEFAULTS, Machine, Pod, Thresholds

_LOWEST_DISK_THRESHOLD: Final = 5


def as_assumed(call: Call) -> Machine:
    """Return the node with the default thresholds, except where the view shows that it has others."""
    machine = call.machine
    if call.has_thresholds:
        return machine
    # The cgroup of all Pods may use the allocatable memory plus the threshold. Only a whole summary has that limit.
    has_limit = call.view not in (View.METRICS, View.ONE_SIGNAL)
    shown = machine.thresholds.memory if has_limit else machine.measured.pods_memory - machine.allocatable
    thresholds = Thresholds(
        memory=max(DEFAULTS.memory, int(shown)),
        nodefs=0 if _denies(call, DEFAULTS.nodefs) else DEFAULTS.nodefs,
        imagefs=0 if _denies(call, DEFAULTS.imagefs) or call.view == View.ONE_SIGNAL else DEFAULTS.imagefs,
    )
    return replace(machine, thresholds=thresholds)


def as_metrics_show(call: Call) -> Machine:
    """Return the assumed node as if the system used what running Pods have in their volumes in memory."""
    machine, measured = call.machine, call.machine.measured.pods
    pods = tuple(replace(pod, in_volume=0) if pod in measured else pod for pod in machine.pods)
    hidden = sum(pod.in_volume for pod in measured)
    shown = replace(machine, pods=pods, system_memory=machine.system_memory + hidden)
    return as_assumed(replace(call, machine=shown))


def _denies(call: Call, threshold: int) -> bool:
    """Whether the Node reports no pressure below a threshold for its disk, as it would on one of the platforms."""
    free = 100 * call.machine.measured.free_disk / call.machine.disk
    return "DiskPressure" not in call.conditions and _LOWEST_DISK_THRESHOLD <= free < threshold


def _extremes_of_cleanup(call: Call) -> tuple[Machine, Machine]:
    """Return the nodes with the fewest and the most images to delete that the view allows."""
    machine = as_assumed(call)
    if not call.has_later_summary:
        return replace(machine, unused_images=0), replace(machine, unused_images=machine.system_disk)
    rest = machine.system_disk - machine.unused_images
    return replace(machine, image_of_first_victim=0), replace(machine, image_of_first_victim=rest)


def _cleanup_decides(call: Call, field: str) -> bool:
    if call.machine.resource != "disk":
        return False
    kept, deleted = (outcome(call.kubelet, machine) for machine in _extremes_of_cleanup(call))
    return kept[field] != deleted[field]


def _images_decide(call: Call, field: str) -> bool:
    return not call.has_later_summary and _cleanup_decides(call, field)


def _image_of_victim_decides(call: Call, field: str) -> bool:
    return call.has_later_summary and _cleanup_decides(call, field)


def _grace_period_decides(call: Call, field: str) -> bool:
    machine = as_assumed(call)
    if not machine.has_soft_threshold:
        return False
    lasting, brief = (outcome(call.kubelet, replace(machine, is_pressure_brief=is_brief)) for is_brief in (False, True))
    return lasting[field] != brief[field]


def _images_and_grace_period_decide(call: Call, field: str) -> bool:
    machine = as_assumed(call)
    if machine.resource != "disk" or not machine.has_soft_threshold:
        return False
    kept, deleted = _extremes_of_cleanup(call)
    worst, best = replace(kept, is_pressure_brief=False), replace(deleted, is_pressure_brief=True)
    return outcome(call.kubelet, worst)[field] != outcome(call.kubelet, best)[field]


def _disk_is_unmeasured(call: Call, _: str) -> bool:
    return call.view == View.METRICS and (_adds_files(call.machine) or "DiskPressure" in call.conditions)


def _volume_is_unmeasured(call: Call, _: str) -> bool:
    machine = call.machine
    is_full = machine.pods_memory + machine.system_memory > min(machine.allocatable, machine.memory - DEFAULTS.memory)
    return call.view == View.METRICS and is_full and any(pod.in_volume for pod in machine.measured.pods)


def _default_is_denied(call: Call, _: str) -> bool:
    threshold = DEFAULTS.nodefs if call.view == View.ONE_SIGNAL else DEFAULTS.imagefs
    return not call.has_thresholds and _adds_files(call.machine) and _denies(call, threshold)


def _condition_is_unexplained(call: Call, _: str) -> bool:
    return not set(call.conditions) <= set(call.kubelet.conditions(as_assumed(call)))


def _adds_files(machine: Machine) -> bool:
    return machine.is_pod_new and machine.pods[0].disk > 0


class Reason(NamedTuple):
    """When an unknown is fair, and the proof: two nodes that look the same in a view, and end differently."""

    applies: Callable[[Call, str], bool]
    view: View
    stays: Machine
    goes: Machine


_WRITER: Final = Machine((Pod("writer", 100, disk=5000),), "disk", is_pod_new=True, system_disk=82_000)
_LARGE: Final = Pod("large", 2500)
_RECOVERING: Final = replace(_WRITER, is_pod_new=False, system_disk=78_000, had_pressure=True)
_SECOND: Final = replace(
    _WRITER, pods=(*_WRITER.pods, Pod("goes-first", 100, disk=100, priority=-10)), is_pod_new=False
)
_BEYOND_SOFT: Final = Machine((_LARGE,), thresholds=Thresholds(soft_memory=500), system_memory=1200)
_BEYOND_BOTH: Final = Machine(
    (Pod("writer", 100, disk=88_000), Pod("goes-first", 100, disk=100, priority=-10)),
    "disk",
    thresholds=Thresholds(imagefs=0, soft_nodefs=15),
    system_disk=4000,
)

HIDDEN_VOLUME: Final = "metrics leave out a volume in memory"
REASONS: Final = {
    "metrics have no figures for the disk": Reason(
        _disk_is_unmeasured, View.METRICS, stays=replace(_WRITER, system_disk=20_000), goes=_WRITER
    ),
    HIDDEN_VOLUME: Reason(
        _volume_is_unmeasured,
        View.METRICS,
        stays=Machine((_LARGE, Pod("model", 50, in_volume=100)), is_pod_new=True, system_memory=800),
        goes=Machine((_LARGE, Pod("model", 50, in_volume=500)), is_pod_new=True, system_memory=400),
    ),
    "the Node contradicts a default for the disk": Reason(
        _default_is_denied,
        View.NO_CONFIGURATION,
        stays=replace(_WRITER, system_disk=87_000, thresholds=Thresholds(nodefs=5, imagefs=5)),
        goes=replace(_WRITER, system_disk=87_000, thresholds=Thresholds(imagefs=0)),
    ),
    "deleting unused images may be enough": Reason(
        _images_decide, View.EVERYTHING, stays=replace(_WRITER, unused_images=10_000), goes=_WRITER
    ),
    "deleting the image of an evicted Pod may be enough": Reason(
        _image_of_victim_decides, View.LATER_SUMMARY, stays=replace(_SECOND, image_of_first_victim=10_000), goes=_SECOND
    ),
    "the pressure may end within a grace period": Reason(
        _grace_period_decides, View.EVERYTHING, stays=replace(_BEYOND_SOFT, is_pressure_brief=True), goes=_BEYOND_SOFT
    ),
    "deleting unused images may be enough, if the rest of the pressure ends within a grace period": Reason(
        _images_and_grace_period_decide,
        View.EVERYTHING,
        stays=replace(_BEYOND_BOTH, unused_images=4000, is_pressure_brief=True),
        goes=_BEYOND_BOTH,
    ),
    "no default explains a condition": Reason(
        _condition_is_unexplained,
        View.LATE_CONDITIONS,
        stays=_RECOVERING,
        goes=replace(_RECOVERING, thresholds=Thresholds(nodefs=20)),
    ),
}

"""Records what the eviction manager does on a few nodes, so that the short tests can compare without Go.

If you change how nodes are generated, record ``sample.jsonl`` again with ``python -m recorder.views.sample``.
"""

import json
from contextlib import closing
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Final

from podlaw.api import load_rules
from recorder.chain import ask
from recorder.differential.recorders import Recorders, build
from recorder.views.calls import Call
from recorder.views.doubts import REASONS
from recorder.views.growth import outcome
from recorder.views.kubelet import Kubelet
from recorder.views.machines import Machine, Pod, Thresholds
from recorder.views.tally import compare

MINOR: Final = "1.35"
SEED: Final = 1
COUNT: Final = 50
_FILE: Final = Path(__file__).with_suffix(".jsonl")

_WEB: Final = Pod("web", 900, memory_request=512)
_IMPORTANT: Final = replace(_WEB, in_app=650, priority=1000)
_CACHE: Final = Pod("cache", 1000, memory_request=800)
_NODE: Final = Machine((_WEB, _CACHE), is_pod_new=True, allocatable=1400)
GROWING: Final = {
    "within its request at the threshold": _NODE,
    "first at the threshold": replace(_NODE, pods=(replace(_WEB, memory_request=199), _CACHE)),
    "too large for what a neighbour frees": replace(_NODE, pods=(replace(_WEB, in_app=1401), _CACHE)),
    "with a minimum reclaim": replace(
        _NODE,
        pods=(_IMPORTANT, Pod("cache", 510), Pod("queue", 490)),
        thresholds=Thresholds(memory_reclaim=300),
    ),
    "beside a crashing neighbour": replace(
        _NODE, pods=(_IMPORTANT, _CACHE, Pod("crashing", 0, crash_state="terminated"))
    ),
}
"""New Pods on a node with 400Mi of room, in situations that a small sample may lack."""


def recorded_kubelet() -> Kubelet:
    """Return an eviction manager that knows the nodes of the sample, of ``GROWING`` and of the reasons."""
    return Kubelet(cycles=dict(map(json.loads, _FILE.read_text("utf-8").splitlines())))


def record() -> None:
    """Write the sample again."""
    with closing(Recorders(build([MINOR]))) as recorders:
        kubelet = Kubelet(partial(ask, recorders, MINOR))
        policy = load_rules()
        compare(policy, kubelet, MINOR, SEED, COUNT)
        for machine in GROWING.values():
            outcome(kubelet, machine)
        for reason in REASONS.values():
            for machine in (reason.stays, reason.goes):
                kubelet.conditions(machine)
                outcome(kubelet, machine)
            reason.applies(Call(reason.stays, reason.view, kubelet), "evicted")
    _FILE.write_text("".join(f"{json.dumps(cycle)}\n" for cycle in kubelet.cycles.items()), "utf-8")


if __name__ == "__main__":
    record()

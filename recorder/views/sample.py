"""Records what the eviction manager does on a few nodes, so that the short tests can compare without Go."""

import json
from contextlib import closing
from functools import partial
from pathlib import Path
from typing import Final

from podlaw.api import load_rules
from recorder.chain import ask
from recorder.differential.recorders import Recorders, build
from recorder.views.calls import Call
from recorder.views.doubts import REASONS
from recorder.views.kubelet import Kubelet
from recorder.views.tally import compare

MINOR: Final = "1.35"
SEED: Final = 1
COUNT: Final = 80
_FILE: Final = Path(__file__).with_suffix(".jsonl")


def recorded_kubelet() -> Kubelet:
    """Return an eviction manager that knows the nodes of the sample, and those of the reasons."""
    return Kubelet(cycles=dict(map(json.loads, _FILE.read_text("utf-8").splitlines())))


def record() -> None:
    """Write the sample again."""
    with closing(Recorders(build([MINOR]))) as recorders:
        kubelet = Kubelet(partial(ask, recorders, MINOR))
        compare(load_rules(), kubelet, MINOR, SEED, COUNT)
        for reason in REASONS.values():
            kubelet.outcome(reason.stays)
            kubelet.outcome(reason.goes)
            reason.applies(Call(reason.stays, reason.view, kubelet), "evicted")
    _FILE.write_text("".join(f"{json.dumps(cycle)}\n" for cycle in kubelet.cycles.items()), "utf-8")


if __name__ == "__main__":
    record()

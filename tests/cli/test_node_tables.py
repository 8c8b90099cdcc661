"""The layout of tables and sync cycles about a node."""

import msgspec

from podlaw.cli.nodes.conclusions import SyncCycle
from podlaw.cli.nodes.text import cycle_lines, table
from podlaw.cli.output.style import Style


def test_long_names_get_a_line_of_their_own():
    name = "kube-system/kube-controller-manager-control-plane kube-controller-manager"
    lines = table([("container", "oom_score_adj", "cpu.max"), (name, "-997", "no limit")], Style())
    assert [line.strip() for line in lines] == ["container", "oom_score_adj  cpu.max", name, "-997           no limit"]


def test_each_event_of_a_sync_cycle_gets_a_line():
    eviction = {"signal": "nodefs.available", "gracePeriodSeconds": 1, "message": "low on disk"}
    cycle = {
        "nodeReclaim": {"nodefs.available": ["containers", "images"]},
        "localStorageMessage": {"logs": "above its limit"},
        "evictions": [eviction | {"pod": "a"}, eviction | {"pod": "b"}],
    }
    assert list(cycle_lines("10s", msgspec.convert(cycle, SyncCycle))) == [
        "10s: conditions: none",
        "  nodefs.available: containers, images",
        "  evicted: logs: above its limit",
        "  one of 2 outcomes, which of them is left to chance:",
        "  evicted for nodefs.available: a, grace 1s: low on disk",
        "  evicted for nodefs.available: b, grace 1s: low on disk",
    ]

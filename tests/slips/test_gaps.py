"""If a node's state loses one element, a bad result does not turn into a good one without a word."""

import re

import pytest

from podlaw.engine import RequestError
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.slips.gaps import CALLS, gaps_in, request_for

# The changes after which the input is a plausible description of another node.
PLAUSIBLE = (
    r"delete kubelet_config/eviction(Hard/.*|MinimumReclaim.*)",  # its kubelet has other settings
    r"delete pods/\d",  # it runs fewer Pods
    r"delete pods/\d/spec/containers/\d/resources.*",  # a Pod requests less
    r"delete node/status/allocatable",  # the API server then copies the capacity
    r"delete node/spec(/taints(/\d)?)?",  # it has no taint
    r"delete node/status/conditions(/\d)?",  # it reports no pressure
    r"misspell node/status/conditions/\d/type",  # anybody can add a type of condition
)
PLAUSIBLE_FOR_FIT = (*PLAUSIBLE, r"delete summary/node(/memory)?")  # a fit needs no measurements


def doubts_in(verdict):
    on_node = verdict.on_node
    assumptions = {"empty": on_node.fit.is_node_empty, "thresholds": on_node.eviction.has_assumed_thresholds}
    return {
        *(finding.name for finding in verdict.findings),
        *(unknown.input for unknown in on_node.unknown),
        *(name for name, is_assumed in assumptions.items() if is_assumed),
    }


def find_silent_gaps(policy, call, gaps):
    subject, state = CALLS[call]
    complete = evaluate(request_for(subject, state), policy).verdict
    is_evicted = complete.on_node.eviction.evicted == pb.DECISION_YES
    assert is_evicted or complete.on_node.fit.fits == pb.DECISION_NO
    assert not [name for name in doubts_in(complete) if name.startswith(("partial-", "incomplete-", "node-state/"))]

    plausible = "|".join(PLAUSIBLE if is_evicted else PLAUSIBLE_FOR_FIT)
    for gap in gaps:
        if re.fullmatch(plausible, str(gap)):
            continue
        try:
            verdict = evaluate(request_for(subject, gap.apply(state)), policy).verdict
        except RequestError:
            continue
        result = verdict.on_node
        reassures = result.eviction.evicted == pb.DECISION_NO if is_evicted else result.fit.fits == pb.DECISION_YES
        if reassures and doubts_in(verdict) <= doubts_in(complete):
            yield str(gap)


@pytest.mark.parametrize(
    ("call", "name"),
    [
        ("container limit", "delete summary/pods/0/containers/0/logs"),
        ("memory", "delete summary/pods/0/memory"),
        ("memory of all Pods", "delete summary/node/systemContainers/0/memory"),
        ("second victim", "rename kubelet_config/evictionMinimumReclaim"),
        ("layer on a full disk", "delete summary/pods/0/containers"),
        ("volume on a full disk", "misspell summary/pods/0/volume/0/name"),
        ("inodes", "delete summary/pods/0/containers/0/rootfs/inodesUsed"),
        ("processes", "delete summary/pods/0/process_stats"),
        ("metrics", "delete metrics/0/containers/0"),
        ("small node", "rename node/status/allocatable"),
        ("full node", "delete pods/0/spec"),
        ("full node", "rename pods/0/spec/containers/0/resources/requests/cpu"),
        ("reported pressure", "delete node/status/conditions/0/type"),
        ("taint for pressure", "misspell node/spec/taints/0/effect"),
        ("measured pressure", "delete summary/node/memory/availableBytes"),
    ],
)
def test_one_gap_of_each_kind(policy, call, name):
    _, state = CALLS[call]
    (gap,) = (gap for gap in gaps_in(state) if str(gap) == name)
    assert list(find_silent_gaps(policy, call, [gap])) == []


@pytest.mark.long
@pytest.mark.search
@pytest.mark.parametrize("call", CALLS)
def test_all_gaps(policy, call):
    _, state = CALLS[call]
    assert list(find_silent_gaps(policy, call, gaps_in(state))) == []

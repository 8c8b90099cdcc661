"""Released names work in modules that have not moved, where the table of renames has no effect."""

from podlaw.answers.placing.placement import with_nodes
from podlaw.manifests.contents import Documents
from podlaw.manifests.unit_sum import UnitSum
from podlaw.v1 import policy_pb2 as pb


def test_with_nodes_takes_wanted():
    assert list(with_nodes([], Documents(), ask=None, wanted=pb.EvaluateRequest())) == []


def test_only_a_sum_has_summed_units():
    unit = Documents()
    assert unit.summed_units == []
    assert UnitSum(members=[unit], shared=[]).summed_units == [unit]

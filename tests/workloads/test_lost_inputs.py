"""What the rules did not get to see is reported."""

import json

import pytest
from google.rpc.status_pb2 import Status

from podlaw.engine import Request
from podlaw.engine.input_adapter import CONTEXT, InputAdapter
from podlaw.engine.inspection import inputs_needed
from podlaw.manifests.documents import Reader
from podlaw.manifests.units.subjects import Source
from podlaw.workloads.answer import RefusedQuestion
from podlaw.workloads.namespaces import Namespaces
from tests.cli.situations import in_shop, quota


@pytest.mark.parametrize(
    ("name", "value", "count"),
    [("summary", {"node": {}}, 1), ("kubeletConfig", {"maxPods": 1}, 1), ("nodeCount", 3, 1), ("onlyPod", True, 0)],
)
def test_an_input_that_a_subpolicy_lacks(policy, name, value, count):
    request, warnings = InputAdapter(policy.outline, is_subpolicy=True).adapt(Request({name: value}))
    assert request.inputs == {}
    assert [warning.name for warning in warnings] == ["inputs/not-checked"] * count


def test_no_shipped_rule_reads_the_context_that_is_dropped_silently(policy):
    """The exceptions are the classes that callers also send to older rules without their plugins."""
    assert CONTEXT & set(inputs_needed(policy, Request({}))) <= {
        "operation",
        "priorityClass",
        "defaultStorageClass",
    }


def test_a_service_is_not_checked_if_its_namespace_has_no_answer():
    reader = Reader("")
    for value in (quota({"services": "0"}), in_shop("Service", "web", {})):
        reader.source(Source("all.json", json.dumps(value).encode()))

    def refuse(_):
        raise RefusedQuestion(Status(message="no time"))

    members = Namespaces([], reader.documents, refuse).check_all()
    assert any(member.subject.kind == "Service" and "no time" in member.why_not_checked for member in members), members

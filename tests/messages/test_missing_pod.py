"""A request that has lost its Pod gets a warning, and one that validates LimitRanges does not."""

import json
from math import inf

import pytest

from podlaw.messages.evaluation import evaluate
from podlaw.server.answering import answer
from podlaw.server.jobs import Job
from podlaw.v1 import policy_pb2 as pb
from tests.builders import claim, container, limit_range, pod, quota

MISSING = "inputs/missing-pod"
RANGES = [{"text": json.dumps(limit_range(min={"memory": "64Mi"}))}]
QUOTAS = [{"text": json.dumps(quota({"pods": "4"}))}]
POD = {"text": json.dumps(pod(container(limits={"memory": "128Mi"})))}
CLAIM = {"text": json.dumps(claim())}


@pytest.mark.parametrize(
    ("fields", "names"),
    [
        ({"limit_ranges": RANGES, "facets": ["decision", "jsonPatch"]}, [MISSING]),
        ({"limit_ranges": RANGES, "facets": ["qosClass", "podRequests"]}, [MISSING]),
        ({"resource_quotas": QUOTAS, "facets": ["podRequests"]}, [MISSING]),
        ({"limit_ranges": RANGES}, []),
        ({"limit_ranges": RANGES, "facets": ["decision", "object"]}, []),
        ({"limit_ranges": RANGES, "pod": POD, "facets": ["qosClass"]}, []),
        ({"limit_ranges": RANGES, "persistent_volume_claim": CLAIM, "facets": ["jsonPatch"]}, []),
    ],
)
def test_a_facet_about_a_pod(policy, fields, names):
    response = evaluate(pb.EvaluateRequest(**fields), policy)
    assert response.outcome == pb.ADMISSION_ADMITTED
    assert [finding.name for finding in response.verdict.findings] == names


@pytest.mark.parametrize(
    ("entry", "names"),
    [
        ({}, [MISSING]),
        ({"facets": ["decision"]}, [MISSING]),
        ({"facets": ["qosClass"]}, [MISSING]),
        ({"pod": POD}, []),
        ({"limit_ranges": RANGES}, []),
        ({"resource_quotas": QUOTAS}, []),
    ],
)
def test_an_entry_of_a_batch(policy, entry, names):
    batch = pb.BatchEvaluateRequest(requests=[entry], limit_ranges=RANGES)
    job = Job("BatchEvaluate", batch.SerializeToString(), request_id="", deadline=inf, turn=inf)
    (result,) = pb.BatchEvaluateResponse.FromString(answer(job, policy, lambda: False, None).data).results
    assert result.response.outcome == pb.ADMISSION_ADMITTED
    assert [finding.name for finding in result.response.verdict.findings] == names

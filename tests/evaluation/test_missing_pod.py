"""A request that has lost its Pod is an error, and one that validates LimitRanges is not."""

import json
from math import inf

import pytest

from podlaw.engine import RequestError
from podlaw.evaluation.call import evaluate
from podlaw.server.answering import answer
from podlaw.server.jobs import Job
from podlaw.v1 import policy_pb2 as pb
from tests.builders import claim, container, limit_range, node, pod, quota

RANGES = [{"text": json.dumps(limit_range(min={"memory": "64Mi"}))}]
QUOTAS = [{"text": json.dumps(quota({"pods": "4"}))}]
POD = {"text": json.dumps(pod(container(limits={"memory": "128Mi"})))}
CLAIM = {"text": json.dumps(claim())}
NODE = {"node": {"text": json.dumps(node())}}


@pytest.mark.parametrize(
    ("fields", "part"),
    [
        ({"limit_ranges": RANGES, "facets": ["decision", "jsonPatch"]}, "the facet 'jsonPatch'"),
        ({"resource_quotas": QUOTAS, "facets": ["podRequests"]}, "the facet 'podRequests'"),
        ({"limit_ranges": RANGES, "node": NODE}, "the field `node`"),
        ({"limit_ranges": RANGES, "owner": {"text": "kind: Job"}}, "the field `owner`"),
        ({"resource_quotas": QUOTAS, "default_storage_class": {"text": "{}"}}, "the field `defaultStorageClass`"),
    ],
)
def test_a_part_that_needs_a_pod(policy, fields, part):
    with pytest.raises(RequestError, match=f"pod: is missing: send it, or leave out {part} to"):
        evaluate(pb.EvaluateRequest(**fields), policy)
    assert evaluate(pb.EvaluateRequest(pod=POD, **fields), policy).outcome == pb.ADMISSION_ADMITTED


def test_an_update_that_has_lost_both_objects(policy):
    request = pb.EvaluateRequest(limit_ranges=RANGES, operation=pb.OPERATION_UPDATE, subresource="resize")
    with pytest.raises(RequestError, match="pod: is missing: send it, or leave out the field `subresource`"):
        evaluate(request, policy)


@pytest.mark.parametrize(
    "fields",
    [
        {"limit_ranges": RANGES},
        {"limit_ranges": RANGES, "facets": ["decision", "object"]},
        {"limit_ranges": RANGES, "persistent_volume_claim": CLAIM, "facets": ["jsonPatch"]},
    ],
)
def test_a_request_that_needs_no_pod(policy, fields):
    assert evaluate(pb.EvaluateRequest(**fields), policy).outcome == pb.ADMISSION_ADMITTED


@pytest.mark.parametrize(
    ("entry", "is_error"),
    [
        ({}, True),
        ({"facets": ["decision"]}, True),
        ({"pod": POD}, False),
        ({"limit_ranges": RANGES}, False),
        ({"resource_quotas": QUOTAS}, False),
        ({"node": NODE}, False),
    ],
)
def test_an_entry_of_a_batch(policy, entry, is_error):
    batch = pb.BatchEvaluateRequest(requests=[entry], limit_ranges=RANGES)
    job = Job("BatchEvaluate", batch.SerializeToString(), request_id="", deadline=inf, turn=inf)
    (result,) = pb.BatchEvaluateResponse.FromString(answer(job, policy, lambda: False, None).data).results
    assert result.HasField("error") == is_error

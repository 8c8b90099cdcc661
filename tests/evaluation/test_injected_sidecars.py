"""A call about one Pod says that an injector will add a container which podlaw has not checked."""

import json

import pytest

from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.manifests.documents import Reader
from podlaw.manifests.units.subjects import Source
from podlaw.messages.requests.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.local_client import LocalClient
from podlaw.workloads.pipeline import answers
from tests.builders import container, limit_range, pod, quota

INJECTED = "sidecars/injected"
APP = container(limits={"cpu": "500m"})
PROXY = container("linkerd-proxy", limits={"cpu": "100m"})
QUOTA = quota({"limits.cpu": "4"})
ISTIO = {"metadata": {"name": "shop", "labels": {"istio-injection": "enabled"}}}


def linkerd(manifest, inject="enabled", **metadata):
    return manifest | {"metadata": {**manifest["metadata"], "annotations": {"linkerd.io/inject": inject}, **metadata}}


def ask(policy, inputs, cache=None, facets=()):
    request = request_with({"resourceQuotas": [QUOTA], **inputs}, pb.EvaluateRequest(facets=facets))
    response = evaluate(request, policy, None, cache)
    assert response.outcome == (pb.ADMISSION_NOT_CHECKED if warnings(response.verdict) else pb.ADMISSION_ADMITTED)
    return response.verdict


def warnings(verdict):
    return [finding for finding in verdict.findings if finding.name == INJECTED]


@pytest.mark.parametrize("facets", [(), ("qosClass",), ("onNode",), ("decision",)])
def test_a_pod_that_asks_for_linkerd_under_a_quota(policy, facets):
    (warning,) = warnings(ask(policy, {"pod": linkerd(pod(APP))}, facets=facets))
    assert warning.summary.startswith("Linkerd will add a container that was not checked, and ResourceQuota ")


def test_a_namespace_that_asks_for_istio_under_a_limit_range(policy):
    inputs = {"pod": pod(APP), "namespace": ISTIO, "resourceQuotas": [], "limitRanges": [limit_range(max={"cpu": "1"})]}
    (warning,) = warnings(ask(policy, inputs))
    assert warning.summary.startswith("Istio will add a container that was not checked, and LimitRange ")
    assert warning.object.kind == "Pod"


QUIET = {
    "no injector": {"pod": pod(APP)},
    "turned off": {"pod": linkerd(pod(APP), "disabled")},
    "has its sidecar": {"pod": linkerd(pod(APP, PROXY))},
    "has a native sidecar": {"pod": linkerd(pod(APP, initContainers=[PROXY | {"restartPolicy": "Always"}]))},
    "exists": {"pod": linkerd(pod(APP), uid="a")},
    "only Pods are counted": {"pod": linkerd(pod(APP)), "resourceQuotas": [quota({"pods": "4"})]},
    "no text": {"pod": linkerd(pod(APP), [])},
}


@pytest.mark.parametrize("name", QUIET)
@pytest.mark.parametrize("facets", [(), ("onNode",)])
def test_a_near_miss_stays_quiet_beside_a_cached_warning(policy, name, facets):
    cache = ResponseCache(1_000_000)
    for _ in range(2):
        assert len(warnings(ask(policy, {"pod": linkerd(pod(APP))}, cache, facets))) == 1
        assert warnings(ask(policy, QUIET[name], cache, facets)) == []


def test_manifests_get_the_warning_once(policy):
    reader = Reader("")
    for manifest in (QUOTA, linkerd(pod(APP))):
        reader.source(Source("all.json", json.dumps(manifest).encode()))
    found = answers(reader.documents, pb.EvaluateRequest(), LocalClient(policy))
    assert [finding.name for answer in found for finding in answer.findings] == [INJECTED]

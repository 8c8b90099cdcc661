"""Requests for a Kubernetes version that the rules do not cover."""

import pytest

from podlaw import api
from podlaw.engine import RequestError
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from podlaw.workloads.response import evaluate_manifests

POD = "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: app, image: a}]}}"
NEAREST = "kubernetes/nearest-version"


@pytest.mark.parametrize(("version", "choose"), [("v1.99.2-gke.1", max), ("1.9", min)])
def test_the_nearest_version_answers_and_says_so(policy, version, choose):
    verdict = api.evaluate(POD, kubernetes=version, allow_nearest_kubernetes=True)
    assert verdict.kubernetes == choose(policy.minors)
    assert [(finding.name, finding.severity) for finding in verdict.findings] == [(NEAREST, pb.SEVERITY_WARNING)]
    minor = ".".join(version.lstrip("v").split(".")[:2])
    notice = f"the rules do not cover Kubernetes {minor}: answers are for {verdict.kubernetes}"
    assert notice in verdict.findings[0].summary


@pytest.mark.parametrize("version", ["", "v1.35.4"])
def test_a_known_version_has_no_warning(version):
    assert not api.evaluate(POD, kubernetes=version, allow_nearest_kubernetes=True).findings


@pytest.mark.parametrize(("version", "is_allowed"), [("1.99", False), ("latest", True), ("1.99 or so", True)])
def test_other_versions_stay_errors(version, is_allowed):
    with pytest.raises(RequestError, match=r"kubernetes: .* is not known"):
        api.evaluate(POD, kubernetes=version, allow_nearest_kubernetes=is_allowed)


def test_a_node_alone_and_manifests_have_the_warning_once(policy):
    nearest = {"kubernetes": "1.99", "allow_nearest_kubernetes": True}
    of_node = evaluate(pb.EvaluateRequest(node={}, **nearest), policy)
    of_files = evaluate_manifests(pb.EvaluateManifestsRequest(files=[{"name": "a", "text": POD}], **nearest), policy)
    for warnings in (of_node.node_report.findings, of_files.warnings, api.evaluate_manifests(POD, **nearest).warnings):
        assert [warning.name for warning in warnings] == [NEAREST]
    assert of_files.objects[0].verdict.kubernetes == max(policy.minors)

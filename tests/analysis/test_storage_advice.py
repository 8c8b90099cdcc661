"""A warning that advises a storage or memory limit says if that limit would replace a default request."""

import pytest

from podlaw.conformance.case_files.earlier_warnings import worded_as_expected
from podlaw.engine import Request
from tests.builders import container, limit_range, pod

REMINDER = ". A limit without a request becomes the request, so set both"
DISK = "ephemeral-storage"


@pytest.mark.parametrize(
    ("name", "resource", "default", "empty_dir"),
    [
        ("lone-limit", DISK, {}, {}),
        ("volume-above-budget", DISK, {DISK: "20Mi"}, {"sizeLimit": "400Mi"}),
        ("memory-volume-above-limit", "memory", {"memory": "20Mi"}, {"sizeLimit": "400Mi", "medium": "Memory"}),
    ],
)
def test_following_the_advice_keeps_the_request(policy, name, resource, default, empty_dir):
    def evaluate(**resources):
        app = container(**resources) | {"volumeMounts": [{"name": "data", "mountPath": "/data"}]}
        given = pod(app, container("logs", limits={DISK: "1Mi"}), volumes=[{"name": "data", "emptyDir": empty_dir}])
        ranges = [limit_range(default=default, defaultRequest={resource: "4Mi"})]
        verdict = policy.evaluate(Request({"pod": given, "limitRanges": ranges}))
        request = verdict.objects["pod"]["spec"]["containers"][0]["resources"]["requests"][resource]
        return request, [warning.summary for warning in verdict.warnings if warning.name == f"storage/{name}"]

    _, (plain,) = evaluate(requests={resource: "4Mi"})
    assert evaluate() == ("4Mi", [plain + REMINDER])
    assert evaluate(limits={resource: "420Mi"}) == ("420Mi", [])
    assert evaluate(limits={resource: "420Mi"}, requests={resource: "4Mi"}) == ("4Mi", [])
    assert worded_as_expected([plain + REMINDER], [plain]) == [plain]

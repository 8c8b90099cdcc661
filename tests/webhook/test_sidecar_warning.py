"""Nobody can resolve the warning about an injected sidecar, so only a new workload gets it."""

import pytest

from tests.builders import container, deployment, manifest, pod, quota
from tests.webhook.in_process import View, answered, review_of

APP = container(limits={"cpu": "100m"})
WEB = deployment(APP)
MESH = manifest("Namespace", "shop") | {"metadata": {"name": "shop", "labels": {"istio-injection": "enabled"}}}


@pytest.mark.parametrize(
    ("new", "old", "names"),
    [
        pytest.param(WEB, None, ("sidecars/injected",), id="new workload"),
        pytest.param(deployment(APP | {"image": "web:2"}), WEB, (), id="new image"),
        pytest.param(WEB | {"spec": WEB["spec"] | {"replicas": 9}}, WEB, (), id="more replicas"),
        pytest.param(pod(APP), None, (), id="Pod that the injector has skipped"),
    ],
)
def test_who_gets_the_warning(policy, new, old, names):
    answer = answered(policy, review_of(new, old), View(MESH, quota({"limits.cpu": "40"})))
    assert answer.names == names
    assert bool(answer.warnings) == bool(names)

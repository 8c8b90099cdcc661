"""The starter rules that remove and overwrite amounts, in the mutating webhook."""

import asyncio
import json

import jsonpatch
import pytest

from podlaw.cli.main import main
from podlaw.engine import Policy
from podlaw.webhook.messages import read_review
from podlaw.webhook.reviewer import Reviewer
from tests import builders
from tests.rule_folders import write
from tests.serving import DEADLINE
from tests.webhook.asking import changed
from tests.webhook.in_process import Calls, View

LIMITS = {"cpu": "1", "memory": "1Gi"}
HALVED = {"limits": {"memory": "1Gi"}, "requests": {"cpu": "500m", "memory": "512Mi"}}
WHOLE = {"limits": {"memory": "1Gi"}, "requests": LIMITS}


def spec(**resources):
    return builders.pod(builders.container(**resources))["spec"]


@pytest.fixture(scope="module")
def house(tmp_path_factory):
    folder = tmp_path_factory.mktemp("amounts") / "house"
    assert main(["rules", "init", str(folder), "--only", "no-cpu-limits", "request-share"]) == 0
    return folder


def applied(**resources):
    return {"kubectl.kubernetes.io/last-applied-configuration": json.dumps({"spec": spec(**resources)})}


class WithController(View):
    async def stored(self, *_):
        template = {"spec": spec(limits=LIMITS)}
        return {"apiVersion": "apps/v1", "metadata": {"name": "web", "uid": "1"}, "spec": {"template": template}}


OWNER = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": "1", "controller": True}


@pytest.mark.long
@pytest.mark.parametrize(
    ("metadata", "wanted"),
    [
        pytest.param({"ownerReferences": [OWNER]}, HALVED, id="owned"),
        pytest.param({"annotations": applied(limits=LIMITS)}, HALVED, id="applied without requests"),
        pytest.param({"annotations": applied(limits=LIMITS, requests=LIMITS)}, WHOLE, id="applied with requests"),
        pytest.param({}, WHOLE, id="no sign"),
    ],
)
def test_only_copied_requests_are_halved(house, metadata, wanted):
    review = changed("Pod bare", spec=spec(limits=LIMITS, requests={**LIMITS}), metadata={"name": "web", **metadata})
    reviewer = Reviewer(WithController(), Calls(Policy.load(house)), DEADLINE)
    patch = asyncio.run(reviewer.defaults(read_review(json.dumps(review).encode()))).patch
    assert jsonpatch.apply_patch(review["request"]["object"], patch)["spec"] == spec(**wanted)


@pytest.mark.long
def test_their_examples_hold(podlaw, house):
    assert podlaw("rules", "check", house).out.startswith("4 rules in 3 rule sets: all are sound")
    ran = podlaw("rules", "test", house)
    assert "no tests found, so only the 9 examples" in ran.out
    assert ran.status == 0


def test_explain_names_the_rule_that_removed_an_amount(podlaw, house, tmp_path):
    pod = builders.pod(builders.container(limits=LIMITS))
    (tmp_path / "pod.json").write_text(json.dumps(pod))
    shown = podlaw("explain", "-f", tmp_path / "pod.json", "--rules", house).out
    assert "Removed by house rule house-no-cpu-limits/removed: cpu limit of app, 1" in shown


POD_LEVEL = """ruleset: pod-level
version: 1.0.0
stage: houseDefaults
rules:
- name: memory limit
  when: pod.effectiveLimits["memory"] is absent
  fill: pod.resources.limits["memory"]
  with: 1Gi
  examples:
  - given: {container: {}}
    since: "1.34"
    fills: {podLevel.limits.memory: 1Gi}
"""


@pytest.mark.long
def test_a_default_creates_the_pod_level_resources(podlaw, tmp_path):
    manifest = "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n"
    manifest += "stages: [{stage: houseDefaults, after: injection}]\n"
    folder = write(tmp_path / "house", {"policy.yaml": manifest, "pod-level.yaml": POD_LEVEL})
    assert podlaw("rules", "check", folder).status == 0

    review = changed("Pod bare", spec=spec(requests={"memory": "512Mi"}))
    reviewer = Reviewer(WithController(), Calls(Policy.load(folder)), DEADLINE)
    patch = asyncio.run(reviewer.defaults(read_review(json.dumps(review).encode()))).patch
    patched = jsonpatch.apply_patch(review["request"]["object"], patch)
    assert patched["spec"]["resources"]["limits"] == {"memory": "1Gi"}

"""The audit log of a real API server with a MutatingAdmissionPolicy gives no wrong case."""

import json
import time

import pytest

from tests.cluster.control_plane import control_plane
from tests.places import ROOT
from tests.serving import wait_until

pytestmark = pytest.mark.cluster

GROUP = "admissionregistration.k8s.io/v1beta1"
SHOP = "/api/v1/namespaces/shop"
RAISE = '[JSONPatch{op: "add", path: "/spec/containers/0/resources/limits/memory", value: object.metadata.name}]'
POLICY = {
    "failurePolicy": "Fail",
    "reinvocationPolicy": "Never",
    "matchConstraints": {
        "resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]
    },
    "matchConditions": [{"name": "named-after-bytes", "expression": 'object.metadata.name != "untouched"'}],
    "mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": RAISE}}],
}


def create(cluster, name):
    pod = {"metadata": {"name": name}, "spec": {"containers": [{"name": "app", "image": "app:1"}]}}
    return cluster.call("POST", f"{SHOP}/pods?dryRun=All", pod)


def test_what_the_policy_may_have_changed_is_left_out(podlaw, tmp_path):
    log = tmp_path / "audit.log"
    flags = f"--audit-policy-file={ROOT / 'deploy' / 'audit-policy.yaml'}", f"--audit-log-path={log}"
    gates = "--feature-gates=MutatingAdmissionPolicy=true", f"--runtime-config={GROUP}=true"
    limits = {"limits": [{"type": "Container", "default": {"memory": "1000"}, "max": {"memory": "5000"}}]}
    with control_plane(tmp_path, *flags, *gates) as cluster:
        for path, name, spec in (
            ("/api/v1/namespaces", "shop", {}),
            (f"{SHOP}/limitranges", "limits", limits),
            (f"/apis/{GROUP}/mutatingadmissionpolicies", "raise", POLICY),
            (f"/apis/{GROUP}/mutatingadmissionpolicybindings", "raise", {"policyName": "raise"}),
        ):
            status, body = cluster.call("POST", path, {"metadata": {"name": name}, "spec": spec})
            assert status == 201, body
        time.sleep(1)  # a request just after a new LimitRange is left out for that reason
        wait_until(lambda: "maximum memory" in create(cluster, "9000")[1].get("message", ""))
        assert [create(cluster, name)[0] for name in ("2000", "untouched")] == [201, 201]
        wait_until(lambda: '"name":"untouched","apiVersion"' in log.read_text())
    events = log.read_text().splitlines(keepends=True)
    for lines in (events, [line for line in events if "mutatingadmissionpolicies" not in line]):
        log.write_text("".join(lines))
        recorded = podlaw("cases", "record", "--audit-log", log)
        assert "1  something else changed the resources" in recorded.err
        assert "a MutatingAdmissionPolicy may have changed the object before it was rejected" in recorded.err
        assert recorded.out, recorded.err
        assert json.loads(recorded.out.splitlines()[-1])["input"]["pod"]["metadata"]["name"] == "untouched"
        (tmp_path / "cases.jsonl").write_text(recorded.out)
        assert podlaw("cases", "replay", tmp_path / "cases.jsonl").status == 0

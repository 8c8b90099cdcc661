"""``podlaw cases record --audit-log`` where a MutatingAdmissionPolicy may have changed requests."""

import json

import pytest

from tests.conformance.audit_logs import LOG, NAMESPACE, POD, event

DEFAULT = {"limits": [{"type": "Container", "defaultRequest": {"memory": "128Mi"}}]}
RANGE = event(1, "create", "limitranges", {"kind": "LimitRange", "metadata": {"namespace": "shop"}, "spec": DEFAULT})
APP = {"name": "app", "image": "app", "resources": {"requests": {"cpu": "1"}}}
MORE = APP | {"resources": {"requests": {"cpu": "1", "memory": "128Mi"}}}


def admitted(**stored):
    asked = {"kind": "Pod", "metadata": {"name": "a"}, "spec": {"containers": [APP]}}
    return event(5, "create", "pods", asked | {"spec": asked["spec"] | stored}, requestObject=asked)


def policy(*resources, operation="CREATE"):
    rule = {"apiGroups": [""], "operations": [operation], "resources": resources}
    spec = {"matchConstraints": {"resourceRules": [rule]}}
    return {"kind": "MutatingAdmissionPolicy", "metadata": {"name": "r"}, "spec": spec}


def of_policy(second, verb, response=None):
    target = {"apiGroup": "admissionregistration.k8s.io", "resource": "mutatingadmissionpolicies", "name": "r"}
    return event(second, verb, "policies", response, objectRef=target)


@pytest.mark.parametrize(
    "stored",
    [
        pytest.param({"containers": [MORE]}, id="other container"),
        pytest.param({"containers": [APP | {"resources": {"requests": {"cpu": "2"}}}]}, id="other request"),
        pytest.param({"containers": [APP | {"resources": {}}]}, id="no resources"),
        pytest.param({"initContainers": [{"name": "proxy"}]}, id="init container"),
        pytest.param({"resources": {"limits": {"cpu": "2"}}}, id="pod-level limit"),
        pytest.param({"overhead": {"cpu": "1"}}, id="overhead"),
        pytest.param({"runtimeClassName": "sandbox"}, id="RuntimeClass"),
    ],
)
def test_an_unexplained_change_is_left_out(record, stored):
    ran = record([NAMESPACE, admitted(**stored)])
    assert ran.out == ""
    assert "1  something else changed the resources" in ran.err


@pytest.mark.parametrize(
    "events",
    [
        pytest.param([RANGE, admitted(containers=[MORE])], id="by a LimitRange"),
        pytest.param([admitted(priority=0, tolerations=[{"operator": "Exists"}])], id="by built-in plugins"),
        pytest.param([of_policy(1, "create", policy("pods")), admitted()], id="policy without a change"),
    ],
)
def test_an_explained_change_is_recorded(record, events):
    assert "1 recorded, 0 not rebuilt" in record([NAMESPACE, *events]).err


LATE = POD | {"requestReceivedTimestamp": "2026-01-01T00:00:50Z", "stageTimestamp": "2026-01-01T00:00:50.1Z"}


@pytest.mark.parametrize(
    ("events", "is_left_out"),
    [
        pytest.param([admitted(containers=[MORE])], True, id="unexplained change"),
        pytest.param([of_policy(2, "create", policy("pods"))], True, id="policy for Pods"),
        pytest.param([of_policy(2, "create", policy("*", operation="*"))], True, id="policy for everything"),
        pytest.param([of_policy(2, "create")], True, id="policy without a body"),
        pytest.param([of_policy(55, "list", {"items": [policy("pods")]})], True, id="listed later"),
        pytest.param([of_policy(55, "delete")], True, id="deleted later"),
        pytest.param([of_policy(2, "create", policy("pods")), of_policy(49, "delete")], True, id="deleted just before"),
        pytest.param([of_policy(2, "create", policy("pods")), of_policy(3, "delete")], False, id="deleted long before"),
        pytest.param(
            [of_policy(2, "create", policy("pods")), admitted(containers=[MORE]), of_policy(6, "delete")],
            False,
            id="deleted after its change",
        ),
        pytest.param(
            [of_policy(55, "create", policy("pods")), of_policy(56, "list", {"items": [policy("pods")]})],
            False,
            id="created later",
        ),
        pytest.param(
            [of_policy(2, "create", policy("services", "pods/resize"))], False, id="policy for other resources"
        ),
        pytest.param([of_policy(2, "create", policy("pods", operation="UPDATE"))], False, id="policy for updates"),
    ],
)
def test_a_rejection_under_a_policy(record, events, is_left_out):
    ran = record([*LOG[:2], LATE, *events])
    assert ("a MutatingAdmissionPolicy may have changed the object before it was rejected" in ran.err) is is_left_out, (
        ran.err
    )
    assert bool(ran.out) is not is_left_out


def test_a_policy_from_before_the_log(record, tmp_path):
    (tmp_path / "limits.json").write_text(json.dumps({"items": [policy("pods")]}))
    assert "may have changed the object" in record(LOG, "--limits", tmp_path / "limits.json").err

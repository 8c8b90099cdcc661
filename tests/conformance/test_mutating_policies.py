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
        {"containers": [MORE]},
        {"containers": [APP | {"resources": {"requests": {"cpu": "2"}}}]},
        {"containers": [APP | {"resources": {}}]},
        {"initContainers": [{"name": "proxy"}]},
        {"resources": {"limits": {"cpu": "2"}}},
        {"overhead": {"cpu": "1"}},
        {"runtimeClassName": "sandbox"},
    ],
)
def test_an_unexplained_change_is_left_out(record, stored):
    ran = record([NAMESPACE, admitted(**stored)])
    assert (ran.out, "1  something else changed the resources" in ran.err) == ("", True)


@pytest.mark.parametrize(
    "events",
    [
        [RANGE, admitted(containers=[MORE])],
        [admitted(priority=0, tolerations=[{"operator": "Exists"}])],
        [of_policy(1, "create", policy("pods")), admitted()],
    ],
)
def test_an_explained_change_is_recorded(record, events):
    assert "1 recorded, 0 not rebuilt" in record([NAMESPACE, *events]).err


LATE = POD | {"requestReceivedTimestamp": "2026-01-01T00:00:50Z", "stageTimestamp": "2026-01-01T00:00:50.1Z"}


@pytest.mark.parametrize(
    ("events", "is_left_out"),
    [
        ([admitted(containers=[MORE])], True),
        ([of_policy(2, "create", policy("pods"))], True),
        ([of_policy(2, "create", policy("*", operation="*"))], True),
        ([of_policy(2, "create")], True),
        ([of_policy(55, "list", {"items": [policy("pods")]})], True),
        ([of_policy(55, "delete")], True),
        ([of_policy(2, "create", policy("pods")), of_policy(49, "delete")], True),
        ([of_policy(2, "create", policy("pods")), of_policy(3, "delete")], False),
        ([of_policy(2, "create", policy("pods")), admitted(containers=[MORE]), of_policy(6, "delete")], False),
        ([of_policy(55, "create", policy("pods")), of_policy(56, "list", {"items": [policy("pods")]})], False),
        ([of_policy(2, "create", policy("services", "pods/resize"))], False),
        ([of_policy(2, "create", policy("pods", operation="UPDATE"))], False),
    ],
)
def test_a_rejection_under_a_policy(record, events, is_left_out):
    ran = record([*LOG[:2], LATE, *events])
    assert ("a MutatingAdmissionPolicy may have changed the object before it was rejected" in ran.err) is is_left_out
    assert bool(ran.out) is not is_left_out


def test_a_policy_from_before_the_log(record, tmp_path):
    (tmp_path / "limits.json").write_text(json.dumps({"items": [policy("pods")]}))
    assert "may have changed the object" in record(LOG, "--limits", tmp_path / "limits.json").err

"""A Pod that replaces a stored one gets new defaults; recorded answers of Kubernetes show which values are defaults."""

import json

import pytest

from podlaw.engine import Policy
from podlaw.workloads.old_defaults import without_defaults
from tests.cli.situations import pod
from tests.places import CASES


def recorded():
    """Recorded Pods to which one LimitRange added defaults."""
    for line in (CASES / "admission-generated.jsonl").read_text().splitlines()[::5]:
        case = json.loads(line)
        found = case["expect"].get("admission", {})
        if found.get("allowed") and found["annotation"] and len(case["input"]["limitRanges"]) == 1:
            yield case["input"], found


def test_defaults_in_recorded_answers_of_kubernetes(policy):
    """Without them, each container has again what its author wrote, and the requests copied from limits."""
    count = 0
    for given, found in recorded():
        pod = json.loads(json.dumps(given["pod"]))
        pod["metadata"].setdefault("annotations", {})["kubernetes.io/limit-ranger"] = found["annotation"]
        written = {}
        for key in ("containers", "initContainers"):
            for container in pod["spec"].get(key, ()):
                own = container.get("resources", {})
                limits = own.get("limits", {})
                written[container["name"]] = {"limits": {*limits}, "requests": {*limits, *own.get("requests", {})}}
                container["resources"] = found["resources"][key].get(container["name"], {})
        restored = without_defaults(pod, policy, "")
        for key in ("containers", "initContainers"):
            for container in restored["spec"].get(key, ()):
                left = {side: {*container["resources"].get(side, {})} for side in ("limits", "requests")}
                assert left == written[container["name"]], given
                count += 1
    assert count > 100


def test_an_audit_asks_for_defaults_only_if_a_pod_has_some(policy, monkeypatch):
    monkeypatch.setattr(Policy, "evaluate", lambda *_: pytest.fail("evaluated"))
    assert without_defaults(pod("1"), policy, "") == pod("1")

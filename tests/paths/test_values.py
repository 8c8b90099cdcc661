"""A rule reads a field by its path: in the library, the webhook and the service."""

import json

import pytest

from podlaw.engine import Policy, Request
from podlaw.v1 import policy_pb2 as pb
from podlaw.v1 import policy_pb2_grpc as rpc
from tests.paths.houses import WISHES, house, inputs_with, rejections, rule
from tests.serving import DEADLINE, serving
from tests.webhook.in_process import View, answered, review_of


def test_each_rule_rejects_its_object_but_not_the_near_miss(wishes):
    for name, wish in WISHES.items():
        assert name in rejections(wishes, inputs_with(**wish["bad"]))
        assert name not in rejections(wishes, inputs_with(**wish["good"]))


@pytest.mark.long
@pytest.mark.parametrize(("seconds", "is_rejected"), [(140, False), (141, True)])
def test_the_webhook(tmp_path, seconds, is_rejected):
    policy = Policy.load(house(tmp_path, rule("pod.spec.terminationGracePeriodSeconds > 140")))
    pod = inputs_with(spec={"terminationGracePeriodSeconds": seconds})["pod"]
    assert bool(answered(policy, review_of(pod), View()).denied) is is_rejected


@pytest.mark.long
@pytest.mark.slowest
def test_one_server_tells_the_objects_apart_and_its_log_replays(podlaw, wishes_folder, tmp_path):
    log = tmp_path / "log.jsonl"
    options = "--decision-log", log
    with serving(*options, rules=wishes_folder, until="serving") as running, running.channel() as channel:
        stub = rpc.PolicyServiceStub(channel)
        for name, wish in WISHES.items():
            for side in ("good", "good", "bad", "bad", "good"):
                (value,) = inputs_with(**wish[side]).values()
                field = "pod" if value["kind"] == "Pod" else "persistent_volume_claim"
                response = stub.Evaluate(pb.EvaluateRequest(**{field: {"text": json.dumps(value)}}), timeout=DEADLINE)
                assert (f'"{name}"' in str(response)) is (side == "bad"), name

    ran = podlaw("cases", "replay", log, "--rules", wishes_folder)
    assert ran.status == 0, ran.out
    assert "not checked" not in ran.out
    assert str(5 * len(WISHES)) in ran.out


@pytest.mark.long
def test_an_update(tmp_path):
    adds_one = rule("size(pod.spec.tolerations) > size(oldPod.spec.tolerations)")
    on_host = rule("pod.spec.hostNetwork", "on host")
    policy = Policy.load(house(tmp_path, adds_one | {"on": ["UPDATE"]}, on_host | {"on": ["UPDATE/resize"]}))
    plain = inputs_with()["pod"]
    tolerant = inputs_with(spec={"tolerations": [{"operator": "Exists"}]})["pod"]
    assert rejections(policy, {"pod": tolerant, "oldPod": plain}, operation="UPDATE") == ["wrong"]
    assert rejections(policy, {"pod": tolerant, "oldPod": tolerant}, operation="UPDATE") == []

    # A resize takes all but the resources from the existing Pod.
    host = inputs_with(spec={"hostNetwork": True})["pod"]
    assert rejections(policy, {"pod": plain, "oldPod": host}, operation="UPDATE/resize") == ["on host"]
    assert rejections(policy, {"pod": host, "oldPod": plain}, operation="UPDATE/resize") == []


@pytest.mark.long
def test_definitions_and_named_values(tmp_path):
    define = {
        "probe": {"about": "A.", "given": {"one": "Container"}, "is": "one.livenessProbe"},
        "isSlow": {"about": "B.", "given": {"one": "Probe"}, "is": "one.periodSeconds > 10"},
        "isDebug": {"about": "C.", "given": {"one": "EnvVar"}, "is": 'one.value = "debug"'},
    }
    rules = [
        rule("any one in pod.containers where (one.probe.successThreshold otherwise 0) = 1", "probed"),
        rule("c.livenessProbe is present and c.livenessProbe.isSlow", "slow"),
        rule("e.isDebug", "debug", e="c.env"),
        rule("account is present", "account") | {"let": {"account": "pod.spec.serviceAccountName"}},
    ]
    policy = Policy.load(house(tmp_path, *rules, define=define))
    container = {"livenessProbe": {"periodSeconds": 11}, "env": [{"name": "LEVEL", "value": "debug"}]}
    inputs = inputs_with(container, spec={"serviceAccountName": "builder"})
    assert sorted(rejections(policy, inputs)) == ["account", "debug", "probed", "slow"]
    assert rejections(policy, inputs_with()) == []


@pytest.mark.long
def test_a_value_of_the_wrong_type_is_named_by_its_path(wishes):
    verdict = wishes.evaluate(Request(inputs_with(spec={"hostNetwork": "yes"})))
    assert "pod.spec.hostNetwork" in str(verdict.warnings)
    assert "api__" not in str(verdict.warnings)
    assert "declaration" not in str(verdict.warnings)


@pytest.mark.long
def test_a_default_is_set_by_its_path(tmp_path):
    loops = {"v": "pod.spec.volumes where v.emptyDir is present"}
    fill = {"name": "size", "for each": loops, "fill": "v.emptyDir.sizeLimit", "with": "2Gi"}
    too_large = rule("(v.sizeLimit otherwise 0) > 1Gi", v="pod.volumes")
    too_large["except"] = [{"when": "pod.spec.hostPID", "until": "2030-01-01", "reason": "Tracing.", "owner": "ops"}]
    policy = Policy.load(house(tmp_path, fill, too_large))
    unlimited = {"volumes": [{"name": "v", "emptyDir": {}}]}
    now = {"time": "2027-01-01T00:00:00Z"}
    assert rejections(policy, inputs_with(spec=unlimited) | now) == ["wrong"]
    assert rejections(policy, inputs_with(spec=unlimited | {"hostPID": True}) | now) == []
    assert rejections(policy, inputs_with(spec={"volumes": [{"name": "v", "emptyDir": {"sizeLimit": "1Gi"}}]})) == []

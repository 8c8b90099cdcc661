"""A call never says "admitted" if the cluster could reject the object, whichever facets it asks for."""

import json

import pytest

from podlaw.api import evaluate_manifests
from podlaw.cases.logs.logged import make_cases
from podlaw.cases.logs.policy_cache import PolicyCache
from podlaw.conformance.case_files.format import build_case
from podlaw.conformance.replaying import replay_on_service
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.messages.requests.request_builder import request_with
from podlaw.server.decision_log import Entry
from podlaw.v1 import policy_pb2 as pb
from tests.builders import claim, container, deployment, limit_range, limit_range_of, manifest, namespace, pod, quota


def marked(value, **metadata):
    return value | {"metadata": value["metadata"] | metadata}


def new_quota(hard):
    return manifest("ResourceQuota", "compute", spec={"hard": hard})


def defaults(*cpus):
    return [limit_range(f"range-{number}", default={"cpu": cpu}) for number, cpu in enumerate(cpus)]


def resize(old, new, hard):
    old_pod, new_pod = (marked(pod(container(requests={"cpu": cpu}), nodeName="a"), uid="a") for cpu in (old, new))
    return {"pod": new_pod, "oldPod": old_pod, "resourceQuotas": [new_quota({"requests.cpu": hard})]}


GOLD_STORAGE = "gold.storageclass.storage.k8s.io/requests.storage"
HALF = pod(container(requests={"cpu": "500m"}))
CAP = [limit_range(max={"cpu": "1"})]
MESH = namespace(**{"istio-injection": "enabled"})
LINKERD = marked(HALF, annotations={"linkerd.io/inject": "enabled"})
GOLD = {"persistentVolumeClaim": claim("2Gi"), "resourceQuotas": [quota({GOLD_STORAGE: "1Gi"})]}

NOT_CHECKED = {
    "two orders": ({"pod": HALF, "limitRanges": defaults("1", "200m")}, "in the order range-1, range-0"),
    "the last of seven": ({"pod": HALF, "limitRanges": defaults(*"123456", "200m")}, "limit of 200m"),
    "an order that exceeds a quota": (
        {"pod": HALF, "limitRanges": defaults("1", "3"), "resourceQuotas": [quota({"limits.cpu": "2"})]},
        "random order",
    ),
    "new quota": ({"pod": HALF, "resourceQuotas": [new_quota({"requests.cpu": "499m"})]}, "has no status"),
    "new quota that needs a limit": ({"pod": HALF, "resourceQuotas": [new_quota({"limits.cpu": "9"})]}, "no status"),
    "new quota of a claim": (
        {"persistentVolumeClaim": claim("2Gi"), "resourceQuotas": [new_quota({"requests.storage": "1Gi"})]},
        "has no status",
    ),
    "unknown default class": (GOLD, "if the default is gold"),
    "invalid type": ({"pod": HALF, "limitRanges": [limit_range(type="container")]}, 'invalid type "container"'),
    "no type": ({"pod": HALF, "limitRanges": [limit_range_of({"max": {"cpu": "1m"}})]}, "invalid type"),
    "invalid type for a claim": (
        {"persistentVolumeClaim": claim(), "limitRanges": [limit_range(type="PVC", max={"storage": "1Mi"})]},
        'invalid type "PVC"',
    ),
    "sidecar under a LimitRange": ({"pod": LINKERD, "limitRanges": CAP}, "Linkerd will add"),
    "sidecar under a quota": ({"pod": LINKERD, "resourceQuotas": [quota({"cpu": "4"})]}, "Linkerd will add"),
    "sidecar under a new quota": ({"pod": LINKERD, "resourceQuotas": [new_quota({"cpu": "4"})]}, "Linkerd will add"),
    "sidecar of a Namespace": ({"pod": HALF, "limitRanges": CAP, "namespace": MESH}, "Istio will add"),
}
ADMITTED = {
    "all orders pass": {"pod": HALF, "limitRanges": defaults("1", "500m")},
    "all seven pass": {"pod": HALF, "limitRanges": defaults(*"1234567")},
    "own limit": {"pod": pod(container(limits={"cpu": "500m"})), "limitRanges": defaults("1", "200m")},
    "new quota with room": {"pod": HALF, "resourceQuotas": [new_quota({"requests.cpu": "500m"})]},
    "another default class": GOLD | {"defaultStorageClass": {"metadata": {"name": "silver"}}},
    "no default class": GOLD | {"defaultStorageClass": {}},
    "a claim with a class": GOLD | {"persistentVolumeClaim": claim("2Gi", storageClassName="")},
    "room in the unknown class": GOLD | {"persistentVolumeClaim": claim("1Gi")},
    "qualified type": {"pod": HALF, "limitRanges": [limit_range(type="example.com/thing", max={"cpu": "1m"})]},
    "repeated type": {"pod": HALF, "limitRanges": [limit_range_of({"type": "Pod"}, {"type": "Pod"})]},
    "nothing limits the sidecar": {"pod": LINKERD},
    "past injection": {"pod": marked(LINKERD, uid="a"), "limitRanges": CAP},
    "veto": {
        "pod": marked(HALF, annotations={"sidecar.istio.io/inject": "false"}),
        "limitRanges": CAP,
        "namespace": MESH,
    },
    "only a note": {
        "pod": marked(HALF, annotations={"instrumentation.opentelemetry.io/inject-go": "true"}),
        "limitRanges": CAP,
    },
}
each_facet = pytest.mark.parametrize("facets", [[], ["decision"], ["decision", "jsonPatch"], ["values"]], ids=str)
CACHE = ResponseCache(1 << 24)


def ask(policy, inputs, **options):
    """Return the response, which the cache must not change."""
    request = request_with(inputs, pb.EvaluateRequest(**options))
    response = evaluate(request, policy)
    assert evaluate(request, policy, None, CACHE) == response
    return response


@each_facet
@pytest.mark.parametrize("name", NOT_CHECKED)
def test_not_checked(policy, name, facets):
    inputs, cause = NOT_CHECKED[name]
    response = ask(policy, inputs, facets=facets)
    assert (response.outcome, response.verdict.allowed) == (pb.ADMISSION_NOT_CHECKED, False)
    assert cause in response.reason


@each_facet
@pytest.mark.parametrize("name", ADMITTED)
def test_a_near_miss_is_admitted(policy, name, facets):
    response = ask(policy, ADMITTED[name], facets=facets)
    assert (response.outcome, response.verdict.allowed, response.reason) == (pb.ADMISSION_ADMITTED, True, "")


@pytest.mark.parametrize("name", [name for name, (inputs, _) in NOT_CHECKED.items() if "pod" in inputs])
def test_the_short_answer_on_a_node(policy, name):
    response = ask(policy, NOT_CHECKED[name][0], facets=["onNode"])
    assert (response.outcome, response.verdict.allowed) == (pb.ADMISSION_NOT_CHECKED, False)
    assert response.verdict.on_node.qos.qos_class == "Burstable"


@pytest.mark.parametrize(
    ("old", "new", "outcome"),
    [("3", "5", pb.ADMISSION_NOT_CHECKED), ("3", "4", pb.ADMISSION_ADMITTED), ("6", "5", pb.ADMISSION_ADMITTED)],
)
def test_a_new_quota_counts_the_object_of_an_update(policy, old, new, outcome):
    inputs = resize(old, new, hard="4")
    request = request_with({"pod": inputs["pod"], "resourceQuotas": inputs["resourceQuotas"]}, pb.EvaluateRequest())
    request.old_object.manifest = json.dumps(inputs["oldPod"]).encode()
    request.operation, request.subresource = pb.OPERATION_UPDATE, "resize"
    assert evaluate(request, policy).outcome == outcome


def test_a_rejection_stands(policy):
    inputs = {"pod": LINKERD, "limitRanges": [*defaults("200m", "1"), limit_range(type="container")]}
    assert ask(policy, inputs).outcome == pb.ADMISSION_REJECTED


@pytest.mark.parametrize("inputs", [*(inputs for inputs, _ in NOT_CHECKED.values()), *ADMITTED.values()])
def test_a_logged_call_replays_as_it_was_answered(policy, inputs):
    request = request_with(inputs, pb.EvaluateRequest())
    entry = Entry(0.5, "Evaluate", "1", request.SerializeToString(), evaluate(request, policy).SerializeToString())
    (fields,) = make_cases(entry, PolicyCache([policy]))
    case = build_case(json.loads(json.dumps(fields)), "log", 1)
    assert replay_on_service(case, list(case.expect), policy).differing == {}


def test_a_masked_veto_in_an_older_log_is_no_reason_for_a_doubt(policy):
    inputs = ADMITTED["veto"] | {"pod": marked(HALF, annotations={"sidecar.istio.io/inject": "masked 1"})}
    fields = {"id": "1", "time": "2026-01-05T10:00:00Z", "kubernetes": "1.35", "input": inputs}
    case = build_case(fields | {"expect": {"outcome": "admitted"}}, "log", 1)
    assert replay_on_service(case, ["outcome"], policy).differing == {}


AUTOSCALER = manifest(
    "HorizontalPodAutoscaler",
    "web",
    "autoscaling/v1",
    spec={"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}, "maxReplicas": 2},
)
LINKERD_MESH = marked(namespace(), annotations={"linkerd.io/inject": "enabled"})
WEB = deployment(container(requests={"cpu": "500m"}))


@pytest.mark.parametrize(
    ("objects", "outcome"),
    [
        pytest.param([WEB, *defaults("1", "200m")], pb.ADMISSION_NOT_CHECKED, id="order"),
        pytest.param([WEB, MESH, *CAP], pb.ADMISSION_NOT_CHECKED, id="sidecar of a workload"),
        pytest.param([LINKERD, *CAP], pb.ADMISSION_NOT_CHECKED, id="sidecar of a Pod"),
        pytest.param([WEB, LINKERD_MESH, AUTOSCALER], pb.ADMISSION_ADMITTED, id="only scaling is at risk"),
    ],
)
def test_manifests(podlaw, tmp_path, objects, outcome):
    text = "\n---\n".join(map(json.dumps, objects))
    response = evaluate_manifests(text)
    (answer,) = (answer for answer in response.objects if answer.kind == "Pod")
    assert answer.outcome == outcome
    assert response.outcome == (pb.ADMISSION_REJECTED if "random order" in answer.reason else outcome)
    assert answer.verdict.allowed == (outcome == pb.ADMISSION_ADMITTED)
    assert answer.verdict.findings

    (tmp_path / "all.yaml").write_text(text)
    (printed,) = json.loads(podlaw("evaluate", "-f", tmp_path, "-o", "json").out)["pods"]
    assert (printed.get("reason", ""), printed["verdict"]["allowed"]) == (answer.reason, answer.verdict.allowed)


@pytest.mark.parametrize(("cpu", "outcome"), [("2", pb.ADMISSION_NOT_CHECKED), ("1", pb.ADMISSION_ADMITTED)])
def test_a_text_without_a_namespace_is_tried_under_the_limit_range_beside_it(cpu, outcome):
    unplaced = marked(deployment(container(limits={"cpu": cpu})), namespace=None)
    assert evaluate_manifests("\n---\n".join(map(json.dumps, [unplaced, *CAP]))).outcome == outcome


@pytest.mark.parametrize(("ignored", "outcome"), [("order/random", "admitted"), ("storage/lone-limit", "rejected")])
def test_settings_can_settle_the_order(podlaw, tmp_path, ignored, outcome):
    (tmp_path / "all.yaml").write_text("\n---\n".join(map(json.dumps, [WEB, *defaults("1", "200m")])))
    (tmp_path / "settings").write_text(json.dumps({"ignore": [{"finding": ignored, "reason": "known"}]}))
    ran = podlaw("evaluate", "-f", tmp_path / "all.yaml", "--config", tmp_path / "settings", "-o", "json")
    assert json.loads(ran.out)["outcome"] == outcome

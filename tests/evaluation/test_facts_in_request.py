"""No answer is a yes if another object of the request speaks against it. Each case has a near miss that stays a yes.

The expected answers for PVCs, host ports, anti-affinity and tolerations are those of a control plane 1.34.3, with which
tests/cluster/test_neighbours.py compares them. Those for declared features follow the source of Kubernetes' plugin.
"""

import json

import pytest
from google.protobuf.json_format import ParseDict

from podlaw.core.v1 import core_pb2
from podlaw.evaluation.call import evaluate
from podlaw.messages.requests import typed
from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, container, limit_range, manifest, namespace, node, pod
from tests.evaluation.neighbours import CLAIM_GROWTH, NEIGHBOURS, SANDBOXES, bound_claim, labelled, sandbox

ADMITTED, REJECTED, NOT_CHECKED = pb.ADMISSION_ADMITTED, pb.ADMISSION_REJECTED, pb.ADMISSION_NOT_CHECKED
RESIZE = {"operation": pb.OPERATION_UPDATE, "subresource": "resize"}
FACETS = pytest.mark.parametrize("facets", [[], ["decision"]], ids=["all", "decision"])


def sent(value):
    return pb.KubernetesObject(text=json.dumps(value))


def running(value):
    metadata = value["metadata"] | {"uid": "u"}
    return value | {"metadata": metadata, "spec": value["spec"] | {"nodeName": "node-1"}}


@pytest.mark.parametrize(("settings", "can_grow"), CLAIM_GROWTH)
def test_a_claim_grows_only_if_its_class_allows_it(policy, settings, can_grow):
    def outcome(size, class_name):
        storage_class = manifest("StorageClass", class_name, "storage.k8s.io/v1", **settings)
        request = pb.EvaluateRequest(
            operation=pb.OPERATION_UPDATE,
            old_object=sent(bound_claim("1Gi", "disk")),
            persistent_volume_claim=sent(bound_claim(size, "disk")),
            default_storage_class=sent(storage_class),
        )
        return evaluate(request, policy).outcome

    assert outcome("2Gi", "disk") == (ADMITTED if can_grow else REJECTED)
    assert outcome("1Gi", "disk") == outcome("2Gi", "another") == ADMITTED


def fit_beside(policy, new, *others, **fields):
    state = pb.NodeState(node=sent(node()), pods=list(map(sent, others)))
    return evaluate(pb.EvaluateRequest(pod=sent(new), node=state, **fields), policy).verdict.on_node


@pytest.mark.parametrize("name", NEIGHBOURS)
def test_a_neighbour_keeps_a_pod_away(policy, name):
    new, other, obstacle = NEIGHBOURS[name]
    on_node = fit_beside(policy, new, running(other))
    assert on_node.fit.fits == {"": pb.DECISION_YES, "port": pb.DECISION_NO, "affinity": pb.DECISION_UNKNOWN}[obstacle]
    texts = [finding.summary for finding in on_node.findings] + [unknown.reason for unknown in on_node.unknown]
    assert any("Pod other" in text for text in texts) == bool(obstacle)


@pytest.mark.parametrize("name", NEIGHBOURS)
def test_typed_pods_get_the_same_fit(policy, name):
    new, other, _ = NEIGHBOURS[name]
    request = pb.EvaluateRequest(node=pb.NodeState(node=sent(node())))
    typed.write(request.pod.pod, new)
    typed.write(request.node.pods.add().pod, running(other))
    assert evaluate(request, policy).verdict.on_node.fit == fit_beside(policy, new, running(other)).fit


@pytest.mark.parametrize("name", ["same port", "own anti-affinity", "anti-affinity of the neighbour"])
def test_a_finished_pod_and_the_pod_itself_are_no_obstacle(policy, name):
    new, other, _ = NEIGHBOURS[name]
    assert fit_beside(policy, new, running(other) | {"status": {"phase": "Succeeded"}}).fit.fits == pb.DECISION_YES
    assert fit_beside(policy, running(new), running(new)).fit.fits == pb.DECISION_YES


@pytest.mark.parametrize(("name", "fits"), [("same port", pb.DECISION_NO), ("own anti-affinity", pb.DECISION_YES)])
def test_the_kubelet_checks_only_the_ports(policy, name, fits):
    new, other, _ = NEIGHBOURS[name]
    assert fit_beside(policy, new, running(other), operation=pb.OPERATION_BIND).fit.fits == fits


@pytest.mark.parametrize("new", [NEIGHBOURS["same port"][0], pod(nodeSelector={"pool": "gpu"})], ids=["port", "label"])
@pytest.mark.parametrize(("statuses", "fits"), [([], pb.DECISION_NO), ([{"name": "app"}], pb.DECISION_YES)])
def test_the_kubelet_has_yet_to_admit_a_bound_pod_without_statuses(policy, new, statuses, fits):
    """A validating webhook gets a new Pod with a `nodeName` in this form."""
    bound = running(new) | {"status": {"phase": "Pending", "containerStatuses": statuses}}
    holder = running(NEIGHBOURS["same port"][1])
    holder["metadata"]["uid"] = "other"
    state = pb.NodeState(node=sent(labelled(node(), pool="web")), pods=[sent(holder)])
    assert evaluate(pb.EvaluateRequest(pod=sent(bound), node=state), policy).verdict.on_node.fit.fits == fits


@pytest.mark.parametrize(("toleration", "is_placed"), SANDBOXES)
def test_the_tolerations_of_a_runtime_class_count(policy, toleration, is_placed):
    tainted = node() | {"spec": {"taints": [{"key": "sandbox", "value": "gvisor", "effect": "NoSchedule"}]}}
    request = pb.EvaluateRequest(
        pod=sent(pod(runtimeClassName="gvisor")),
        runtime_class=sent(sandbox("gvisor", toleration)),
        node=pb.NodeState(node=sent(tainted)),
    )
    assert evaluate(request, policy).verdict.on_node.fit.fits == (pb.DECISION_YES if is_placed else pb.DECISION_UNKNOWN)


def with_init(cpu, **fields):
    return pod(initContainers=[container("setup", requests={"cpu": cpu}) | fields])


def with_memory_volume(size):
    return pod(volumes=[{"name": "cache", "emptyDir": {"medium": "Memory", "sizeLimit": f"{size}Gi"}}])


@pytest.mark.parametrize(
    ("minor", "build", "feature"),
    [
        ("1.36", lambda cpu: pod(resources={"requests": {"cpu": cpu}}), "InPlacePodLevelResourcesVerticalScaling"),
        ("1.36", with_init, "InPlacePodVerticalScalingInitContainers"),
        ("1.38", with_memory_volume, "InPlacePodVerticalScalingMemoryBackedVolumes"),
        ("1.36", lambda cpu: with_init(cpu, restartPolicy="Always"), ""),
        ("1.38", lambda cpu: pod(container(requests={"cpu": cpu}), resources={"requests": {"cpu": "3"}}), ""),
    ],
)
def test_a_resize_needs_the_features_that_the_node_declares(policy, minor, build, feature):
    def rejections(*declared):
        status = {"status": {"containerStatuses": [{"name": "app", "resources": {}, "state": {"running": {}}}]}}
        old, new = (sent(running(build(amount)) | status) for amount in "12")
        state = pb.NodeState(node=sent(node(declaredFeatures=declared)))
        request = pb.EvaluateRequest(pod=new, old_object=old, node=state, kubernetes=minor, **RESIZE)
        return [finding.message for finding in evaluate(request, policy).verdict.findings if finding.reported]

    message = f'pod update requires features {feature} which are not available on node "node-1"'
    assert rejections() == rejections("Other") == ([message] if feature else [])
    assert rejections(feature) == []


@FACETS
@pytest.mark.parametrize(
    ("minor", "source", "outcome"),
    [
        ("1.38", {}, NOT_CHECKED),
        ("1.38", {"volumeSource": {"configMap": {}}}, NOT_CHECKED),
        ("1.38", {"volumeSource": {"emptyDir": {}}}, ADMITTED),
        ("1.37", {}, ADMITTED),
    ],
)
def test_a_typed_resize_may_hide_a_changed_volume(policy, minor, source, outcome, facets):
    def resized(cpu):
        spec = {"containers": [container(requests={"cpu": {"string": cpu}})], "volumes": [{"name": "data"} | source]}
        return pb.KubernetesObject(pod=ParseDict({"metadata": {"name": "web"}, "spec": spec}, core_pb2.Pod()))

    request = pb.EvaluateRequest(pod=resized("2"), old_object=resized("1"), kubernetes=minor, facets=facets, **RESIZE)
    assert evaluate(request, policy).outcome == outcome


ISTIO, VAULT = "sidecar.istio.io/", "vault.hashicorp.com/agent-"
LINKERD_DISK = "config.linkerd.io/proxy-ephemeral-storage-request"


@pytest.mark.parametrize(
    ("annotations", "outcome"),
    [
        ({f"{ISTIO}inject": "true", f"{ISTIO}proxyCPU": "500m"}, NOT_CHECKED),
        ({f"{ISTIO}inject": "true", f"{ISTIO}proxyCPU": "250m"}, ADMITTED),
        ({f"{ISTIO}inject": "true", f"{ISTIO}proxyCPU": "500m", f"{ISTIO}proxyCPULimit": "1"}, ADMITTED),
        ({f"{ISTIO}inject": "true", f"{ISTIO}proxyMemory": "1Gi"}, ADMITTED),
        ({f"{ISTIO}proxyCPU": "500m"}, ADMITTED),
        ({"dapr.io/enabled": "true", "dapr.io/sidecar-cpu-request": "1"}, NOT_CHECKED),
        ({f"{VAULT}inject": "true", f"{VAULT}limits-cpu": ""}, NOT_CHECKED),
        ({f"{VAULT}inject": "true", f"{VAULT}limits-cpu": "", f"{VAULT}requests-cpu": "50m"}, ADMITTED),
        ({f"{VAULT}inject": "true"}, ADMITTED),
        ({f"{VAULT}inject": "True", f"{VAULT}limits-cpu": ""}, NOT_CHECKED),
        ({f"{VAULT}inject": "False", f"{VAULT}limits-cpu": ""}, ADMITTED),
        ({"dapr.io/enabled": "yes", "dapr.io/sidecar-cpu-request": "1"}, NOT_CHECKED),
        ({f"{VAULT}inject": "true", f"{VAULT}requests-ephemeral": "2Gi"}, NOT_CHECKED),
        ({"linkerd.io/inject": "enabled", LINKERD_DISK: "2Gi"}, NOT_CHECKED),
        ({"linkerd.io/inject": "enabled", LINKERD_DISK: "1Gi"}, ADMITTED),
    ],
)
def test_a_sidecar_may_request_more_than_the_default_limit(policy, annotations, outcome):
    annotated = pod()
    annotated["metadata"]["annotations"] = annotations
    ranges = [sent(limit_range(default={"cpu": "250m", "ephemeral-storage": "1Gi"}))]
    request = pb.EvaluateRequest(pod=sent(annotated), limit_ranges=ranges, namespace=sent(namespace()))
    assert evaluate(request, policy).outcome == outcome


LARGE = {"limits": {"memory": "4Gi"}}


@FACETS
@pytest.mark.parametrize(
    ("written", "outcome"),
    [
        (pod(initcontainers=[container("setup", **LARGE)]), NOT_CHECKED),
        (pod() | {"initContainers": [container("setup")]}, NOT_CHECKED),
        (pod(container() | {"resource": LARGE}), NOT_CHECKED),
        (pod(container(limit={"memory": "4Gi"})), NOT_CHECKED),
        (pod(volumes=[{"name": "tmp", "emptydir": {"sizeLimit": "1Gi"}}]), NOT_CHECKED),
        (pod(container(mem="4Gi")), NOT_CHECKED),
        (pod(container(**{"nvidia.com/gpu": 1})), NOT_CHECKED),
        (pod(resources={"max": {"hugepages-2Mi": "2Mi"}}), NOT_CHECKED),
        (pod(volumes=[{"name": "tmp", "emptyDir": {"size": "1Gi"}}]), NOT_CHECKED),
        (pod(initContainers=[container("proxy") | {"restartpolicy": "Always"}]), NOT_CHECKED),
        (pod(restartpolicy="Always"), ADMITTED),
        (pod(container(max={})), ADMITTED),
        (pod(initcontainers=[]), ADMITTED),
        (pod(nodeselector={"pool": "web"}), ADMITTED),
        (pod(container() | {"livenessProbe": {"httpGet": {"prot": 80}}}), ADMITTED),
    ],
)
def test_an_unknown_field(policy, written, outcome, facets):
    response = evaluate(pb.EvaluateRequest(pod=sent(written), facets=facets), policy)
    assert response.outcome == outcome
    warnings = [finding for finding in response.verdict.findings if finding.name != "inputs/not-checked"]
    assert ["unknown field" in warning.summary for warning in warnings] == [True]


def test_the_keys_of_a_map_are_no_fields(policy):
    written = labelled(pod(nodeSelector={"limits": "a"}), resources="large")
    assert not evaluate(pb.EvaluateRequest(pod=sent(written)), policy).verdict.findings


@pytest.mark.parametrize(
    ("size", "free_for_images", "first"),
    [(100, 9, "builder"), (100, 54, "cache"), (2000, 9, "builder"), (2000, 50, "cache")],
)
def test_two_disks_of_one_size_differ_in_their_free_space(policy, size, free_for_images, first):
    """With a disk for images, the kubelet ranks by writable layers alone; with one disk, volumes count too."""

    def usage(name, layer, volume):
        containers = [{"name": "app", "rootfs": {"usedBytes": layer}, "logs": {"usedBytes": 0}}]
        reference = {"name": name, "namespace": "shop", "uid": name}
        return {"podRef": reference, "containers": containers, "volume": [{"name": "tmp", "usedBytes": volume}]}

    pods = [pod(name=name, volumes=[{"name": "tmp", "emptyDir": {}}]) for name in ("cache", "builder")]
    for one in pods:
        one["metadata"]["uid"] = one["metadata"]["name"]
    disk = {"capacityBytes": size * GI, "availableBytes": 55 * GI}
    summary = {
        "node": {"fs": disk, "runtime": {"imageFs": disk | {"availableBytes": free_for_images * GI}}},
        "pods": [usage("cache", 0, 40 * GI), usage("builder", 30 * GI, 0)],
    }
    state = pb.NodeState(pods=list(map(sent, pods)), summary=json.dumps(summary), signal="imagefs.available")
    ranking = evaluate(pb.EvaluateRequest(node=state, question="ranking"), policy).verdict.conclusions.more["ranking"]
    assert first in str(ranking).partition({"cache": "builder", "builder": "cache"}[first])[0]


@pytest.mark.parametrize(
    ("config", "conditions"),
    [({"maxPods": 110}, ["MemoryPressure"]), ({"evictionHard": {"memory.available": "1Mi"}}, [])],
)
def test_a_configuration_without_thresholds_gets_those_of_the_kubelet(policy, config, conditions):
    summary = {"node": {"memory": {"availableBytes": "10Mi", "workingSetBytes": "8Gi"}}, "pods": []}
    state = pb.NodeState(pods=[sent(pod())], summary=json.dumps(summary), at="0s", kubelet_config=json.dumps(config))
    concluded = evaluate(pb.EvaluateRequest(node=state, question="nodePressure"), policy).verdict.conclusions.more
    assert json.loads(concluded["nodeConditions"].json) == conditions


@pytest.mark.parametrize(("resource", "least", "default"), [("cpu", "1m", "500m"), ("memory", "4Mi", "512Mi")])
def test_the_fix_for_a_limit_of_zero_removes_it(policy, resource, least, default):
    zero = pod(container(requests={resource: "0"}, limits={resource: "0"}))
    ranges = [sent(limit_range(min={resource: least}, default={resource: default}))]
    findings = evaluate(pb.EvaluateRequest(pod=sent(zero), limit_ranges=ranges, advice=True), policy).verdict.findings
    changes = {change.path.rpartition("resources.")[2]: change.after for one in findings for change in one.changes}
    assert changes == {f"requests[{resource}]": least, f"limits[{resource}]": ""}

"""What is commonly explained about ephemeral storage, as a gRPC client sees it."""

import pytest

from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, MI, container, pod, usage
from tests.server.statements import evaluate, names, node, on_node, order

DISK = "ephemeral-storage"
FOO = container("foo", requests={DISK: "14Gi"})
BAR = container("bar", limits={DISK: "6Gi"})
VOLUMES = [
    {"name": "foo-data", "emptyDir": {"sizeLimit": "14Gi"}},
    {"name": "bar-data", "emptyDir": {"sizeLimit": "6Gi"}},
]
POTATO = pod(FOO, BAR, volumes=VOLUMES)
ALL_LIMITED = pod(container("foo", limits={DISK: "14Gi"}), BAR, volumes=VOLUMES)
UNLIMITED = pod(FOO, container("bar"), volumes=VOLUMES)


@pytest.mark.parametrize(("subject", "budget"), [(POTATO, "6Gi"), (ALL_LIMITED, "20Gi"), (UNLIMITED, "")])
def test_only_limits_of_containers_make_the_budget(stub, subject, budget):
    verdict = evaluate(stub, subject, node=node()).verdict
    assert verdict.on_node.storage.budget == budget
    assert ("storage/lone-limit" in names(verdict)) is (subject is POTATO), names(verdict)


def test_a_snippet_without_images_has_its_budget(stub):
    verdict = evaluate(stub, pod(FOO | {"image": ""}, BAR | {"image": ""}, volumes=VOLUMES), node=node()).verdict
    assert not verdict.allowed
    terms = [(term.part, term.amount) for term in verdict.on_node.storage.budget_terms]
    assert terms == [("container foo", "0"), ("container bar", "6Gi")]


@pytest.mark.parametrize(
    ("subject", "used", "check"),
    [
        pytest.param(POTATO, {"volumes": {"foo-data": 6 * GI}}, "", id="at the budget"),
        pytest.param(POTATO, {"volumes": {"foo-data": 6 * GI + 1}}, "pod", id="below the size of the volume"),
        pytest.param(POTATO, {"layers": {"foo": 7 * GI}}, "pod", id="a container without a limit"),
        pytest.param(ALL_LIMITED, {"layers": {"bar": 4 * GI}, "logs": {"bar": 3 * GI}}, "container", id="own limit"),
        pytest.param(ALL_LIMITED, {"layers": {"bar": 4 * GI}, "volumes": {"bar-data": 4 * GI}}, "", id="not summed"),
        pytest.param(ALL_LIMITED, {"layers": {"foo": 9 * GI}, "volumes": {"foo-data": 12 * GI}}, "pod", id="shared"),
        pytest.param(UNLIMITED, {"layers": {"foo": 50 * GI}}, "", id="a request is no cap"),
        pytest.param(UNLIMITED, {"volumes": {"bar-data": 7 * GI}}, "emptyDir", id="own size"),
        pytest.param(UNLIMITED, {"volumes": {"foo-data": 13 * GI, "bar-data": 5 * GI}}, "", id="each volume alone"),
    ],
)
def test_three_checks_evict_the_whole_pod(stub, subject, used, check):
    verdict = evaluate(stub, subject, node=node(usage(**used))).verdict
    eviction = verdict.on_node.eviction
    assert verdict.allowed
    assert (eviction.evicted == pb.DECISION_YES) == bool(check)
    assert eviction.check == check
    assert ("usage exceeds the total limit of containers" in eviction.message) is (check == "pod"), eviction.message


@pytest.mark.parametrize(
    ("limits", "size_limit", "size"),
    [
        pytest.param({}, None, "3Gi", id="node"),
        pytest.param({}, "2Gi", "2Gi", id="sizeLimit"),
        pytest.param({"memory": "1Gi"}, "2Gi", "1Gi", id="memory limit"),
        pytest.param({"memory": "1Gi"}, "64Mi", "64Mi", id="small sizeLimit"),
    ],
)
def test_a_volume_in_memory_has_the_tightest_bound(stub, limits, size_limit, size):
    volume = {"name": "cache", "emptyDir": {"medium": "Memory", "sizeLimit": size_limit}}
    answer = on_node(stub, pod(container(limits=limits), volumes=[volume]), node(allocatable={"memory": "3Gi"}))
    assert dict(answer.memory_volumes) == {"cache": size}
    assert not answer.storage.uses[-1].is_counted


def test_a_limit_becomes_a_request_and_requests_need_room(stub):
    answer = on_node(stub, POTATO, node(allocatable={DISK: "19Gi"}))
    assert answer.containers[1].requests[DISK] == "6Gi"
    assert answer.fit.reasons == ["Insufficient ephemeral-storage"]


def test_a_request_protects_under_disk_pressure(stub):
    statistics = usage(layers={"foo": 9 * GI}), usage("small", layers={"app": MI})
    state = node(*statistics, pods=[UNLIMITED, pod(name="small")], signal="nodefs.available")
    assert order(stub, state) == ["small", "web"]


@pytest.mark.parametrize(
    ("subject", "settings"),
    [
        pytest.param(pod(volumes=[{"name": "foo-data", "emptyDir": {}}]), "", id="no limit"),
        pytest.param(POTATO, "localStorageCapacityIsolation: false", id="the kubelet cannot enforce limits"),
    ],
)
@pytest.mark.parametrize(("free", "check"), [(20 * GI, ""), (GI, "nodePressure")])
def test_node_pressure_is_the_last_protection(stub, subject, settings, free, check):
    measured = {"fs": {"availableBytes": free, "capacityBytes": 100 * GI}}
    state = node(usage(volumes={"foo-data": 70 * GI}), measured=measured, kubelet_config=settings, fill_in=True)
    state.summary_after_reclaim = state.summary
    eviction = on_node(stub, subject, state).eviction
    assert (eviction.first_cycle, eviction.check) == (pb.DECISION_YES if check else pb.DECISION_NO, check)


@pytest.mark.parametrize(("resource", "allowed"), [("hugepages-2Mi", True), (DISK, False)])
def test_pod_level_resources_exclude_ephemeral_storage(stub, resource, allowed):
    subject = pod(resources={"limits": {"cpu": "1", "memory": "1Gi", resource: "1Gi"}})
    assert evaluate(stub, subject).verdict.allowed is allowed


@pytest.mark.parametrize(
    ("capacities", "disk_info", "first"),
    [
        pytest.param({"imageFs": 100, "containerFs": 100}, None, "layer", id="one file system"),
        pytest.param({}, None, "layer", id="no statistics of images"),
        pytest.param({"imageFs": 500, "containerFs": 500}, None, "logs", id="images and containers apart"),
        pytest.param({"imageFs": 500}, None, "logs", id="no statistics of containers"),
        pytest.param({"imageFs": 500, "containerFs": 100}, None, "layer", id="only images apart"),
        pytest.param({"imageFs": 500}, pb.DiskInfo(), "layer", id="the caller says one"),
        pytest.param({"imageFs": 100}, pb.DiskInfo(has_dedicated_image_fs=True), "logs", id="the caller says two"),
    ],
)
def test_the_summary_shows_a_separate_image_file_system(stub, capacities, disk_info, first):
    """Writable layers count for the main file system only if they are on it."""
    runtime = {name: {"capacityBytes": size * GI, "availableBytes": 50 * GI} for name, size in capacities.items()}
    state = node(
        usage("layer", layers={"app": 5 * GI}),
        usage("logs", logs={"app": GI}),
        pods=[pod(name="layer"), pod(name="logs")],
        measured={"fs": {"capacityBytes": 100 * GI, "availableBytes": 51 * GI}, "runtime": runtime},
        signal="nodefs.available",
        disk_info=disk_info,
    )
    assert order(stub, state)[0] == first

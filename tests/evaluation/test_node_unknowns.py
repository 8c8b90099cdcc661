"""On a node, "fits" and "not evicted" need all their checks; other kinds of nodes get no confident answer."""

import json

import pytest

from podlaw import api
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import GI, HEALTHY, MI, container, node, pod, summary, usage

YES, NO, UNKNOWN = pb.DECISION_YES, pb.DECISION_NO, pb.DECISION_UNKNOWN
MEMORY = {"memory": {"availableBytes": 2 * GI, "workingSetBytes": 2 * GI}}
DISK = {"fs": {"availableBytes": 60 * GI, "capacityBytes": 100 * GI, "inodesFree": 900, "inodes": 1000}}
DISK["runtime"] = {"imageFs": DISK["fs"]}
CALM = summary(usage(memory=MI), **MEMORY, **DISK)
WHOLE_CPU = pod(container(limits={"cpu": "1", "memory": "1Gi"}))
BURSTABLE = pod(container(requests={"memory": "1Mi"}))
NOT_CHECKED = "node-state/not-checked"


@pytest.fixture
def ask(policy):
    def answer(subject=BURSTABLE, on=None, pods=(), **state):
        return api.evaluate(subject, node=api.node_state(on or node(), pods, **state), rules=policy).on_node

    return answer


def unknown(on_node):
    return {gap.part: gap.input for gap in on_node.unknown if gap.part != "ranks"}


@pytest.mark.parametrize(
    ("measured", "evicted"),
    [
        pytest.param(MEMORY | DISK, NO, id="memory and disk"),
        pytest.param(MEMORY, UNKNOWN, id="only memory"),
        pytest.param(DISK, UNKNOWN, id="only disk"),
        pytest.param({}, UNKNOWN, id="nothing"),
    ],
)
def test_no_needs_a_measurement_for_each_threshold(ask, measured, evicted):
    on_node = ask(on=node(conditions=[]), summary=summary(usage(memory=MI), **measured))
    assert on_node.eviction.evicted == evicted
    assert ("nodePressure" in unknown(on_node)) == (evicted == UNKNOWN), unknown(on_node)


@pytest.mark.parametrize(
    ("volumes", "evicted"),
    [pytest.param({"cache": 1}, NO, id="measured"), pytest.param({}, UNKNOWN, id="not measured")],
)
def test_no_needs_the_size_of_each_limited_volume(ask, volumes, evicted):
    app = container() | {"volumeMounts": [{"name": "cache", "mountPath": "/cache"}]}
    limited = pod(app, volumes=[{"name": "cache", "emptyDir": {"sizeLimit": "1Gi"}}])
    assert ask(limited, summary=summary(usage(volumes=volumes), **MEMORY, **DISK)).eviction.evicted == evicted


@pytest.mark.parametrize("pods", [[], [pod(name="other")]], ids=["alone", "beside another"])
@pytest.mark.parametrize(
    ("assumed", "evicted"),
    [
        pytest.param({"memory": "100Gi"}, YES, id="memory above"),
        pytest.param({"ephemeral-storage": "1Ti"}, YES, id="storage above"),
        pytest.param({"memory": "1Gi"}, UNKNOWN, id="memory below"),
    ],
)
def test_usage_above_the_capacity_needs_no_summary(ask, pods, assumed, evicted):
    on_node = ask(pods=pods, assumed_usage=assumed)
    assert on_node.eviction.evicted == evicted
    names = [finding.name for finding in on_node.findings]
    assert ("assumed-limits/capacity" in names) == (evicted == YES), names
    assert unknown(on_node).keys().isdisjoint(("eviction", "nodePressure")) == (evicted == YES)


@pytest.mark.parametrize(
    ("pods", "is_empty"),
    [
        pytest.param([], True, id="no Pods"),
        pytest.param([pod(name="other", nodeName="node-2")], True, id="Pod of another node"),
        pytest.param([pod(name="other")], False, id="Pod of this node"),
    ],
)
def test_an_answer_says_that_it_took_the_node_as_empty(ask, pods, is_empty):
    fit = ask(pods=pods).fit
    assert (fit.fits, fit.is_node_empty) == (YES, is_empty)


def test_windows(ask):
    short = summary(usage(memory=MI), memory={"availableBytes": 1, "workingSetBytes": GI}, **DISK)
    for statistics in (CALM, short):  # its kubelet does not watch this figure
        on_node = ask(on=node(nodeInfo={"operatingSystem": "windows"}), summary=statistics)
        assert unknown(on_node).keys() == {"oomScoreAdj", "cgroup", "memoryVolumes", "nodePressure"}
        assert (on_node.fit.fits, on_node.eviction.evicted) == (YES, UNKNOWN)
        assert not on_node.containers[0].HasField("oom_score_adj")
        assert not on_node.containers[0].HasField("cgroup")


@pytest.mark.parametrize(
    ("subject", "quota"), [(WHOLE_CPU, ""), (pod(container(limits={"cpu": "1"})), "100000 100000")]
)
def test_the_static_cpu_policy(ask, subject, quota):
    on_node = ask(subject, summary=CALM, kubelet_config={"cpuManagerPolicy": "static"})
    assert on_node.containers[0].cgroup.cpu_max == quota
    assert unknown(on_node) == ({} if quota else {"cgroup": "node.kubeletConfig.cpuManagerPolicy"})


@pytest.mark.parametrize(
    ("room", "fits"), [pytest.param({}, UNKNOWN, id="room"), pytest.param({"cpu": "500m"}, NO, id="no room")]
)
def test_alignment_can_only_take_a_yes_away(ask, room, fits):
    settings = {"cpuManagerPolicy": "static", "topologyManagerPolicy": "single-numa-node"}
    assert ask(WHOLE_CPU, node(allocatable=room), kubelet_config=settings).fit.fits == fits


@pytest.mark.parametrize(("behavior", "evicted"), [("NoSwap", YES), ("LimitedSwap", UNKNOWN)])
def test_assumed_memory_may_be_swapped_out(ask, behavior, evicted):
    settings = {"memorySwap": {"swapBehavior": behavior}}
    assert ask(summary=CALM, kubelet_config=settings, assumed_usage={"memory": "3Gi"}).eviction.evicted == evicted


@pytest.mark.parametrize(
    ("changes", "field"),
    [
        ({"spec": {"unschedulable": True}}, "node.node.spec.unschedulable"),
        ({"spec": {"taints": [{"key": "gpu", "effect": "NoSchedule"}]}}, "node.node.spec.taints"),
        (node(conditions=[*HEALTHY, {"type": "Ready", "status": "False"}]), "node.node.status.conditions[Ready]"),
        ({"spec": {"taints": [{"key": "gpu", "effect": "PreferNoSchedule"}]}}, None),
    ],
)
def test_room_on_a_closed_node_is_no_yes(ask, changes, field):
    on_node = ask(on=node() | changes, summary=summary(**MEMORY))
    assert on_node.fit.fits == (UNKNOWN if field else YES)
    assert unknown(on_node).get("fit") == field
    assert [finding.name for finding in on_node.findings] == ([NOT_CHECKED] if field else [])


def test_pressure_is_ruled_out_by_the_node_or_by_measurements(ask):
    silent = node(conditions=[{"type": "DiskPressure", "status": "Unknown"}])
    assert ask(on=silent).fit.fits == UNKNOWN
    assert ask(on=silent, summary=summary(**MEMORY, **DISK)).fit.fits == YES
    assert ask().fit.fits == YES


def of_cluster(**status):
    return node(**status) | {"metadata": {"name": "node-1", "uid": "1"}}


SOME_MEMORY = "--assumed-usage=memory=900Mi"
NO_CONDITIONS = {"conditions": []}


def run_both(podlaw, folder, given, options):
    files = {}
    for name, value in zip(("pod", "node", "summary"), (WHOLE_CPU, *given), strict=False):
        files[name] = folder / name
        files[name].write_text(json.dumps(value))
    evaluated = podlaw("evaluate", "--strict", "-f", *files.values(), *options)
    return evaluated, podlaw("node", *(f"--{name}={file}" for name, file in files.items()), *options)


@pytest.mark.parametrize("disk", [{}, DISK])
def test_commands_need_only_the_figures_of_what_is_assumed(podlaw, tmp_path, disk):
    for ran in run_both(podlaw, tmp_path, [node(**NO_CONDITIONS), summary(**MEMORY, **disk)], [SOME_MEMORY]):
        assert ("other signals is not checked" in " ".join(ran.out.split())) == (not disk), ran.out
        assert ran.status == 0


@pytest.mark.parametrize(
    ("given", "options", "says"),
    [
        pytest.param([node()], [SOME_MEMORY], "is missing", id="no summary"),
        pytest.param([node(), summary(**DISK)], [SOME_MEMORY], "has no measurements", id="summary without memory"),
        pytest.param([of_cluster(**NO_CONDITIONS)], [], "", id="stored node without conditions"),
        pytest.param(
            [node(conditions=[{"type": "DiskPressure", "status": "Unknown"}])],
            [],
            "does not rule out",
            id="unknown DiskPressure",
        ),
        pytest.param([node() | {"spec": {"unschedulable": True}}], [], "uncordon", id="cordoned"),
        pytest.param([node(), summary(**MEMORY, **DISK)], [SOME_MEMORY], "", id="whole summary"),
        pytest.param([of_cluster()], [], "", id="stored node"),
        pytest.param([node(**NO_CONDITIONS)], [], "", id="written node without conditions"),
    ],
)
def test_commands_pass_only_what_was_checked(podlaw, tmp_path, given, options, says):
    evaluated, placed = run_both(podlaw, tmp_path, given, options)
    assert evaluated.status == (1 if says else 0)
    assert placed.status == (2 if says else 0)
    assert ("✓" in evaluated.out) == (not says), evaluated.out
    if says:
        assert " ".join(evaluated.out.split()).count(says) == 1
        assert says in " ".join(placed.out.split())


@pytest.mark.parametrize(("system", "status"), [("windows", 1), ("linux", 0)])
def test_strict_fails_where_a_node_is_not_modelled(podlaw, tmp_path, system, status):
    files = []
    for number, value in enumerate((node(nodeInfo={"operatingSystem": system}), WHOLE_CPU, CALM)):
        files.append(tmp_path / f"{number}.json")
        files[-1].write_text(json.dumps(value))
    ran = podlaw("evaluate", "--strict", "-f", *files)
    assert ("not checked" in ran.out) == bool(status), ran.out
    assert ran.status == status


def test_a_uid_does_not_let_a_pod_without_a_node_finish(ask):
    finished = BURSTABLE | {"metadata": {"name": "web", "uid": "u"}, "status": {"phase": "Succeeded"}}
    assert ask(finished, node(conditions=[{"type": "DiskPressure", "status": "True"}])).fit.fits == NO


@pytest.mark.parametrize(
    ("identity", "fits"), [pytest.param({}, NO, id="new"), pytest.param({"uid": "u"}, YES, id="stored")]
)
def test_only_a_stored_pod_has_finished(policy, identity, fits):
    large = container(requests={"cpu": "3"})
    bound = pod(large, name="job", nodeName="node-1") | {"status": {"phase": "Succeeded"}}
    bound["metadata"] |= identity
    text = json.dumps({"kind": "List", "apiVersion": "v1", "items": [node(), bound, pod(large)]})
    assert api.evaluate_manifests(text, rules=policy).objects[-1].verdict.on_node.fit.fits == fits


def test_notes_do_not_pass_with_stored_pods_and_a_question(policy):
    def ranking(**fields):
        state = api.node_state(pods=[pod() | fields], summary=CALM, signal="memory.available")
        state.stored = True
        return evaluate(pb.EvaluateRequest(question="ranking", node=state), policy).verdict.conclusions

    assert ranking(podlaw={"presence": "elsewhere"}) == ranking()


WHOLE = {
    **MEMORY,
    "systemContainers": [{"name": "pods", "memory": {"availableBytes": 2 * GI, "workingSetBytes": GI}}],
    **DISK,
}


@pytest.mark.parametrize("lacking", ["", "memory", "fs", "runtime"])
def test_each_threshold_needs_its_own_figure(ask, lacking):
    measured = summary(**{name: value for name, value in WHOLE.items() if name != lacking})
    on_node = ask(pod(), of_cluster(**NO_CONDITIONS), summary=measured, assumed_usage={"memory": "1Mi"})
    assert (on_node.fit.fits, on_node.eviction.evicted) == (YES, UNKNOWN if lacking else NO)


@pytest.mark.parametrize(("memory", "evicted"), [("1Gi", NO), ("1025Mi", UNKNOWN)])
def test_the_whole_node_bounds_what_all_pods_use(ask, memory, evicted):
    measured = summary(**{name: value for name, value in WHOLE.items() if name != "systemContainers"})
    on_node = ask(on=node(allocatable={"memory": "3Gi"}), summary=measured, assumed_usage={"memory": memory})
    assert on_node.eviction.evicted == evicted


FINISHED = pod(container(requests={"cpu": "64"})) | {"status": {"phase": "Succeeded"}}
FINISHED["metadata"]["uid"] = "1"
NO_GRACE = {"apiVersion": "kubelet.config.k8s.io/v1beta1", "kind": "KubeletConfiguration"}
NO_GRACE |= {"evictionSoft": {"memory.available": "1Gi"}}


@pytest.mark.parametrize(
    ("objects", "says"),
    [
        pytest.param([FINISHED], "", id="has finished"),  # so it needs no room
        pytest.param([pod(nodeName="other")], "", id="bound elsewhere"),  # nothing is asked about that node
        pytest.param([pod(), NO_GRACE], "grace period", id="no grace period"),
        pytest.param([pod(priorityClassName="system-low")], "No PriorityClass", id="unknown system class"),
        pytest.param([pod(priorityClassName="system-node-critical")], "", id="built-in class"),
    ],
)
def test_strict_passes_no_pod_without_a_yes(podlaw, tmp_path, objects, says):
    (tmp_path / "all.yaml").write_text("".join(f"---\n{json.dumps(value)}\n" for value in (node(), *objects)))
    ran = podlaw("evaluate", "--strict", "-v", "-f", tmp_path / "all.yaml")
    assert ran.status == bool(says)
    assert says in " ".join(ran.out.split())

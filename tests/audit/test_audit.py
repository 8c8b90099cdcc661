"""``podlaw audit`` on files: what it asks, what it counts, and that its result depends on the objects alone."""

import io
import json
import os
import shutil
import subprocess
import sys
from itertools import islice
from multiprocessing import active_children
from signal import SIGKILL
from threading import Thread

import pytest
import yaml

from bench.fleet import fleet
from podlaw.audit import files, journal
from podlaw.cli.audits import plain_files
from podlaw.cli.commands import audit as command
from podlaw.repositories.inputs import sources
from tests import builders
from tests.cli.golden import GOLDEN
from tests.cli.recorded_cluster import recorded_cluster
from tests.golden import golden
from tests.places import CASES, ROOT, RULES
from tests.serving import DEADLINE, blocks_interrupts, children, wait_until

NODE = ROOT / "examples" / "node"
WEB = {"kind": "Deployment", "name": "web", "controller": True}
REPLICA_SET = {"kind": "ReplicaSet", "name": "web-5d9c", "controller": True}
LIMITS = {"type": "Container", "default": {"memory": "512Mi"}, "max": {"memory": "1Gi"}}


def pod(name, **more):
    """A running Pod of the Deployment web."""
    volumes = [{"name": f"kube-api-access-{name}", "projected": {"sources": []}}]
    app = builders.container(**more.pop("resources", {}))
    built = builders.pod(app, name=f"web-5d9c-{name}", nodeName=f"node-{name}", volumes=volumes)
    built["metadata"] |= {"uid": f"uid-{name}", "labels": {"pod-template-hash": "5d9c"}}
    built["metadata"] |= {"ownerReferences": [REPLICA_SET], **more.pop("metadata", {})}
    return built | {"status": {"phase": "Running", **more}}


def limit_range(**item):
    return builders.limit_range("defaults", **LIMITS | item)


@pytest.fixture
def audit(podlaw, tmp_path):
    """Runs the command on objects, and returns its facts."""

    def run(objects, *options, status=0):
        file = tmp_path / "objects.jsonl"
        file.write_text("".join(f"{json.dumps(one)}\n" for one in objects))
        ran = podlaw("audit", "-f", file, "-o", "jsonl", *options)
        assert ran.err == ""
        assert ran.status == status
        *facts, digest = map(json.loads, ran.out.splitlines())
        assert digest.keys() == {"digest"}
        return facts

    return run


def of(facts, kind):
    return [{name: value for name, value in one.items() if name != "fact"} for one in facts if one["fact"] == kind]


def test_replicas_are_one_finding(audit):
    """Their names, nodes and volumes differ."""
    small, large = ({"limits": {"memory": amount}} for amount in ("1Gi", "2Gi"))
    pods = [pod(f"aaaa{letter}", resources=large) for letter in "bcdfg"] + [pod("aaaah", resources=small)]
    facts = audit([*pods, limit_range()], status=1)
    assert of(facts, "refused") == [
        {
            "source": "running",
            "workload": "Deployment shop/web",
            "rule": "limit-range/maximum",
            "reason": "the memory limit of container app is 2Gi, but LimitRange defaults allows at most 1Gi",
            "namespace": "shop",
            "count": 5,
        }
    ]
    pod_count = {"source": "running", "namespace": "shop", "resource": "pods", "side": "0", "count": 6000}
    assert pod_count in of(facts, "reserved")


def test_static_pods_are_one_finding(audit):
    """The kubelet of each node starts one, and adds the name of the node."""
    large = {"limits": {"memory": "2Gi"}}
    owners = {node: {"kind": "Node", "name": node, "controller": True} for node in ("node-1", "node-2")}
    pods = [
        pod(node, resources=large, metadata={"name": f"kube-proxy-{node}", "ownerReferences": [owner]})
        for node, owner in owners.items()
    ]
    found = of(audit([*pods, limit_range()], status=1), "refused")
    assert [(one["workload"], one["count"]) for one in found] == [("Pod shop/kube-proxy", 2)]


def test_defaults_of_a_stored_pod_are_replaced(audit, tmp_path):
    """A Pod that replaces it gets the defaults that apply then; what its author wrote stays."""
    annotations = {"kubernetes.io/limit-ranger": "LimitRanger plugin set: memory request for container app"}
    resources = {"requests": {"memory": "512Mi", "cpu": "1"}}
    new = tmp_path / "new.yaml"
    new.write_text(yaml.safe_dump(limit_range(defaultRequest={"memory": "128Mi", "cpu": "3"})))
    stored = pod("aaaaa", resources=resources, metadata={"annotations": annotations})
    facts = audit([stored, limit_range()], "--limit-ranges", new)
    amounts = {(one["resource"], one["side"]): one["count"] for one in of(facts, "reserved")}
    assert amounts["memory", "0"] == 1000 * 512 * 2**20
    assert amounts["memory", "1"] == 1000 * 128 * 2**20
    assert amounts["cpu", "0"] == amounts["cpu", "1"] == 1000


@pytest.mark.parametrize(("default", "status"), [("500m", 0), ("2", 1)])
def test_a_running_pod_counts_once_although_an_empty_amount_is_read_twice(audit, tmp_path, default, status):
    """The running Pod takes 2 of the quota's 3 CPUs, and the Deployment gets the new default."""
    new = tmp_path / "new.yaml"
    new.write_text(yaml.safe_dump(limit_range(defaultRequest={"cpu": default})))
    old = limit_range(defaultRequest={"cpu": "100m"})
    metadata = {"name": "api", "namespace": "shop"}
    bounds = {"hard": {"requests.cpu": "3"}}
    quota = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": metadata, "spec": bounds}
    quota["status"] = bounds | {"used": {"requests.cpu": "2"}}
    template = builders.pod(builders.container(requests={"ephemeral-storage": None}))
    deployment = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata, "spec": {"template": template}}
    running = pod("aaaaa", resources={"requests": {"cpu": "2"}})

    facts = audit([quota, old, running, deployment], "--limit-ranges", new, "--strict", status=status)
    assert any("quota" in one.get("rule", "") for one in facts) == bool(status)


def test_what_is_not_asked_about(audit):
    """Finished Pods are not created again, and what a workload owns is asked about there."""
    owned = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "web-5d9c", "ownerReferences": [WEB]}}
    owned["spec"] = builders.deployment()["spec"]
    owner = builders.deployment() | {"metadata": {"name": "web"}}
    facts = audit([pod("aaaaa", phase="Succeeded"), owner, owned, {"kind": "Secret", "apiVersion": "v1"}])
    assert of(facts, "left") == [
        {"reason": "ReplicaSet of a workload", "count": 1},
        {"reason": "Secret", "count": 1},
        {"reason": "finished Pod", "count": 1},
    ]


def deployment(replicas, resources):
    return builders.deployment(builders.container(**resources), replicas=replicas)


def test_a_workload_counts_as_its_pods(audit):
    """Its template is asked about, too, but its Pods count once."""
    resources = {"limits": {"memory": "2Gi"}}
    found = of(audit([deployment(3, resources), limit_range(), pod("aaaaa", resources=resources)], status=1), "refused")
    assert [(one["source"], one["workload"], one["count"]) for one in found] == [
        ("planned", "Deployment shop/web", 3),
        ("running", "Deployment shop/web", 1),
    ]


LARGE = {"spec": builders.pod(builders.container(limits={"memory": "2Gi"}))["spec"]}


def workload(kind, group, spec, **status):
    metadata = {"name": "one", "namespace": "shop"}
    spec = {"template": LARGE, **spec}
    return {"apiVersion": f"{group}/v1", "kind": kind, "metadata": metadata, "spec": spec, "status": status}


@pytest.mark.parametrize(
    ("given", "wanted"),
    [
        pytest.param(workload("Deployment", "apps", {}), 1, id="default replicas"),
        pytest.param(workload("Deployment", "apps", {"replicas": 7}, replicas=7), 7, id="seven replicas"),
        pytest.param(workload("Deployment", "apps", {"replicas": 0}), 0, id="no replicas"),
        pytest.param(workload("Deployment", "apps", {"replicas": -7}), 0, id="negative replicas"),
        pytest.param(
            workload("DaemonSet", "apps", {}, desiredNumberScheduled=50, currentNumberScheduled=50),
            50,
            id="DaemonSet on 50 nodes",
        ),
        pytest.param(workload("DaemonSet", "apps", {}, desiredNumberScheduled=0), 0, id="DaemonSet on no node"),
        pytest.param(workload("Job", "batch", {"parallelism": 5, "completions": 30}, active=5), 5, id="parallel Job"),
        pytest.param(
            workload("Job", "batch", {"parallelism": 5, "completions": 30}, succeeded=28), 2, id="nearly complete Job"
        ),
        pytest.param(
            workload("Job", "batch", {}, succeeded=1, conditions=[{"type": "Complete", "status": "True"}]),
            0,
            id="complete Job",
        ),
        pytest.param(
            workload("Job", "batch", {}, conditions=[{"type": "Failed", "status": "True"}]), 0, id="failed Job"
        ),
        pytest.param(workload("Job", "batch", {"suspend": True}), 0, id="suspended Job"),
        pytest.param(
            workload("CronJob", "batch", {"jobTemplate": {"spec": {"template": LARGE, "parallelism": 3}}}),
            3,
            id="CronJob",
        ),
        pytest.param(
            workload("CronJob", "batch", {"jobTemplate": {"spec": {"template": LARGE}}, "suspend": True}),
            0,
            id="suspended CronJob",
        ),
    ],
)
def test_a_workload_without_pods_counts_as_many_as_it_wants(audit, given, wanted):
    """One that wants none counts once, and requests nothing."""
    facts = audit([given, limit_range()], status=1)
    assert [fact["count"] for fact in of(facts, "refused")] == [wanted or 1]
    assert sum(fact["count"] for fact in of(facts, "reserved") if fact["resource"] == "pods") == 1000 * wanted
    assert of(facts, "left") == []


def test_replicas_count_once(podlaw, tmp_path):
    """The claims of a StatefulSet and their template; and its Pods if a webhook added a container."""
    size = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "20Gi"}}}
    spec = {"replicas": 3, "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": size}]}
    items = [{"type": "PersistentVolumeClaim", "max": {"storage": "10Gi"}}, {"type": "Pod", "max": {"memory": "1Gi"}}]
    owner = {"kind": "StatefulSet", "name": "one", "controller": True}
    containers = [*LARGE["spec"]["containers"], {**LARGE["spec"]["containers"][0], "name": "proxy"}]
    objects = [{**limit_range(), "spec": {"limits": items}}, workload("StatefulSet", "apps", spec, replicas=3)]
    for number in range(3):
        metadata = {"name": f"data-one-{number}", "namespace": "shop"}
        objects.append({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": size})
        objects.append(pod(number, metadata={"name": f"one-{number}", "ownerReferences": [owner]}))
        objects[-1]["spec"]["containers"] = containers
    file = tmp_path / "objects.jsonl"
    file.write_text("\n".join(map(json.dumps, objects)))
    shown = podlaw("audit", "-f", file).out
    assert "6 Pods and PVCs would be rejected" in shown
    assert "3  PersistentVolumeClaim shop/data-one-N: " in shown
    assert "3  StatefulSet shop/one: the memory limit of the pod is 4Gi" in shown


def test_claims_of_ephemeral_volumes_count_once(podlaw, tmp_path):
    """They are in the template of the workload, in its Pods, and exist; other claims can belong to a Pod, too."""
    size = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "20Gi"}}}
    volumes = [{"name": "cache", "ephemeral": {"volumeClaimTemplate": {"spec": size}}}]
    web = deployment(2, {})
    web["spec"]["template"]["spec"]["volumes"] = volumes
    limits = {"limits": [{"type": "PersistentVolumeClaim", "max": {"storage": "10Gi"}}]}
    objects = [{**limit_range(), "spec": limits}, web]
    for one in (pod("aaaab"), pod("aaaac"), pod("alone", metadata={"name": "alone", "ownerReferences": []})):
        one["spec"]["volumes"] = volumes
        name = one["metadata"]["name"]
        objects.append(one)
        for claim in (f"{name}-cache", f"of-{name}"):
            metadata = {"name": claim, "namespace": "shop", "ownerReferences": [{"kind": "Pod", "name": name}]}
            objects.append({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata, "spec": size})
    file = tmp_path / "objects.jsonl"
    file.write_text("\n".join(map(json.dumps, objects)))
    shown = podlaw("audit", "-f", file).out
    assert "6 Pods and PVCs would be rejected" in shown
    assert "2  Deployment shop/web: the claim requests 20Gi" in shown
    assert "1  Pod shop/alone: the claim requests 20Gi" in shown
    assert "1  PersistentVolumeClaim shop/of-alone: " in shown


def test_nothing_counts_zero_times(audit):
    """Neither a workload without replicas nor a request of nothing adds a total."""
    nothing = pod("aaaaa", resources={"requests": {"cpu": "0"}})
    facts = audit([deployment(0, {"limits": {"memory": "1Gi"}}), limit_range(), nothing])
    assert of(facts, "answered") == [{"kind": "Pod", "count": 2}]
    for one in facts:
        assert one["count"]


@pytest.mark.parametrize(
    ("item", "text"),
    [({"default": {"memory": "768Mi"}}, "{}: 768Mi"), ({"default": {}, "max": {}}, "no longer {}: 512Mi")],
)
def test_what_a_change_adds_comes_first(audit, tmp_path, item, text):
    """What no longer applies is shown only if nothing replaces it."""
    new = tmp_path / "new.yaml"
    new.write_text(yaml.safe_dump(limit_range(**item)))
    (found,) = of(audit([pod("aaaaa"), limit_range()], "--limit-ranges", new), "changed")
    assert found["reason"] == text.format("spec.containers[0].resources.limits[memory]")


def test_objects_without_an_answer(audit, podlaw, tmp_path):
    broken = pod("aaaaa")
    broken["spec"]["containers"] = "none"
    file = tmp_path / "more.jsonl"
    file.write_text("{}\n{broken\n" + json.dumps(broken) + "\n[]\n" + '{"kind": "List", "items": 1}')
    found = of(audit([pod("aaaab")], "-f", file, status=2), "failed")
    assert [(one["place"], one["object"]) for one in found] == [
        (f"{file}:2", ""),
        (f"{file}:3", "Deployment shop/web"),
        (f"{file}:4", ""),
        (f"{file}:5", ""),
    ]
    assert found[1]["reason"] == "spec.containers must be a list"
    assert found[3]["reason"] == "items is not a list"
    file.write_text(json.dumps({"kind": "List", "items": [broken, broken]}))
    assert "2 objects without an answer" in podlaw("audit", "-f", file).out


@pytest.mark.parametrize("separators", [(",", ":"), (", ", ": "), (" , ", " :  ")])
def test_a_limit_range_at_the_end_of_a_long_line(podlaw, tmp_path, monkeypatch, separators):
    """It applies to all Pods, wherever the text is cut into parts."""
    monkeypatch.setattr(files, "_PART", 1000)
    pods = [pod(f"aaaa{letter}", resources={"limits": {"memory": "2Gi"}}) for letter in "bcdfg"]
    file = tmp_path / "objects.json"
    file.write_text(json.dumps({"kind": "List", "items": [*pods, limit_range()]}, separators=separators))
    assert "5 Pods and PVCs would be rejected" in podlaw("audit", "-f", file).out


HOSTILE = (None, 5, "", "x", [], [5], {}, {"x": None})
NESTED = (("metadata",), ("metadata", "namespace"), ("metadata", "ownerReferences"), ("metadata", "labels"), ("spec",))


@pytest.mark.parametrize("kind", ["Pod", "Deployment", "PersistentVolumeClaim", "List", "decision log"])
def test_objects_of_any_shape(podlaw, tmp_path, kind):
    """None of them keeps the others from their answers."""
    objects = [pod("aaaaa")]
    for path in (*NESTED, ("status",), ("items",), ("spec", "template"), ("spec", "replicas")):
        for value in HOSTILE:
            held = value
            for name in reversed(path):
                held = {name: held}
            one = {"kind": kind, **held}
            objects.append({"input": {"pod": held}, "expect": {}} if kind == "decision log" else one)
    file = tmp_path / "objects.jsonl"
    file.write_text("\n".join(map(json.dumps, [*objects, pod("aaaab")])))
    facts = [json.loads(line) for line in podlaw("audit", "-f", file, "-o", "jsonl").out.splitlines()[:-1]]
    pod_count = {"source": "running", "namespace": "shop", "resource": "pods", "side": "0", "count": 2000}
    assert pod_count in of(facts, "reserved")


@pytest.mark.parametrize("depth", [200, 600, 900, 5000])
def test_an_object_that_is_nested_deeply(podlaw, tmp_path, depth):
    """It has no answer, and the others do."""
    deep = json.dumps(pod("aaaab")).replace('"image": "app:1"', f'"image": "app:1", "env": {"[" * depth}{"]" * depth}')
    file = tmp_path / "objects.jsonl"
    file.write_text("\n".join((json.dumps(pod("aaaaa")), deep, json.dumps(pod("aaaac")))))
    ran = podlaw("audit", "-f", file, "-o", "jsonl")
    facts = [json.loads(line) for line in ran.out.splitlines()[:-1]]
    assert of(facts, "answered") == [{"kind": "Pod", "count": 2}]
    assert [one["place"] for one in of(facts, "failed")] == [f"{file}:2"]


def test_a_decision_log(podlaw, tmp_path):
    """Recorded cases have its form; as many objects are refused as Kubernetes refused."""
    lines = [json.loads(line) for line in (CASES / "admission-handwritten.jsonl").read_text().splitlines()]
    asked = [case for case in lines if "pod" in case["input"] and case["input"].get("operation", "CREATE") == "CREATE"]
    asked = [case for case in asked if "admission" in case["expect"] and case["kubernetes"] == "1.35"]
    file = tmp_path / "decisions.jsonl"
    file.write_text("".join(f"{json.dumps(case)}\n" for case in asked))
    facts = [json.loads(line) for line in podlaw("audit", "-f", file, "-o", "jsonl").out.splitlines()[:-1]]
    refused = sum(one["count"] for one in of(facts, "refused"))
    assert refused == sum(not case["expect"]["admission"]["allowed"] for case in asked) > 10


@pytest.fixture
def small_fleet(tmp_path, monkeypatch):
    """A file that is read in ten parts."""
    file = tmp_path / "fleet.jsonl"
    file.write_text("\n".join(fleet(1000, 50, 3, 1)))
    monkeypatch.setattr(files, "_PART", file.stat().st_size // 10 + 1)
    monkeypatch.setattr(files, "_TAIL", 10_000)
    return file


def test_the_summary(podlaw, small_fleet, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)  # lines are as long as the path
    new = tmp_path / "new.yaml"
    new.write_text(yaml.safe_dump(builders.within("", builders.limit_range("new", **LIMITS))))
    for name, options in (("audit", ()), ("audit-new-limits", ("--limit-ranges", new))):
        ran = podlaw("audit", "-f", small_fleet.name, *options)
        assert ran.out == golden(GOLDEN / f"{name}.txt", ran.out)
        assert max(map(len, ran.out.splitlines())) <= 80


def digest(ran):
    return json.loads(ran.out.splitlines()[-1])["digest"]


@pytest.fixture
def journals(tmp_path, monkeypatch):
    """The folder with the results of audits that were cut off."""
    monkeypatch.setattr(journal, "user_folder", lambda: tmp_path / "cache")
    return tmp_path / "cache" / "audits"


@pytest.fixture
def cut_off(podlaw, monkeypatch, journals):
    """Runs audits that are cut off after three parts; ``counts`` has how many parts each should count."""
    original, counts = command.counted, []

    def some(question, parts, processes):
        counts.append(len(parts))
        yield from islice(original(question, parts, processes), 3)
        if len(parts) > 3:
            raise KeyboardInterrupt

    def run(*command_line):
        with monkeypatch.context() as patch:
            patch.setattr(command, "counted", some)
            return podlaw(*command_line)

    run.counts, run.journals = counts, journals
    return run


@pytest.mark.long
def test_the_result_does_not_depend_on_processes_or_interruptions(podlaw, small_fleet, cut_off):
    command_line = ("audit", "-f", small_fleet, "-o", "jsonl")
    whole = digest(podlaw(*command_line))
    assert digest(podlaw(*command_line, "--processes", 2)) == whole
    assert [cut_off(*command_line).status for _ in range(3)] == [130] * 3
    assert digest(cut_off(*command_line)) == whole
    assert cut_off.counts == [10, 7, 4, 1]
    cut_off(*command_line)
    assert cut_off.counts[-1] == 10  # a complete audit leaves nothing behind


@pytest.mark.long
def test_an_audit_resumes_only_on_the_same_day(small_fleet, cut_off, monkeypatch):
    """By the next day, an exception of a rule may have expired."""
    times = iter(("2027-03-30T00:00:00Z", "2027-03-30T23:59:59Z", "2027-03-31T00:00:00Z"))
    monkeypatch.setattr(command, "now", lambda: next(times))
    for _ in range(3):
        cut_off("audit", "-f", small_fleet)
    assert cut_off.counts == [10, 7, 10]


@pytest.mark.long
def test_ctrl_c_does_not_reach_other_processes(podlaw, small_fleet, monkeypatch):
    found = []

    def estimated(counted, *_):
        for one in counted:
            found.extend(blocks_interrupts(process.pid) for process in active_children())
            yield one

    monkeypatch.setattr(command, "estimated", estimated)
    podlaw("audit", "-f", small_fleet, "--processes", 2)
    assert found
    assert all(found)


@pytest.mark.long
def test_files_under_other_names(podlaw, small_fleet, cut_off, monkeypatch):
    """Results of an audit that was cut off do not count twice, and neither does a file."""
    monkeypatch.chdir(small_fleet.parent)
    whole = podlaw("audit", "-f", small_fleet.name).out
    for names in ((small_fleet.name,), (f"../{small_fleet.parent.name}/{small_fleet.name}", small_fleet.name)):
        cut_off("audit", "-f", *names)
    assert podlaw("audit", "-f", small_fleet.name, small_fleet.name).out == whole
    (small_fleet.parent / "link.jsonl").symlink_to(small_fleet)
    assert podlaw("audit", "-f", small_fleet.name, "link.jsonl").out == whole


@pytest.mark.long
def test_a_pipe(podlaw, small_fleet):
    """As with ``-f <(kubectl get ...)``, it can be read only once."""
    pipe = small_fleet.parent / "pipe"
    os.mkfifo(pipe)
    whole = podlaw("audit", "-f", small_fleet, "-o", "jsonl").out
    writer = Thread(target=pipe.write_bytes, args=(small_fleet.read_bytes(),))
    writer.start()
    ran = podlaw("audit", "-f", pipe, "-o", "jsonl")
    writer.join()
    found, expected = ([one for one in text.splitlines() if '"failed"' in one] for text in (ran.out, whole))
    assert found == [one.replace(str(small_fleet), str(pipe).replace("/", "-")) for one in expected]
    assert len(ran.out.splitlines()) == len(whole.splitlines())


@pytest.mark.long
def test_a_file_that_changed_after_an_audit_was_cut_off(podlaw, small_fleet, cut_off):
    """Even if its size and time are the same."""
    command_line = ("audit", "-f", small_fleet, "-o", "jsonl")
    cut_off(*command_line)
    time = small_fleet.stat().st_mtime_ns
    small_fleet.write_text(small_fleet.read_text().replace('"memory":"1Gi"', '"memory":"9Gi"'))
    os.utime(small_fleet, ns=(time, time))
    changed = digest(podlaw(*command_line))
    assert cut_off(*command_line).status == 130
    assert cut_off.counts == [10, 10]
    assert digest(podlaw(*command_line)) == changed


@pytest.mark.parametrize(
    "damage",
    [
        pytest.param(b"5\n", id="number"),
        pytest.param(b"[]\n", id="empty list"),
        pytest.param(b'["a", 0, [[1, 2]]]\n', id="wrong entry"),
        pytest.param(b'["a"', id="cut off"),
        pytest.param(b"\0" * 99, id="null bytes"),
        pytest.param(b"\xff\n", id="invalid UTF-8"),
    ],
)
@pytest.mark.long
def test_a_damaged_journal(podlaw, small_fleet, cut_off, damage):
    """What comes before the damage still counts."""
    command_line = ("audit", "-f", small_fleet, "-o", "jsonl")
    whole = digest(podlaw(*command_line))
    cut_off(*command_line)
    (file,) = cut_off.journals.iterdir()
    file.write_bytes(file.read_bytes() + damage)
    cut_off(*command_line)
    assert digest(podlaw(*command_line)) == whole
    assert cut_off.counts == [10, 7]


@pytest.mark.long
def test_without_standard_output(small_fleet):
    """Only the exit status counts then."""
    closed = ["sh", "-c", 'exec "$@" >&-', "sh", sys.executable, "-m", "podlaw", "audit", "-f", small_fleet]
    ran = subprocess.run(closed, cwd=ROOT, capture_output=True, text=True, check=False)
    assert ran.stderr == ""
    assert ran.returncode == 1


@pytest.mark.long
def test_two_audits_at_once(podlaw, small_fleet, monkeypatch):
    command_line = ("audit", "-f", small_fleet, "-o", "jsonl")
    whole = digest(podlaw(*command_line))
    original, others = command.counted, []

    def counted(*given):
        for number, one in enumerate(original(*given)):
            yield one
            if number == 5:
                asked = [sys.executable, "-m", "podlaw", *map(str, command_line)]
                others.append(subprocess.run(asked, cwd=ROOT, capture_output=True, text=True, check=False).stdout)

    monkeypatch.setattr(command, "counted", counted)
    assert digest(podlaw(*command_line)) == whole
    assert len(others) == 1
    assert others[0].splitlines()[-1] == json.dumps({"digest": whole})


@pytest.mark.long
def test_a_full_disk(podlaw, small_fleet):
    """Without space for its journal, an audit has the same result."""
    command_line = [sys.executable, "-m", "podlaw", "audit", "-f", small_fleet, "-o", "jsonl"]
    # Under this limit, Python would store truncated bytecode, and later imports would fail.
    limited = ["sh", "-c", 'export PYTHONDONTWRITEBYTECODE=1; ulimit -f 1; exec "$@"', "sh", *command_line]
    ran = subprocess.run(limited, cwd=ROOT, capture_output=True, text=True, check=False)
    assert ran.stderr == ""
    assert ran.stdout == podlaw(*command_line[3:]).out


def test_nothing_is_left_of_input_that_ends_with_the_audit(cut_off, small_fleet, monkeypatch):
    with small_fleet.open("rb") as stream:
        monkeypatch.setattr(sys, "stdin", io.TextIOWrapper(stream))
        assert cut_off("audit", "-f", "-").status == 130
    assert not cut_off.journals.exists()


def workers_of(process):
    """They are the children of its fork server."""
    return [worker for child in children(process.pid) for worker in children(child)]


@pytest.mark.long
def test_processes_end_with_the_first(tmp_path):
    """They hold its output open, so this waits for them."""
    file = tmp_path / "pods.jsonl"
    file.write_text("\n".join(fleet(5000, 500, 3, 1)))
    command = [sys.executable, "-m", "podlaw", "audit", "-f", file, "--processes", "2"]
    with subprocess.Popen(command, cwd=ROOT, stdout=subprocess.PIPE) as process:
        wait_until(lambda: workers_of(process))
        process.kill()
        process.communicate(timeout=DEADLINE)


@pytest.mark.long
def test_a_process_that_is_killed(tmp_path):
    """As the kernel does if memory runs out."""
    file = tmp_path / "pods.jsonl"
    file.write_text("\n".join(fleet(5000, 500, 3, 1)))
    command = [sys.executable, "-m", "podlaw", "audit", "-f", file, "--processes", "2"]
    with subprocess.Popen(command, cwd=ROOT, stderr=subprocess.PIPE, text=True) as process:
        os.kill(wait_until(lambda: workers_of(process))[0], SIGKILL)
        _, errors = process.communicate(timeout=DEADLINE)
    assert process.returncode == 2
    assert "--processes" in errors


@pytest.mark.long
def test_rules_without_known_classes(audit, tmp_path):
    """A class that only one side knows is no change of a class."""
    new = shutil.copytree(RULES, tmp_path / "rules")
    facts = new / "facts.yaml"
    facts.write_text(facts.read_text().replace("    words: [Guaranteed, Burstable, BestEffort]\n", ""))
    assert of(audit([pod("aaaaa")], "--rules", RULES, "--rules", new), "class") == []


def test_nodes(podlaw):
    command_line = ("audit", "-f", NODE / "pods.json", "--nodes", NODE / "summary.json")
    ran = podlaw(*command_line)
    assert "node-1: potato, the Pod: 8800Mi of 6Gi" in ran.out
    assert "node-1: a (memory.available" in ran.out
    assert ">8800Mi</td>" in podlaw(*command_line, "-o", "html").out


def test_a_cluster_that_answers_in_part(podlaw, tmp_path):
    """The kubelet of a node does not answer, and only what the rules need may be read."""
    lists = {
        "/apis/apps/v1/replicasets": [],
        "/apis/batch/v1/jobs": [],
        "/apis/autoscaling/v2/horizontalpodautoscalers": [],
        "/api/v1/replicationcontrollers": [],
        "/api/v1/persistentvolumeclaims": [],
        "/api/v1/pods": [pod("aaaaa")],
        "/api/v1/nodes": [{"metadata": {"name": name}} for name in ("node-1", "node-2")],
    }
    answers = {f"{path}?limit=500": {"kind": "List", "metadata": {}, "items": found} for path, found in lists.items()}
    answers["/api/v1/nodes/node-1/proxy/stats/summary"] = json.loads((NODE / "summary.json").read_text())
    more = {f"admin GET {path}": {"status": 200, "body": body} for path, body in answers.items()}
    with recorded_cluster(tmp_path, **more) as (kubeconfig, _):
        ran = podlaw("audit", "--kubeconfig", kubeconfig, "--context", "admin", "--nodes", "-o", "jsonl")
    assert ran.err.startswith("podlaw: 1 node without statistics: node node-2 (proxy/stats/summary): ")
    reserved = of(map(json.loads, ran.out.splitlines()[:-1]), "reserved")
    assert [one["count"] for one in reserved if (one["source"], one["resource"]) == ("running", "pods")] == [1000]


def test_half_a_character(podlaw, tmp_path):
    """Kubernetes replaces it, and so the Pod has an answer."""
    file = tmp_path / "pods.jsonl"
    broken = pod("aaaaa", metadata={"annotations": {"note": "\ud800"}})
    broken["spec"]["nodeName"] = "node-1"
    file.write_text(json.dumps(broken))
    ran = podlaw("audit", "-f", file, "--nodes", NODE / "summary.json")
    assert ran.err == ""
    assert ran.status == 0
    assert "without an answer" not in ran.out


def test_a_folder_with_too_many_files(podlaw, tmp_path, monkeypatch):
    """It is not cut off without a word."""
    monkeypatch.setattr(sources, "MAX_FILES", 2)
    monkeypatch.setattr(plain_files, "MAX_FILES", 2)
    for number in range(4):
        (tmp_path / f"{number}.json").write_text("{}")
    ran = podlaw("audit", "-f", tmp_path)
    assert ran.err == f"podlaw: {tmp_path}: holds more than 2 files\n"
    assert ran.status == 2


@pytest.mark.parametrize(
    "text",
    [
        pytest.param("No resources found".encode("utf-16"), id="UTF-16 text"),
        pytest.param(b"No resources found", id="text"),
        pytest.param(b"{broken", id="broken JSON"),
    ],
)
def test_a_file_without_any_object(podlaw, tmp_path, text):
    """That nothing is refused says nothing then."""
    file = tmp_path / "pods.json"
    file.write_bytes(text)
    ran = podlaw("audit", "-f", file)
    assert ran.status == 2
    if text == b"{broken":
        assert "1 object without an answer" in ran.out
    else:
        assert "has no Kubernetes object" in ran.err


def test_a_node_with_a_pod_that_is_nested_deeply(podlaw, tmp_path):
    folder = ROOT / "examples" / "node"
    pods = json.loads((folder / "pods.json").read_text())["items"]
    pods[0]["spec"]["containers"][0]["args"] = json.loads("[" * 300 + "]" * 300)
    file = tmp_path / "pods.jsonl"
    file.write_text("\n".join(map(json.dumps, pods)))
    assert "node-1: potato, the Pod" in podlaw("audit", "-f", file, "--nodes", folder / "summary.json").out


def test_the_page(podlaw, tmp_path):
    """Whatever names objects have, they are text."""
    file = tmp_path / "pods.jsonl"
    owner = {**REPLICA_SET, "name": "<script>alert(1)</script>"}
    refused = pod("aaaaa", resources={"limits": {"memory": "-1"}}, metadata={"ownerReferences": [owner]})
    file.write_text(json.dumps(refused))
    ran = podlaw("audit", "-f", file, "-o", "html")
    assert ">ReplicaSet shop/&lt;script&gt;alert(1)&lt;/script&gt;</td>" in ran.out
    assert "<script" not in ran.out


@pytest.mark.parametrize(
    ("options", "text"),
    [
        ((), "there is nothing to read"),
        (("-f", "nothing.json"), "nothing.json: No such file or directory"),
        (
            ("-f", "examples/ratio-nine.yaml", "--nodes", "examples/node/node.json"),
            "is of kind Node, not the output of a kubelet's",
        ),
        (("-f", "examples/ratio-nine.yaml", "--limit-ranges", "examples/ratio-nine.yaml"), "has no LimitRange"),
        (("-f", "examples/ratio-nine.yaml", *("--rules", "rules") * 3), "--rules can be there twice at most"),
        (("-f", "examples/ratio-nine.yaml", "--to", "9.9"), "is not known; known versions"),
        (("-f", "examples/ratio-nine.yaml", "--nodes"), "--nodes needs --context"),
        (("--context", "production", "--nodes", "examples/node/summary.json"), "with FILEs, -f"),
    ],
)
def test_mistakes(podlaw, options, text):
    ran = podlaw("audit", *options)
    assert ran.out == ""
    assert ran.status == 2
    assert text in ran.err


def test_strict_fails_if_all_pods_have_finished(audit):
    assert of(audit([pod("aaaaa", phase="Succeeded")], "--strict", status=1), "answered") == []


def test_a_rejected_limit_range_is_not_called_a_pod(podlaw, tmp_path):
    file = tmp_path / "objects.json"
    file.write_text(json.dumps(limit_range(min={"memory": "2Gi"})))
    assert "1 object would be rejected" in podlaw("audit", "-f", file).out


def test_a_pod_is_a_pod_whatever_its_owner_is_called(podlaw, tmp_path):
    owners = [{"kind": "LimitRangeTest", "name": "web", "controller": True}]
    large = pod("a", metadata={"ownerReferences": owners}, resources={"limits": {"memory": "2Gi"}})
    file = tmp_path / "objects.jsonl"
    file.write_text(f"{json.dumps(large)}\n{json.dumps(limit_range())}\n")
    assert "1 Pod or PVC would be rejected" in podlaw("audit", "-f", file).out

"""``podlaw audit`` and ``podlaw evaluate`` give each object the same outcome, and fail for the same inputs."""

import json
import random
import re

import pytest
import yaml

from podlaw.cli.audits import units
from podlaw.manifests.json_path import changed
from podlaw.workloads import local_client
from tests.audit.objects import ANNOTATED_POD, BOUNDS, DEFAULTED, LARGE, NEEDS_300M, ORDERS, replica, save, stored
from tests.builders import container, deployment, limit_range, manifest, node, pod, quota, within
from tests.rule_folders import write
from tests.situations import SITUATIONS, list_situations

SEED = 171
_LISTS = ("pods", "persistentVolumeClaims", "limitRanges", "resourceQuotas", "others")

DIFFERENCES = {
    "namespaces/injection.yaml": {"default/orders": "an audit reports a missing sidecar as a warning about namespaces"},
}
"""The objects of each situation whose outcome differs, with the reason."""


def name_of(title):
    """Return the namespace and name in a title. An audit calls the claims `data-0` and `data-1` both `data-N`."""
    workload = re.search(r"[^ ,]+/[^ ,]+", title)
    return re.sub(r"-\d+$", "-N", workload[0]) if workload else title


def evaluated(podlaw, *paths):
    """Return the objects that `evaluate` does not admit with their outcomes, and whether it fails."""
    report = json.loads(podlaw("evaluate", "-f", *paths, "-o", "json").out)
    entries = [entry for key in _LISTS for entry in report.get(key, ()) if entry["outcome"] != "admitted"]
    outcomes = {name_of(notice["title"]): "not checked" for notice in report["notChecked"]}
    for entry in sorted(entries, key=lambda entry: entry["outcome"] == "rejected"):
        name = entry["owner"].split()[1] if entry.get("owner") and entry["kind"] == "Pod" else entry["name"]
        outcomes[name_of(f"{entry['namespace']}/{name}")] = entry["outcome"]
    return outcomes, bool(report["failures"])


def audited(podlaw, *paths):
    """Return the same for an audit."""
    ran = podlaw("audit", "-f", *paths, "-o", "jsonl")
    facts = [json.loads(line) for line in ran.out.splitlines()]
    outcomes = {}
    for kind, outcome in (("failed", "not checked"), ("unchecked", "not checked"), ("refused", "rejected")):
        titles = [fact.get("workload") or fact["object"] for fact in facts if fact.get("fact") == kind]
        outcomes |= {name_of(title): outcome for title in titles if title}
    return outcomes, ran.status == 1


@pytest.mark.long
@pytest.mark.parametrize("name", list_situations())
def test_a_situation(podlaw, name):
    outcomes, fails = evaluated(podlaw, SITUATIONS / name)
    audit_outcomes, audit_fails = audited(podlaw, SITUATIONS / name)
    differing = {title for title, _ in outcomes.items() ^ audit_outcomes.items()}
    assert differing == set(DIFFERENCES.get(name, ())), (outcomes, audit_outcomes)
    assert differing or fails == audit_fails


@pytest.mark.long
def test_the_situations_have_something_to_compare(podlaw):
    found = [evaluated(podlaw, file)[0] for file in (SITUATIONS / "namespaces").glob("*.yaml")]
    assert {outcome for outcomes in found for outcome in outcomes.values()} == {"rejected", "not checked"}


@pytest.mark.long
@pytest.mark.parametrize("number", range(10))
def test_the_shuffled_objects_of_two_situations(podlaw, tmp_path, number):
    dice = random.Random(SEED + number)  # noqa: S311 - it only picks inputs
    alike = [name for name in list_situations() if name.startswith("namespaces/") and name not in DIFFERENCES]
    files = [SITUATIONS / name for name in dice.sample(alike, 2)]
    objects = [value for file in files for value in yaml.safe_load_all(file.read_text()) if value]
    dice.shuffle(objects)
    file = save(tmp_path / "all.yaml", *objects)
    assert audited(podlaw, file) == evaluated(podlaw, file), files


ANNOTATED_TEMPLATE = changed(deployment(LARGE), ("spec", "template", "metadata", "annotations"), DEFAULTED)


@pytest.mark.parametrize(
    ("objects", "status"),
    [
        pytest.param([BOUNDS, ANNOTATED_TEMPLATE], 1, id="a template has no old defaults"),
        pytest.param([BOUNDS, ANNOTATED_POD], 1, id="nor has a new Pod"),
        pytest.param([BOUNDS, stored(ANNOTATED_POD)], 0, id="a Pod that exists has"),
        pytest.param([*ORDERS, NEEDS_300M], 1, id="another order rejects it"),
        pytest.param([*ORDERS, stored(NEEDS_300M)], 1, id="another order rejects its replacement"),
        pytest.param([*ORDERS, pod(container(limits={"cpu": "300m"}))], 0, id="no order rejects it"),
        pytest.param([BOUNDS, within("", deployment(LARGE))], 1, id="no namespace"),
        pytest.param([stored(BOUNDS), within("", deployment(LARGE))], 1, id="no namespace, beside an export"),
        pytest.param([stored(BOUNDS), within("", deployment())], 0, id="no namespace has a reason to reject it"),
        pytest.param([within("", BOUNDS), stored(pod(LARGE))], 1, id="a LimitRange without one, beside an export"),
        pytest.param([within("", BOUNDS), within("default", stored(pod()))], 0, id="the export has only default"),
        pytest.param([BOUNDS, within("other", deployment(LARGE))], 0, id="another namespace"),
        pytest.param([quota({"pods": "2"}), changed(deployment(), ("spec", "replicas"), 3)], 1, id="too many replicas"),
        pytest.param([quota({"pods": "9"}), changed(deployment(), ("spec", "replicas"), 3)], 0, id="enough room"),
    ],
)
def test_the_exit_status(podlaw, tmp_path, objects, status):
    save(tmp_path / "all.yaml", *objects)
    ran = podlaw("audit", "-f", tmp_path)
    assert ran.status == status, ran.out
    assert ("✗" in ran.out) == bool(status), ran.out


OWNER = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "uid": "2", "controller": True}
PAST = {
    "nothing replaces a finished Pod": [BOUNDS, stored(pod(LARGE)) | {"status": {"phase": "Succeeded"}}],
    "the template of its Deployment has replaced that of a ReplicaSet without Pods": [
        BOUNDS,
        deployment(),
        changed(deployment(LARGE, replicas=0), ("metadata", "ownerReferences"), [OWNER]) | {"kind": "ReplicaSet"},
    ],
}
"""The inputs above a maximum that fail neither command, by the reason."""


@pytest.mark.parametrize("reason", PAST)
def test_the_past_fails_neither_command(podlaw, tmp_path, reason):
    file = save(tmp_path / "all.yaml", *PAST[reason])
    assert (podlaw("evaluate", "-f", file).status, podlaw("audit", "-f", file).status) == (0, 0)


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize("reason", PAST)
def test_the_past_passes_with_strict_too(podlaw, tmp_path, command, reason):
    file = save(tmp_path / "all.yaml", *PAST[reason], stored(pod(name="running")))
    assert podlaw(command, "--strict", "-f", file).status == 0


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(
    ("status", "exit_status"),
    [({"phase": "Succeeded"}, 0), ({"phase": "Running"}, 1), ({"phase": "Failed", "reason": "Evicted"}, 1)],
    ids=["finished", "running", "evicted"],
)
def test_strict_fails_for_a_finished_pod_only_if_it_died(podlaw, tmp_path, command, status, exit_status):
    with_warning = stored(pod(container(limits={"memory": "100m"}))) | {"status": status}
    file = save(tmp_path / "all.yaml", with_warning, stored(pod(name="other")))
    assert podlaw(command, "--strict", "-f", file).status == exit_status


def test_a_harmless_constraint_without_a_namespace_passes(podlaw, tmp_path):
    file = save(tmp_path / "all.yaml", within("", BOUNDS), stored(pod()))
    assert (podlaw("evaluate", "-f", file).status, podlaw("audit", "-f", file).status) == (0, 0)


WIDE = limit_range(max={"memory": "16Gi"})


@pytest.mark.parametrize(
    ("written", "exported", "fails"),
    [
        (within("", changed(deployment(), ("spec", "replicas"), 2)), quota({"pods": "2"}), True),
        (within("", deployment()), quota({"pods": "2"}), False),
        (BOUNDS, WIDE, True),
        (WIDE, WIDE, False),
    ],
    ids=["no room beside a Pod", "enough room", "a stricter namesake", "an equal namesake"],
)
def test_a_manifest_beside_an_export(podlaw, tmp_path, written, exported, fails):
    save(tmp_path / "a.yaml", written)
    save(tmp_path / "export.yaml", stored(exported), stored(pod(LARGE, name="running")))
    assert (evaluated(podlaw, tmp_path)[1], audited(podlaw, tmp_path)[1]) == (fails, fails)


def exported_from(cluster, *objects):
    return [changed(item, ("metadata", "uid"), f"{cluster}-{item['metadata']['name']}") for item in objects]


SHOP = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
OWN_KIND = SHOP | {"apiVersion": "servicebus.azure.com/v1"}


@pytest.mark.parametrize("command", ["audit", "evaluate"])
@pytest.mark.parametrize(
    ("first", "second", "cluster", "stops"),
    [
        pytest.param([BOUNDS], [WIDE], "us", True, id="namesakes"),
        pytest.param([SHOP], [SHOP, WIDE], "us", True, id="only in one"),
        pytest.param([quota({"pods": "9"})], [quota({"pods": "9"})], "us", True, id="equal quotas"),
        pytest.param([BOUNDS], [WIDE], "eu", False, id="edited copy"),
        pytest.param([BOUNDS], [WIDE], "", False, id="copy without a UID"),
        pytest.param([SHOP], [SHOP, WIDE], "eu", False, id="one cluster"),
        pytest.param([WIDE, pod(name="db-0")], [pod(name="db-0")], "later", False, id="recreated Pod"),
        pytest.param([SHOP, WIDE], [OWN_KIND], "azure", False, id="another API group"),
    ],
)
def test_the_exports_of_two_clusters_are_not_pooled(podlaw, tmp_path, command, first, second, cluster, stops):  # noqa: PLR0913, PLR0917
    files = [
        save(tmp_path / "a.yaml", *exported_from("eu", *first, deployment(LARGE))),
        save(tmp_path / "b.yaml", *(exported_from(cluster, *second) if cluster else second)),
    ]
    ran = podlaw(command, "-f", *files)
    assert ran.status == 2 * stops, ran
    assert ("check each cluster separately" in " ".join(ran.err.split())) == stops, ran
    assert podlaw(command, "-f", files[0]).status != 2


@pytest.mark.parametrize("command", ["audit", "evaluate"])
@pytest.mark.parametrize(("names", "status"), [(("a", "b"), 2), (("dev/all", "prod/all"), 1)], ids=["one unit", "two"])
def test_a_folder_with_the_exports_of_two_clusters(podlaw, tmp_path, command, names, status):
    for name, bounds in zip(names, (BOUNDS, WIDE), strict=True):
        save(tmp_path / f"{name}.yaml", *exported_from(name, bounds, deployment(LARGE)))
    ran = podlaw(command, "-f", tmp_path)
    assert ("two clusters" in " ".join(ran.err.split())) == (status == 2), ran
    assert ran.status == status, ran


def test_a_field_in_snake_case_is_not_checked(podlaw, tmp_path):
    file = save(tmp_path / "all.yaml", BOUNDS, changed(pod(), ("spec", "init_containers"), [LARGE]))
    assert audited(podlaw, file)[0] == {"shop/web": "not checked"}


def test_a_large_folder_does_not_pool_the_limits_of_two_environments(podlaw, tmp_path, monkeypatch):
    monkeypatch.setattr(units, "_MAX_PLAIN_BYTES", 0)
    save(tmp_path / "prod/all.yaml", BOUNDS, deployment(LARGE))
    save(tmp_path / "test/all.yaml", limit_range(max={"memory": "16Gi"}))
    ran = podlaw("audit", "-f", tmp_path)
    assert ran.status == 2
    assert "may be for different environments" in " ".join(ran.err.split())


def test_a_large_folder_says_that_it_counts_as_one_cluster(podlaw, tmp_path, monkeypatch):
    monkeypatch.setattr(units, "_MAX_PLAIN_BYTES", 0)
    save(tmp_path / "limits/all.yaml", BOUNDS)
    save(tmp_path / "web/all.yaml", deployment())
    ran = podlaw("audit", "-f", tmp_path)
    assert ran.status == 0
    assert "all folders count as one cluster" in " ".join(ran.out.split())


@pytest.mark.parametrize("workload", [deployment(), stored(pod())], ids=["manifest", "export"])
def test_a_proposed_limit_range_without_a_namespace_is_in_each(podlaw, tmp_path, workload):
    new = save(tmp_path / "new.yaml", within("", BOUNDS))
    ran = podlaw("audit", "-f", save(tmp_path / "all.yaml", workload), "--limit-ranges", new)
    assert "namespace *" not in " ".join(ran.out.split())


def test_the_advice_to_name_the_namespace_works(podlaw, tmp_path):
    file = save(tmp_path / "all.yaml", BOUNDS, within("", deployment(LARGE)))
    assert "`-n shop`" in " ".join(podlaw("audit", "-f", file).out.split())
    assert audited(podlaw, file, "-n", "shop") == ({"shop/web": "rejected"}, True)
    assert audited(podlaw, file, "-n", "other") == ({}, False)


@pytest.mark.parametrize(
    ("objects", "unchecked"),
    [
        pytest.param([stored(BOUNDS), within("", deployment(LARGE))], 1, id="a workload"),
        pytest.param([within("", BOUNDS), within("default", stored(pod()))], 0, id="all Pods are in default"),
        pytest.param([stored(pod()), within("", deployment())], 0, id="there are no constraints"),
    ],
)
def test_an_object_without_a_namespace_beside_an_export(podlaw, tmp_path, objects, unchecked):
    ran = podlaw("audit", "-f", save(tmp_path / "all.yaml", *objects), "-o", "jsonl")
    assert sum('"unchecked"' in line and "names no namespace" in line for line in ran.out.splitlines()) == unchecked


@pytest.mark.parametrize(("running", "status"), [(pod(LARGE), 1), (pod(), 0)])
def test_a_pod_that_exists_is_tried_under_the_other_constraints_of_a_repository(podlaw, tmp_path, running, status):
    save(tmp_path / "policy/limits.yaml", within("", BOUNDS))
    save(tmp_path / "export/pods.yaml", stored(running))
    assert audited(podlaw, tmp_path) == evaluated(podlaw, tmp_path)
    assert podlaw("audit", "-f", tmp_path).status == status


@pytest.mark.parametrize(("field", "status"), [("maximum", 1), ("max", 0)])
def test_a_misspelt_limit_range_beside_an_export(podlaw, tmp_path, field, status):
    file = save(tmp_path / "all.yaml", limit_range(**{field: {"memory": "16Gi"}}), stored(pod(LARGE)))
    assert podlaw("audit", "-f", file).status == podlaw("evaluate", "-f", file).status == status


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize("workload", [stored(pod()), stored(deployment()), deployment()], ids=["Pod", "export", "new"])
@pytest.mark.parametrize(("namespace", "status"), [("shop", 1), ("empty", 0)])
def test_a_misspelt_limit_range_fails_only_beside_a_workload(podlaw, tmp_path, command, workload, namespace, status):  # noqa: PLR0913, PLR0917
    misspelt = within(namespace, limit_range(maximum={"memory": "16Gi"}))
    assert podlaw(command, "-f", save(tmp_path / "all.yaml", misspelt, workload)).status == status


def test_replicas_that_no_rule_can_tell_apart_share_their_calls(podlaw, tmp_path, monkeypatch):
    calls = []
    evaluate = local_client.evaluate
    monkeypatch.setattr(local_client, "evaluate", lambda *call: calls.append(call) or evaluate(*call))
    podlaw("audit", "-f", save(tmp_path / "all.yaml", *map(replica, range(20))))
    assert 0 < sum(request.HasField("pod") for request, *_ in calls) <= 2


@pytest.mark.parametrize(
    ("other", "outcome"), [(replica(2, LARGE), "rejected"), (replica(2, init_containers=[LARGE]), "not checked")]
)
def test_a_replica_that_differs_gets_its_own_answer(podlaw, tmp_path, other, outcome):
    assert audited(podlaw, save(tmp_path / "all.yaml", BOUNDS, *map(replica, range(3)), other))[0] == {
        "shop/web": outcome
    }


def test_only_the_replicas_that_list_their_defaults_lose_them(podlaw, tmp_path):
    own = [replica(number, LARGE) for number in range(3)]
    defaulted = [changed(value, ("metadata", "annotations"), DEFAULTED) for value in own]
    ran = podlaw("audit", "-f", save(tmp_path / "all.yaml", BOUNDS, *defaulted, *own, *defaulted))
    assert ran.out.startswith("✗ 3 Pods")


@pytest.mark.parametrize(("workload", "status"), [(deployment(LARGE), 1), (deployment(), 0)])
@pytest.mark.parametrize("is_named", [True, False])
def test_the_limit_range_of_an_export_reaches_the_units_beside_it(podlaw, tmp_path, workload, status, is_named):
    save(tmp_path / "dev/web.yaml", deployment())
    save(tmp_path / "prod/web.yaml", workload)
    export = save(tmp_path / "export.jsonl", stored(BOUNDS))
    paths = [tmp_path / "dev", tmp_path / "prod", export] if is_named else [tmp_path]
    assert podlaw("audit", "--strict", "-f", *paths).status == status


@pytest.mark.parametrize(
    ("limit_ranges", "expected"),
    [(ORDERS, ({"shop/web": "not checked"}, True)), (ORDERS[:1], ({}, False))],
)
def test_the_order_of_the_limit_ranges_of_a_logged_call(podlaw, tmp_path, limit_ranges, expected):
    entry = {"input": {"pod": NEEDS_300M, "limitRanges": limit_ranges}, "expect": {"allowed": True}}
    assert audited(podlaw, save(tmp_path / "log.jsonl", entry)) == expected


@pytest.mark.parametrize(("beside", "outcomes"), [({}, {"shop/web": "not checked"}), ({"limitRanges": []}, {})])
def test_a_logged_call_may_depend_on_an_unreadable_limit_range(podlaw, tmp_path, beside, outcomes):
    save(tmp_path / "log.jsonl", {"input": {"pod": pod(), **beside}, "expect": {"allowed": True}})
    (tmp_path / "limits.yaml").write_text("apiVersion: v1\nkind: LimitRange\nmetadata: {namespace: shop\n")
    assert audited(podlaw, tmp_path)[0] == outcomes


@pytest.mark.parametrize("namespace", ["shop", "other"])
def test_an_error_in_a_limit_range_names_it(podlaw, tmp_path, namespace):
    file = save(tmp_path / "all.yaml", limit_range(max={"memory": "1x"}), within(namespace, stored(pod())))
    ran = podlaw("audit", "-f", file, "-o", "jsonl")
    errors = [line for line in ran.out.splitlines() if '"failed"' in line]
    assert ran.status == podlaw("evaluate", "-f", file).status == 2
    assert all("LimitRange shop/bounds" in line for line in errors), ran.out
    assert any(f'"{file}:1"' in line for line in errors), ran.out


def test_an_evicted_pod_without_a_uid_is_reported(podlaw, tmp_path):
    evicted = pod(nodeName="n1") | {"status": {"phase": "Failed", "reason": "Evicted"}}
    assert "Evicted" in podlaw("audit", "-f", save(tmp_path / "all.yaml", evicted)).out


def test_a_limit_range_and_a_quota_can_be_in_two_folders_of_a_large_input(podlaw, tmp_path, monkeypatch):
    monkeypatch.setattr(units, "_MAX_PLAIN_BYTES", 0)
    save(tmp_path / "limits/all.yaml", BOUNDS)
    save(tmp_path / "quotas/all.yaml", quota({"pods": "9"}), deployment(LARGE))
    assert audited(podlaw, tmp_path) == ({"shop/web": "rejected"}, True)


@pytest.mark.parametrize("folders", [["dev"], ["dev", "prod"]])
def test_an_audit_places_no_pods_on_nodes(podlaw, tmp_path, folders):
    huge = container(requests={"cpu": "64"})
    for folder in folders:
        old_node = node(nodeInfo={"kubeletVersion": "v1.32.1"})
        save(tmp_path / folder / "all.yaml", old_node, deployment(huge), stored(pod(name="other", nodeName="node-1")))
    ran = podlaw("audit", "--strict", "-f", tmp_path)
    assert ran.status == 0, ran.out
    assert (ran.out + ran.err).count("do not cover") == 1


def test_what_a_workload_has_made_is_skipped_as_such(podlaw, tmp_path):
    revision = {"apiVersion": "apps/v1", "kind": "ControllerRevision", "metadata": {"name": "a", "namespace": "shop"}}
    owned = changed(revision, ("metadata", "ownerReferences"), [OWNER | {"kind": "StatefulSet"}])
    file = save(tmp_path / "all.yaml", pod(), owned, changed(revision, ("metadata", "name"), "b"))
    assert "Skipped: 1 ControllerRevision, 1 ControllerRevision of a workload" in podlaw("audit", "-f", file).out


@pytest.mark.parametrize(
    ("namespace", "settings", "status"),
    [
        ("shop", "", 1),
        ("blog", "", 0),
        ("shop", "exclude: [in/web.yaml]", 0),
        ("shop", "ignore: [{finding: unit/gap, reason: checked elsewhere}]", 0),
    ],
)
def test_a_template_beside_a_large_export_is_a_gap(podlaw, tmp_path, monkeypatch, namespace, settings, status):  # noqa: PLR0913, PLR0917
    monkeypatch.setattr(units, "_MAX_PLAIN_BYTES", 0)
    monkeypatch.chdir(tmp_path)
    save(tmp_path / "in/export.yaml", stored(BOUNDS), stored(pod()))
    template = yaml.safe_dump(within(namespace, deployment())) + "{% if large %}\n{{ resources }}\n{% endif %}\n"
    (tmp_path / "in/web.yaml").write_text(template)
    (tmp_path / "podlaw.yaml").write_text(settings or "{}")
    assert podlaw("audit", "-f", "in").status == podlaw("evaluate", "-f", "in").status == status


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(("deployers", "status"), [(1, 1), (0, 0)])
def test_a_deployer_can_move_a_template(podlaw, tmp_path, monkeypatch, command, deployers, status):  # noqa: PLR0913, PLR0917
    monkeypatch.setattr(units, "_MAX_PLAIN_BYTES", 0)
    monkeypatch.chdir(tmp_path)
    spec = {
        "path": "./in/apps",
        "targetNamespace": "shop",
        "sourceRef": {"kind": "GitRepository", "name": "flux-system"},
    }
    flux = manifest("Kustomization", "apps", "kustomize.toolkit.fluxcd.io/v1", spec=spec)
    save(tmp_path / "in/export.yaml", stored(BOUNDS), stored(pod()), *[flux] * deployers)
    template = yaml.safe_dump(within("blog", deployment())) + "{% if large %}\n{{ resources }}\n{% endif %}\n"
    write(tmp_path, {"in/apps/web.yaml": template})
    assert podlaw(command, "-f", "in").status == status

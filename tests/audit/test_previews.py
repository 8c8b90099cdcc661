"""A preview fails for what the change causes, and for nothing else."""

import json
import shutil

import pytest

from podlaw.manifests.json_path import changed
from tests.audit.objects import ANNOTATED_POD, BOUNDS, LARGE, NEEDS_300M, ORDERS, replica, save, stored
from tests.builders import container, deployment, limit_range, pod, quota, within
from tests.places import ROOT
from tests.rule_folders import HOUSE_POLICY, write

SMALL = container(requests={"memory": "64Mi"}, limits={"memory": "512Mi"})
WIDE = limit_range(max={"memory": "16Gi"}, default={"memory": "256Mi"})
NARROW = limit_range(max={"memory": "256Mi"})


@pytest.fixture
def preview(podlaw, tmp_path):
    """Audit the folder `now`, with some objects in `all.yaml`."""

    def run(objects, proposed, *options):
        if objects:
            save(tmp_path / "now/all.yaml", *objects)
        return podlaw("audit", "-f", tmp_path / "now", "--limit-ranges", save(tmp_path / "new", proposed), *options)

    return run


@pytest.mark.parametrize("folders", [["dev"], ["dev", "prod"]])
@pytest.mark.parametrize("has_usage", [True, False])
@pytest.mark.parametrize("default", ["512Mi", "300Mi"])
def test_the_replacements_of_running_pods_count_once(preview, tmp_path, folders, has_usage, default):
    running = replica(0, container(requests={"memory": "64Mi"}, limits={"memory": "256Mi"}))
    running = changed(running, ("metadata", "annotations"), ANNOTATED_POD["metadata"]["annotations"])
    pods = [changed(running, ("metadata", "name"), f"web-{number}") for number in range(3)]
    hard = {"limits.memory": "1Gi"}
    budget = quota(hard) | {"status": {"hard": hard, "used": {"limits.memory": "768Mi"}} if has_usage else {}}
    (tmp_path / "now").mkdir()
    for folder in folders:
        save(tmp_path / "now" / folder / "all.yaml", BOUNDS, budget, *pods)
    ran = preview([], limit_range(default={"memory": default}), "-o", "jsonl")
    outgrows = default == "512Mi"
    assert ran.out.count("the namespace needs 1536Mi") == 2 * outgrows * len(folders), ran.out
    assert ran.out.count('"failure"') == outgrows * len(folders), ran.out
    assert ran.out.count('"warned"') == outgrows * len(folders), ran.out
    assert ran.status == outgrows, ran.out


@pytest.mark.parametrize(("default", "status"), [("512Mi", 1), ("256Mi", 0)])
def test_a_shortage_that_changes_is_a_new_failure(preview, default, status):
    five = changed(deployment(container()), ("spec", "replicas"), 5)
    ran = preview([BOUNDS, quota({"limits.memory": "1Gi"}), five], limit_range(default={"memory": default}))
    assert ran.status == status, ran.out
    assert ("allows 2 of 5 replicas" in " ".join(ran.out.split())) == bool(status), ran.out


def save_export(folder, default):
    """Save three replicas that got a limit of 256Mi, their quota, and a LimitRange that now has another default."""
    workload = changed(deployment(container()), ("spec", "replicas"), 3) | {"status": {"replicas": 3}}
    hard = {"limits.memory": "1Gi"}
    budget = quota(hard) | {"status": {"hard": hard, "used": {"limits.memory": "768Mi"}}}
    items = list(map(stored, [limit_range(default={"memory": default}), budget, workload]))
    return save(folder / "all.json", {"apiVersion": "v1", "kind": "List", "items": items})


@pytest.mark.parametrize("command", ["audit", "evaluate"])
@pytest.mark.parametrize(("default", "status"), [("512Mi", 1), ("300Mi", 0)])
def test_an_export_fails_once_its_replicas_have_outgrown_the_quota(podlaw, tmp_path, command, default, status):
    ran = podlaw(command, "-f", save_export(tmp_path, default))
    assert ran.status == status, ran.out
    assert ("✗" in ran.out) == bool(status), ran.out


@pytest.mark.parametrize(("old_topic", "status"), [("", 1), ("""    topic: '"room"'\n""", 0)])
def test_an_old_warning_is_shown_if_it_begins_to_fail(podlaw, tmp_path, old_topic, status):
    old = shutil.copytree(ROOT / "rules", tmp_path / "old")
    file = old / "namespace/quota-keys.yaml"
    file.write_text(file.read_text().replace("""    topic: '"room"'\n""", old_topic))
    ran = podlaw("audit", "-f", save_export(tmp_path, "512Mi"), "--rules", old, "--rules", ROOT / "rules")
    assert ran.status == status, ran.out
    assert ("✗" in ran.out) == bool(status), ran.out
    assert ("✓" in ran.out) == (not status), ran.out


@pytest.mark.parametrize("beside", [[], [stored(pod(name="other"))]], ids=["manifests", "export"])
@pytest.mark.parametrize(
    ("objects", "proposed", "statuses"),
    [
        pytest.param([BOUNDS, within("", deployment(LARGE))], WIDE, (0, 0), id="the doubt ends"),
        pytest.param([BOUNDS, within("", deployment(LARGE))], BOUNDS, (0, 1), id="it stays"),
        pytest.param([BOUNDS, within("", deployment(SMALL))], NARROW, (1, 1), id="it begins"),
        pytest.param([within("", deployment(SMALL))], NARROW, (1, 1), id="it begins with the first LimitRange"),
        pytest.param([within("", deployment(SMALL))], WIDE, (0, 0), id="the first LimitRange admits it"),
        pytest.param([within("other", deployment(SMALL))], NARROW, (0, 0), id="another namespace"),
    ],
)
def test_a_workload_without_a_namespace_is_tried_under_the_proposal(preview, beside, objects, proposed, statuses):
    assert tuple(preview(objects + beside, proposed, *options).status for options in ([], ["--strict"])) == statuses


@pytest.mark.parametrize(("now", "status"), [(ORDERS[:1], 1), (ORDERS, 0)])
def test_an_old_shortage_hides_no_new_doubt(preview, now, status):
    workload = changed(deployment(*NEEDS_300M["spec"]["containers"]), ("spec", "replicas"), 3)
    assert preview([*now, quota({"pods": "2"}), workload], ORDERS[1]).status == status


@pytest.mark.parametrize(("now", "status"), [([], 1), ([BOUNDS], 0)])
def test_a_variable_fails_once_a_limit_range_depends_on_it(preview, now, status):
    variable = deployment(container(limits={"memory": "${MEMORY}"}))
    assert preview([*now, variable, within("other", pod())], BOUNDS).status == status


@pytest.mark.parametrize(("phase", "node_name", "status"), [("Running", "n1", 0), ("Running", "", 1), ("", "n1", 1)])
def test_a_pod_that_runs_on_a_node_loses_its_defaults_without_a_uid(preview, phase, node_name, status):
    trimmed = changed(ANNOTATED_POD, ("spec", "nodeName"), node_name) | {"status": {"phase": phase}}
    assert preview([WIDE, trimmed], BOUNDS).status == status


@pytest.mark.parametrize(
    ("beside", "is_allowed", "status"),
    [
        pytest.param({}, True, 0, id="a Pod"),
        pytest.param({"owner": deployment()}, True, 1, id="a template has no old defaults"),
        pytest.param({}, False, 1, id="a rejected Pod may never have passed a LimitRange"),
    ],
)
def test_a_logged_pod_loses_its_defaults(preview, tmp_path, beside, is_allowed, status):
    entry = {"input": {"pod": ANNOTATED_POD, "limitRanges": [WIDE], **beside}, "expect": {"allowed": is_allowed}}
    (tmp_path / "now").mkdir()
    (tmp_path / "now/log.jsonl").write_text(json.dumps(entry))
    assert preview([], BOUNDS).status == status


HOUSE_RULES = """ruleset: budget
version: 1.0.0
stage: apply
rules:
- name: total
  let:
    total: sum of template.copies for one in objects for template in one.templates
  when: total > 3
  deny: there are {total} Pods
- name: one
  for each: {one: objects, template: one.templates}
  when: template.copies > 5
  deny: it has too many Pods
"""


@pytest.fixture(scope="module")
def budget(tmp_path_factory):
    return write(tmp_path_factory.mktemp("house"), {"policy.yaml": HOUSE_POLICY, "budget.yaml": HOUSE_RULES})


@pytest.mark.parametrize(
    ("now", "proposed", "status"),
    [
        pytest.param(NARROW, WIDE, 0, id="it moves to a workload that becomes admitted"),
        pytest.param(WIDE, NARROW, 1, id="that workload becomes rejected"),
    ],
)
def test_a_standing_rejection_of_a_namespace_is_not_new(preview, budget, now, proposed, status):
    tiny = deployment(container(limits={"memory": "64Mi"}), name="api", replicas=2)
    ran = preview([now, tiny, deployment(SMALL, replicas=2)], proposed, "--rules", budget, "-o", "jsonl")
    refused = [json.loads(line)["rule"] for line in ran.out.splitlines() if '"fact": "refused"' in line]
    assert refused == ["limit-range/maximum"] * status, ran
    assert ran.status == status


def test_the_rejection_of_one_object_hides_no_equal_one_of_another(preview, budget, tmp_path):
    stricter = HOUSE_RULES.replace("> 5", "> 4")
    new = write(tmp_path / "stricter", {"policy.yaml": HOUSE_POLICY, "budget.yaml": stricter})
    objects = [WIDE, deployment(name="api", replicas=5), deployment(replicas=6)]
    ran = preview(objects, WIDE, "--rules", budget, "--rules", new)
    assert "Deployment shop/api: " in ran.out
    assert ran.status == 1

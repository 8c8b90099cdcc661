"""``podlaw audit`` and ``podlaw evaluate`` give each object the same outcome, and fail for the same inputs."""

import json
import random
import re

import pytest
import yaml

from podlaw.cli.audits import units
from podlaw.manifests.json_path import changed
from tests.builders import container, deployment, limit_range, pod, quota, within
from tests.places import ROOT

SITUATIONS = ROOT / "tests/situations"
SEED = 171
_LISTS = ("pods", "persistentVolumeClaims", "limitRanges", "resourceQuotas", "others")

DIFFERENCES = {}
"""The objects of each situation whose outcome differs, with the reason."""


def list_situations():
    """Return each file of objects, and each folder that has several."""
    files = [file for file in SITUATIONS.rglob("*") if file.suffix in (".yaml", ".json") and file.stem != "expected"]
    folders = {file.parent for file in files} - {SITUATIONS / "namespaces", SITUATIONS / "advice"}
    return sorted(str(path.relative_to(SITUATIONS)) for path in (*files, *folders))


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


def save(file, *objects):
    file.parent.mkdir(exist_ok=True)
    file.write_text("\n---\n".join(map(json.dumps, objects)))
    return file


@pytest.mark.long
@pytest.mark.parametrize("name", list_situations())
def test_a_situation(podlaw, name):
    outcomes, fails = evaluated(podlaw, SITUATIONS / name)
    audit_outcomes, audit_fails = audited(podlaw, SITUATIONS / name)
    differing = {title for title, _ in outcomes.items() ^ audit_outcomes.items()}
    assert differing == set(DIFFERENCES.get(name, ())), (outcomes, audit_outcomes)
    assert differing or fails == audit_fails


@pytest.mark.long
@pytest.mark.parametrize("number", range(10))
def test_the_shuffled_objects_of_two_situations(podlaw, tmp_path, number):
    dice = random.Random(SEED + number)  # noqa: S311 - it only picks inputs
    files = dice.sample(sorted((SITUATIONS / "namespaces").glob("*.yaml")), 2)
    objects = [value for file in files for value in yaml.safe_load_all(file.read_text()) if value]
    dice.shuffle(objects)
    file = save(tmp_path / "all.yaml", *objects)
    assert audited(podlaw, file) == evaluated(podlaw, file), files


BOUNDS = limit_range(max={"memory": "1Gi"}, default={"memory": "256Mi"})
LARGE = container(requests={"memory": "64Mi"}, limits={"memory": "8Gi"})
DEFAULTED = {"kubernetes.io/limit-ranger": f"LimitRanger plugin set: memory limit for container {LARGE['name']}"}
ORDERS = limit_range("a", default={"cpu": "500m"}), limit_range("b", default={"cpu": "100m"})
NEEDS_300M = pod(container(requests={"cpu": "300m"}))
ANNOTATED_POD = changed(pod(LARGE), ("metadata", "annotations"), DEFAULTED)
ANNOTATED_TEMPLATE = changed(deployment(LARGE), ("spec", "template", "metadata", "annotations"), DEFAULTED)


def stored(value):
    return changed(value, ("metadata", "uid"), "1")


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

"""Each object for which a rule about a namespace cannot read a declared field is "not checked"."""

import json

import pytest

from podlaw import api
from podlaw.v1 import policy_pb2 as pb
from tests.rule_folders import write

pytestmark = pytest.mark.long

HOUSE = {
    "policy.yaml": "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n",
    "namespace/facts.yaml": """facts: 1
kinds:
  Object:
    fields:
      budget: {type: quantity, path: metadata.labels.budget, about: Its budget.}
      cache: {type: optional quantity, path: metadata.labels.cache, about: Its cache.}
""",
    "namespace/sizes.yaml": """ruleset: sizes
version: 1.0.0
stage: apply
for each: {one: objects where one.kind = "Job"}
rules:
- {name: budget, when: one.budget > 1Gi, deny: large budget, examples: [{given: {object: {}}, silent: true}]}
- {name: cache, when: (one.cache otherwise 0) > 1Gi, warn: large cache, examples: [{given: {object: {}}, silent: true}]}
""",
}
QUOTA = {"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "all"}, "spec": {"hard": {"pods": "9"}}}


def job_with(name, labels):
    template = {"spec": {"restartPolicy": "Never", "containers": [{"name": "app", "image": "app:1"}]}}
    metadata = {"name": name, "labels": labels}
    return {"apiVersion": "batch/v1", "kind": "Job", "metadata": metadata, "spec": {"template": template}}


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return write(tmp_path_factory.mktemp("undecided") / "house", HOUSE)


@pytest.mark.parametrize(
    ("labels", "status", "texts"),
    [
        (
            [{}, {"budget": "2GB"}, {"budget": "1Gi"}],
            1,
            ["2 not checked", "checked: metadata.labels.budget is missing"],
        ),
        ([{"budget": "2Gi"}, {"budget": "2GB"}], 1, ["1 rejected", "1 not checked"]),
        ([{"budget": "1Gi", "cache": "2GB"}] * 2, 0, ["2 workloads would be admitted", "2 with warnings"]),
    ],
)
def test_the_outcome_of_each_object(podlaw, folder, labels, status, texts):
    jobs = [job_with(f"job-{number}", of_job) for number, of_job in enumerate(labels)]
    file = folder.parent / "jobs.yaml"
    file.write_text("\n---\n".join(map(json.dumps, [QUOTA, *jobs])))
    ran = podlaw("evaluate", "-f", file, "--rules", folder)
    assert ran.status == status
    for text in texts:
        assert text in " ".join(ran.out.split())


@pytest.mark.parametrize(
    ("labels", "outcome", "allowed"),
    [
        ({"budget": "2GB"}, pb.ADMISSION_NOT_CHECKED, False),
        ({"budget": "1Gi", "cache": "2GB"}, pb.ADMISSION_ADMITTED, True),
    ],
)
def test_an_undecided_check_clears_allowed(folder, labels, outcome, allowed):
    response = api.evaluate_manifests(json.dumps(job_with("job", labels)), rules=folder)
    assert [(answer.outcome, answer.verdict.allowed) for answer in response.objects] == [(outcome, allowed)]

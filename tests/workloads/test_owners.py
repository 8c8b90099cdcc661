"""House rules can read the owner of a Pod, in each command and in the service."""

import json

import pytest

from podlaw.engine import Policy
from podlaw.evaluation.call import evaluate
from podlaw.manifests.objects.names import owner_of
from podlaw.v1 import policy_pb2 as pb
from tests.cli.situations import pod, workload
from tests.workloads.namespaces import saved


@pytest.mark.long
@pytest.mark.slowest
def test_rules_see_the_owner(podlaw, tmp_path):
    rules = tmp_path / "house"
    rules.mkdir()
    (rules / "policy.yaml").write_text(
        "policy: house\nversion: 1.0.0\nextends: kubernetes-resources >=0.1.0 <1.0.0\n"
        "stages: [{stage: houseRules, after: runtimeClassCheck, code: 403, rulesets: [owners]}]\n"
    )
    (rules / "facts.yaml").write_text(
        "facts: 1\n"
        "kinds: {Owner: {fields: {size: {type: optional int64, path: spec.replicas, about: Its replicas.}}}}\n"
    )
    (rules / "owners.yaml").write_text(
        "ruleset: owners\nversion: 1.0.0\nrules:\n"
        "- {name: alone, when: pod.name is not empty and owner is absent, deny: has no owner}\n"
        "- {name: many, when: pod.name is not empty and (owner.size otherwise 0) > 3, deny: has too many replicas}\n"
    )
    owned = pod("1")
    owned["metadata"]["ownerReferences"] = [
        {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "web", "uid": "1", "controller": True}
    ]
    for value, status in ((pod("1"), 1), (owned, 0), (workload(pod("1"), 3), 0), (workload(pod("1"), 4), 1)):
        given = ("--rules", rules, "-f", saved(tmp_path, value))
        for command in ("evaluate", "audit"):
            ran = podlaw(command, *given)
            assert ran.status == status, ran.err
        assert json.loads(podlaw("cases", "record", *given).out)["expect"]["admission"]["allowed"] == (not status)
    assert evaluate(pb.EvaluateRequest(pod={"text": json.dumps(owned)}), Policy.load(rules)).verdict.allowed


@pytest.mark.parametrize(
    ("job", "kind", "name"),
    [
        ("migrate-20261216", "Job", "migrate-20261216"),
        ("migrate-12162026", "Job", "migrate-12162026"),
        ("migrate-202612161030", "Job", "migrate-202612161030"),
        ("migrate-1798794000", "Job", "migrate-1798794000"),
        ("build-98765432", "Job", "build-98765432"),
        ("migrate-29979900", "CronJob", "migrate"),
        ("migrate-20261216-29979900", "CronJob", "migrate-20261216"),
        pytest.param("web-00000000", "CronJob", "web", id="made from a template"),
    ],
)
def test_a_job_belongs_to_a_cron_job_only_if_its_name_ends_with_a_scheduled_time(job, kind, name):
    owned = {"metadata": {"ownerReferences": [{"kind": "Job", "name": job, "controller": True}]}}
    owner = owner_of(owned)
    assert owner["kind"] == kind
    assert owner["metadata"]["name"] == name

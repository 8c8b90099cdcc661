"""Hints about the kind of an owner, and about a PVC that must name its class."""

import re

import pytest

from podlaw.cli.commands.check import hints_about
from podlaw.engine import Policy
from tests.paths.houses import house, inputs_with, rejections, rule

pytestmark = pytest.mark.long

KIND = '(owner.kind otherwise "")'
CLASS = "persistentVolumeClaim.spec.storageClassName"
OWN_KINDS = "kinds: [{kind: Batch, apiVersions: [example.com/v1], pods: [{template: spec.template}]}]"


def hints_for(folder, condition, **more):
    return hints_about(Policy.load(house(folder, rule(condition), **more)))


@pytest.mark.parametrize(
    ("condition", "rejected"),
    [
        (f'{KIND} = "Job"', ["Job", "CronJob"]),
        (f'"Job" = {KIND}', ["Job", "CronJob"]),
        (f'{KIND} != "Job"', ["ReplicaSet", "Deployment"]),
        ('owner is present and owner.kind = "ReplicaSet"', ["ReplicaSet", "Deployment"]),
    ],
)
def test_the_advice_for_a_kind_without_its_creator_covers_both(tmp_path, condition, rejected):
    (hint,) = hints_for(tmp_path, condition)
    (advised,) = re.findall("`(.*?)`", hint.hint)
    policy = Policy.load(house(tmp_path, rule(f"pod.name is not empty and {condition.replace(hint.written, advised)}")))
    assert hints_about(policy) == []
    kinds = ["Job", "CronJob", "ReplicaSet", "Deployment"]
    assert [kind for kind in kinds if rejections(policy, inputs_with() | {"owner": {"kind": kind}})] == rejected


@pytest.mark.parametrize(
    ("condition", "more"),
    [
        (f'{KIND} in ["Job", "DaemonSet"]', {}),
        ("isBatch", {"define": {"isBatch": {"is": f'{KIND} = "Job"'}}}),
        (
            f"most[{KIND}] > 1",
            {"tables": {"most": {"by": ["kind"], "gives": "int64", "rows": {"Job": 2}, "otherwise": 1}}},
        ),
    ],
)
def test_job_without_cron_job_in_a_list_a_definition_or_a_table(tmp_path, condition, more):
    (hint,) = hints_for(tmp_path, condition, **more)
    assert hint.message == "hint: if a CronJob has created the Job, `owner.kind` is CronJob"


@pytest.mark.parametrize(
    ("kind", "advice"),
    [("Daemonset", "did you mean `DaemonSet`?"), ("Cronjob", "did you mean `CronJob`?"), ("Batch", "kinds.yaml")],
)
def test_a_kind_that_does_not_exist(tmp_path, kind, advice):
    (hint,) = hints_for(tmp_path, f'{KIND} = "{kind}"')
    assert hint.message == f"hint: `{kind}` is not a known kind of workload"
    assert advice in hint.hint


@pytest.mark.parametrize(
    "condition",
    [
        f"{CLASS} is absent",
        f"not ({CLASS} is present)",
        '(persistentVolumeClaim.storageClassName otherwise "") = ""',
        f'({CLASS} otherwise "") is empty',
        "any v in pod.volumes where v.ephemeral.volumeClaimTemplate.spec.storageClassName is absent",
    ],
)
def test_a_rule_that_requires_a_class(tmp_path, condition):
    hints = [hint for hint in hints_for(tmp_path, condition) if "storageClassName" in hint.message]
    assert [hint.hint.startswith("a PVC that names no StorageClass gets the default one") for hint in hints] == [True]


def test_near_misses_get_no_hint(tmp_path):
    conditions = [
        f'{KIND} in ["Job", "CronJob"]',
        f'{KIND} = "Job" or {KIND} = "CronJob"',
        f'{KIND} = "CronJob"',
        f'{KIND} not in ["Deployment", "StatefulSet", "DaemonSet", "Rollout", "Batch"]',
        '(owner.kind otherwise "none") = "none"',
        '(owner.name otherwise "") = "Job"',
        'pod.labels["kind"] = "Job"',
        f'{CLASS} = "gold"',
        f'{CLASS} is absent or {CLASS} = "standard"',
        f'{CLASS} is present and {CLASS} not in ["gold", "silver"]',
    ]
    rules = [rule(condition, f"r{number}") for number, condition in enumerate(conditions)]
    assert hints_about(Policy.load(house(tmp_path, *rules, files={"kinds.yaml": OWN_KINDS}))) == []

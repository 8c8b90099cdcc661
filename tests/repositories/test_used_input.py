"""What the input holds is used, and a result says where it comes from."""

import json
from pathlib import Path

import pytest
import yaml

from tests.repositories.gitops import quota
from tests.repositories.manifests import MEMORY_LINE, deployment, limit_range, rejections

HOOKS = Path(__file__).parents[2] / ".pre-commit-hooks.yaml"
SETTINGS = {"podlaw.yaml": "limitRanges: [limits.yaml]", "limits.yaml": limit_range()}


@pytest.mark.parametrize(
    ("memory", "more", "status"),
    [
        ("3Gi", {".git/HEAD": ""}, 1),
        ("1Gi", {".git/HEAD": ""}, 0),
        ("3Gi", {}, 0),
        ("3Gi", {".git/HEAD": "", "apps/.git": "gitdir: ../.git/modules/apps"}, 0),
        ("3Gi", {".git/HEAD": "", "apps/podlaw.yaml": "ignore: []"}, 0),
    ],
)
def test_a_subfolder_has_the_nearest_settings_of_its_checkout(repository, monkeypatch, memory, more, status):
    repository(SETTINGS | more | {"apps/shop/web.yaml": deployment(memory, namespace="shop")})
    monkeypatch.chdir("apps/shop")
    assert repository({}).status == status


UNDER_A_QUOTA = {
    "quota.yaml": quota(namespace="shop"),
    "web.yaml": deployment(namespace="shop").replace("memory: 3Gi", "cpu: 1"),
    "limits.yaml": limit_range(namespace="shop"),
}


def test_the_hook_notices_a_deleted_limit_range(repository):
    (hook,) = yaml.safe_load(HOOKS.read_bytes())
    assert (hook["always_run"], hook["pass_filenames"]) == (True, False)
    arguments = hook["entry"].split()[2:]
    assert repository(UNDER_A_QUOTA, *arguments).status == 0
    Path("limits.yaml").unlink()
    assert repository({}, *arguments).status == 1


@pytest.mark.parametrize(
    ("web", "status"),
    [
        (deployment("${MEM}"), 1),
        (deployment("${MEM}\n            cpu: 1"), 1),
        (deployment("1Gi").replace("spec:\n", "spec:\n  replicas: ${N}\n", 1), 1),
        (deployment("1Gi").replace("image: web", "image: web:${TAG}"), 0),
    ],
)
def test_a_proposed_quota_that_leaves_pods_out_fails(repository, web, status):
    ran = repository({"api.yaml": deployment("1Gi", "api"), "web.yaml": web}, "-o", "yaml", command="quota")
    assert (ran.status, yaml.safe_load(ran.out)["kind"]) == (status, "ResourceQuota")


def with_divisor(memory, divisor):
    reference = {"resourceFieldRef": {"containerName": "main", "resource": "limits.memory", "divisor": divisor}}
    variables = [{"name": "M", "valueFrom": reference}]
    volumes = [{"name": "own", "downwardAPI": {"items": [{"path": "m"} | reference]}}]
    return deployment(memory) + f"        env: {json.dumps(variables)}\n      volumes: {json.dumps(volumes)}\n"


@pytest.mark.parametrize(("memory", "divisor", "status"), [("1Gi", "${D}", 0), ("3Gi", "${D}", 1), ("1Gi", "1K", 1)])
def test_a_divisor_can_be_a_variable(repository, memory, divisor, status):
    assert repository({"web.yaml": with_divisor(memory, divisor), "limits.yaml": limit_range()}).status == status


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("neighbour", "base", "overlay"),
    [
        ("web-v2", "nameSuffix: -v2", ""),
        ("eu-web", "", "namePrefix: eu-"),
        ("eu-web-a-b", "nameSuffix: -a", "namePrefix: eu-\nnameSuffix: -b"),
    ],
)
def test_a_rejection_does_not_point_at_a_neighbour_with_its_final_name(repository, neighbour, base, overlay):
    files = {
        "base/all.yaml": "---\n".join([deployment("3Gi"), deployment("1Gi", neighbour), limit_range()]),
        "base/kustomization.yaml": f"resources: [all.yaml]\n{base}",
        "prod/kustomization.yaml": f"resources: [../base]\n{overlay}",
    }
    assert rejections(repository(files, "-o", "sarif")) == [("base/all.yaml", MEMORY_LINE)]


def test_sarif_doubles_braces_and_says_what_columns_count(repository):
    (run,) = json.loads(repository({"web.yaml": deployment("${MEM}")}, "-o", "sarif").out)["runs"]
    assert run["columnKind"] == "unicodeCodePoints"
    assert "variable ${{MEM}}" in run["results"][0]["message"]["text"]

"""The YAML examples in docs/repositories.md and docs/manifests.md have the effect that those pages describe."""

import json
import re

import pytest
import yaml

from tests.cli.situations import manifest
from tests.places import ROOT
from tests.repositories.gitops import kustomizations, quota
from tests.repositories.manifests import ABOVE_MAX, CHART, deployment, limit_range, words


def example(page, text):
    """Return the one YAML block or indented block of a page that contains a text."""
    blocks = re.findall(r"```yaml\n([^`]*)```|\n\n((?: {4}.*\n)+)", (ROOT / "docs" / page).read_text("utf-8"))
    (block,) = (fenced or indented for fenced, indented in blocks if text in fenced + indented)
    return block


def chart(folder):
    return {
        f"{folder}/Chart.yaml": CHART,
        f"{folder}/values.yaml": "memory: 1Gi",
        f"{folder}/templates/web.yaml": deployment("{{ .Values.memory }}", "{{ .Release.Name }}"),
    }


def outcomes(ran):
    """Return the outcome of each workload, whose name is the first word of its Pod's name."""
    pods = json.loads(ran.out)["pods"]
    return {f"{pod['namespace']}/{pod['name'].partition('-')[0]}": pod["outcome"] for pod in pods}


def test_folders_are_paired_by_name(repository):
    paths = re.findall(r"\S+\.yaml", example("repositories.md", "apps/dev/web.yaml"))
    web = deployment(namespace="shop")
    ran = repository(dict(zip(paths, [web, web, limit_range("4Gi", "shop"), limit_range("1Gi", "shop")], strict=True)))
    assert "✓ */dev 1 admitted" in words(ran)
    assert "✗ */prod 1 rejected" in words(ran)


@pytest.mark.renderers
def test_listed_units_replace_the_match_by_name(repository):
    folders = {
        "apps/qa-dashboard": [deployment(namespace="shop")],
        "platform/qa": [limit_range("4Gi", "shop")],
        "platform/prod": [limit_range("1Gi", "shop")],
    }
    assert "✗ apps/qa-dashboard 1 not checked" in words(repository(kustomizations(folders)))
    assert ABOVE_MAX in words(repository({"podlaw.yaml": example("repositories.md", "qa-dashboard")}))


@pytest.mark.renderers
def test_the_settings_render_releases_and_exclude_files(repository):
    files = {
        "podlaw.yaml": example("repositories.md", "releases:"),
        "clusters/prod/limits.yaml": limit_range(),
        "environments/prod.yaml": "memory: 3Gi",
        "services/checkout/values.yaml": "memory: 2Gi",
        "services/search/values.yaml": "memory: 2Gi",
        "docs/examples/web.yaml": deployment(name="example"),
        "web.generated.yaml": deployment(name="generated"),
    }
    ran = repository(chart("charts/shop") | chart("charts/service") | files, "-o", "json")
    assert outcomes(ran) == {"shop/shop": "rejected", "default/checkout": "admitted", "default/search": "admitted"}


@pytest.mark.renderers
def test_the_application_sets_the_values_and_the_namespace(repository):
    spec = yaml.safe_load(example("repositories.md", "repoURL"))
    files = {
        ".git/config": f'[remote "origin"]\n\turl = {spec["source"]["repoURL"]}\n',
        ".git/HEAD": "ref: refs/heads/main\n",
        "application.json": json.dumps(manifest("argoproj.io/v1alpha1", "Application", "web", spec=spec)),
        "charts/web/values-prod.yaml": "memory: 3Gi",
        "limits.yaml": limit_range(namespace="shop"),
    }
    ran = repository(chart("charts/web") | files, "-o", "json")
    assert outcomes(ran) == {"shop/web": "rejected"}
    assert not json.loads(ran.out)["notChecked"]


def test_a_saved_quota_replaces_the_excluded_policy(repository):
    spec = {"rules": [{"generate": {"kind": "ResourceQuota"}}]}
    files = {
        "policies/add-quota.yaml": json.dumps(manifest("kyverno.io/v1", "ClusterPolicy", "add-quota", spec=spec)),
        "quota.json": quota(),
        "web.yaml": deployment("1Gi"),
    }
    assert "✗ Deployment default/web" in words(repository(files))
    assert repository({"podlaw.yaml": example("manifests.md", "exclude:")}, "--strict").status == 0


def test_an_added_kind_is_checked_and_a_harmless_one_is_skipped(repository):
    spec = yaml.safe_load(deployment())["spec"]
    files = {
        "shop/web.json": json.dumps(manifest("apps.kruise.io/v1alpha1", "CloneSet", "web", spec=spec)),
        "shop/dashboard.json": json.dumps(manifest("example.com/v1", "Dashboard", "sales", spec=spec)),
        "shop/limits.yaml": limit_range(),
    }
    assert len(json.loads(repository(files, "-o", "json").out)["notChecked"]) == 2
    rules = {
        "house/policy.yaml": "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n",
        "house/kinds.yaml": example("manifests.md", "CloneSet"),
    }
    ran = repository(rules, "-f", "shop", "--rules", "house", "-o", "json")
    assert outcomes(ran) == {"default/web": "rejected"}
    assert not json.loads(ran.out)["notChecked"]


def test_the_action_accepts_the_inputs(repository):
    inputs = yaml.safe_load(example("repositories.md", "actions/checkout"))["steps"][-1]["with"]
    assert inputs.keys() <= yaml.safe_load((ROOT / "action.yml").read_bytes())["inputs"].keys()
    files = {"web.yaml": deployment(), "limits.yaml": limit_range()}
    assert ABOVE_MAX in words(repository(files, "-f", inputs["files"], *inputs["arguments"].split()))


def test_the_hook_accepts_the_arguments(repository):
    (shown,) = yaml.safe_load(example("repositories.md", "hooks:"))["repos"][0]["hooks"]
    hooks = {hook["id"]: hook for hook in yaml.safe_load((ROOT / ".pre-commit-hooks.yaml").read_bytes())}
    _, command, *arguments = hooks[shown["id"]]["entry"].split()
    files = {"web.yaml": deployment(), "limits.yaml": limit_range()}
    assert ABOVE_MAX in words(repository(files, *arguments, *shown["args"], command=command))

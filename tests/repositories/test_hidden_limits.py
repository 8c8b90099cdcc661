"""Limits that a template or a controller will create, and files that no unit uses."""

import json

import pytest

from tests.repositories.manifests import CHART, deployment, limit_range, words

WEB = {"web.yaml": deployment(namespace="shop")}
TEMPLATE = limit_range("{{ most }}", "shop")


def custom(version, kind, **spec):
    metadata = {"name": "a", "namespace": "system"}  # Kustomize also gives one to cluster-wide custom resources
    return {"a.json": json.dumps({"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec})}


def kyverno(**rule):
    return custom("kyverno.io/v1", "ClusterPolicy", rules=[{"name": "other"}, rule])


@pytest.mark.parametrize(
    "files",
    [
        pytest.param({"roles/limits.yaml.j2": TEMPLATE}, id="Jinja"),
        pytest.param({"limits.yaml.j2": TEMPLATE, "limits.yaml": ""}, id="Jinja with empty output"),
        pytest.param(
            {"limits.yaml.j2": TEMPLATE, "limits.yaml": "# generated\n---\n"}, id="Jinja with a comment as output"
        ),
        pytest.param({"a.cue": 'limitRange: a: kind: "LimitRange"'}, id="CUE"),
        pytest.param({"limits.tftpl": limit_range(namespace="${name}")}, id="Terraform"),
        pytest.param({"limits.yaml.template": limit_range(namespace="shop")}, id="template suffix"),
        pytest.param(
            {"a.jsonnet": "{apiVersion: 'v1', kind: 'ResourceQuota', metadata: {namespace: 'shop'}}"}, id="Jsonnet"
        ),
        pytest.param(
            {"a.jsonnet": "{apiVersion: 'v1', kind: 'ResourceQuota', metadata: {namespace: name}}"},
            id="Jsonnet with a variable namespace",
        ),
        pytest.param(kyverno(generate={"kind": "ResourceQuota", "clone": {"name": "a"}}), id="Kyverno clone"),
        pytest.param(kyverno(generate={"cloneList": {"kinds": ["v1/LimitRange"]}}), id="Kyverno cloneList"),
        pytest.param(
            custom("policies.kyverno.io/v1", "GeneratingPolicy", variables=[{"expression": 'dyn("LimitRange")'}]),
            id="Kyverno GeneratingPolicy",
        ),
        pytest.param(
            custom("capsule.clastix.io/v1beta2", "Tenant", resourceQuotas={"items": [{"hard": {"pods": 0}}]}),
            id="Capsule",
        ),
        pytest.param(custom("kubeflow.org/v1", "Profile", resourceQuotaSpec={"hard": {"pods": 0}}), id="Kubeflow"),
    ],
)
def test_limits_that_will_be_created(repository, files):
    ran = repository(WEB | files, "-v")
    text = words(ran)
    assert ran.status == 1
    assert "Deployment shop/web web.yaml:1 not checked" in text
    assert "✓" not in text


@pytest.mark.parametrize(
    "files",
    [
        pytest.param({"nginx.conf.j2": "containers: {{ names }}"}, id="template of no manifest"),
        pytest.param(
            {"limits.yaml.j2": TEMPLATE, "limits.yaml": limit_range("8Gi", "shop")}, id="template with its output"
        ),
        pytest.param({"limits.yaml.j2": TEMPLATE, "podlaw.yaml": "exclude: ['*.j2']"}, id="excluded template"),
        pytest.param(
            kyverno(match={"resources": {"kinds": ["ResourceQuota"]}}, validate={"pattern": {"spec": {"hard": "?*"}}}),
            id="Kyverno validates quotas",
        ),
        pytest.param(kyverno(generate={"kind": "NetworkPolicy"}), id="Kyverno generates another kind"),
        pytest.param(
            custom("capsule.clastix.io/v1beta2", "Tenant", owners=[{"name": "a"}]), id="Capsule without quotas"
        ),
    ],
)
def test_what_hides_no_limits(repository, files):
    assert repository(WEB | files, "--strict").status == 0


@pytest.mark.parametrize(
    "template",
    [
        pytest.param(deployment("{{ most }}"), id="Deployment"),
        pytest.param(limit_range("{{ most }}", "other"), id="other namespace"),
    ],
)
def test_a_template_without_limits_for_the_namespace(repository, template):
    text = words(repository(WEB | {"a.yaml.j2": template}, "-v"))
    assert "✓ Deployment shop/web" in text
    assert "a.yaml.j2 not checked" in text


def test_a_named_template_is_read(repository):
    files = WEB | {"a.tpl": limit_range("8Gi", "shop")}
    assert repository(files, "-f", ".", "a.tpl", "--strict").status == 0


@pytest.mark.renderers
def test_values_beside_those_of_a_declared_unit(repository):
    files = {"web/Chart.yaml": CHART, "web/templates/a.yaml": deployment(), "web/templates/_a.tpl": limit_range()}
    files |= {"web/values-dev.yaml": "a: 1", "podlaw.yaml": "units: [{paths: [web], values: [web/values-dev.yaml]}]"}
    assert repository(files, "--strict").status == 0
    assert "web/values-prod.yaml not checked" in words(repository({"web/values-prod.yaml": "a: 2"}))


@pytest.mark.parametrize(("field", "count"), [("patches: [{path: a.yaml}]", 1), ("resources: [a.yaml]", 2)])
def test_the_patch_of_an_unused_component_is_no_manifest(repository, field, count):
    files = {"large/kustomization.yaml": f"kind: Component\n{field}", "large/a.yaml": deployment()}
    assert f"? {count} not checked, 1 admitted" in words(repository(WEB | files))


def test_a_quota_that_rejects_a_service_applies_to_something(repository):
    head = "apiVersion: v1\nmetadata: {name: a}\nkind: "
    ran = repository(WEB | {"a.yaml": head + "ResourceQuota\nspec: {hard: {services: 0}}", "b.yaml": head + "Service"})
    assert "it needs 1 services" in words(ran)
    assert "applies to nothing" not in words(ran)
    assert ran.status == 1


def test_flagger_runs_a_second_copy_of_a_workload(repository):
    canary = custom("flagger.app/v1beta1", "Canary", targetRef={"kind": "Deployment", "name": "web"})
    assert "? Canary" in words(repository(WEB | canary | {"limits.yaml": limit_range("1Gi", "system")}))


@pytest.mark.renderers
@pytest.mark.parametrize("folder", ["policies", "policies/templates"], ids=["kustomization", "chart"])
def test_the_advice_about_a_rendered_policy_works(repository, folder):
    rule = {"name": "bounds", "generate": {"apiVersion": "v1", "kind": "LimitRange", "name": "bounds"}}
    policy = {"apiVersion": "kyverno.io/v1", "kind": "ClusterPolicy", "metadata": {"name": "add"}}
    files = {f"{folder}/add.yaml": json.dumps(policy | {"spec": {"rules": [rule]}})}
    files |= {"policies/kustomization.yaml": "resources: [add.yaml]"} if folder == "policies" else {}
    files |= {"policies/Chart.yaml": CHART} if folder != "policies" else {}
    files |= {"web.yaml": deployment("1Gi", namespace="shop"), "copy.yaml": limit_range()}
    arguments = ("--strict", "-f", ".", "copy.yaml")

    advice = "exclude its file by name in podlaw.yaml, and name a copy of them with -f"
    assert advice in words(repository(files, *arguments))
    assert advice in words(repository({"podlaw.yaml": "exclude: ['*/a*.yaml']"}, *arguments))
    ran = repository({"podlaw.yaml": f"exclude: [{folder}/add.yaml]"}, *arguments)
    assert ran.status == 0, ran
    assert "1 rejected" in words(repository({"web.yaml": deployment("2Gi", namespace="shop")}, *arguments))


@pytest.mark.renderers
def test_a_kustomization_keeps_an_excluded_limit_range(repository):
    files = {"limits/kustomization.yaml": "resources: [a.yaml]", "limits/a.yaml": limit_range("1Gi", "shop")}
    ran = repository(files | {"web.yaml": deployment(namespace="shop"), "podlaw.yaml": "exclude: [limits/a.yaml]"})
    assert "1 rejected" in words(ran)

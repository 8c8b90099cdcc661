"""Helm sends an amount without a value, and the API server reads 0. Argo CD may drop it, as `kubectl apply` does."""

import json

import pytest

from tests.repositories.gitops import FILES, argo, quota
from tests.repositories.manifests import CHART, deployment, words

pytestmark = pytest.mark.renderers

UNSET = deployment("{{ .Values.limit }}\n          requests: {memory: 1Gi}", namespace="shop")
WEB = {"chart/Chart.yaml": CHART, "chart/templates/web.yaml": UNSET, ".git/config": FILES[".git/config"]}
NEEDS_HELM = WEB | {
    "chart/templates/web.yaml": deployment("{{ .Values.limit }}"),
    "chart/templates/quota.yaml": quota(),
}
RELEASE = "units: [{paths: [chart], release: shop}]"
IGNORE = "ignore: [{finding: manifest/empty-amount, reason: We use Helm.}]"
BOTH = pytest.mark.parametrize("command", ["evaluate", "audit"])


@BOTH
def test_an_unset_limit_in_a_chart_is_zero(repository, command):
    ran = repository(WEB, command=command)
    assert "more than its limit of 0" in words(ran)
    assert ran.status == 1


def test_the_rejection_comes_with_the_line_of_the_empty_amount(repository):
    assert "web.yaml:15 limits.memory has no value, so Helm sends 0" in words(repository(WEB))


@BOTH
def test_the_rejection_assumes_helm_and_advises_no_limit(repository, command):
    text = words(repository(WEB, command=command))
    assert {"evaluate": "assumes that Helm installs the chart", "audit": "so Helm sends 0"}[command] in text
    assert "itself rejects" not in text
    assert "Fix:" not in text
    without_key = UNSET.replace("memory: {{ .Values.limit }}", "")
    assert repository({"chart/templates/web.yaml": without_key}, "--strict", command=command).status == 0


def test_a_rejection_with_another_cause_keeps_its_fix(repository):
    too_small = deployment("1Gi\n          requests: {memory: 2Gi, cpu: {{ .Values.cpu }} }")
    text = words(repository(WEB | {"chart/templates/web.yaml": too_small}))
    assert "limits.memory: 2Gi" in text
    assert "assumes" not in text


@BOTH
def test_a_pod_that_only_helm_gets_admitted_is_not_checked(repository, command):
    ran = repository(NEEDS_HELM, command=command)
    assert "depends on the tool that applies it" in words(ran)
    assert ran.status == 1
    assert repository({}, "--strict", command=command).status == 1
    assert "Write 0" in words(repository({}))
    assert repository({"chart/values.yaml": "limit: 0"}, "--strict", command=command).status == 0


@BOTH
@pytest.mark.parametrize(
    ("settings", "status"),
    [
        (RELEASE, 0),
        ("units: [{paths: [chart], releases: {shop: []}}]", 0),
        (IGNORE, 0),
        ("units: [{paths: [chart]}]", 1),
    ],
)
def test_the_settings_can_say_that_helm_installs_a_chart(repository, command, settings, status):
    ran = repository(NEEDS_HELM | {"podlaw.yaml": settings}, "--strict", command=command)
    assert ran.status == status, ran.out


@BOTH
@pytest.mark.parametrize("settings", [RELEASE, IGNORE])
def test_the_settings_hide_no_rejection(repository, command, settings):
    assert repository(WEB | {"podlaw.yaml": settings}, command=command).status == 1


@BOTH
def test_ignoring_does_not_admit_the_rendered_manifest_of_a_rejected_chart(repository, command):
    files = {"web.yaml": UNSET.replace("{{ .Values.limit }}", ""), "podlaw.yaml": IGNORE}
    assert "depends on the tool" in words(repository(files, command=command))


@BOTH
def test_the_name_of_a_release_does_not_outweigh_argo(repository, command):
    files = NEEDS_HELM | {"podlaw.yaml": RELEASE, "app.yaml": json.dumps(argo("default", path="chart"))}
    assert (
        "depends on the tool" in repository(files, "-o", "jsonl" if command == "audit" else "json", command=command).out
    )


def test_a_release_says_nothing_about_another_chart(repository):
    other = {name.replace("chart/", "other/"): text for name, text in NEEDS_HELM.items()}
    text = words(repository(NEEDS_HELM | other | {"podlaw.yaml": RELEASE}))
    assert "✓ chart 1 admitted" in text
    assert "✗ other 1 not checked" in text


def helm_release(chart="./chart", source="GitRepository", **spec):
    spec["chart"] = {"spec": {"chart": chart, "sourceRef": {"kind": source, "name": "own"}}}
    release = {"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease", "metadata": {"name": "web"}}
    return {"release.yaml": json.dumps(release | {"spec": spec})}


@pytest.mark.parametrize(("command", "output"), [("evaluate", "json"), ("audit", "jsonl")])
@pytest.mark.parametrize(
    ("flux", "is_in_doubt"),
    [
        pytest.param(helm_release(), False, id="without its source"),
        pytest.param(helm_release() | {"source.yaml": FILES["source.yaml"]}, False, id="this repository"),
        pytest.param(
            helm_release() | {"source.yaml": FILES["source.yaml"].replace("team", "other")}, True, id="other repository"
        ),
        pytest.param(helm_release("./other"), True, id="other chart"),
        pytest.param(helm_release("chart", "HelmRepository"), True, id="published chart"),
        pytest.param(helm_release(postRenderers=[{"kustomize": {"patches": [{}]}}]), True, id="patched"),
    ],
)
def test_a_helm_release_says_that_helm_installs_its_chart(repository, command, output, flux, is_in_doubt):
    ran = repository(NEEDS_HELM | flux, "-o", output, command=command)
    assert ("depends on the tool" in ran.out) == is_in_doubt, ran.out


@BOTH
def test_an_unset_maximum_in_a_chart_is_zero(repository, command):
    bounds = (
        "{apiVersion: v1, kind: LimitRange, metadata: {name: a}, spec: {limits: [{type: Pod, max: {memory: null}}]}}"
    )
    files = WEB | {"chart/templates/web.yaml": deployment(), "chart/templates/bounds.yaml": bounds}
    assert repository(files, command=command).status == 1


@BOTH
def test_a_harmless_zero_gets_no_warning(repository, command):
    no_request = deployment("1Gi\n          requests: {cpu: {{ .Values.cpu }} }")
    assert repository(WEB | {"chart/templates/web.yaml": no_request}, "--strict", command=command).status == 0


@BOTH
@pytest.mark.parametrize(
    "more",
    [
        pytest.param({"app.yaml": json.dumps(argo(path="chart"))}, id="Argo CD"),
        pytest.param(
            {"app.yaml": json.dumps(argo(path="chart", helm={"parameters": [{"name": "a"}]}))}, id="parameters"
        ),
        pytest.param(
            {"app.yaml": json.dumps(argo(path="chart")), "podlaw.yaml": "units: [{paths: [chart]}]"}, id="unit"
        ),
    ],
)
def test_a_chart_that_argo_deploys_has_two_readings(repository, command, more):
    ran = repository(WEB | more, command=command)
    assert "1 rejected" not in ran.out
    assert ran.status == 1


@BOTH
def test_a_kustomization_has_two_readings(repository, command):
    files = {
        "app/kustomization.yaml": "resources: [web.yaml]",
        "app/web.yaml": UNSET.replace("{{ .Values.limit }}", "null"),
    }
    ran = repository(files, command=command)
    assert "depends on the tool that applies it" in words(ran)
    assert ran.status == 1

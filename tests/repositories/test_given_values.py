"""Values files in a chart's folder, the inline values of Argo CD and the variables of Flux reach the workloads."""

import json
from pathlib import Path

import pytest

from tests.cli.situations import manifest
from tests.repositories.flux_judge.layouts import dump, flux_kustomization
from tests.repositories.flux_repositories import LIMITS, cluster, deploy, outcomes, sized, web
from tests.repositories.gitops import FILES, URL, argo, quota
from tests.repositories.manifests import CHART, deployment, limit_range, rejections, words

pytestmark = pytest.mark.renderers

GIT = {name: text for name, text in FILES.items() if name.startswith(".git/")}
SHOP = {
    "chart/Chart.yaml": CHART,
    "chart/values.yaml": "name: web\nmemory: 256Mi\n",
    "chart/templates/all.yaml": deployment("{{ .Values.memory }}", "{{ .Values.name }}", "shop"),
    "limits.yaml": limit_range(namespace="shop"),
}


def by_unit(repository, files):
    return {pod.get("unit"): pod["outcome"] for pod in json.loads(repository(files, "-o", "json").out)["pods"]}


# Values files


@pytest.mark.parametrize("file", ["values-prod.yaml", "prod.values.yml", "values/prod.yaml", "prod.yaml"])
@pytest.mark.parametrize(("memory", "outcome"), [("3Gi", "rejected"), ("1Gi", "admitted")])
def test_a_values_file_is_rendered(repository, file, memory, outcome):
    files = SHOP | {f"chart/{file}": f"memory: {memory}"}
    assert by_unit(repository, files) == {"chart": "admitted", "chart:prod": outcome}
    assert repository({}, "--strict").status == (outcome == "rejected")


@pytest.mark.parametrize(
    "files",
    [
        {"chart/ci/large-values.yaml": "memory: 3Gi"},
        {"chart/benchmark.yaml": "memory: 3Gi\nrounds: 2"},
        {"chart/values-prod.yaml": "memory: 3Gi", "podlaw.yaml": "exclude: [values-prod.yaml]"},
    ],
)
def test_other_files_are_not(repository, files):
    assert repository(SHOP | files, "--strict").status == 0


@pytest.mark.parametrize("file", ["values-prod.yaml", "values.yaml"])
def test_a_values_file_with_a_syntax_error_is_an_error(repository, file):
    ran = repository(SHOP | {f"chart/{file}": "name: web\nmemory: 3Gi: large\n"})
    assert ran.status == 2
    assert f"chart/{file}:2" in ran.err


@pytest.mark.parametrize(
    ("text", "status"), [("", 0), ("# memory: 3Gi\n", 0), ("{{ if .Large }}\nmemory: 3Gi\n{{ end }}\n", 1)]
)
def test_an_empty_values_file_is_none_and_a_template_is_a_gap(repository, text, status):
    assert repository(SHOP | {"chart/values-prod.yaml": text}).status == status
    assert repository({}, "--strict").status == status


@pytest.mark.parametrize(
    ("unit", "status"),
    [
        ("{paths: [chart], namespace: shop}", 1),
        ("{paths: [chart, limits.yaml]}", 1),
        ("{paths: [chart, limits.yaml], values: [chart/values-dev.yaml]}", 0),
        ("{paths: [chart]}", 0),
    ],
)
def test_a_declared_unit_gets_them_unless_it_chooses_its_own(repository, unit, status):
    files = {"chart/values-prod.yaml": "memory: 3Gi", "chart/values-dev.yaml": "memory: 1Gi"}
    assert repository(SHOP | files | {"podlaw.yaml": f"units: [{unit}]"}).status == status


@pytest.mark.parametrize(
    "settings", ["units: [{paths: [chart, large.yaml]}]", "{units: [{paths: [chart]}], limitRanges: [large.yaml]}"]
)
@pytest.mark.parametrize(("memory", "outcome"), [("3Gi", "admitted"), ("5Gi", "rejected")])
def test_they_get_only_the_limits_of_their_declared_unit(repository, settings, memory, outcome):
    files = {"large.yaml": limit_range("4Gi", "shop", name="large"), "chart/values-eu.yaml": f"memory: {memory}"}
    assert by_unit(repository, SHOP | files | {"podlaw.yaml": settings}) == {"chart": "admitted", "chart:eu": outcome}


def test_the_renderings_of_a_chart_do_not_share_a_quota(repository):
    files = {f"chart/values-{name}.yaml": f"name: web-{name}\nmemory: 1Gi" for name in ("eu", "us")}
    assert repository(SHOP | files | {"quota.yaml": quota("2Gi", "shop")}, "--strict").status == 0


@pytest.mark.parametrize(("memory", "status"), [("3Gi", 0), ("5Gi", 1)])
def test_a_values_file_gets_the_limits_of_its_environment(repository, memory, status):
    files = {name: text for name, text in SHOP.items() if name != "limits.yaml"}
    files |= {"limits/dev/all.yaml": limit_range("1Gi", "shop"), "limits/prod/all.yaml": limit_range("4Gi", "shop")}
    assert repository(files | {"chart/values-prod.yaml": f"memory: {memory}"}).status == status


def test_a_file_that_argo_layers_is_not_rendered_alone(repository):
    application = argo(path="chart", helm={"valueFiles": ["values-all.yaml", "values-small.yaml"]})
    files = {"chart/values-all.yaml": "memory: 3Gi", "chart/values-small.yaml": "memory: 1Gi"}
    assert by_unit(repository, GIT | SHOP | files | {"app.yaml": dump(application)}) == {"chart:app": "admitted"}


# Argo CD


def parameters(memory, **more):
    return {"parameters": [{"name": "memory", "value": memory} | more]}


@pytest.mark.parametrize(
    ("helm", "outcome"),
    [
        ({"valuesObject": {"memory": "3Gi"}}, "rejected"),
        ({"values": "memory: 3Gi\n"}, "rejected"),
        (parameters("3Gi"), "rejected"),
        (parameters("3Gi", forceString=True), "rejected"),
        ({"valuesObject": {"memory": "1Gi"}, "valueFiles": ["large.yaml"]}, "admitted"),
        ({"valuesObject": {"name": "api"}, "values": "memory: 3Gi"}, "admitted"),
        ({"valuesObject": {"memory": "3Gi"}} | parameters("1Gi"), "admitted"),
        ({"parameters": [{"name": "hosts", "value": "a,memory=3Gi"}]}, "admitted"),
        ({"values": "note: '{{ .Release.Name }}'"}, "admitted"),
    ],
)
def test_inline_values_are_applied_in_the_order_of_argo(repository, helm, outcome):
    files = {"app.yaml": dump(argo(path="chart", helm=helm))}
    if "valueFiles" in helm:
        files["chart/large.yaml"] = "memory: 3Gi"
    assert by_unit(repository, GIT | SHOP | files) == {"chart:app": outcome}
    assert repository({}, "--strict").status == (outcome == "rejected")


@pytest.mark.parametrize("helm", [{"valuesObject": {"memory": "3Gi"}}, parameters("3Gi")])
def test_a_rejection_points_at_the_inline_value(repository, helm):
    text = json.dumps(argo(path="chart", helm=helm), indent=1)
    line = text[: text.index("3Gi")].count("\n") + 1
    assert rejections(repository(GIT | SHOP | {"app.yaml": text}, "-o", "sarif")) == [("app.yaml", line)]


@pytest.mark.parametrize(
    ("git", "url", "memory", "status"), [({}, URL, "3Gi", 1), ({}, URL, "1Gi", 0), (GIT, "https://a.test/b", "3Gi", 0)]
)
def test_inline_values_count_unless_they_are_for_another_repository(repository, git, url, memory, status):
    application = argo(path="chart", repoURL=url, helm=parameters(memory))
    assert repository(git | SHOP | {"app.yaml": dump(application)}).status == status


def application_set(memory):
    template = argo(path="chart", helm={"valuesObject": {"memory": memory}}) | {"metadata": {"name": "{{name}}"}}
    elements = [{"name": "small", "size": "1Gi"}, {"name": "large", "size": "3Gi"}]
    spec = {"generators": [{"list": {"elements": elements}}], "template": template}
    return {"set.yaml": dump(manifest("argoproj.io/v1alpha1", "ApplicationSet", "all", spec=spec))}


def test_an_application_set_fills_in_its_parameters(repository):
    files = GIT | SHOP | application_set("{{size}}")
    assert by_unit(repository, files) == {"chart:small": "admitted", "chart:large": "rejected"}


def test_a_function_in_its_values_is_not_applied(repository):
    assert "not apply functions in the values" in words(repository(GIT | SHOP | application_set("{{ .size | trim }}")))


# Flux


def variables(**values):
    return {"postBuild": {"substitute": values}}


def flux_files(workload, **settings):
    return cluster("flux", "limits", deploy("web", **settings)) | {
        "limits/all.yaml": dump(LIMITS),
        "web/all.yaml": dump(workload),
    }


@pytest.mark.parametrize(
    ("memory", "values", "expected"),
    [
        ("${MEM}", {"MEM": "3Gi"}, ["rejected"]),
        ("${MEM}", {"MEM": "1Gi"}, ["admitted"]),
        ("${SIZE}Gi", {"SIZE": "3"}, ["rejected"]),
        ("${MEM:=1Gi}", {"MEM": "3Gi"}, ["rejected"]),
        ("${MEM:-3Gi}", {"MEM": ""}, ["rejected"]),
        ("${MEMORY}", {"MEM": "1Gi"}, []),
        ("${MEM^^}", {"MEM": "1Gi"}, []),
        ("$MEM", {"MEM": "1Gi"}, []),
        ("$${MEM}", {"MEM": "1Gi"}, []),
    ],
)
def test_flux_substitutes_its_own_variables(repository, memory, values, expected):
    assert outcomes(repository, flux_files(web(memory), **variables(**values))) == expected


def test_a_substituted_folder_is_checked(repository):
    assert repository(flux_files(web("${MEM}"), **variables(MEM="1Gi")), "--strict").status == 0


@pytest.mark.parametrize("key", ["labels", "annotations"])
def test_an_object_can_turn_substitution_off(repository, key):
    workload = web("${MEM}")
    workload["metadata"][key] = {"kustomize.toolkit.fluxcd.io/substitute": "disabled"}
    assert outcomes(repository, flux_files(workload, **variables(MEM="1Gi"))) == []


def test_a_patch_can_have_a_variable(repository):
    assert outcomes(repository, flux_files(web("1Gi"), **sized("${MEM}"), **variables(MEM="3Gi"))) == ["rejected"]


def test_each_cluster_has_its_own_values(repository):
    files = {"limits/all.yaml": dump(LIMITS), "web/all.yaml": dump(web("${MEM}"))}
    for name, memory in (("eu", "1Gi"), ("us", "3Gi")):
        files |= cluster(f"clusters/{name}", "limits", deploy("web", **variables(MEM=memory)))
    assert outcomes(repository, files) == ["admitted", "rejected"]


@pytest.mark.parametrize(("team", "outcome"), [("shop", "rejected"), ("blog", "admitted")])
def test_a_parent_sets_the_target_namespace_of_its_child(repository, team, outcome):
    files = cluster("flux", "limits", flux_kustomization("teams", "teams", **variables(TEAM=team)))
    files |= {"teams/all.yaml": dump(deploy("web", targetNamespace="${TEAM}")), "limits/all.yaml": dump(LIMITS)}
    assert outcomes(repository, files | {"web/all.yaml": dump(web(namespace="dev"))}) == [outcome]


def test_a_kustomization_sets_its_own_target_namespace(repository):
    files = flux_files(web(namespace="dev"), targetNamespace="${TEAM}", **variables(TEAM="shop"))
    assert outcomes(repository, files) == ["rejected"]


# Fixes

MINIMUM = manifest("v1", "LimitRange", "bounds", spec={"limits": [{"type": "Container", "min": {"memory": "128Mi"}}]})
MINIMUM["metadata"]["namespace"] = "shop"


@pytest.mark.parametrize(
    "files",
    [
        flux_files(web("${MEM}"), **variables(MEM="64Mi")) | {"limits/all.yaml": dump(MINIMUM)},
        GIT | SHOP | {"limits.yaml": dump(MINIMUM), "app.yaml": dump(argo(path="chart", helm=parameters("64Mi")))},
    ],
)
def test_a_fix_does_not_write_where_a_deployer_has_the_value(repository, files):
    assert repository(files, "--fix").status == 1
    assert {name: Path(name).read_text() for name in files} == files


def test_a_fix_writes_to_the_values_file(repository):
    files = SHOP | {"limits.yaml": dump(MINIMUM), "chart/values-dev.yaml": "memory: 64Mi\n"}
    assert repository(files, "--fix").status == 0
    assert Path("chart/values-dev.yaml").read_text() == "memory: 128Mi\n"

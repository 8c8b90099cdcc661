"""Objects of Argo CD and Flux count as checked only if what they deploy was checked as it would be deployed."""

import json

import pytest

from tests.cli.situations import manifest
from tests.repositories.gitops import FILES, URL, argo, flux
from tests.repositories.manifests import CHART, deployment, limit_range, words


def argo_set(**generator):
    spec = {"generators": [generator], "template": argo(path="{{ path }}")}
    return manifest("argoproj.io/v1alpha1", "ApplicationSet", "app", spec=spec)


@pytest.mark.parametrize(
    ("deployer", "reason"),
    [
        pytest.param(argo(), "", id="Argo"),
        pytest.param(
            argo("other", targetRevision="main", directory={"recurse": True}), "", id="Argo with harmless settings"
        ),
        pytest.param(argo(repoURL=f"{URL}-2"), "origin and revision", id="other repository"),
        pytest.param(argo(targetRevision="v1.0"), "origin and revision", id="other revision"),
        pytest.param(argo(path="missing"), "not checked as a whole", id="missing folder"),
        pytest.param(argo(path=".."), "not checked as a whole", id="folder above"),
        pytest.param(argo(path="bare"), "", id="folder without a namespace"),
        pytest.param(
            argo(kustomize={"replicas": [{"name": "web", "count": 9}]}),
            "does not apply kustomize",
            id="Kustomize settings",
        ),
        pytest.param(argo(plugin={}), "does not apply plugin", id="plugin"),
        pytest.param(argo(directory={"exclude": "a.yaml"}), "does not apply directory.exclude", id="excluded file"),
        pytest.param(argo(futureSetting=1), "does not apply futureSetting", id="unknown setting"),
        pytest.param(argo(path="apps"), "not checked as a whole", id="parent folder"),
        pytest.param(argo(path="apps", directory={"recurse": True}), "", id="parent folder with recursion"),
        pytest.param(
            flux(images=[{"name": "web", "newTag": "latest"}]), "does not apply images", id="Flux with images"
        ),
        pytest.param(argo() | {"spec": [1]}, "origin and revision", id="spec is a list"),
        pytest.param(
            argo_set(git={"repoURL": URL, "directories": [{"path": "apps/*"}]}), "", id="generator of folders"
        ),
        pytest.param(
            argo_set(list={"elements": [{"path": "apps/shop"}, {"path": "bare"}]}),
            "",
            id="generator of a list",
        ),
        pytest.param(argo_set(clusters={}), "what it deploys", id="generator of clusters"),
        pytest.param(flux(targetNamespace="shop"), "", id="Flux"),
        pytest.param(flux(targetNamespace="other"), "", id="Flux with another namespace"),
        pytest.param(flux(targetNamespace="${TEAM}"), "", id="Flux with a variable"),
        pytest.param(
            flux(patchesJson6902=[{"patch": []}]), "does not apply patchesJson6902", id="Flux with old patches"
        ),
        pytest.param(
            flux(sourceRef={"kind": "OCIRepository", "name": "own"}),
            "not a GitRepository of the input",
            id="OCI source",
        ),
        pytest.param(
            flux(sourceRef={"kind": "GitRepository", "name": "other"}),
            "not a GitRepository of the input",
            id="unknown source",
        ),
        pytest.param(
            argo("{{ .path.basename | lower }}", path="bare"),
            "does not apply functions in the",
            id="function in a template",
        ),
        pytest.param(
            argo(helm={"valueFiles": ["web.yaml"]}), "does not apply helm.valueFiles:", id="Helm values without a chart"
        ),
    ],
)
def test_what_is_deployed(repository, deployer, reason):
    for command in ("evaluate", "audit"):
        ran = repository(FILES | {"app.yaml": json.dumps(deployer)}, "--strict", command=command)
        assert reason in words(ran), ran
        assert ran.status == int(bool(reason))


def test_an_excluded_file_is_still_deployed(repository):
    files = FILES | {"app.yaml": json.dumps(argo()), "apps/shop/b.yaml": "", "podlaw.yaml": "exclude: [b.yaml]"}
    ran = repository(files, "--strict")
    assert "was not checked as a whole" in words(ran)
    assert ran.status == 1


def test_limits_of_the_destination(repository):
    files = FILES | {"app.yaml": json.dumps(argo("team", path="bare")), "limits.yaml": limit_range("8Gi", "team")}
    assert "✓ Deployment team/bare" in words(repository(files, "-v"))
    settings = "units: [{paths: [bare, limits.yaml], namespace: team}]"
    assert repository({"podlaw.yaml": settings}, "--strict").status == 0


def test_limits_that_are_deployed_into_a_namespace(repository):
    files = FILES | {"app.yaml": json.dumps(flux(path="limits", targetNamespace="shop"))}
    assert "✗ Deployment shop/web" in words(repository(files | {"limits/a.yaml": limit_range(namespace="base")}))


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("path", "options", "status"), [("prod", [], 0), ("bare", [], 0), ("prod", ["--no-render"], 1)]
)
def test_a_kustomization(repository, path, options, status):
    files = {"bare/kustomization.yaml": "resources: [web.yaml]", "app.yaml": json.dumps(argo(path=path))}
    files["prod/kustomization.yaml"] = "resources: [../bare]\nnamespace: shop"
    ran = repository(FILES | files, "--strict", *options)
    assert ("was not checked as a whole" in words(ran)) == bool(status), ran.out
    assert ran.status == status


@pytest.mark.parametrize(
    ("source", "is_checked"),
    [pytest.param({}, False, id="flat"), pytest.param({"directory": {"recurse": True}}, True, id="recursive")],
)
def test_limits_in_a_subfolder_need_recursion(repository, source, is_checked):
    files = FILES | {"app.yaml": json.dumps(argo(**source)), "apps/shop/policy/a.yaml": limit_range("8Gi", "shop")}
    ran = repository(files, "--strict", "-v")
    assert ("✓ Deployment shop/web" in words(ran)) == is_checked, ran.out
    assert (ran.status == 0) == is_checked


SIZED = {
    "chart/Chart.yaml": CHART,
    "chart/templates/limits.yaml": limit_range(),
    "chart/templates/web.yaml": deployment('{{ .Values.memory | default (eq .Release.Name "app" | ternary 3 1) }}Gi'),
    "sizes/small.yaml": "memory: 1",
}


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("helm", "text"),
    [
        pytest.param({}, "✗ Deployment shop/web (chart:app)", id="defaults"),
        pytest.param({"releaseName": "other"}, "", id="name of the release"),
        pytest.param({"valueFiles": ["../sizes/small.yaml"]}, "", id="relative values"),
        pytest.param({"valueFiles": ["/sizes/small.yaml"]}, "", id="values from the root"),
        pytest.param({"valueFiles": ["../../outside.yaml"]}, "does not apply helm.valueFiles", id="values outside"),
        pytest.param(
            {"fileParameters": [{"name": "memory", "path": "a"}]}, "does not apply helm.fileParameters", id="files"
        ),
    ],
)
def test_a_chart_is_rendered_as_argo_installs_it(repository, helm, text):
    ran = repository(FILES | SIZED | {"app.yaml": json.dumps(argo(path="chart", helm=helm))}, "--strict")
    assert text in words(ran), ran
    assert ran.status == int(bool(text))


@pytest.mark.renderers
def test_a_declared_release_must_be_that_of_the_application(repository):
    files = FILES | SIZED | {"app.yaml": json.dumps(argo(path="chart", helm={"releaseName": "one"}))}
    unit = "units: [{paths: [chart], namespace: shop, release: %s}]"
    assert "a different release name" in words(repository(files | {"podlaw.yaml": unit % "two"}))
    assert repository({"podlaw.yaml": unit % "one"}, "--strict").status == 0


@pytest.mark.renderers
def test_a_chart_that_does_not_render_is_told_once(repository):
    broken = {"broken/Chart.yaml": CHART, "broken/templates/a.yaml": '{{ fail "no" }}'}
    ran = repository(FILES | broken | {"app.yaml": json.dumps(argo(path="broken"))})
    assert "? 1 unit not rendered" in words(ran)
    assert words(ran).count("not checked") == 1
    ran = repository({}, "--strict")
    assert "? 1 unit not rendered" in words(ran)
    assert ran.status == 1


@pytest.mark.renderers
def test_a_kustomization_that_does_not_build_is_told_once(repository):
    broken = {"broken/kustomization.yaml": "resources: [missing.yaml]"}
    ran = repository(FILES | broken | {"app.yaml": json.dumps(argo(path="broken"))})
    assert words(ran).count("not checked") == 1
    assert ran.status == 2


@pytest.mark.parametrize(("limited", "is_open"), [("a", True), ("shop", True), (None, False)])
def test_a_workload_meets_the_limits_that_move_with_it(repository, limited, is_open):
    files = FILES | {
        "app.yaml": json.dumps(flux(targetNamespace="shop")),
        "apps/shop/web.yaml": deployment(namespace="b"),
        "bare/web.yaml": deployment("1Gi", "bare"),
    }
    files |= {"apps/shop/limits.yaml": limit_range(namespace=limited)} if limited else {}
    pods = json.loads(repository(files, "-o", "json").out)["pods"]
    first, second = (pod["outcome"] for pod in pods)
    assert (first == "admitted") == (not is_open), first
    assert second == "admitted"


@pytest.mark.renderers
def test_another_application_of_a_chart_takes_no_verdict_from_its_release(repository):
    chart = {"web/Chart.yaml": CHART, "web/templates/all.yaml": f"{deployment('1Gi', 'api')}---\n{limit_range()}"}
    other = argo("prod", path="web", targetRevision="production") | {"metadata": {"name": "prod"}}
    ran = repository(FILES | chart | {"a.yaml": json.dumps(argo("dev", path="web")), "b.yaml": json.dumps(other)})
    assert "✓ web:app 1 admitted" in words(ran)
    assert "origin and revision" in words(ran)


@pytest.mark.renderers
@pytest.mark.parametrize(("target", "status"), [("shop", 1), ("other", 0)])
def test_limits_that_flux_deploys_from_a_base(repository, target, status):
    files = {
        "limits/kustomization.yaml": "resources: [a.yaml]",
        "limits/a.yaml": limit_range(),
        "tools/kustomization.yaml": "namespace: tools\nresources: [../limits]",
        "app.yaml": json.dumps(flux(path="./limits", targetNamespace=target)),
    }
    ran = repository(FILES | files | {"bare/web.yaml": deployment("1Gi", "bare")}, "--strict")
    assert "not checked:" not in words(ran)
    assert ran.status == status, ran


@pytest.mark.renderers
def test_a_decision_names_the_values_file_that_wins(repository):
    files = {
        "web/Chart.yaml": CHART,
        "web/templates/all.yaml": deployment("{{ .Values.memory }}"),
        "prod.yaml": "memory: 1GB",
        "podlaw.yaml": "units: [{paths: [web], values: [prod.yaml]}]",
        "app.yaml": json.dumps(argo(path="web")),
    }
    assert "limits.memory: 1G in prod.yaml" in words(repository(files, "--diff"))


@pytest.mark.renderers
def test_plain_files_in_the_folder_of_a_chart_hide_no_release(repository):
    files = {
        "chart/Chart.yaml": CHART,
        "chart/templates/large.yaml": deployment("3Gi", "large"),
        "limits.yaml": limit_range("1Gi", "shop"),
        "app.yaml": json.dumps(argo(path="chart")),
        # These define the same object, so each folder is a unit, and the first has the name of the chart.
        "chart/extra.yaml": deployment("512Mi"),
        "other/extra.yaml": deployment("512Mi"),
    }
    ran = repository(FILES | files | {"apps/shop/web.yaml": deployment("512Mi", namespace="shop")})
    assert "Deployment shop/large" in words(ran), ran
    assert ran.status == 1

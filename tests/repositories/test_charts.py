"""What charts are told about the cluster, their values and releases, and files elsewhere in the repository."""

import json

import pytest

from podlaw.repositories.renderers.charts import is_in_range
from tests.repositories.manifests import ABOVE_MAX, CHART, deployment, limit_range, rejections, words

renderers = pytest.mark.renderers


def chart(memory, name="web"):
    return {
        "web/Chart.yaml": CHART,
        "web/values.yaml": "memory: 1Gi",
        "web/templates/web.yaml": deployment(memory, name),
        "web/templates/limits.yaml": limit_range(),
    }


def larger_if(condition):
    return chart(f"{{{{ if {condition} }}}}3Gi{{{{ else }}}}1Gi{{{{ end }}}}")


@renderers
@pytest.mark.parametrize(
    ("condition", "options", "status"),
    [
        ('eq .Capabilities.KubeVersion.Minor "35"', [], 1),
        ('semverCompare "=1.37.2" .Capabilities.KubeVersion.Version', ["--kubernetes", "v1.37.2"], 1),
        ('.Capabilities.APIVersions.Has "batch/v1/CronJob"', [], 1),
        ('.Capabilities.APIVersions.Has "resource.k8s.io/v1/DeviceTaintRule"', [], 0),
    ],
)
@pytest.mark.parametrize(
    "around",
    [
        pytest.param({}, id="alone"),
        pytest.param(
            {"kustomization.yaml": "helmGlobals: {chartHome: .}\nhelmCharts: [{name: web}]"}, id="in a kustomization"
        ),
    ],
)
def test_a_chart_sees_the_version_of_the_rules(repository, condition, options, status, around):
    ran = repository(larger_if(condition) | around, *options)
    assert (ABOVE_MAX in words(ran)) == bool(status), ran.out
    assert ran.status == status


@renderers
def test_an_upgrade_renders_for_both_versions(repository):
    files = larger_if('semverCompare ">=1.37-0" .Capabilities.KubeVersion.Version')
    ran = repository(files, "--from", "1.35", "--to", "1.37", command="upgrade")
    assert "1 newly rejected" in words(ran)
    assert "a chart renders other" in words(ran)
    assert ran.status == 1
    assert repository({}, "--from", "1.35", "--to", "1.36", command="upgrade").status == 0
    assert repository({}, "--from", "1.35", "--to", "1.37", command="audit").status == 1
    assert repository({}, "--from", "1.35", "--to", "1.36", command="audit").status == 0


@renderers
def test_an_api_that_only_helm_offers(repository):
    version = '{{ if .Capabilities.APIVersions.Has "apps/v1beta2" }}apps/v1beta2{{ else }}apps/v1{{ end }}'
    ran = repository(chart("1Gi") | {"web/templates/web.yaml": deployment().replace("apps/v1", version)})
    assert "not checked: it asks for apps/v1beta2" in words(ran)


@renderers
def test_values_outside_of_a_chart_are_listed_until_they_are_releases(repository):
    files = chart("{{ .Values.memory }}", "{{ .Release.Name }}")
    files |= {"a/values.yaml": "other: 1", "b.yaml": "memory: 3Gi", "mkdocs.yaml": "site_name: web"}
    listed = json.dumps(json.loads(repository(files, "-o", "json").out))
    assert "a/values.yaml" in listed
    assert "b.yaml" in listed
    assert "mkdocs.yaml" not in listed
    settings = {"podlaw.yaml": "units: [{paths: [web], releases: {a: [a/values.yaml], b: [b.yaml]}}]"}
    assert rejections(repository(settings, "-o", "sarif")) == [("b.yaml", 1)]
    assert "not checked" not in words(repository({}))


@renderers
def test_a_broken_values_file_has_its_name(repository):
    files = chart("1Gi") | {"prod.yaml": "a: [", "podlaw.yaml": "units: [{paths: [web], values: [prod.yaml]}]"}
    assert "parse prod.yaml" in words(repository(files, "-v"))


@renderers
def test_files_above_a_kustomization(repository, tmp_path):
    files = {"a/kustomization.yaml": "resources: [../b/web.yaml, ../limits.yaml]", "limits.yaml": limit_range()}
    ran = repository(files | {"b/web.yaml": deployment()})
    assert ABOVE_MAX in words(ran)
    assert ran.status == 1
    (tmp_path / "outside.yaml").write_text(deployment(name="private"))
    text = words(repository({"a/kustomization.yaml": "resources: [../limits.yaml, ../../outside.yaml]"}, "-v"))
    assert "outside of the repository" in text
    assert "private" not in text


@renderers
@pytest.mark.parametrize("text", ["resources:\n{% if a %}\n- a.yaml\n{% endif %}", "resources: ['{{ name }}.yaml']"])
def test_a_templated_kustomization_is_one_unit(repository, text):
    ran = repository(chart("3Gi") | {"scaffold/kustomization.yaml": text})
    assert "it is a template" in words(ran)
    assert ran.status == 1


@renderers
@pytest.mark.parametrize(("release", "text"), [("front", "✗ Deployment"), ("--debug", "could pass any option")])
def test_the_generator_of_charts(repository, release, text):
    generator = {"apiVersion": "builtin", "kind": "HelmChartInflationGenerator", "metadata": {"name": "web"}}
    generator |= {"name": "web", "chartHome": ".", "releaseName": release}
    files = {"kustomization.yaml": "generators: [generator.yaml]", "generator.yaml": json.dumps(generator)}
    assert text in words(repository(chart("3Gi") | files))


@pytest.mark.parametrize(
    ("version", "inside", "outside"),
    [
        ("2.1.3", ["2.1.3", "2.x.x", "2.1", "*", "^2.0.1", "~2.1.0", ">= 2.0.0, <3", "1 || 2", "2.0 - 2.1"], []),
        ("2.1.3", [">=2.0.0-0"], ["2.1.4", "1.x", "^1.2.3", "~2.0.0", ">2.1", "!=2.1.3", "<=2.0", "latest"]),
        ("0.2.0", ["^0.2"], ["^0.1.0"]),
        ("2.0.0-rc1", ["2.0.0-rc1"], ["2.x"]),
    ],
)
def test_ranges_of_versions(version, inside, outside):
    assert [wanted for wanted in inside + outside if is_in_range(version, wanted)] == inside


@renderers
@pytest.mark.parametrize(
    ("template", "cause"),
    [('{{ fail "no image" }}', "nothing that creates Pods was checked"), ("", "the rendering of web is empty")],
)
def test_an_empty_rendering_is_not_blamed_for_one_that_fails(repository, template, cause):
    charts = {
        "web/Chart.yaml": CHART,
        "web/templates/web.yaml": "",
        "worker/Chart.yaml": CHART.replace("web", "worker"),
    }
    ran = repository(charts | {"worker/templates/worker.yaml": template, "limits.yaml": limit_range()})
    assert ran.err == f"podlaw: nothing to evaluate: {cause}\n"
    assert ran.status == 2

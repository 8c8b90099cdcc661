"""`evaluate --fix` leaves a line that something else may use, however that is connected to it."""

from pathlib import Path

import pytest
import yaml

from tests.fixing.manifests import app, minimum
from tests.fixing.rendered import BASE, WEB, changed
from tests.git import git
from tests.repositories.applications import URL, argo
from tests.repositories.manifests import CHART, words

pytestmark = pytest.mark.renderers

LIMITED = app("{requests: {memory: {{ .Values.resources.requests.memory }}}, limits: {memory: {{ LIMIT }}}}")
SMALL = "resources: {limits: {memory: 32Mi}}\n"
GENERATOR = "configMapGenerator: [{name: web, files: [values.yaml]}]"
OTHER_VALUES = {
    "a key without a default": {
        "web/templates/app.yaml": LIMITED.replace("LIMIT", '.Values.most | default "1Gi"'),
        "envs/dev.yaml": "most: 32Mi",
    },
    "global": {
        "web/templates/app.yaml": LIMITED.replace(
            "LIMIT", '(index .Values "global" | default dict).most | default "1Gi"'
        ),
        "envs/dev.yaml": "global: {most: 32Mi}",
    },
    "JSON": {"envs/values-dev.json": '{"resources": {"limits": {"memory": "32Mi"}}}'},
    "objects in it": {"envs/dev.yaml": f"{SMALL}extra: [{{apiVersion: v1, kind: Secret}}]"},
    "for Flux": {"dev/kustomization.yaml": GENERATOR, "dev/values.yaml": SMALL},
}


@pytest.mark.parametrize("more", OTHER_VALUES.values(), ids=OTHER_VALUES)
def test_values_that_would_break(repository, more):
    ran, files = changed(repository, WEB | more)
    assert files == {}
    assert "more than its limit of 32Mi" in words(ran)


def test_values_for_an_undeclared_subchart(repository):
    given = {f"shop/charts/{name}": text for name, text in WEB.items()} | {
        "shop/Chart.yaml": CHART.replace("web", "shop")
    }
    ran, files = changed(repository, given | {"envs/dev.yaml": f"web: {{{SMALL}}}"})
    assert files == {}
    assert "more than its limit of 32Mi" in words(ran)


def test_an_unchecked_application_of_the_whole_repository(repository):
    application = argo(".", "eu") | {"metadata": {"name": "dev"}}
    application["spec"]["source"]["helm"] = {"values": SMALL}
    given = {name.removeprefix("web/"): text for name, text in WEB.items()}
    ran, files = changed(repository, given | {"deploy/dev.yaml": yaml.dump(application)})
    assert files == {}
    assert "dev may use the same line" in words(ran)


@pytest.mark.parametrize(
    ("clusters", "written"),
    [
        pytest.param(["eu"], [], id="limits in one cluster"),
        pytest.param(["eu", "us"], ["base/app.yaml"], id="limits in both"),
    ],
)
def test_a_second_cluster_without_the_limits(repository, clusters, written):
    for command in ("init -q -b main", f"remote add origin {URL}"):
        git(*command.split())
    deployed = [("base", "eu"), ("base", "us"), *(("limits", cluster) for cluster in clusters)]
    applications = [argo(*pair) | {"metadata": {"name": "-".join(pair)}} for pair in deployed]
    given = BASE | {"base/kustomization.yaml": "namespace: shop\nresources: [app.yaml]"}
    given |= {"limits/kustomization.yaml": "resources: [a.yaml]", "limits/a.yaml": minimum(namespace="shop")}
    ran, files = changed(repository, given | {"apps.yaml": yaml.dump_all(applications)})
    assert list(files) == written
    assert ("(base in cluster us) would change too" in words(ran)) == (not written), ran.out
    assert "a patch in base" not in words(ran)


def test_a_checksum_is_no_other_use(repository):
    annotated = "{labels: {app: web}, annotations: {checksum: {{ toYaml .Values | sha256sum }}}}"
    template = WEB["web/templates/app.yaml"].replace("metadata: {labels: {app: web}}", f"metadata: {annotated}")
    assert list(changed(repository, WEB | {"web/templates/app.yaml": template})[1]) == ["web/values.yaml"]


@pytest.mark.parametrize(("folder", "status"), [("dist", 1), ("vendor/db", 1), ("apps/db", 0)])
def test_naming_a_folder_does_not_hide_what_it_is(repository, folder, status):
    text = f"{app()}---\n{minimum()}"
    ran = repository({f"{folder}/a.yaml": text}, "--fix", "-f", folder)
    assert (Path(folder, "a.yaml").read_text() == text) == bool(status), ran.out
    assert ran.status == status


def test_a_computed_amount_has_no_line(repository):
    template = app("{requests: {memory: {{ mul 3 11 }}Mi}}")
    ran, _ = changed(repository, WEB | {"web/templates/app.yaml": template})
    assert "64Mi in the place that it comes from" in words(ran)

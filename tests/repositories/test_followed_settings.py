"""Each of these settings gets a workload rejected with 2Gi, and admitted with 512Mi, under a maximum of 1Gi."""

import pytest

from tests.builders import manifest
from tests.repositories.deployed_shops import SHOP, argo, chart, flux, limits, outcomes, overlay, release, sized, web
from tests.repositories.flux_judge.judging import GIT
from tests.repositories.flux_judge.layouts import dump
from tests.repositories.manifests import rejections
from tests.rule_folders import house

pytestmark = pytest.mark.renderers


def parameter(name, value):
    return {"parameters": [{"name": name, "value": value}]}


SETTINGS = {
    "values of a HelmRelease": lambda memory: chart() | release(values={"memory": memory}),
    "valuesFiles": lambda memory: (
        chart() | {"env/a.yaml": f"memory: {memory}"} | release(chart_settings={"valuesFiles": ["./env/a.yaml"]})
    ),
    "valuesFiles replace the default values": lambda memory: (
        chart("{{ .Values.memory | default .Values.size }}")
        | {"env/a.yaml": f"size: {memory}"}
        | release(chart_settings={"valuesFiles": ["env/a.yaml"]})
    ),
    "ignoreMissingValueFiles": lambda memory: (
        chart()
        | {"charts/web/a.yaml": f"memory: {memory}"}
        | argo("charts/web", helm={"valueFiles": ["none.yaml", "a.yaml"], "ignoreMissingValueFiles": True})
    ),
    "kustomize.patches": lambda memory: overlay("web", web(namespace="")) | argo("web", kustomize=sized(memory)),
    ".argocd-source.yaml": lambda memory: (
        chart()
        | argo("charts/web", helm=parameter("memory", "8Gi"))
        | {"charts/web/.argocd-source.yaml": dump({"helm": parameter("memory", memory)})}
    ),
    "patches in .argocd-source.yaml": lambda memory: (
        overlay("web", web()) | argo("web") | {"web/.argocd-source.yaml": dump({"kustomize": sized(memory)})}
    ),
    "the file of an image updater": lambda memory: (
        chart()
        | argo("charts/web", helm={"values": f"memory: {memory}"})
        | {"charts/web/.argocd-source-web.yaml": dump({"helm": parameter("image.tag", "2")})}
        | {"charts/web/.argocd-source-other.yaml": dump({"helm": parameter("memory", "1Mi")})}
    ),
    "a variable in a parameter": lambda memory: (
        chart("{{ if eq .Values.place `shop` }}" + memory + "{{ else }}1Mi{{ end }}")
        | argo("charts/web", helm=parameter("place", "$ARGOCD_APP_NAMESPACE"))
    ),
    "a variable in a values file": lambda memory: (
        chart()
        | {"charts/web/main.yaml": f"memory: {memory}"}
        | argo("charts/web", helm={"valueFiles": ["${ARGOCD_APP_PROJECT_NAME}.yaml"]})
    ),
    "the default of a variable of Flux": lambda memory: (
        overlay("web", web(f"${{MEMORY:={memory}}}")) | flux("web", postBuild={"substitute": {"other": "a"}})
    ),
    "a patch beside a .sourceignore": lambda memory: (
        overlay("web", web()) | flux("web", **sized(memory)) | {".sourceignore": "docs/\n*.md\n"}
    ),
}


@pytest.mark.parametrize("setting", SETTINGS)
def test_a_setting_is_followed(repository, setting):
    ran = repository(SHOP | SETTINGS[setting]("2Gi"), "-o", "json")
    assert (ran.status, outcomes(ran)) == (1, ["rejected"]), ran

    ran = repository(SETTINGS[setting]("512Mi"), "-o", "json")
    assert (ran.status, outcomes(ran)) == (0, ["admitted"]), ran
    assert '"notChecked": []' in ran.out


@pytest.mark.parametrize(
    ("setting", "file"),
    [
        ("patches in .argocd-source.yaml", "web/.argocd-source.yaml"),
        (".argocd-source.yaml", "charts/web/.argocd-source.yaml"),
        ("kustomize.patches", "apps/web.yaml"),
        ("values of a HelmRelease", "apps/web.yaml"),
        ("the file of an image updater", "charts/web/templates/web.yaml"),
    ],
)
def test_a_rejection_names_the_file_that_sets_the_amount(repository, setting, file):
    ran = repository(SHOP | SETTINGS[setting]("2Gi"), "-o", "sarif")
    assert {name for name, _line in rejections(ran)} == {file}


@pytest.mark.parametrize(("count", "status"), [(8, 1), ("8", 1), (3, 0)])
def test_the_replicas_of_an_application(repository, count, status):
    files = overlay("web", web(), replicas=[{"name": "web", "count": 20}])
    ran = repository(SHOP | files | argo("web", kustomize={"replicas": [{"name": "web", "count": count}]}))
    assert ran.status == status, ran


def test_each_release_of_a_chart_has_its_own_values(repository):
    files = chart() | release(values={"memory": "512Mi"}) | release("blog", "large", values={"memory": "8Gi"})
    ran = repository(SHOP | files, "-o", "json")
    assert (ran.status, outcomes(ran)) == (0, ["admitted", "admitted"]), ran


@pytest.mark.parametrize(("memory", "expected"), [("2Gi", ["admitted", "rejected"]), ("1Gi", ["admitted", "admitted"])])
def test_a_release_gets_the_limits_of_its_environment(repository, memory, expected):
    files = GIT | chart() | {"limits/dev/a.yaml": dump(limits(most="8Gi")), "limits/prod/a.yaml": dump(limits())}
    for environment, size in (("dev", "4Gi"), ("prod", memory)):
        files |= {f"{environment}/{name}": text for name, text in release(values={"memory": size}).items()}
    ran = repository(files, "-o", "json")
    assert outcomes(ran) == expected
    assert ran.status == ("rejected" in expected)


def test_a_default_may_be_replaced_from_a_config_map(repository):
    sources = {"substitute": {"other": "a"}, "substituteFrom": [{"kind": "ConfigMap", "name": "settings"}]}
    assert repository(SHOP | overlay("web", web("${MEMORY:=512Mi}")) | flux("web", postBuild=sources)).status == 1


POD = {
    "metadata": {"labels": {"team": "shop"}},
    "spec": {"restartPolicy": "Never", "containers": [{"name": "a", "image": "a"}]},
}
JOB = dump(manifest("Job", "once", "batch/v1", spec={"template": POD}))
JOB_CHART = chart() | {"charts/web/templates/web.yaml": JOB}


@pytest.mark.parametrize(
    ("files", "status"),
    [
        ({"web/job.yaml": JOB}, 0),
        (JOB_CHART | argo("charts/web"), 0),
        (JOB_CHART, 1),
        ({"web/job.yaml": JOB} | flux("web"), 1),
    ],
    ids=["kubectl", "Argo CD", "Helm", "Flux"],
)
def test_a_job_inherits_labels_only_if_its_installer_adds_none(repository, tmp_path, files, status):
    rule = {"name": "team", "when": 'owner is present and owner.labels["team"] is absent', "deny": "name a team"}
    ran = repository(GIT | files, "--rules", house(tmp_path / "rules", rule))
    assert ran.status == status, ran

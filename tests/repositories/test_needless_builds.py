"""podlaw skips a Flux build whose patches cannot change an object that it evaluates or follows, and no other."""

import json

import pytest

from podlaw.repositories.renderers import rendering
from tests.repositories.flux_judge.layouts import MEMORY_PATH, dump, flux_kustomization, json_patch, manifest, resources
from tests.repositories.flux_repositories import COMPONENT, LIMITS, QUOTA, cluster, deploy, outcomes, sized, web
from tests.repositories.manifests import CHART, words

pytestmark = pytest.mark.renderers

HELM = "helm.toolkit.fluxcd.io/v2"
REMOTE_RELEASE = manifest(HELM, "HelmRelease", "db", "shop", {"chartRef": {"kind": "OCIRepository", "name": "db"}})
GIT_SOURCE = {"kind": "GitRepository", "name": "flux-system", "namespace": "flux-system"}
LOCAL_CHART = {"spec": {"chart": "./chart", "sourceRef": GIT_SOURCE}}
LOCAL_RELEASE = manifest(HELM, "HelmRelease", "web", "shop", {"chart": LOCAL_CHART})
CHART_FILES = {
    "chart/Chart.yaml": CHART,
    "chart/values.yaml": "{}",
    "chart/templates/all.yaml": dump(web("1Gi", namespace="")),
}
TIMEOUT = json_patch("HelmRelease", ".*", "/spec/timeout", "9m")


def release_patch(patch):
    return {"target": {"kind": "HelmRelease"}, "patch": dump(patch)}


def merge_patch(**spec):
    return release_patch(manifest(HELM, "HelmRelease", "any", "", spec))


def app(*objects, **fields):
    return {"app/all.yaml": dump(*objects), "app/kustomization.yaml": dump({"resources": ["all.yaml"]} | fields)}


@pytest.fixture
def patched_folders(monkeypatch):
    """The names of the folders that Kustomize has built with Flux's patches."""
    names = []
    render = rendering.Renderer.render

    def note_builds(renderer, jobs):
        names.extend(job.folder.name for job in jobs if job.flux and job.flux.patches)
        return render(renderer, jobs)

    monkeypatch.setattr(rendering.Renderer, "render", note_builds)
    return names


def test_a_parent_that_patches_the_releases_of_all_children(repository, patched_folders):
    files = app(REMOTE_RELEASE, web("1Gi"))
    for name in ("north", "south"):
        parent = flux_kustomization(
            "apps", f"sets/{name}", patches=[json_patch("Kustomization", ".*", "/spec/patches", [TIMEOUT])]
        )
        files |= cluster(f"clusters/{name}", parent) | {f"sets/{name}/all.yaml": dump(deploy("app"))}
    report = json.loads(repository(files, "-o", "json").out)
    assert sorted(patched_folders) == ["north", "south"]
    assert [(pod["unit"], pod["outcome"]) for pod in report["pods"]] == [("app", "admitted")]
    assert len(report["notChecked"]) == 1  # the HelmRelease


@pytest.mark.parametrize(
    ("patch", "is_built"),
    [
        (TIMEOUT, False),
        (merge_patch(install={"crds": "CreateReplace"}, values={"replicas": 2}), False),
        (json_patch("Ingress", ".*", "/metadata/annotations", {"class": "public"}), False),
        (json_patch("Deployment", ".*", "/spec/replicas", 2), True),
        (json_patch("Deploy.*", ".*", "/spec/replicas", 2), True),
        (json_patch("", "web", "/spec/replicas", 2), True),
        (json_patch("HelmRelease", ".*", "/spec/targetNamespace", "blog"), True),
        (json_patch("HelmRelease", ".*", "/metadata/labels", {"tier": "free"}), True),
        (json_patch("HelmRelease", ".*", "/spec", {"timeout": "9m"}), True),
        (release_patch([{"op": "move", "from": "/spec/chartRef", "path": "/spec/values"}]), True),
        (merge_patch(chart=LOCAL_CHART), True),
        (release_patch(manifest(HELM, "HelmRelease", "any", "", {}) | {"$patch": "delete"}), True),
        ({"target": {"kind": "Ingress"}, "patch": "[broken"}, True),
        ({"target": {"kind": "Ingress"}, "patch": "spec: {ingressClassName: public}"}, True),
        (json_patch("HelmRelease", ".*", "/spec/install/remediation/retries", 3), True),
        (release_patch([{"op": "replace", "path": "/spec/timeout", "value": "9m"}]), True),
        (release_patch([{"op": "remove", "path": "/spec/timeout"}]), True),
    ],
)
def test_which_patches_need_a_build(repository, patched_folders, patch, is_built):
    repository(cluster("flux", deploy("app", patches=[TIMEOUT, patch])) | app(REMOTE_RELEASE, web("1Gi")))
    assert patched_folders == (["app"] if is_built else [])


@pytest.mark.parametrize(("path", "fails"), [("/spec/install/remediation/retries", True), ("/spec/maxHistory", False)])
def test_a_patch_that_fails_is_reported(repository, path, fails):
    files = cluster("flux", deploy("app", patches=[json_patch("HelmRelease", ".*", path, 3)]))
    assert ("cannot build" in words(repository(files | app(REMOTE_RELEASE, web("1Gi"))))) == fails


def test_a_base_is_built_once_for_all_clusters(repository, patched_folders):
    files = cluster("clusters/eu", "limits", deploy("app", patches=[TIMEOUT])) | {"limits/all.yaml": dump(LIMITS)}
    files |= cluster("clusters/us", "limits", deploy("app", patches=[TIMEOUT])) | app(REMOTE_RELEASE, web("2Gi"))
    files["overlay/kustomization.yaml"] = dump({"resources": ["../app"], "namespace": "blog"})
    assert outcomes(repository, files) == ["admitted", "rejected"]
    assert patched_folders == []


def test_a_skipped_build_keeps_the_target_namespace(repository):
    files = cluster("flux", "limits", deploy("app", patches=[TIMEOUT], targetNamespace="shop"))
    files |= app(REMOTE_RELEASE, web("2Gi", namespace="")) | {"limits/all.yaml": dump(LIMITS)}
    assert outcomes(repository, files) == ["rejected"]


def test_a_skipped_build_leaves_the_releases_of_other_folders_checked(repository):
    files = cluster("flux", "releases", deploy("app", patches=[TIMEOUT])) | app(web("1Gi", "blog"))
    ran = repository(files | CHART_FILES | {"releases/all.yaml": dump(LOCAL_RELEASE)}, "--strict")
    assert ran.status == 0, ran


def test_a_patch_gives_values_to_the_release_of_a_local_chart(repository):
    files = cluster("flux", deploy("app", patches=[merge_patch(values={"memory": "9Gi"})])) | app(LOCAL_RELEASE)
    (template,) = (name for name in CHART_FILES if "templates" in name)
    sized_chart = CHART_FILES | {template: dump(web("{{ .Values.memory }}", ""))}
    assert '"memory": "9Gi"' in repository(files | sized_chart, "-o", "json").out


def test_a_patch_moves_a_release_under_a_quota(repository):
    release = REMOTE_RELEASE | {"metadata": {"name": "db", "namespace": "blog"}}
    files = cluster("flux", deploy("app", patches=[merge_patch(targetNamespace="shop")]))
    assert "uses an unknown part" in words(repository(files | app(release, QUOTA, web("1Gi"))))


def test_a_replacement_copies_a_patched_value_into_a_workload(repository):
    target = {
        "select": {"kind": "Deployment"},
        "fieldPaths": ["spec.template.spec.containers.0.resources.limits.memory"],
    }
    replacement = {"source": {"kind": "HelmRelease", "fieldPath": "spec.values.memory"}, "targets": [target]}
    release = REMOTE_RELEASE | {"spec": REMOTE_RELEASE["spec"] | {"values": {"memory": "1Gi"}}}
    files = cluster("flux", deploy("app", patches=[merge_patch(values={"memory": "2Gi"})]))
    assert outcomes(repository, files | app(release, LIMITS, web("1Gi"), replacements=[replacement])) == ["rejected"]


def test_a_component_adds_the_workload_that_a_patch_changes(repository):
    files = cluster("flux", deploy("app", components=["../more"], **sized("2Gi"))) | app(LIMITS)
    files |= {
        "more/kustomization.yaml": dump(COMPONENT | {"resources": ["all.yaml"]}),
        "more/all.yaml": dump(web("1Gi")),
    }
    assert outcomes(repository, files) == ["rejected"]


def test_a_chart_of_a_kustomization_has_the_workload_that_a_patch_changes(repository):
    patch = json_patch("Deployment", "web", MEMORY_PATH, resources("2Gi"))
    files = cluster("flux", deploy("app", patches=[patch], targetNamespace="shop"))
    files |= app(LIMITS, helmCharts=[{"name": "chart"}]) | {
        f"app/charts/{name}": text for name, text in CHART_FILES.items()
    }
    assert outcomes(repository, files) == ["rejected"]


@pytest.mark.parametrize(("memory", "expected"), [("2Gi", ["admitted", "rejected"]), ("1Gi", ["admitted"] * 2)])
def test_a_folder_that_is_only_partly_in_the_input_is_built(repository, memory, expected):
    files = cluster("flux", flux_kustomization("all", "apps", patches=[TIMEOUT]))
    files |= {f"apps/{name}": text for name, text in app(LIMITS, web(memory)).items()}
    files["apps/release.yaml"] = dump(REMOTE_RELEASE)
    smaller = json_patch("Deployment", "web", MEMORY_PATH, resources("512Mi"))
    files["local/kustomization.yaml"] = dump({"resources": ["../apps/app"], "patches": [smaller]})
    assert outcomes(repository, files, "-f", "flux", "-f", "apps/app", "-f", "local") == expected

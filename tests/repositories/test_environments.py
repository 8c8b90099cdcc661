"""Environments stay apart, whatever their LimitRanges and quotas are called.

Kubernetes rejects a Pod without requests under a quota on them, unless a LimitRange of its own cluster adds them.
"""

import json

import pytest

from tests.places import ROOT
from tests.repositories.gitops import FILES, flux, kustomizations, quota
from tests.repositories.manifests import CHART, deployment, limit_range, rejections, words

QUOTA = "{apiVersion: v1, kind: ResourceQuota, metadata: {name: budget}, spec: {hard: {requests.memory: 64Gi}}}"
SMALL = limit_range("1Gi", name="small")
LARGE = limit_range("8Gi", name="large")

layouts = pytest.mark.parametrize(
    ("dev_app", "prod_app", "dev_limits", "prod_limits"),
    [
        ("apps/dev/a.yaml", "apps/prod/a.yaml", "limits/dev/a.yaml", "limits/prod/a.yaml"),
        ("apps/dev/a.yaml", "apps/prod/a.yaml", "limits/development/a.yaml", "limits/production/a.yaml"),
        ("apps/dev/a.yaml", "apps/prod/a.yaml", "limits/dev.yaml", "limits/prod.yaml"),
        ("apps/dev/a.yaml", "apps/prod/a.yaml", "ranges/dev/a.yaml", "quotas/prod/a.yaml"),
        ("apps/web/dev/a.yaml", "apps/web/prod/a.yaml", "limits/dev/shop/a.yaml", "limits/prod/shop/a.yaml"),
        ("dev/apps/dev/a.yaml", "dev/apps/prod/a.yaml", "dev/limits/dev/a.yaml", "dev/limits/prod/a.yaml"),
    ],
)


def without_requests(name="web"):
    return deployment(name=name).replace("memory: 3Gi", "cpu: 1")


def rejected_files(repository, files):
    """Return the files with an object that is rejected, or that fails the run because it could be."""
    return sorted(file for file, _ in rejections(repository(files, "-o", "sarif")))


@layouts
def test_production_gets_no_defaults_from_development(repository, dev_app, prod_app, dev_limits, prod_limits):
    files = {dev_app: without_requests(), prod_app: without_requests(), dev_limits: SMALL, prod_limits: QUOTA}
    assert rejected_files(repository, files) == [prod_app]


@layouts
def test_production_gets_no_bounds_from_development(repository, dev_app, prod_app, dev_limits, prod_limits):
    files = {dev_app: deployment(), prod_app: deployment(), dev_limits: SMALL, prod_limits: LARGE}
    assert rejected_files(repository, files) == [dev_app]


def test_only_one_environment_has_limits(repository):
    files = {"apps/dev/a.yaml": deployment(), "apps/prod/a.yaml": deployment(), "limits/prod/a.yaml": SMALL}
    assert rejected_files(repository, files) == ["apps/prod/a.yaml"]


@pytest.mark.parametrize(
    ("app", "limits"),
    [("apps/{}/a.yaml", "limits/{}/a.yaml"), ("apps/{}/a.yaml", "limits/{}.yaml"), ("{}/a.yaml", "{}/b.yaml")],
)
@pytest.mark.parametrize("large", [LARGE, limit_range("8Gi", name="small")], ids=["other name", "same name"])
def test_the_workloads_have_other_names_too(repository, app, limits, large):
    files = {app.format(name): deployment(name=name) for name in ("dev", "prod")}
    files |= {limits.format("dev"): SMALL, limits.format("prod"): large}
    assert rejected_files(repository, files) == [app.format("dev")]


def test_variants_of_an_object_get_the_limits_that_are_paired_with_them(repository):
    files = {"apps/test/a.yaml": deployment(), "apps/live/a.yaml": deployment()}
    text = words(repository(files | {"limits/test/a.yaml": SMALL, "limits/live/a.yaml": LARGE}))
    assert "✗ apps/test 1 rejected" in text
    assert "✓ apps/live 1 admitted" in text


def test_a_common_folder_applies_to_all(repository):
    files = {"apps/dev/a.yaml": deployment(), "apps/prod/a.yaml": deployment()}
    limits = {"limits/common/a.yaml": SMALL, "limits/prod/a.yaml": QUOTA}
    assert rejected_files(repository, files | limits) == list(files)


def test_environments_with_their_own_namespaces_stay_one_unit(repository):
    files = {f"limits/{name}/a.yaml": limit_range(namespace=name) for name in ("dev", "prod")}
    assert rejected_files(repository, files | {"apps/dev/a.yaml": deployment(namespace="prod")}) == ["apps/dev/a.yaml"]
    assert "plain files" not in words(repository({}))


@pytest.mark.parametrize(
    ("agent", "rejected"),
    [(deployment("1Gi", "agent"), []), (without_requests("agent"), ["agent.yaml"])],
    ids=["admitted in both", "rejected in production"],
)
def test_a_workload_outside_the_environments_is_checked_in_each(repository, agent, rejected):
    files = {"apps/dev/a.yaml": deployment("1Gi"), "apps/prod/a.yaml": deployment(), "agent.yaml": agent}
    assert rejected_files(repository, files | {"limits/dev/a.yaml": SMALL, "limits/prod/a.yaml": QUOTA}) == rejected


FITTING = deployment("1Gi")
LIMITS = {"limits/dev/a.yaml": SMALL, "limits/prod/a.yaml": LARGE}
APPS = {"apps/dev/a.yaml": FITTING, "apps/prod/a.yaml": FITTING}
QUOTAS = {f"limits/{name}/b.yaml": QUOTA.replace("budget", name) for name in ("dev", "prod")}


@pytest.mark.parametrize("quotas", [{}, QUOTAS], ids=["LimitRanges", "quotas too"])
@pytest.mark.parametrize(
    ("files", "names"),
    [
        pytest.param(LIMITS | kustomizations({"web": [FITTING]}), ".", id="overlay", marks=pytest.mark.renderers),
        pytest.param(LIMITS | {"a.yaml": FITTING}, "a.yaml limits", id="named file"),
        pytest.param(LIMITS | APPS, "apps limits", id="named folders"),
        pytest.param(LIMITS | {"apps/eu/a.yaml": FITTING, "apps/us/a.yaml": FITTING}, ".", id="regions"),
        pytest.param(LIMITS | {"apps/staging/a.yaml": FITTING}, ".", id="only staging"),
        pytest.param(LIMITS | APPS | {"apps/staging/a.yaml": FITTING}, ".", id="staging too"),
        pytest.param(LIMITS | APPS | {"apps/staging/a.yaml": deployment("1Gi", "own")}, ".", id="staging's own"),
        pytest.param(LIMITS | {"a.yaml": f"{FITTING}---\n{QUOTA}"}, ".", id="file with a quota"),
        pytest.param(APPS | {"limits/staging/a.yaml": SMALL, "limits/prod/a.yaml": LARGE}, ".", id="none for dev"),
    ],
)
def test_what_all_environments_admit_is_admitted(repository, files, names, quotas):
    ran = repository(files | quotas, "-f", *names.split())
    assert ran.status == 0
    assert "would be admitted" in words(ran)
    assert "not checked" not in words(ran)


@pytest.mark.parametrize("folder", ["web", "apps/staging", "apps/prod-tools"])
def test_a_workload_that_matches_no_environment_keeps_all_bounds(repository, folder):
    files = LIMITS | APPS | {f"{folder}/a.yaml": deployment(name="own")}
    assert rejected_files(repository, files) == [f"{folder}/a.yaml"]


@pytest.mark.parametrize("namespace", ["", "shop"])
@pytest.mark.parametrize(
    ("names", "status"),
    [("apps limits", 0), ("apps/prod limits", 0), ("apps limits/dev", 1), (". limits/dev/a.yaml", 1)],
)
def test_only_constraints_that_the_user_picks_reach_other_environments(repository, names, status, namespace):
    files = {
        "apps/dev/a.yaml": deployment("1Gi", "web", namespace),
        "apps/prod/a.yaml": deployment("3Gi", "web", namespace),
    }
    assert repository(files | LIMITS, "-f", *names.split()).status == status


@pytest.mark.parametrize(("second", "is_replaced"), [("limits/prod.yaml", False), ("limits/dev-too.yaml", True)])
def test_a_constraint_replaces_only_one_of_its_environment(repository, second, is_replaced):
    ran = repository(APPS | {"limits/dev.yaml": limit_range("1Gi"), second: limit_range("8Gi")})
    assert ("it replaces the one" in words(ran)) == is_replaced


def test_an_outsider_keeps_the_quota_that_its_neighbour_lacks(repository):
    files = {f"apps/staging/{name}.yaml": deployment("1Gi", name) for name in "ab"} | {"apps/prod/a.yaml": FITTING}
    assert "short of quota" in words(repository(files | QUOTAS | {"limits/dev/b.yaml": quota("1500Mi")}))


def test_the_name_of_the_repository_picks_nothing(repository):
    files = LIMITS | APPS | {"apps/prod/a.yaml": deployment()}
    assert repository({f"dev/{name}": text for name, text in files.items()}, "-f", "dev").status == 0


def test_a_base_is_no_environment(repository):
    files = {"apps/base/a.yaml": FITTING, "apps/prod/a.yaml": deployment()}
    files |= {"limits/base/a.yaml": SMALL, "limits/prod/a.yaml": QUOTA}
    assert rejected_files(repository, files) == ["apps/prod/a.yaml"]


@pytest.mark.parametrize("other", ["apps/prod", "tools", "apps/staging"])
def test_workloads_still_share_their_quota(repository, other):
    files = APPS | QUOTAS | {"limits/prod/b.yaml": quota("1500Mi")}
    assert "short of quota" not in words(repository(files))
    assert "short of quota" in words(repository({f"{other}/b.yaml": deployment("1Gi", "own")}))


@pytest.mark.parametrize(("deployed", "status"), [("limits/dev", 1), ("limits/prod", 0)])
def test_flux_outweighs_the_names(repository, deployed, status):
    files = {name: text for name, text in FILES.items() if not name.endswith("web.yaml")}
    for name, path in {"a": "apps/prod", "b": deployed}.items():
        files[f"{name}.yaml"] = json.dumps(flux(path=path) | {"metadata": {"name": name, "namespace": "shop"}})
    assert repository(files | LIMITS | APPS | {"apps/prod/a.yaml": deployment()}).status == status


def charts(folders):
    files = {f"{folder}/templates/all.yaml": "---\n".join(objects) for folder, objects in folders.items()}
    return files | {f"{folder}/Chart.yaml": CHART for folder in folders}


@pytest.mark.renderers
@pytest.mark.parametrize("render", [kustomizations, charts])
@pytest.mark.parametrize(
    ("dev", "prod", "limits"),
    [
        ("dev", "prod", {"limits/dev/a.yaml": SMALL, "limits/prod/a.yaml": QUOTA}),
        ("test", "live", kustomizations({"limits/test": [SMALL], "limits/live": [QUOTA]})),
    ],
)
def test_rendered_production_gets_no_defaults_from_development(repository, render, dev, prod, limits):
    files = render({f"apps/{dev}": [without_requests()], f"apps/{prod}": [without_requests()]})
    assert f"✗ apps/{prod} 1 rejected" in words(repository(files | limits))
    assert "✗ 1 rejected" in words(repository({}))


@pytest.mark.renderers
def test_an_overlay_gets_its_own_of_two_files_with_the_same_object(repository):
    files = kustomizations({"apps/dev": [deployment()], "apps/prod": [deployment()]})
    files |= {"limits/dev.yaml": limit_range("1Gi"), "limits/prod.yaml": limit_range("8Gi")}
    assert rejected_files(repository, files) == ["apps/dev/all.yaml"]


def test_a_name_that_is_chance_separates_nothing(repository):
    files = {"web/config/a.yaml": deployment(), "web/compiled/a.yaml": deployment()}
    files |= {"shop/config/a.yaml": limit_range(namespace="shop"), "shop/a.yaml": deployment(namespace="shop")}
    assert rejected_files(repository, files) == ["shop/a.yaml"]


def test_each_region_has_its_own_environments(repository):
    files = {f"{region}/apps/{name}/a.yaml": deployment() for region in ("eu", "us") for name in ("dev", "prod")}
    files |= {"eu/limits/dev/a.yaml": SMALL, "eu/limits/prod/a.yaml": LARGE}
    files |= {"us/limits/dev/a.yaml": LARGE, "us/limits/prod/a.yaml": SMALL}
    pods = json.loads(repository(files, "-o", "json").out)["pods"]
    assert {pod["place"]: pod["outcome"] for pod in pods} == {
        "eu/apps/dev/a.yaml:1": "rejected",
        "us/apps/prod/a.yaml:1": "rejected",
        # The limits of the other region are paired with another variant of the same Deployment.
        "eu/apps/prod/a.yaml:1": "admitted",
        "us/apps/dev/a.yaml:1": "admitted",
    }


@pytest.mark.parametrize("example", ["nothing-declared", "ratio-nine", "at-the-maximum"])
@pytest.mark.parametrize("has_workloads", [True, False])
@pytest.mark.parametrize("kind", ["LimitRange", "ResourceQuota"])
def test_another_environment_changes_nothing(repository, example, has_workloads, kind):
    def answers_in_production(files):
        pods = json.loads(repository(files, "-o", "json").out)["pods"]
        return [(pod["outcome"], pod["verdict"]["pod"]) for pod in pods if "apps/prod/" in pod["place"]]

    pod, limits = ((ROOT / "examples" / f"{name}.yaml").read_text() for name in (example, "limit-range"))
    alone = answers_in_production({"apps/prod/a.yaml": pod, "limits/prod/a.yaml": limits})
    assert alone

    strict = {
        "LimitRange": limit_range("2Mi", "telemetry-ingest"),
        "ResourceQuota": QUOTA.replace("64Gi", "1Mi").replace("budget", "budget, namespace: telemetry-ingest"),
    }
    development = {"limits/dev/a.yaml": strict[kind]} | ({"apps/dev/a.yaml": pod} if has_workloads else {})
    assert answers_in_production(development) == alone


@pytest.mark.parametrize("apps", [APPS, {"apps/prod/a.yaml": FITTING}], ids=["both in use", "one unused"])
def test_each_quota_is_printed_once(repository, apps):
    printed = repository(apps | QUOTAS, "-o", "yaml", command="quota").out
    assert (printed.count("name: dev"), printed.count("name: prod")) == (1, 1)

"""Plain folders of several environments stay apart, whatever their LimitRanges and quotas are called.

Kubernetes rejects a Pod without requests under a quota on them, unless a LimitRange of its own cluster adds them.
"""

import json

import pytest

from tests.places import ROOT
from tests.repositories.manifests import deployment, limit_range, rejections, words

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
        ("apps/test/a.yaml", "apps/live/a.yaml", "limits/test/a.yaml", "limits/live/a.yaml"),
    ],
)


def without_requests(name="web"):
    return deployment(name=name).replace("memory: 3Gi", "cpu: 1")


def rejected_files(repository, files):
    """Return the files with a rejected object, provided that all objects were checked."""
    assert "not checked" not in words(repository(files))
    return sorted(file for file, _ in rejections(repository({}, "-o", "sarif")))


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


def test_a_common_folder_applies_to_all(repository):
    files = {"apps/dev/a.yaml": deployment(), "apps/prod/a.yaml": deployment()}
    limits = {"limits/common/a.yaml": SMALL, "limits/prod/a.yaml": QUOTA}
    assert rejected_files(repository, files | limits) == list(files)


def test_environments_with_their_own_namespaces_stay_one_unit(repository):
    files = {f"limits/{name}/a.yaml": limit_range(namespace=name) for name in ("dev", "prod")}
    assert rejected_files(repository, files | {"apps/dev/a.yaml": deployment(namespace="prod")}) == ["apps/dev/a.yaml"]
    assert "*/" not in words(repository({}))


@pytest.mark.parametrize(
    ("agent", "rejected"),
    [(deployment("1Gi", "agent"), []), (without_requests("agent"), ["agent.yaml"])],
    ids=["admitted in both", "rejected in production"],
)
def test_a_workload_outside_the_environments_is_checked_in_each(repository, agent, rejected):
    files = {"apps/dev/a.yaml": deployment("1Gi"), "apps/prod/a.yaml": deployment(), "agent.yaml": agent}
    assert rejected_files(repository, files | {"limits/dev/a.yaml": SMALL, "limits/prod/a.yaml": QUOTA}) == rejected


def test_a_third_environment_gets_the_limits_of_neither(repository):
    ran = repository({"apps/staging/a.yaml": deployment(), "limits/dev/a.yaml": SMALL, "limits/prod/a.yaml": LARGE})
    assert "not checked" in words(ran)
    assert "rejected" not in words(ran)


def test_a_name_that_is_chance_separates_nothing(repository):
    files = {"web/config/a.yaml": deployment(), "web/compiled/a.yaml": deployment()}
    files |= {"shop/config/a.yaml": limit_range(namespace="shop"), "shop/a.yaml": deployment(namespace="shop")}
    assert rejected_files(repository, files) == ["shop/a.yaml"]
    assert "*/config" not in words(repository({}))


def test_each_region_has_its_own_environments(repository):
    files = {f"{region}/apps/{name}/a.yaml": deployment() for region in ("eu", "us") for name in ("dev", "prod")}
    files |= {"eu/limits/dev/a.yaml": SMALL, "eu/limits/prod/a.yaml": LARGE}
    files |= {"us/limits/dev/a.yaml": LARGE, "us/limits/prod/a.yaml": SMALL}
    assert rejected_files(repository, files) == ["eu/apps/dev/a.yaml", "us/apps/prod/a.yaml"]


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

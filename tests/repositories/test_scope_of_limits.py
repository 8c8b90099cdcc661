"""Which units a LimitRange or quota reaches: those of its namespace, but not other clusters, variants or examples."""

import pytest
import yaml

from tests.builders import container, deployment, limit_range, manifest, quota
from tests.git import git
from tests.repositories.above_max import BOUNDS, LARGE, WEB
from tests.repositories.applications import URL, argo
from tests.repositories.manifests import ABOVE_MAX, CHART, words


@pytest.mark.renderers
def test_the_only_limits_of_a_namespace_apply_to_its_charts(repository):
    ran = repository(WEB | {"limits.yaml": BOUNDS})
    assert ABOVE_MAX in words(ran)
    assert ran.status == 1
    other = {"other/kustomization.yaml": "resources: [a.yaml]", "other/a.yaml": BOUNDS.replace("1Gi", "4Gi")}
    assert "List both under `units` in podlaw.yaml" in words(repository(other))


@pytest.mark.renderers
@pytest.mark.parametrize("folder", ["", "policy/"])
def test_named_limits_do_not_take_the_only_ones_away(repository, folder):
    own = {f"{folder}limits.yaml": BOUNDS} | (
        {"policy/kustomization.yaml": "resources: [limits.yaml]"} if folder else {}
    )
    named = yaml.dump(limit_range(name="company", min={"cpu": "1m"}) | {"metadata": {"name": "company"}})
    ran = repository(WEB | own | {"../named.yaml": named}, "-f", ".", "../named.yaml")
    assert "Checked against LimitRange bounds, company" in words(ran)
    assert ran.status == 1, ran.out


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("namespace", "others", "outcome"),
    [("shop", [], "rejected"), ("shop", ["platform-dev"], "not checked"), ("default", [], "not checked")],
)
def test_the_only_limits_apply_also_if_their_chart_has_a_workload(repository, namespace, others, outcome):
    small = yaml.dump(deployment(container(limits={"memory": "1Gi"}), name="agent"))
    files = WEB | {"platform/templates/limits.yaml": BOUNDS}
    for name in ("platform", *others):
        files |= {f"{name}/Chart.yaml": CHART, f"{name}/templates/a.yaml": small}
    ran = repository({name: text.replace("shop", namespace) for name, text in files.items()})
    assert f"✗ 1 {outcome}" in words(ran)


@pytest.mark.renderers
def test_the_closing_line_names_each_variant_of_a_limit(repository):
    files = {"base/kustomization.yaml": "resources: [a.yaml]", "base/a.yaml": f"{yaml.dump(deployment())}---\n{BOUNDS}"}
    files |= {f"{name}/kustomization.yaml": f"nameSuffix: -{name}\nresources: [../base]" for name in ("dev", "prod")}
    assert "Checked against LimitRange bounds-dev, bounds-prod." in words(repository(files))


def flux(path, cluster):
    spec = {"path": path, "kubeConfig": {"secretRef": {"name": cluster}}}
    spec["sourceRef"] = {"kind": "GitRepository", "name": "config"}
    return manifest("Kustomization", path, "kustomize.toolkit.fluxcd.io/v1", spec=spec)


@pytest.mark.parametrize(("deployer", "second", "status"), [(argo, "us", 1), (argo, "eu", 0), (flux, "us", 1)])
@pytest.mark.parametrize("is_rendered", [False, pytest.param(True, marks=pytest.mark.renderers)])
def test_clusters_share_no_limits(repository, deployer, second, status, is_rendered):
    """The quota needs a memory limit, which only the LimitRange of the other folder would add."""
    for command in ("init -q -b main", f"remote add origin {URL}"):
        git(*command.split())
    source = manifest("GitRepository", "config", "source.toolkit.fluxcd.io/v1", spec={"url": URL})
    files = {
        "apps/all.yaml": yaml.dump_all([source, deployer("a", "eu"), deployer("b", second)]),
        "a/all.yaml": yaml.dump(limit_range(default={"memory": "1Gi"})),
        "b/all.yaml": yaml.dump_all([deployment(), quota({"limits.memory": "8Gi"})]),
    }
    if is_rendered:
        files["a/kustomization.yaml"] = "resources: [all.yaml]"
    text = words(repository(files))
    assert "were not applied" not in text
    assert ("requires amounts that are missing" in text) == bool(status), text


@pytest.mark.renderers
@pytest.mark.parametrize(("name", "third", "status"), [("api", "eu", 1), ("api", "us", 1), ("web", "eu", 0)])
def test_a_limit_range_applies_in_its_cluster_but_not_to_a_variant(repository, name, third, status):
    for command in ("init -q -b main", f"remote add origin {URL}"):
        git(*command.split())
    files = {
        "apps/all.yaml": yaml.dump_all([argo("a", "eu"), argo("b", "eu"), argo("c", third)]),
        "a/kustomization.yaml": "resources: [limits.yaml, app.yaml]",
        "a/limits.yaml": BOUNDS,
        "a/app.yaml": yaml.dump(deployment(name=name)),
        "b/app.yaml": LARGE,
        "c/app.yaml": yaml.dump(deployment(name="third")),
    }
    ran = repository(files)
    assert (ABOVE_MAX in words(ran)) == bool(status), ran.out
    assert ran.status == status


@pytest.mark.renderers
@pytest.mark.parametrize(("more", "is_summed"), [("", False), ("namePrefix: other-", True)])
def test_a_variant_of_another_kind_does_not_add_up(repository, more, is_summed):
    patch = "patches: [{target: {name: web}, patch: '- {op: replace, path: /kind, value: StatefulSet}'}]"
    files = {
        "base/kustomization.yaml": "resources: [web.yaml]",
        "base/web.yaml": yaml.dump(deployment(container())),
        "one/kustomization.yaml": "resources: [../base]",
        "two/kustomization.yaml": f"resources: [../base]\n{patch}\n{more}",
        "quota.yaml": yaml.dump(quota({"pods": "10"})),
    }
    text = words(repository(files))
    assert ("is shared by" in text) == is_summed, text


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("first", "second", "is_summed"),
    [("a/example", "b/example", False), ("examples/a", "b", False), ("examples/x/a", "examples/x/b", True)],
)
def test_separate_examples_do_not_add_up(repository, first, second, is_summed):
    files = {"quota.yaml": yaml.dump(quota({"pods": "3"}))}
    for name, folder in (("a", first), ("b", second)):
        files[f"{folder}/kustomization.yaml"] = "resources: [app.yaml]"
        files[f"{folder}/app.yaml"] = yaml.dump(deployment(name=name, replicas=2))
    text = words(repository(files, "-f", ".", "quota.yaml"))
    assert ("together need 4" in text) == is_summed, text

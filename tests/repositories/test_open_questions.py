"""What a report leaves open, and what it does not: unknown kinds, broken overlays, and unused limits or components."""

import pytest
import yaml

from tests.builders import deployment, manifest, quota
from tests.repositories.above_max import BOUNDS, LARGE
from tests.repositories.manifests import ABOVE_MAX, CHART, words

COMPONENT = "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n"


def test_an_unknown_neighbour_leaves_only_the_sum_open(repository):
    unknown = manifest("HelmRelease", "p", "helm.toolkit.fluxcd.io/v2", spec={})
    ran = repository({"all.yaml": yaml.dump_all([deployment(), deployment(name="b"), quota({"pods": "9"}), unknown])})
    assert words(ran).count("HelmRelease p uses an unknown part") == 1
    assert "? 1 not checked, 2 admitted, 1 ResourceQuota not checked" in words(ran)


@pytest.mark.parametrize(
    ("version", "spec"), [("example.com/v1", {"limits": {"calls": 5}}), ("karpenter.sh/v1", {"limits": {"cpu": 5}})]
)
def test_other_limits_are_no_sign_of_pods(repository, version, spec):
    objects = [deployment(), manifest("NodePool", "p", version, spec=spec)]
    assert repository({"all.yaml": yaml.dump_all(objects)}, "--strict").status == 0


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("arguments", "status"),
    [pytest.param((), 2, id="by default"), pytest.param(("--allow-empty",), 0, id="with --allow-empty")],
)
def test_an_unrendered_unit_fails_a_run_that_checks_nothing(repository, arguments, status):
    remote = {"web/kustomization.yaml": "resources: ['https://git.example/web.yaml']", "limits.yaml": BOUNDS}
    ran = repository(remote, *arguments)
    assert ("nothing to evaluate" in words(ran)) == bool(status), ran.out
    assert ran.status == status
    assert repository({"other.yaml": LARGE.replace("shop", "other")}, *arguments).status == 0


@pytest.mark.renderers
def test_unused_limits_count_as_limits(repository):
    files = {
        "web/kustomization.yaml": "resources: [a.yaml]",
        "web/a.yaml": LARGE,
        "web/b.yaml": BOUNDS.replace("shop", "x"),
    }
    assert "? 1 admitted, 1 LimitRange not checked" in words(repository(files))


@pytest.mark.renderers
@pytest.mark.parametrize("arguments", [(), ("--strict",)])
def test_limits_of_no_unit_for_all_workloads_fail_the_run(repository, arguments):
    unused = {"policy/kustomization.yaml": "resources: []", "policy/limits.yaml": BOUNDS}
    ran = repository(unused | {"app.yaml": LARGE}, *arguments)
    assert "No kustomization deploys it" in words(ran)
    assert (ran.status, ran.err) == (1, "")


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("template", "is_open"), [(f"{{{{ if .Values.url }}}}\n{LARGE}{{{{ end }}}}", True), ("", False)]
)
def test_a_chart_whose_pods_need_other_values_is_not_checked(repository, template, is_open):
    chart = {"db/Chart.yaml": CHART, "db/templates/a.yaml": template}
    ran = repository(chart | {"other.yaml": yaml.dump(deployment(name="other"))}, "--strict")
    assert ("creates no Pods with its default values" in words(ran)) == is_open, ran.out
    assert ran.status == int(is_open)


@pytest.mark.renderers
@pytest.mark.parametrize(("patches", "is_rejected"), [("patches: [{path: size.yaml}]", False), ("", True)])
def test_a_base_is_not_rejected_for_what_a_broken_overlay_may_patch(repository, patches, is_rejected):
    files = {
        "base/kustomization.yaml": "resources: [a.yaml]",
        "base/a.yaml": f"{LARGE}---\n{BOUNDS}",
        "live/kustomization.yaml": f"resources: [../base, 'https://git.example/a.yaml']\n{patches}",
        "other.yaml": LARGE.replace("shop", "other"),
    }
    ran = repository(files)
    assert (ABOVE_MAX in words(ran)) == is_rejected, ran.out
    assert ran.status == 1


@pytest.mark.renderers
def test_a_missing_resource_hides_no_rejection(repository):
    files = {
        "base/kustomization.yaml": "resources: [app.yaml, limits.yaml]",
        "base/app.yaml": LARGE,
        "base/limits.yaml": BOUNDS,
        "middle/kustomization.yaml": "resources: [../base, gone.yaml]",
        "prod/kustomization.yaml": "resources: [../middle]",
    }
    assert "✗ prod 1 rejected ✗ 1 error, 1 rejected" in words(repository(files))
    text = words(repository({"dev/kustomization.yaml": "resources: [../base]"}))
    assert "✗ dev 1 rejected ✗ prod 1 rejected ✗ 1 error, 2 rejected" in text


@pytest.mark.renderers
@pytest.mark.parametrize(("components", "status"), [("", 1), ("components: [../large]", 0)])
def test_an_unused_component_is_not_checked(repository, components, status):
    files = {
        "app/kustomization.yaml": f"resources: [app.yaml]\n{components}",
        "app/app.yaml": yaml.dump(deployment()),
        "large/kustomization.yaml": f"{COMPONENT}patches: [path: a.yaml]",
        "large/a.yaml": LARGE,
    }
    ran = repository(files, "--strict")
    assert ("Component large" in ran.out) == bool(status), ran.out
    assert ran.status == status


@pytest.mark.renderers
def test_an_open_sum_is_not_put_on_a_neighbour(repository):
    unknown = manifest("HelmRelease", "p", "helm.toolkit.fluxcd.io/v2", spec={})
    files = {"quota.yaml": yaml.dump(quota({"pods": "9"}))}
    for name, value in (("a", deployment()), ("b", unknown)):
        files |= {f"{name}/kustomization.yaml": "resources: [app.yaml]", f"{name}/app.yaml": yaml.dump(value)}
    text = words(repository(files))
    assert "✓ a 1 admitted" in text
    assert "? b 1 not checked" in text
    assert "(a)" not in text
    assert "? 1 not checked, 1 admitted, 1 ResourceQuota not checked" in text

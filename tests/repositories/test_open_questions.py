"""What a report leaves open, and what it does not: neighbours, broken overlays, unused parts, tests, clusters."""

import subprocess

import pytest
import yaml

from tests.builders import container, deployment, limit_range, manifest, quota
from tests.repositories.applications import URL, argo
from tests.repositories.manifests import CHART, words

LARGE = yaml.dump(deployment(container(limits={"memory": "3Gi"})))
BOUNDS = yaml.dump(limit_range(max={"memory": "1Gi"}))
COMPONENT = "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n"
WEB = {"web/Chart.yaml": CHART, "web/templates/app.yaml": LARGE}


def test_an_unknown_neighbour_leaves_only_the_sum_open(repository):
    unknown = manifest("Portal", "p", "example.com/v1", spec={"web": {"requests": {"cpu": "1"}}})
    ran = repository({"all.yaml": yaml.dump_all([deployment(), deployment(name="b"), quota({"pods": "9"}), unknown])})
    assert words(ran).count("Portal p uses an unknown part") == 1
    assert "? 1 not checked, 2 admitted, 1 ResourceQuota not checked" in words(ran)


@pytest.mark.parametrize(
    ("version", "spec"), [("example.com/v1", {"limits": {"calls": 5}}), ("karpenter.sh/v1", {"limits": {"cpu": 5}})]
)
def test_other_limits_are_no_sign_of_pods(repository, version, spec):
    objects = [deployment(), manifest("NodePool", "p", version, spec=spec)]
    assert repository({"all.yaml": yaml.dump_all(objects)}, "--strict").status == 0


@pytest.mark.renderers
def test_the_only_limits_of_a_namespace_apply_to_its_charts(repository):
    assert repository(WEB | {"limits.yaml": BOUNDS}).status == 1
    assert repository({}, "--changed", "limits.yaml").status == 1
    other = {"other/kustomization.yaml": "resources: [a.yaml]", "other/a.yaml": BOUNDS.replace("1Gi", "4Gi")}
    assert "is for its namespace, but not in its unit" in words(repository(other))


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
@pytest.mark.parametrize(("arguments", "status"), [((), 2), (("--allow-empty",), 0)])
def test_a_broken_unit_fails_a_run_that_checks_nothing(repository, arguments, status):
    broken = {"policy/kustomization.yaml": "resources: [limits.yaml, gone.yaml]", "policy/limits.yaml": BOUNDS}
    assert repository(broken | {"app.yaml": LARGE}, *arguments).status == status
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
@pytest.mark.parametrize(("arguments", "status"), [((), 2), (("--strict",), 1), (("--changed", "app.yaml"), 0)])
def test_limits_of_no_unit_for_all_workloads_fail_the_run(repository, arguments, status):
    unused = {"policy/kustomization.yaml": "resources: []", "policy/limits.yaml": BOUNDS}
    assert repository(unused | {"app.yaml": LARGE}, *arguments).status == status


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
@pytest.mark.parametrize(
    ("namespace", "others", "status"), [("shop", [], 1), ("shop", ["platform-dev"], 0), ("default", [], 0)]
)
def test_the_only_limits_apply_also_if_their_chart_has_a_workload(repository, namespace, others, status):
    small = yaml.dump(deployment(container(limits={"memory": "1Gi"}), name="agent"))
    files = WEB | {"platform/templates/limits.yaml": BOUNDS}
    for name in ("platform", *others):
        files |= {f"{name}/Chart.yaml": CHART, f"{name}/templates/a.yaml": small}
    assert repository({name: text.replace("shop", namespace) for name, text in files.items()}).status == status


@pytest.mark.parametrize(
    ("more", "arguments", "is_patch"), [({}, (), True), ({"image": "a"}, (), False), ({}, ("-f", "a.yaml"), False)]
)
def test_a_patch_that_lies_around_is_no_workload(repository, more, arguments, is_patch):
    patch = deployment() | {
        "spec": {"template": {"spec": {"containers": [{"name": "app", **more}, {"name": "added", "image": "a"}]}}}
    }
    ran = repository({"a.yaml": yaml.dump(patch), "b.yaml": yaml.dump(deployment(name="b"))}, *arguments)
    assert ("seems to be a patch" in words(ran)) == is_patch, ran.out
    assert ran.status == int(not is_patch)


@pytest.mark.parametrize("folder", ["deprecated", "apps/_disabled"])
def test_the_name_of_a_folder_hides_no_rejection(repository, folder):
    files = {f"{folder}/a.yaml": f"{LARGE}---\n{BOUNDS}", "b.yaml": yaml.dump(deployment(name="b"))}
    assert repository(files).status == 1
    assert repository({"podlaw.yaml": f"exclude: [{folder}]"}).status == 0


@pytest.mark.renderers
@pytest.mark.parametrize("named", [".", "k8s"])
def test_a_folder_below_a_kustomization_is_checked(repository, named):
    files = {"k8s/kustomization.yaml": "resources: [a.yaml]", "k8s/a.yaml": BOUNDS, "k8s/tools/b.yaml": LARGE}
    assert repository(files, "-f", named).status == 1


@pytest.mark.renderers
@pytest.mark.parametrize(("patches", "status"), [("patches: [{path: size.yaml}]", 0), ("", 1)])
def test_a_base_is_not_rejected_for_what_a_broken_overlay_may_patch(repository, patches, status):
    files = {
        "base/kustomization.yaml": "resources: [a.yaml]",
        "base/a.yaml": f"{LARGE}---\n{BOUNDS}",
        "live/kustomization.yaml": f"resources: [../base, gone.yaml]\n{patches}",
        "other.yaml": LARGE.replace("shop", "other"),
    }
    assert repository(files).status == status


@pytest.mark.parametrize(
    ("text", "status"), [(f"# Design\n\nWe run: this: way\n```yaml\n{LARGE}```\n", 0), (f"{LARGE}a: b: c", 2)]
)
def test_markdown_in_a_yaml_file_is_not_checked(repository, text, status):
    ran = repository({"design.yaml": text, "app.yaml": yaml.dump(deployment(name="other"))})
    assert ("? 1 not checked, 1 admitted" in words(ran)) == (not status), ran.out
    assert ran.status == status


@pytest.mark.renderers
def test_the_closing_line_names_each_variant_of_a_limit(repository):
    files = {"base/kustomization.yaml": "resources: [a.yaml]", "base/a.yaml": f"{yaml.dump(deployment())}---\n{BOUNDS}"}
    files |= {f"{name}/kustomization.yaml": f"nameSuffix: -{name}\nresources: [../base]" for name in ("dev", "prod")}
    assert "Checked against LimitRange bounds-dev, bounds-prod." in words(repository(files))


SIZES = "server:\n  resources:\n    limits: {memory: 1Gi}\n"


@pytest.mark.parametrize(
    ("name", "text", "is_open"),
    [
        ("helm-values/loki.yaml", SIZES, True),
        ("monitoring/loki-values.yaml", SIZES, True),
        ("helm-values/loki.yaml", "server: {replicas: 2, limits: {calls: 5}}", False),
        ("compose.yaml", SIZES, False),
        ("values/docker-compose.prod.yml", SIZES, False),
    ],
)
def test_values_for_a_chart_from_elsewhere_are_not_checked(repository, name, text, is_open):
    ran = repository({"app.yaml": yaml.dump(deployment()), name: text}, "--strict")
    assert ("pipe `helm template`" in words(ran)) == is_open, ran.out
    assert ran.status == int(is_open)


@pytest.mark.renderers
def test_a_base_is_evaluated_only_if_nothing_that_includes_it_renders(repository):
    files = {
        "base/kustomization.yaml": "resources: [app.yaml, limits.yaml]",
        "base/app.yaml": LARGE,
        "base/limits.yaml": BOUNDS,
        "middle/kustomization.yaml": "resources: [../base, gone.yaml]",
        "prod/kustomization.yaml": "resources: [../middle]",
    }
    assert "✗ base 1 rejected ✗ 1 rejected, 1 unit not rendered" in words(repository(files))
    text = words(repository({"dev/kustomization.yaml": "resources: [../base]"}))
    assert "✗ dev 1 rejected ✗ 1 rejected, 1 unit not rendered" in text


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


PARTIAL = yaml.dump(manifest("StatefulSet", "db", "apps/v1", spec={"replicas": 3}))
TEST = "apiVersion: chainsaw.kyverno.io/v1alpha1\nkind: Test\nspec: {steps: [try: [%s: {file: ../ready.yaml}]]}"


@pytest.mark.parametrize(
    ("files", "is_skipped"),
    [
        ({"e2e/01-assert.yaml": PARTIAL}, True),
        ({"e2e/ready.yaml": PARTIAL, "e2e/a/chainsaw-test.yaml": TEST % "assert"}, True),
        ({"e2e/ready.yaml": yaml.dump(manifest("StatefulSet", "db", "apps/v1", status={"replicas": 3}))}, True),
        ({"e2e/ready.yaml": PARTIAL, "e2e/a/chainsaw-test.yaml": TEST % "apply"}, False),
        ({"e2e/a/01-errors-pod.yaml": PARTIAL, "e2e/a/00-assert.yaml": ""}, True),
        ({"latest/20-error-pages.yaml": PARTIAL}, False),
        ({"policy/.kyverno-test/resource.yaml": PARTIAL}, True),
        ({"policy/load-test/resource.yaml": PARTIAL}, False),
    ],
)
def test_assertions_of_tests_are_skipped(repository, files, is_skipped):
    ran = repository({"app.yaml": yaml.dump(deployment())} | files)
    assert ("test assertion" in words(ran)) == is_skipped, ran.out
    assert (ran.status == 0) == is_skipped


def flux(path, cluster):
    spec = {"path": path, "kubeConfig": {"secretRef": {"name": cluster}}}
    spec["sourceRef"] = {"kind": "GitRepository", "name": "config"}
    return manifest("Kustomization", path, "kustomize.toolkit.fluxcd.io/v1", spec=spec)


@pytest.mark.parametrize(("deployer", "second", "status"), [(argo, "us", 1), (argo, "eu", 0), (flux, "us", 1)])
@pytest.mark.parametrize("is_rendered", [False, pytest.param(True, marks=pytest.mark.renderers)])
def test_clusters_share_no_limits(repository, deployer, second, status, is_rendered):
    """The quota needs a memory limit, which only the LimitRange of the other folder would add."""
    for command in ("init -q -b main", f"remote add origin {URL}"):
        subprocess.run(["git", *command.split()], check=True)  # noqa: S607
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
        subprocess.run(["git", *command.split()], check=True)  # noqa: S607
    files = {
        "apps/all.yaml": yaml.dump_all([argo("a", "eu"), argo("b", "eu"), argo("c", third)]),
        "a/kustomization.yaml": "resources: [limits.yaml, app.yaml]",
        "a/limits.yaml": BOUNDS,
        "a/app.yaml": yaml.dump(deployment(name=name)),
        "b/app.yaml": LARGE,
        "c/app.yaml": yaml.dump(deployment(name="third")),
    }
    assert repository(files).status == status


@pytest.mark.parametrize(("folder", "is_listed"), [("cue.mod/gen", False), ("cue.mod/pkg", False), ("gen", True)])
def test_the_dependencies_of_a_cue_module_are_not_read(repository, folder, is_listed):
    files = {"app.yaml": yaml.dump(deployment()), f"{folder}/a.cue": 'apiVersion: "apps/v1"\nkind: "Deployment"\n'}
    out = repository(files).out
    assert ("a.cue" in out) == is_listed, out


@pytest.mark.parametrize(("target", "is_skipped"), [("web", False), ("elsewhere", True)])
def test_an_autoscaler_is_skipped_only_without_its_workload(repository, target, is_skipped):
    spec = {"targetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": target}}
    scaler = manifest("VerticalPodAutoscaler", "v", "autoscaling.k8s.io/v1", spec=spec)
    out = repository({"all.yaml": yaml.dump_all([deployment(), scaler])}).out
    assert ("Skipped" in out) == is_skipped, out


@pytest.mark.parametrize(("marker", "status"), [("modules.txt", 0), ("README", 1)])
def test_the_dependencies_of_a_go_module_are_not_read(repository, marker, status):
    files = {"app.yaml": yaml.dump(deployment(name="own")), "limits.yaml": BOUNDS, "vendor/a/app.yaml": LARGE}
    assert repository(files | {f"vendor/{marker}": ""}).status == status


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


@pytest.mark.parametrize(
    ("folder", "named", "status"),
    [
        ("pkg/testdata", ".", 0),
        ("tests/unit/fixtures/a", ".", 0),
        ("tests/unit/fixtures/a", "tests/unit/fixtures", 1),
        ("fixtures", ".", 1),
        ("tests/deploy", ".", 1),
    ],
)
def test_the_data_of_tests_is_read_only_if_it_is_named(repository, folder, named, status):
    files = {"app.yaml": yaml.dump(deployment(name="own")), "limits.yaml": BOUNDS, f"{folder}/app.yaml": LARGE}
    assert repository(files, "-f", named, "limits.yaml").status == status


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


@pytest.mark.parametrize(
    ("old", "new", "status"),
    [
        ("image: app:1", "image: {REGISTRY}/app", 0),
        ("image: app:1", "image: {a: b}/app", 2),
        ("replicas: 1", "replicas: NUM_NODES", 0),
        ("replicas: 1", "replicas: three", 1),
    ],
)
def test_a_placeholder_for_sed_is_not_checked(repository, old, new, status):
    files = {"a.yaml": yaml.dump(deployment()).replace(old, new), "b.yaml": yaml.dump(deployment(name="b"))}
    ran = repository(files | {"quota.yaml": yaml.dump(quota({"pods": "9"}))})
    assert ran.status == status
    assert status or "1 not checked" in words(ran)


@pytest.mark.renderers
def test_an_open_sum_is_not_put_on_a_neighbour(repository):
    unknown = manifest("Portal", "p", "example.com/v1", spec={"web": {"requests": {"cpu": "1"}}})
    files = {"quota.yaml": yaml.dump(quota({"pods": "9"}))}
    for name, value in (("a", deployment()), ("b", unknown)):
        files |= {f"{name}/kustomization.yaml": "resources: [app.yaml]", f"{name}/app.yaml": yaml.dump(value)}
    text = words(repository(files))
    assert "✓ a 1 admitted" in text
    assert "? b 1 not checked" in text
    assert "(a)" not in text
    assert "? 1 not checked, 1 admitted, 1 ResourceQuota not checked" in text

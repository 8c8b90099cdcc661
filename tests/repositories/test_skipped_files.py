"""Which files of a repository are not evaluated: patches, values, templates, the data of tests, and dependencies."""

import pytest
import yaml

from tests.builders import deployment, manifest, quota
from tests.repositories.above_max import BOUNDS, LARGE
from tests.repositories.manifests import ABOVE_MAX, words


@pytest.mark.parametrize(
    ("more", "arguments", "is_patch"),
    [
        pytest.param({}, (), True, id="no image"),
        pytest.param({"image": "a"}, (), False, id="image"),
        pytest.param({}, ("-f", "a.yaml"), False, id="named with -f"),
    ],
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
    ran = repository(files)
    assert ABOVE_MAX in words(ran)
    assert ran.status == 1
    assert repository({"podlaw.yaml": f"exclude: [{folder}]"}).status == 0


@pytest.mark.renderers
@pytest.mark.parametrize("named", [".", "k8s"])
def test_a_folder_below_a_kustomization_is_checked(repository, named):
    files = {"k8s/kustomization.yaml": "resources: [a.yaml]", "k8s/a.yaml": BOUNDS, "k8s/tools/b.yaml": LARGE}
    ran = repository(files, "-f", named)
    assert ABOVE_MAX in words(ran)
    assert ran.status == 1


@pytest.mark.parametrize(
    ("text", "status"), [(f"# Design\n\nWe run: this: way\n```yaml\n{LARGE}```\n", 0), (f"{LARGE}a: b: c", 2)]
)
def test_markdown_in_a_yaml_file_is_not_checked(repository, text, status):
    ran = repository({"design.yaml": text, "app.yaml": yaml.dump(deployment(name="other"))})
    assert ("? 1 not checked, 1 admitted" in words(ran)) == (not status), ran.out
    assert ran.status == status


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


PARTIAL = yaml.dump(manifest("StatefulSet", "db", "apps/v1", spec={"replicas": 3}))
TEST = "apiVersion: chainsaw.kyverno.io/v1alpha1\nkind: Test\nspec: {steps: [try: [%s: {file: ../ready.yaml}]]}"


@pytest.mark.parametrize(
    ("files", "is_skipped"),
    [
        pytest.param({"e2e/01-assert.yaml": PARTIAL}, True, id="numbered assert file"),
        pytest.param(
            {"e2e/ready.yaml": PARTIAL, "e2e/a/chainsaw-test.yaml": TEST % "assert"}, True, id="Chainsaw asserts it"
        ),
        pytest.param(
            {"e2e/ready.yaml": yaml.dump(manifest("StatefulSet", "db", "apps/v1", status={"replicas": 3}))},
            True,
            id="only a status",
        ),
        pytest.param(
            {"e2e/ready.yaml": PARTIAL, "e2e/a/chainsaw-test.yaml": TEST % "apply"}, False, id="Chainsaw applies it"
        ),
        pytest.param(
            {"e2e/a/01-errors-pod.yaml": PARTIAL, "e2e/a/00-assert.yaml": ""}, True, id="numbered errors file"
        ),
        pytest.param({"latest/20-error-pages.yaml": PARTIAL}, False, id="error pages"),
        pytest.param({"policy/.kyverno-test/resource.yaml": PARTIAL}, True, id="Kyverno test"),
        pytest.param({"policy/load-test/resource.yaml": PARTIAL}, False, id="load test"),
    ],
)
def test_assertions_of_tests_are_skipped(repository, files, is_skipped):
    ran = repository({"app.yaml": yaml.dump(deployment())} | files)
    assert ("test assertion" in words(ran)) == is_skipped, ran.out
    assert (ran.status == 0) == is_skipped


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
    ran = repository(files | {f"vendor/{marker}": ""})
    assert (ABOVE_MAX in words(ran)) == bool(status), ran.out
    assert ran.status == status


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
    ran = repository(files, "-f", named, "limits.yaml")
    assert (ABOVE_MAX in words(ran)) == bool(status), ran.out
    assert ran.status == status


@pytest.mark.parametrize(
    ("old", "new", "status"),
    [
        ("image: app:1", "image: {REGISTRY}/app", 1),
        ("image: app:1", "image: {a: b}/app", 2),
        ("replicas: 1", "replicas: NUM_NODES", 1),
        ("replicas: 1", "replicas: three", 1),
    ],
)
def test_a_placeholder_for_sed_is_not_checked(repository, old, new, status):
    files = {"a.yaml": yaml.dump(deployment()).replace(old, new), "b.yaml": yaml.dump(deployment(name="b"))}
    ran = repository(files | {"quota.yaml": yaml.dump(quota({"pods": "9"}))})
    if "REGISTRY" in new:
        assert "1 not checked" in words(ran)
    assert ran.status == status


@pytest.mark.parametrize(("namespace", "status"), [("", 1), ("\n  namespace: blog", 0)], ids=["none", "other"])
def test_the_limit_range_of_a_template_may_be_in_any_namespace_unless_it_names_one(repository, namespace, status):
    template = f"apiVersion: v1\nkind: LimitRange\nmetadata:\n  name: bounds{namespace}\nspec: {{{{ bounds }}}}\n"
    web = deployment() | {"metadata": {"name": "web", "namespace": "shop"}}
    ran = repository({"limits.yaml.j2": template, "web.yaml": yaml.dump(web)})
    assert ran.status == status, ran.out

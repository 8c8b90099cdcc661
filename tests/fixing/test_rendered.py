"""`evaluate --fix` behind Kustomize and Helm."""

from pathlib import Path
from unittest.mock import Mock

import pytest

from podlaw.cli import fixing
from podlaw.repositories.inputs import files as repository_files
from tests.fixing.manifests import app, minimum
from tests.fixing.rendered import BASE, VALUES, WEB, changed
from tests.repositories.manifests import CHART, words

pytestmark = pytest.mark.renderers

AMOUNT = "/spec/template/spec/containers/0/resources/requests/memory"
PATCH = app("requests: {memory: 30Mi}")
RENAMING = f"""\
patches:
- target: {{name: web}}
  patch: |
    - {{op: replace, path: /metadata/name, value: shop}}
    - op: replace
      path: {AMOUNT}
      value: 30Mi
"""


def overlay(name, limits, more=""):
    text = f"namespace: {name}\nresources: [../base, limits.yaml]\n{more}"
    return {f"{name}/kustomization.yaml": text, f"{name}/limits.yaml": limits}


def test_a_shared_line_gets_the_amount_that_suits_all(repository):
    ran, files = changed(repository, BASE | overlay("dev", minimum("32Mi")) | overlay("prod", minimum("64Mi")))
    assert files == {"base/app.yaml": app().replace("20Mi", "64Mi")}
    assert ran.status == 0
    assert "Fixed 2 objects in 1 file" in ran.out


def indented(text):
    return "".join(f"    {line}" for line in text.splitlines(keepends=True))


@pytest.mark.parametrize(
    ("patches", "file"),
    [
        ("patches: [{path: patch.yaml}]", PATCH),
        (
            "patches: [{path: patch.yaml, target: {kind: Deployment}}]",
            f'[{{"op": "replace", "path": "{AMOUNT}", "value": "30Mi"}}]',
        ),
        (f"patches:\n- patch: |-\n{indented(PATCH)}", ""),
        (
            RENAMING,
            "",
        ),
    ],
    ids=["merge", "JSON", "inline", "renaming"],
)
def test_the_patch_changes_and_not_the_base(repository, patches, file):
    given = BASE | overlay("prod", minimum(), patches) | ({"prod/patch.yaml": file} if file else {})
    ran, files = changed(repository, given)
    name = "prod/patch.yaml" if file else "prod/kustomization.yaml"
    assert files == {name: given[name].replace("30Mi", "64Mi")}
    assert ran.status == 0


def test_a_missing_limit_goes_beside_its_request(repository):
    patches = f"patches:\n- patch: |-\n{indented(app('requests: {memory: 2Gi}'))}"
    ran, files = changed(repository, BASE | overlay("prod", minimum(more=", default: {memory: 1Gi}"), patches))
    assert list(files) == ["prod/kustomization.yaml"]
    assert ran.status == 0


@pytest.mark.parametrize(
    ("other", "reason"),
    [
        (minimum("1Mi", more=", default: {memory: 32Mi}"), "Deployment dev/web (dev) would change too"),
        ("kind: [", "dev may use the same line, and is not rendered"),
    ],
)
def test_another_unit_must_not_get_worse(repository, other, reason):
    ran, files = changed(repository, BASE | overlay("dev", other) | overlay("prod", minimum()))
    assert reason in words(ran)
    assert files == {}


def test_a_raise_for_one_unit_must_not_be_a_cut_for_another(repository):
    base = BASE | {"base/app.yaml": app("requests: {memory: 2Gi}")}
    limited = overlay("prod", minimum(more=", default: {memory: 1Gi}"))
    ran, files = changed(repository, base | limited | overlay("dev", minimum()))
    assert "dev/web (dev) would change too" in words(ran)
    assert files == {}


def test_a_fix_for_one_overlay_must_not_change_another(repository):
    given = BASE | overlay("dev", minimum("1Mi", more=", default: {memory: 32Mi}")) | overlay("prod", minimum())
    ran, files = changed(repository, given)
    assert "dev/web (dev) would change too" in words(ran)
    assert files == {}


def test_a_unit_that_cannot_be_rendered_keeps_its_files(repository):
    remote = {"dev/kustomization.yaml": "resources: [../base, 'https://example.com/more.yaml']"}
    ran, files = changed(repository, BASE | remote | overlay("prod", minimum()))
    assert "dev may use the same line, and is not rendered" in words(ran)
    assert files == {}


def test_a_base_outside_of_the_input_stays(repository):
    ran, files = changed(repository, BASE | overlay("prod", minimum()), "-f", "prod")
    assert "base/app.yaml is outside of the input" in words(ran)
    assert files == {}


def test_a_base_behind_a_link(repository):
    repository({"shared/kustomization.yaml": "resources: [app.yaml]", "shared/app.yaml": app()})
    Path("base").symlink_to("shared")
    ran, files = changed(repository, overlay("prod", minimum()))
    assert list(files) == ["shared/app.yaml"]
    assert ran.status == 0


def test_the_values_that_win_change(repository):
    ran, files = changed(repository, WEB)
    assert files == {"web/values.yaml": VALUES.replace("20Mi", "64Mi")}
    assert ran.status == 0
    unit = {"podlaw.yaml": "units: [{paths: [web], values: [prod.yaml]}]", "prod.yaml": VALUES}
    ran, files = changed(repository, WEB | unit)
    assert list(files) == ["prod.yaml"]
    assert ran.status == 0


def test_a_missing_limit_is_added_to_the_values(repository):
    ran, files = changed(
        repository, WEB | {"web/templates/limits.yaml": minimum("1Mi", more=", default: {memory: 6Mi}")}
    )
    assert files == {"web/values.yaml": VALUES.replace("  req", "  limits:\n    memory: 20Mi\n  req")}
    assert ran.status == 0


def test_a_random_name_is_no_change(repository):
    test = app("requests: {memory: 1Gi}", "test-{{ randAlphaNum 8 | lower }}")
    ran, files = changed(repository, WEB | {"web/templates/test.yaml": test})
    assert list(files) == ["web/values.yaml"]
    assert ran.status == 0


def test_a_literal_in_a_template(repository):
    """Only one of the two lines with this amount sets the request."""
    template = "{{- /*\nmemory: 20Mi\n*/}}\n" + app()
    ran, files = changed(repository, WEB | {"web/templates/app.yaml": template})
    assert files == {"web/templates/app.yaml": template.replace("20Mi  #", "64Mi  #")}
    assert ran.status == 0


HELPER = '{{- define "sizes" }}requests: {memory: {{ index . "main" }}}{{ end }}'


@pytest.mark.parametrize(
    ("resources", "values", "fixed"),
    [
        ('{{ include "sizes" .Values.sizes }}', "cache: 20Mi\nsizes: {main: 20Mi}\n", "main: 64Mi"),
        ("requests: {memory: {{ .Values.megabytes }}Mi}", "count: 20\nmegabytes: 20\n", "megabytes: 64"),
        ("{{- tpl .Values.text . | nindent 10 }}", "text: |\n  requests:\n    memory: 20Mi\n", "memory: 64Mi"),
    ],
    ids=["helper", "suffix", "text"],
)
def test_a_value_is_found_however_the_template_reaches_it(repository, resources, values, fixed):
    given = {"web/templates/app.yaml": app(resources), "web/values.yaml": values, "web/templates/_sizes.tpl": HELPER}
    ran, files = changed(repository, WEB | given)
    assert files == {"web/values.yaml": values.replace(fixed.replace("64", "20"), fixed)}
    assert ran.status == 0


SMALL = "resources: {limits: {memory: 32Mi}}\n"
CACHE = "apiVersion: a.io/v1\nkind: Cache\nmetadata: {name: c}\nspec: {resources: {{ toJson .Values.resources }}}"
RELEASE = """\
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: r, namespace: x}
spec: {chart: {spec: {chart: ./web}}}
"""
OTHER_USERS = {
    "(web with web/envs/dev.yaml) would change too": {
        "web/envs/dev.yaml": "resources: {limits: {memory: 32Mi}}\nlax: true\n",
        "web/templates/limits.yaml": f"{{{{ if not .Values.lax }}}}\n{minimum()}{{{{ end }}}}",
    },
    "web with values-dev.yaml may use the same line, and is not rendered": {
        "values-dev.yaml": f"{SMALL}broken: true\n",
        "web/templates/check.yaml": '{{ if .Values.broken }}{{ fail "no" }}{{ end }}',
    },
    "Cache default/c (web) would change too": {"web/templates/cache.yaml": CACHE},
    "HelmRelease x/r may use the same line, and is not checked": {"release.yaml": RELEASE},
}


@pytest.mark.parametrize(("reason", "more"), OTHER_USERS.items(), ids=["values", "broken", "unknown kind", "Flux"])
def test_a_line_that_others_use_stays(repository, reason, more):
    ran, files = changed(repository, WEB | more)
    assert files == {}
    assert reason in words(ran)


@pytest.mark.parametrize("file", ["envs/dev.yaml", "values/dev/web.yaml", "helm-values/dev.yaml", "dev.yaml"])
@pytest.mark.parametrize("values", [SMALL, "most: 32Mi\n"], ids=["amounts", "another key"])
def test_values_anywhere_keep_working(repository, file, values):
    resources = "{requests: {memory: {{ .Values.least }}}, limits: {memory: {{ LIMIT }}}}"
    template = app(resources.replace("LIMIT", ".Values.most | default .Values.resources.limits.memory"))
    chart = {
        "web/templates/app.yaml": template,
        "web/values.yaml": f"least: 20Mi\nmost: ''\n{SMALL.replace('32Mi', '1Gi')}",
    }
    ran, files = changed(repository, WEB | chart | {file: f"region: eu\ntier: dev\n{values}"})
    assert files == {}
    assert f"(web with {file}) would be rejected" in words(ran)
    assert "64Mi in a new value or values file beside web/values.yaml" in words(ran)


def test_other_files_with_a_key_of_the_values_block_nothing(repository):
    more = {"compose.yaml": "resources: [a]\n", "mkdocs.yaml": "resources: {docs: a}\nsite: a\n"}
    assert list(changed(repository, WEB | more)[1]) == ["web/values.yaml"]


@pytest.mark.parametrize(
    "more",
    [
        "      volumes: [{name: a, emptyDir: {sizeLimit: {{ .Values.resources.requests.memory }}}}]\n",
        "        env: [{name: HEAP, value: {{ .Values.resources.requests.memory }}}]\n",
    ],
    ids=["storage", "heap"],
)
def test_a_value_that_also_sets_another_field_stays(repository, more):
    ran, files = changed(repository, WEB | {"web/templates/app.yaml": WEB["web/templates/app.yaml"] + more})
    assert files == {}
    assert " of Deployment default/web (web) would change too" in words(ran)


@pytest.mark.parametrize("readme", ["web/README.md", "README.md"])
def test_a_published_chart_stays(repository, readme):
    ran, files = changed(repository, WEB | {readme: "", "web/Chart.yaml": f"{CHART}maintainers: [name: team]\n"})
    is_published = readme.startswith("web")
    assert list(files) == ([] if is_published else ["web/values.yaml"])
    assert ("published chart" in words(ran)) == is_published, ran.out
    assert ("64Mi in web/values.yaml:4" in words(ran)) == is_published, ran.out


def test_other_values_that_need_the_same_or_set_their_own_block_nothing(repository):
    more = {"web/values-dev.yaml": "replicas: 1\n", "web/values-prod.yaml": VALUES.replace("20Mi", "1Gi")}
    _, files = changed(repository, WEB | more)
    assert list(files) == ["web/values.yaml"]


def test_a_decision_names_the_file_of_its_unit(repository):
    ran, files = changed(repository, BASE | overlay("dev", minimum("1Mi")) | overlay("prod", minimum("1Gi")))
    assert files == {}
    assert "Either set requests.memory: 1024Mi in a patch in prod/kustomization.yaml" in words(ran)
    assert "or lower min.memory in LimitRange bounds to 20Mi (prod/limits.yaml:5)" in words(ran)


@pytest.mark.parametrize(("origin", "written"), [("https://example.com", []), ("", ["shop/charts/web/values.yaml"])])
def test_a_copy_of_a_chart_stays(repository, origin, written):
    parent = CHART.replace("web", "shop") + f"dependencies: [{{name: web, version: 0.1.0, repository: '{origin}'}}]\n"
    given = {f"shop/charts/{name}": text for name, text in WEB.items()} | {"shop/Chart.yaml": parent}
    ran, files = changed(repository, given)
    assert list(files) == written
    assert ("in shop/values.yaml, under `web`" in words(ran)) == bool(origin), ran.out


@pytest.mark.parametrize(
    ("names", "remote", "is_copy"),
    [
        ("sources: [https://github.com/others/charts/tree/main/web]", "git@github.com:shop/config.git", True),
        ("home: https://gitlab.com/others/web", "https://github.com/shop/config", True),
        ("sources: [https://github.com/shop/config-tools]", "https://github.com/shop/config", True),
        ("sources: [https://github.com/others/web]", "", True),
        (
            "sources: [https://github.com/a/b, https://github.com/Shop/config/tree/x]",
            "git@github.com:shop/config",
            False,
        ),
        ("home: https://www.example.com/products/web", "https://github.com/shop/config", False),
    ],
)
def test_a_chart_that_names_only_other_repositories_stays(repository, names, remote, is_copy):
    git = {".git/config": f'[remote "upstream"]\n\turl = {remote}\n'} if remote else {}
    ran, files = changed(repository, WEB | git | {"web/Chart.yaml": f"{CHART}{names}\n"})
    assert list(files) == ([] if is_copy else ["web/values.yaml"])
    assert ("may be a copy" in words(ran)) == is_copy, ran.out
    assert ("64Mi in web/values.yaml:4" in words(ran)) == is_copy, ran.out


def test_the_label_of_helm_in_a_template_is_no_sign_of_its_output(repository):
    template = app().replace("  name: web\n", "  name: web\n  labels: {helm.sh/chart: web}\n", 1)
    assert list(changed(repository, WEB | {"web/templates/app.yaml": template})[1]) == ["web/templates/app.yaml"]


@pytest.mark.parametrize(
    ("folder", "package", "is_released"),
    [
        ("web", "web-0.1.0.tgz", True),
        ("web", "web/web-0.1.0.tgz", True),
        ("v0.1.0/web", "", True),
        ("web/0.1.0", "", True),
        ("web-0.1.0", "", True),
        ("web", "web-0.0.9.tgz", False),
        ("v1/web", "v1/db-0.1.0.tgz", False),
    ],
)
def test_a_released_chart_stays(repository, folder, package, is_released):
    given = {name.replace("web", folder, 1): text for name, text in WEB.items()} | ({package: ""} if package else {})
    ran, files = changed(repository, given)
    assert list(files) == ([] if is_released else [f"{folder}/values.yaml"])
    assert ("64Mi in the next version" in words(ran)) == is_released, ran.out


@pytest.mark.parametrize(
    ("file", "text", "reason"),
    [
        ("web/ci/small.yaml", "resources: {limits: {memory: 32Mi}}", "(web with web/ci/small.yaml) would be rejected"),
        ("deploy/helmfile.yaml", "releases:\n- chart: ../web # dev\n", "deploy/helmfile.yaml may use the same line"),
        ("helmfile.yaml.gotmpl", 'releases: [{chart: "./web/", name: a}]', "helmfile.yaml.gotmpl may use the same"),
        ("skaffold.yaml", "apiVersion: skaffold/v4\nkind: Config\ndeploy: {chartPath: web}", "skaffold.yaml may use"),
        ("web/ci/large.yaml", "resources: {limits: {memory: 1Gi}}", ""),
        ("helmfile.yaml", "releases:\n- chart: public/web\n", ""),
    ],
)
def test_other_installations_of_a_chart_count(repository, file, text, reason):
    ran = repository(WEB | {file: text}, "--fix")
    assert reason in words(ran)
    assert (Path("web/values.yaml").read_text() == VALUES) == bool(reason)


@pytest.mark.parametrize("target", ["{name: web}", "{kind: Deployment}"])
def test_an_amount_is_traced_through_a_change_of_kind(repository, target):
    patch = f"patches: [{{target: {target}, patch: '- {{op: replace, path: /kind, value: ReplicaSet}}'}}]"
    ran, files = changed(repository, BASE | overlay("prod", minimum(), patch))
    assert files == {"base/app.yaml": app().replace("20Mi", "64Mi")}
    assert ran.status == 0


def test_a_line_that_one_object_blocks_needs_no_search(repository, monkeypatch):
    job = app(name="once").replace("apps/v1", "batch/v1").replace("Deployment", "Job")
    files = {f"own/{number}.yaml": app(name=f"own-{number}") for number in range(8)} | {
        "all/kustomization.yaml": "resources: [app.yaml, job.yaml]\npatches: [{target: {name: .*}, path: p.yaml}]",
        "all/p.yaml": f"- {{op: replace, path: {AMOUNT}, value: 30Mi}}",
        "all/app.yaml": app("requests: {memory: 20Mi, cpu: 60m}"),
        "all/job.yaml": job.replace("  selector: {matchLabels: {app: web}}\n", "") + "      restartPolicy: Never\n",
        "limits.yaml": minimum().replace("{memory", "{cpu: 100m, memory"),
    }
    read = Mock(wraps=fixing.read)
    monkeypatch.setattr(fixing, "read", read)
    ran = repository(files, "--diff")
    assert "--fix would fix 8 objects" in ran.err
    assert words(ran).count("must be deleted and created again") == 2
    assert read.call_count <= 6


def test_charts_with_shared_lines_are_searched_together(repository, monkeypatch):
    """Each chart has one line that a custom resource uses too, through a helper, and one that is free."""
    chart = {
        "Chart.yaml": CHART,
        "values.yaml": "a: 20Mi\nb: 30Mi\n",
        "templates/_size.tpl": '{{- define "size" }}{{ index . "a" | upper }}{{ end }}',
        "templates/cache.yaml": CACHE.replace("resources: {{ toJson .Values.resources", 'a: {{ include "size" .Values'),
        "templates/a.yaml": app("requests:\n            memory: {{ .Values.a }}", "a"),
        "templates/b.yaml": app("requests:\n            memory: {{ .Values.b }}", "b"),
    }
    files = {f"chart-{number}/{name}": text for number in range(6) for name, text in chart.items()}
    read = Mock(wraps=fixing.read)
    monkeypatch.setattr(fixing, "read", read)
    ran = repository(files | {"limits.yaml": minimum()}, "--diff", "-v")
    assert ran.out.count("+b: 64Mi") == 6
    assert ran.out.count("+a:") == 0
    assert words(ran).count("would change too") == 6
    assert read.call_count <= 9


def test_files_are_not_decoded_again_for_each_rejection(repository, monkeypatch):
    names = [f"app-{number}" for number in range(20)]
    files = {f"base/{name}.yaml": app(name=name) for name in names}
    files |= {f"base/unused-{name}.yaml": app(name=f"unused-{name}") for name in names}
    files["base/kustomization.yaml"] = f"resources: {[f'{name}.yaml' for name in names]}"
    decode = Mock(wraps=repository_files.decode_all)
    monkeypatch.setattr(repository_files, "decode_all", decode)
    assert "--fix would fix 20 objects" in repository(files | {"limits.yaml": minimum()}, "--diff").err
    assert decode.call_count <= 6 * len(files)


def test_a_decision_names_the_value_that_only_rendering_finds(repository):
    given = {
        "web/templates/app.yaml": app('{{ include "sizes" .Values.sizes }}'),
        "web/values.yaml": "cache: 2Mi\nsizes:\n  main: 2Mi\n",
        "web/templates/_sizes.tpl": HELPER,
    }
    assert "set requests.memory: 64Mi in web/values.yaml:3 or" in words(repository(WEB | given, "--diff"))


@pytest.mark.parametrize(("side", "written"), [("requests", ["tiers/low/size.yaml"]), ("limits", [])])
def test_a_variant_of_a_component_does_not_use_its_lines(repository, side, written):
    component = "apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\npatches: [path: size.yaml]"
    tiers = {
        "tiers/low/kustomization.yaml": component,
        "tiers/low/size.yaml": PATCH,
        "tiers/high/kustomization.yaml": component,
        "tiers/high/size.yaml": app(f"{side}: {{memory: 40Mi}}"),
    }
    _, files = changed(repository, BASE | tiers | overlay("prod", minimum(), "components: [../tiers/low]"))
    assert list(files) == written


@pytest.mark.parametrize(
    ("header", "home"), [("", "a patch in base/kustomization.yaml"), ("# DO NOT EDIT\n", "the source of base/app.yaml")]
)
def test_a_generated_resource_is_patched(repository, header, home):
    files = {
        "base/kustomization.yaml": f"{header}resources: [app.yaml, limits.yaml]",
        "base/app.yaml": f"# This manifest was generated by flux. DO NOT EDIT.\n{app()}",
        "base/limits.yaml": minimum(),
    }
    assert f"64Mi in {home}" in words(repository(files, "--diff"))

"""A HelmRelease counts as checked only if its chart was checked as Flux installs it."""

import json

import pytest

from tests.repositories.gitops import FILES, argo, flux, kustomizations, quota
from tests.repositories.manifests import CHART, deployment, limit_range, words

pytestmark = pytest.mark.renderers

CHECKOUT = {
    ".git/config": FILES[".git/config"],
    "source.yaml": FILES["source.yaml"],
    "chart/Chart.yaml": CHART,
    "chart/templates/web.yaml": deployment("2Gi"),
}
NEEDS_HELM = {"chart/templates/web.yaml": deployment("{{ .Values.limit }}"), "chart/templates/quota.yaml": quota()}


def release(name="web", chart=(), **spec):
    spec["chart"] = {"spec": {"chart": "./chart", "sourceRef": {"kind": "GitRepository", "name": "own"}, **dict(chart)}}
    head = {"apiVersion": "helm.toolkit.fluxcd.io/v2", "kind": "HelmRelease", "metadata": {"name": name}}
    return json.dumps(head | {"spec": {"interval": "5m", **spec}})


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize("spec", [{}, {"targetNamespace": "shop", "install": {"remediation": {"retries": 3}}}])
def test_a_chart_that_flux_gets_admitted_passes_a_strict_run(repository, command, spec):
    ran = repository(CHECKOUT | NEEDS_HELM | {"web.yaml": release(**spec)}, "--strict", command=command)
    assert ran.status == 0, ran.out


@pytest.mark.parametrize(
    "files",
    [
        pytest.param({"web.yaml": release(valuesFrom=[{"kind": "Secret", "name": "a"}])}, id="valuesFrom"),
        pytest.param({"web.yaml": release(chart={"valuesFiles": ["prod.yaml"]})}, id="valuesFiles"),
        pytest.param({"web.yaml": release(targetNamespace="${TEAM}")}, id="variable"),
        pytest.param({"source.yaml": FILES["source.yaml"].replace("main", "old")}, id="other branch"),
        pytest.param({"source.yaml": ""}, id="no source"),
        pytest.param({"podlaw.yaml": "units: [{paths: [chart], release: web, namespace: a}]"}, id="other namespace"),
        pytest.param(
            {"web.yaml": "", "apps/shop/web.yaml": release(), "app.yaml": json.dumps(flux(targetNamespace="shop"))},
            id="moved",
        ),
    ],
)
def test_a_release_that_may_differ_stays_unchecked(repository, files):
    ran = repository(CHECKOUT | {"web.yaml": release()} | files, "--strict")
    assert "? HelmRelease" in words(ran), ran.out
    assert ran.status == 1


@pytest.mark.parametrize("namespace", ["shop", "default"])
@pytest.mark.parametrize("is_overlay", [False, True])
@pytest.mark.parametrize("most", ["1Gi", "3Gi"])
def test_a_release_escapes_no_quota(repository, namespace, is_overlay, most):
    rival = deployment("2Gi" if most == "3Gi" else "1Mi", name="rival", namespace=namespace)
    objects = [release(targetNamespace=namespace), quota(most, namespace), rival]
    files = kustomizations({"prod": objects}) if is_overlay else {"all.yaml": "\n---\n".join(objects)}
    ran = repository(CHECKOUT | files, "--strict")
    assert ran.status == 1, ran.out


@pytest.mark.parametrize(("most", "status"), [("1Gi", 1), ("9Gi", 0)])
def test_the_chart_is_checked_in_the_namespace_of_its_release(repository, most, status):
    ran = repository(CHECKOUT | {"web.yaml": release(targetNamespace="shop"), "quota.yaml": quota(most, "shop")})
    assert ran.status == repository({}, "--strict").status == status, ran.out


@pytest.mark.parametrize(("options", "status"), [([], 1), (["-n", "shop"], 1), (["-n", "team"], 0)])
def test_a_chart_keeps_the_constraints_that_name_no_namespace(repository, options, status):
    files = CHECKOUT | {"web.yaml": release(targetNamespace="shop"), "quota.yaml": quota("1Gi")}
    assert repository(files, *options).status == status


def test_the_settings_can_declare_several_releases(repository):
    units = [{"name": name, "paths": ["chart"], "release": f"{name}-{name}", "namespace": name} for name in "ab"]
    files = {f"{name}.yaml": release(name, targetNamespace=name) for name in "ab"}
    ran = repository(CHECKOUT | files | {"podlaw.yaml": json.dumps({"units": units})}, "--strict")
    assert ran.status == 0, ran.out


def released_from(folder):
    return CHECKOUT | kustomizations({folder: [release(targetNamespace="shop")]})


TIGHT = limit_range("1Gi", "shop", "tight")
ROOMY = limit_range("4Gi", "shop", "roomy")
RIVALS = {"api/dev": [deployment("4Gi", "api", "shop")], "api/prod": [deployment("1Gi", "api", "shop")]}


@pytest.mark.parametrize(
    ("folder", "files"),
    [
        ("apps/prod", {"limits/dev.yaml": TIGHT, "limits/prod.yaml": ROOMY}),
        ("apps/production", {"limits/dev.yaml": TIGHT}),
        ("apps/prod", kustomizations({"limits/dev": [TIGHT], "limits/prod": [ROOMY]})),
        ("apps/prod", kustomizations(RIVALS) | {"quota.yaml": quota("5Gi", "shop")}),
    ],
)
def test_another_environment_does_not_fail_a_release(repository, folder, files):
    ran = repository(released_from(folder) | files)
    assert ran.status == 0, ran.out
    assert f"✓ chart:shop-web via {folder} 1 admitted" in words(ran), ran.out


@pytest.mark.parametrize(
    ("files", "outcome"),
    [
        (kustomizations({"limits/us": [TIGHT], "limits/eu": [ROOMY]}), "not checked"),
        ({"limits/us.yaml": TIGHT, "limits/eu.yaml": ROOMY}, "rejected"),  # plain files are applied together
    ],
)
def test_another_region_may_reject_a_release(repository, files, outcome):
    ran = repository(released_from("apps/eu") | files)
    assert "LimitRange tight allows at most 1Gi" in words(ran)
    assert f"✗ chart:shop-web via apps/eu 1 {outcome}" in words(ran)


@pytest.mark.parametrize(
    "files",
    [
        {"limits/production.yaml": TIGHT},
        {"limits/a.yaml": TIGHT, "limits/b.yaml": ROOMY},
        {"limits.yaml": TIGHT, "limits/dev.yaml": limit_range("4Gi", "other")},
        kustomizations({"limits/prod": [TIGHT], "budget": [quota("5Gi", "shop")]}),
    ],
)
def test_its_own_environment_rejects_a_release(repository, files):
    ran = repository(released_from("apps/prod") | files)
    assert ran.status == 1, ran.out


@pytest.mark.parametrize(("environment", "status"), [("dev", 1), ("prod", 0)])
def test_only_its_own_environment_lets_a_release_pass(repository, environment, status):
    units = "[{paths: [chart], release: shop-web, namespace: shop}]"
    files = {f"limits/{environment}.yaml": ROOMY, "podlaw.yaml": f"units: {units}"}
    ran = repository(released_from("apps/prod") | files, "--strict")
    assert ran.status == status, ran.out


@pytest.mark.parametrize(("dev", "prod", "status"), [(TIGHT, ROOMY, 0), (ROOMY, TIGHT, 1)], ids=["fits", "too large"])
def test_the_settings_can_give_a_release_its_environment(repository, dev, prod, status):
    units = "units: [{name: prod, paths: [chart, limits/prod.yaml], release: shop-web, namespace: shop}]"
    files = {"limits/dev.yaml": dev, "limits/prod.yaml": prod, "podlaw.yaml": units}
    ran = repository(released_from("apps/prod") | files, "--strict")
    assert ran.status == status, ran.out


@pytest.mark.parametrize(("namespace", "status"), [("shop", 1), ("elsewhere", 0)])
def test_a_patch_of_a_release_moves_its_chart(repository, namespace, status):
    files = kustomizations({"apps/prod": [release(targetNamespace="other"), deployment("1Gi", "api", "shop")]}) | {
        "apps/prod/kustomization.yaml": "resources: [all.yaml]\npatches: [{path: p.yaml, target: {kind: HelmRelease}}]",
        "apps/prod/p.yaml": f"- {{op: replace, path: /spec/targetNamespace, value: {namespace}}}",
        "limits.yaml": TIGHT,
    }
    ran = repository(CHECKOUT | files, "--strict")
    assert ran.status == status, ran.out


@pytest.mark.parametrize(("overlay", "status"), [("limits/dev", 1), ("limits/prod", 0)])
def test_a_base_has_the_environment_of_its_overlay(repository, overlay, status):
    unit = {"paths": ["chart"], "release": "shop-web", "namespace": "shop"}
    files = {f"{overlay}/kustomization.yaml": "resources: [../base]", "podlaw.yaml": json.dumps({"units": [unit]})}
    ran = repository(released_from("apps/prod") | kustomizations({"limits/base": [ROOMY]}) | files, "--strict")
    assert ran.status == status, ran.out


def overlays(base, path, amounts):
    files = kustomizations({"limits/base": [base]})
    for name, amount in amounts.items():
        patch = json.dumps([{"op": "replace", "path": path, "value": amount}])
        overlay = {"resources": ["../base"], "patches": [{"target": {"name": "bounds|budget"}, "patch": patch}]}
        files[f"limits/{name}/kustomization.yaml"] = json.dumps(overlay)
    return files


def declared(*paths, name="web"):
    unit = {"name": name, "paths": ["chart", *paths], "release": "shop-web", "namespace": "shop"}
    return {"podlaw.yaml": json.dumps({"units": [unit]})}


BOUNDS = (limit_range("1Gi", "shop"), "/spec/limits/0/max/memory")
BOUNDS_ANYWHERE = (limit_range("1Gi"), "/spec/limits/0/max/memory")
BUDGET = (quota("1Gi", "shop"), "/spec/hard/limits.memory")


@pytest.mark.parametrize(
    ("base", "own", "other"),
    [(BOUNDS, "prod", "dev"), (BOUNDS, "eu", "us"), (BOUNDS_ANYWHERE, "eu", "us"), (BUDGET, "prod", "dev")],
    ids=["environment", "region", "no namespace", "quota"],
)
@pytest.mark.parametrize("is_own", [False, True])
def test_only_its_own_overlay_lets_a_release_pass(repository, base, own, other, is_own):
    files = overlays(*base, {own: "5Gi", other: "6Gi"}) | declared(f"limits/{own if is_own else other}")
    ran = repository(released_from(f"apps/{own}") | files, "--strict")
    assert ("? HelmRelease" not in words(ran)) == is_own, ran.out
    assert ran.status == (0 if is_own else 1), ran.out


@pytest.mark.parametrize(
    "files",
    [
        pytest.param(overlays(*BOUNDS, {"dev": "4Gi"}) | declared("limits/dev", name="prod"), id="name of the unit"),
        pytest.param(overlays(*BOUNDS, {"a": "4Gi", "b": "1Gi"}) | declared("limits/a"), id="either overlay"),
        pytest.param(kustomizations({"limits/prod": [TIGHT], "more": [ROOMY]}) | declared("more"), id="one of two"),
        pytest.param(
            kustomizations({"limits/prod": [ROOMY], "limits/all": [TIGHT]}) | declared("limits/prod"), id="common one"
        ),
    ],
)
def test_a_declared_unit_cannot_choose_the_constraints_of_a_release(repository, files):
    ran = repository(released_from("apps/prod") | files, "--strict")
    assert "? HelmRelease" in words(ran), ran.out
    assert ran.status == 1


@pytest.mark.parametrize(("folders", "status"), [(["apps/prod", "limits/dev"], 1), (["apps/prod"], 0)])
def test_a_release_gets_what_flux_deploys_to_its_cluster(repository, folders, status):
    files = kustomizations({"limits/dev": [TIGHT], "limits/prod": [ROOMY]}) | declared("limits/prod")
    for number, folder in enumerate(folders):
        files[f"flux{number}.yaml"] = json.dumps(flux(path=folder) | {"metadata": {"name": f"flux{number}"}})
    ran = repository(released_from("apps/prod") | files, "--strict")
    assert ran.status == status, ran.out


@pytest.mark.parametrize(("own", "other"), [("prod", "dev"), ("eu", "us")])
@pytest.mark.parametrize("is_own", [False, True])
def test_a_release_in_a_plain_file_passes_if_each_environment_has_a_unit(repository, own, other, is_own):
    files = {f"limits/{name}/bounds.yaml": limit_range(most, "shop") for name, most in ((own, "5Gi"), (other, "6Gi"))}
    files[f"apps/{own}/web.yaml"] = release(targetNamespace="shop")
    listed, remaining = (own, other) if is_own else (other, own)
    unit = {"paths": ["chart", f"limits/{listed}"], "release": "shop-web", "namespace": "shop"}
    files["podlaw.yaml"] = json.dumps({"units": [unit, {"paths": [f"limits/{remaining}"]}]})
    ran = repository(CHECKOUT | files, "--strict")
    assert ("? HelmRelease" not in words(ran)) == is_own, ran.out
    assert ran.status == (0 if is_own else 1), ran.out


@pytest.mark.parametrize(("folder", "name"), [("infra/dev-portal", "tight"), ("infra", "roomy")])
def test_a_release_does_not_escape_the_plain_files_beside_it(repository, folder, name):
    files = {"apps/limits.yaml": ROOMY, f"{folder}/limits.yaml": limit_range("1Gi", "shop", name)}
    files["apps/prod/web.yaml"] = release(targetNamespace="shop")
    ran = repository(CHECKOUT | files | declared("apps/limits.yaml"), "--strict")
    assert ran.status == 1, ran.out


@pytest.mark.parametrize(
    ("constraint", "paths", "status"),
    [
        pytest.param(limit_range("1Gi"), [], 1, id="LimitRange"),
        pytest.param(quota("1Gi"), [], 1, id="quota"),
        pytest.param(limit_range("4Gi"), ["limits.yaml"], 0, id="listed"),
        pytest.param(limit_range("1Gi", "default"), [], 0, id="of another namespace"),
    ],
)
def test_a_constraint_without_a_namespace_may_apply_to_a_release(repository, constraint, paths, status):
    ran = repository(released_from("apps/prod") | {"limits.yaml": constraint} | declared(*paths), "--strict")
    assert ("? HelmRelease" in words(ran)) == bool(status), ran.out
    assert ran.status == status, ran.out


@pytest.mark.parametrize("quota_unit", ["apps", "api"])
@pytest.mark.parametrize("is_checked", [False, True])
def test_an_unchecked_release_uses_an_unknown_part_of_a_quota(repository, quota_unit, is_checked):
    folders = {"apps": [release(targetNamespace="shop")], "api": [], "extra": [ROOMY.replace("shop", "other")]}
    folders[quota_unit] += [deployment("1Gi", "api", "shop"), quota("9Gi", "shop")]
    files = kustomizations({folder: objects for folder, objects in folders.items() if objects})
    ran = repository(CHECKOUT | files | ({} if is_checked else declared("extra")))
    assert ("? HelmRelease" not in words(ran)) == is_checked, ran.out
    assert ("uses an unknown part of this quota" not in words(ran)) == is_checked, ran.out


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(
    ("spec", "status"), [({}, 0), ({"valuesFrom": [{"name": "a"}]}, 1)], ids=["checked", "unknown values"]
)
def test_a_release_beside_a_limit_range_has_one_answer(repository, command, spec, status):
    files = {"web.yaml": release(targetNamespace="shop", **spec), "limits.yaml": ROOMY}
    ran = repository(CHECKOUT | files, "--strict", command=command)
    assert ran.status == status, ran.out


# A chart that reads its namespace

BY_NAMESPACE = {
    "chart/templates/web.yaml": deployment('{{ if eq .Release.Namespace "default" }}1Gi{{ else }}2Gi{{ end }}')
}
ENVIRONMENTS = {"limits/dev.yaml": ROOMY, "limits/prod.yaml": TIGHT}
WITHOUT_SOURCE = {"sourceRef": {"kind": "GitRepository", "name": "flux-system"}}


@pytest.mark.parametrize(
    "files",
    [
        pytest.param(released_from("apps/prod") | ENVIRONMENTS, id="environments"),
        pytest.param({"web.yaml": release(targetNamespace="shop"), "blog.yaml": release("blog")}, id="two releases"),
        pytest.param({"web.yaml": release(targetNamespace="shop", chart=WITHOUT_SOURCE)}, id="no GitRepository"),
        pytest.param(
            {"web.yaml": release(targetNamespace="shop", chart=WITHOUT_SOURCE, values={"a": 1})}, id="and values"
        ),
    ],
)
def test_a_release_is_rendered_in_its_namespace(repository, files):
    ran = repository(CHECKOUT | files | BY_NAMESPACE | {"limits/prod.yaml": TIGHT})
    assert "✗ Deployment shop/web" in ran.out
    assert "is 2Gi, but LimitRange tight allows at most 1Gi" in words(ran)
    assert "-n shop" not in words(ran)
    assert repository({"limits/prod.yaml": ROOMY}).status == 0


@pytest.mark.parametrize(
    "files",
    [
        pytest.param({"web.yaml": release(targetNamespace="${TEAM}")}, id="variable"),
        pytest.param({"source.yaml": ""}, id="unknown source"),
        pytest.param({"web.yaml": json.dumps(argo(path="chart", targetRevision="v1"))}, id="other revision"),
    ],
)
def test_a_chart_that_decides_by_a_namespace_that_it_has_not_got_is_a_gap(repository, files):
    ran = repository(
        CHECKOUT | {"web.yaml": release(targetNamespace="shop"), "limits.yaml": TIGHT} | files | BY_NAMESPACE
    )
    assert "admitted" not in words(ran)
    assert ran.status == 1

    for printing in ("{{ .Release.Namespace | quote }}", "{{ .Values.namespace | default .Release.Namespace }}"):
        assert repository({"chart/templates/web.yaml": deployment("1Gi", namespace=printing)}).status == 0


@pytest.mark.parametrize(("namespace", "outcome"), [("", "not checked"), ("blog", "rejected")])
def test_a_release_may_get_the_defaults_that_its_quota_requires(repository, namespace, outcome):
    files = {"web.yaml": release(targetNamespace="shop"), "limits.yaml": limit_range(namespace=namespace)}
    files["chart/templates/web.yaml"] = deployment().replace("memory: 3Gi", "cpu: 1")
    ran = repository(CHECKOUT | files | {"quota.yaml": quota(namespace="shop")})
    assert f"✗ chart 1 {outcome}" in words(ran)


@pytest.mark.parametrize(("namespace", "status"), [("shop", 1), ("team", 0)])
def test_a_release_does_not_hide_an_application_of_its_chart(repository, namespace, status):
    application = json.dumps(argo(namespace, path="chart", targetRevision="v1"))
    files = {"web.yaml": release(targetNamespace="blog"), "app.yaml": application, "limits.yaml": TIGHT}
    ran = repository(CHECKOUT | files)
    assert ran.status == status, ran.out


def test_a_release_with_an_unknown_source_is_advised_to_add_it(repository):
    files = {"web.yaml": release(targetNamespace="shop"), "limits.yaml": TIGHT, "source.yaml": ""}
    assert "its source is not a GitRepository of the input" in words(repository(CHECKOUT | files))
    assert "✗ 1 rejected" in words(repository(CHECKOUT))


OLD_SOURCE = FILES["source.yaml"].replace("main", "old").replace("own", "old")


@pytest.mark.parametrize(
    "spec",
    [
        pytest.param({"path": "./apps/${TEAM}"}, id="variable path"),
        pytest.param({"sourceRef": {"kind": "GitRepository", "name": "old"}}, id="other revision"),
    ],
)
@pytest.mark.parametrize("deployed", [release(), deployment("2Gi", name="api")], ids=["release", "plain workload"])
@pytest.mark.parametrize(("most", "status"), [("1Gi", 1), ("3Gi", 0)])
def test_a_workload_is_tried_where_a_deployer_may_move_it(repository, spec, deployed, most, status):
    files = {
        "chart/templates/web.yaml": deployment("2Gi" if "HelmRelease" in deployed else "1Mi"),
        "old.yaml": OLD_SOURCE,
        "apps/shop/web.yaml": deployed,
        "apps/shop/kustomization.yaml": "{namespace: blog, resources: [web.yaml]}",
        "source-of-blog.yaml": FILES["source.yaml"].replace('"name": "own"', '"name": "own", "namespace": "blog"'),
        "app.yaml": json.dumps(flux(targetNamespace="shop", **spec)),
        "limits.yaml": limit_range(most, "shop"),
    }
    ran = repository(CHECKOUT | files)
    assert ran.status == status, ran.out

"""What a folder keeps when podlaw builds it as Flux does, and what stays in doubt when podlaw cannot."""

from pathlib import Path

import pytest

from tests.repositories.flux_judge.layouts import (
    MEMORY_PATH,
    bounds,
    deployment,
    dump,
    flux_kustomization,
    json_patch,
    manifest,
    resources,
)
from tests.repositories.flux_repositories import COMPONENT, LIMITS, QUOTA, cluster, deploy, outcomes, sized, web
from tests.repositories.manifests import CHART, words

NO_ORIGIN = {".git/config": ""}
"""Nothing then shows that Flux deploys from this checkout, so podlaw applies no patches."""
FORK = {".git/config": '[remote "origin"]\nurl = https://git.example/fork'}
REMOTE = {"resources": ["https://git.example/crds.yaml"]}
SMALLER_MAXIMUM = json_patch("LimitRange", "bounds", "/spec/limits", bounds("512Mi"))
HARMLESS = [json_patch("Deployment", "web", "/spec/replicas", 1)]
OUTSIDE = {
    "../outside/kustomization.yaml": "resources: [a.yaml]",
    "../outside/a.yaml": dump(deployment("a", "a", "7Gi")),
}


@pytest.mark.renderers
def test_a_path_that_leaves_the_repository_does_not_lead_into_the_temporary_folder(repository):
    files = cluster("flux", deploy("web", components=["../../flux/part"])) | OUTSIDE
    files |= {"web/kustomization.yaml": "resources: [../base]", "base/kustomization.yaml": "resources: [all.yaml]"}
    files |= {
        "base/all.yaml": dump(web()),
        "part/kustomization.yaml": dump(COMPONENT | {"resources": ["../../outside"]}),
    }
    assert "7Gi" not in repository(files, "-o", "json").out
    assert "outside of the repository" in words(repository({}))


@pytest.mark.renderers
def test_a_path_is_shortened_before_its_links_are_followed(repository):
    files = OUTSIDE | {"deep/down/a.txt": "", "deep/part/kustomization.yaml": "resources: [all.yaml]"}
    files |= {"deep/part/all.yaml": dump(web()), "web/kustomization.yaml": "resources: [link/../part]"}
    repository(files | {"web/part/kustomization.yaml": "resources: [../../../outside]"})
    Path("web/link").symlink_to("../deep/down")
    assert "7Gi" not in repository({}, "-o", "json").out


@pytest.mark.renderers
@pytest.mark.parametrize(("pattern", "status"), [("web/old", 0), ("big.yaml", 0), ("other.yaml", 1)])
def test_an_excluded_file_of_a_plain_folder_stays_excluded(repository, pattern, status):
    files = cluster("flux", "limits", deploy("web", **sized("1Gi"))) | {"limits/all.yaml": dump(LIMITS)}
    files |= {"web/all.yaml": dump(web()), "web/old/big.yaml": dump(deployment("big", "shop", "3Gi"))}
    assert repository(files | {"podlaw.yaml": f"exclude: [{pattern}]"}).status == status


@pytest.mark.renderers
@pytest.mark.parametrize("patched", ["web", "classes"])
@pytest.mark.parametrize(("other_cluster", "expected"), [(False, "rejected"), (True, "not checked")])
def test_plain_folders_share_their_classes_although_one_is_patched(repository, patched, other_cluster, expected):
    runtime = {"apiVersion": "node.k8s.io/v1", "kind": "RuntimeClass", "metadata": {"name": "kata"}, "handler": "kata"}
    workload = web("1Gi")
    workload["spec"]["template"]["spec"]["runtimeClassName"] = "kata"
    first, second = (deploy(name, patches=HARMLESS if name == patched else []) for name in ("web", "classes"))
    files = cluster("eu", first) | cluster("us", second) if other_cluster else cluster("eu", first, second)
    files["classes/all.yaml"] = dump(runtime | {"overhead": {"podFixed": {"memory": "8Gi"}}})
    assert outcomes(repository, files | {"web/all.yaml": dump(workload, QUOTA)}) == [expected]


@pytest.mark.parametrize(
    ("kind", "workload", "expected"),
    [
        ("LimitRange", web("1Gi"), "not checked"),
        ("LimitRange", web("2Gi"), "rejected"),
        ("LimitRange", web("1Gi", "blog"), "admitted"),
        ("ConfigMap", web("1Gi"), "admitted"),
    ],
)
def test_an_unapplied_patch_of_a_limit_range(repository, kind, workload, expected):
    limits = deploy("limits", patches=[json_patch(kind, "bounds", "/spec/limits", bounds("512Mi"))])
    files = (
        cluster("flux", "web", limits) | NO_ORIGIN | {"limits/all.yaml": dump(LIMITS), "web/all.yaml": dump(workload)}
    )
    assert outcomes(repository, files) == [expected]


@pytest.mark.parametrize(("kind", "expected"), [("Deployment", "not checked"), ("ConfigMap", "admitted")])
def test_an_unapplied_patch_in_a_fork(repository, kind, expected):
    patch = json_patch(kind, "web", MEMORY_PATH, resources("2Gi"))
    files = cluster("flux", "limits", deploy("web", patches=[patch])) | FORK
    files |= {"web/all.yaml": dump(web("1Gi")), "limits/all.yaml": dump(LIMITS)}
    assert outcomes(repository, files) == [expected]


@pytest.mark.parametrize(("clusters", "expected"), [("bootstrapped", "admitted"), ("guessed", "not checked")])
def test_an_unapplied_patch_of_a_limit_range_in_another_folder(repository, clusters, expected):
    limits = deploy("limits", patches=[json_patch("LimitRange", "bounds", "/spec/limits", bounds("512Mi"))])
    files = cluster("clusters/eu", "web", is_bootstrapped=clusters == "bootstrapped")
    files |= cluster("clusters/us", limits, is_bootstrapped=clusters == "bootstrapped") | NO_ORIGIN
    files |= {"limits/all.yaml": dump(LIMITS), "web/all.yaml": dump(web("1Gi"))}
    assert outcomes(repository, files) == [expected]


@pytest.mark.renderers
@pytest.mark.parametrize(("settings", "expected"), [(sized("2Gi"), "rejected"), ({}, "admitted")])
def test_a_patch_beside_a_folder_that_does_not_render(repository, settings, expected):
    files = cluster("flux", "limits", deploy("web", **settings)) | {"web/crds/kustomization.yaml": dump(REMOTE)}
    files |= {"web/all.yaml": dump(web("1Gi")), "limits/all.yaml": dump(LIMITS)}
    assert outcomes(repository, files) == [expected]


def unrendered(constraint, **fields):
    """Return the folder `limits`, which has a remote resource, and a constraint that names no namespace."""
    kustomization = {"resources": ["all.yaml", *REMOTE["resources"]]} | fields
    constraint = constraint | {"metadata": {"name": constraint["metadata"]["name"]}}
    return {"limits/kustomization.yaml": dump(kustomization), "limits/all.yaml": dump(constraint)}


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("limits", "workload", "expected"),
    [
        (unrendered(LIMITS), web("2Gi"), "rejected"),
        (unrendered(LIMITS, namespace="other"), web("2Gi"), "rejected"),
        (unrendered(LIMITS), web("1Gi"), "not checked"),
        (unrendered(LIMITS), web("2Gi", "blog"), "admitted"),
        (unrendered(LIMITS, patches=[SMALLER_MAXIMUM]), web("1Gi"), "rejected"),
        (unrendered(QUOTA), web("9Gi"), "rejected"),
        (unrendered(QUOTA), web("1Gi"), "not checked"),
        (unrendered(manifest("v1", "ConfigMap", "notes", "", {})), web("2Gi"), "admitted"),
    ],
)
def test_a_folder_that_does_not_render_gets_the_target_namespace(repository, limits, workload, expected):
    files = cluster("flux", "web", deploy("limits", targetNamespace="shop")) | limits
    assert outcomes(repository, files | {"web/all.yaml": dump(workload)}) == [expected]


@pytest.mark.renderers
def test_the_limit_range_applies_once_its_folder_renders(repository):
    files = cluster("flux", "web", deploy("limits", targetNamespace="shop")) | unrendered(LIMITS)
    ran = repository(files | {"web/all.yaml": dump(web(), deployment("small", "shop", "1Gi"))})
    assert "the LimitRanges or quotas in Kustomization limits were not" in words(ran)
    assert ran.status == 1
    assert repository({}, "--strict", command="audit").status == 1
    assert outcomes(repository, {"limits/kustomization.yaml": "resources: [all.yaml]"}) == ["admitted", "rejected"]


@pytest.mark.renderers
@pytest.mark.parametrize(("is_bootstrapped", "expected"), [(True, "admitted"), (False, "not checked")])
def test_a_folder_that_does_not_render_in_another_cluster(repository, is_bootstrapped, expected):
    files = cluster("clusters/eu", "web", is_bootstrapped=is_bootstrapped) | unrendered(LIMITS)
    files |= cluster("clusters/us", deploy("limits", targetNamespace="shop"), is_bootstrapped=is_bootstrapped)
    assert outcomes(repository, files | {"web/all.yaml": dump(web())}) == [expected]


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("obstacle", "namespace", "expected"),
    [
        ({"tools/kustomization.yaml": dump(REMOTE)}, "shop", "rejected"),
        ({"tools/kustomization.yaml": dump(REMOTE)}, "blog", "admitted"),
        (FORK, "shop", "not checked"),
        (FORK, "blog", "admitted"),
    ],
)
def test_a_component_that_is_not_built_has_a_limit_range(repository, obstacle, namespace, expected):
    files = cluster("flux", "web", deploy("tools", components=["../limits"], targetNamespace=namespace))
    files |= unrendered(LIMITS, **COMPONENT, resources=["all.yaml"])
    files |= {"web/all.yaml": dump(web()), "tools/all.yaml": dump(manifest("v1", "ConfigMap", "notes", "", {}))}
    assert outcomes(repository, files | obstacle) == [expected]


def merge_patch(spec):
    return {"patch": dump(flux_kustomization("web", "") | {"spec": spec})}


@pytest.mark.parametrize(
    ("patch", "expected"),
    [
        (json_patch("Kustomization", "web", "/spec/targetNamespace", "shop"), "not checked"),
        (json_patch("Kustomization", ".*", "/spec/patches/-", sized("3Gi")["patches"][0]), "not checked"),
        (merge_patch({"targetNamespace": "shop"}), "not checked"),
        (merge_patch(sized("3Gi")), "not checked"),
        (json_patch("Kustomization", "other", "/spec/targetNamespace", "shop"), "admitted"),
        (json_patch("Kustomization", "web", "/spec/timeout", "5m"), "admitted"),
        (merge_patch({"patches": [json_patch("HelmRelease", ".*", "/spec/timeout", "5m")]}), "not checked"),
        (merge_patch({"timeout": "5m"}), "admitted"),
    ],
)
def test_an_unapplied_patch_of_a_child(repository, patch, expected):
    files = cluster("flux", "limits", deploy("children", patches=[patch])) | NO_ORIGIN
    files |= {"children/all.yaml": dump(deploy("web")), "web/all.yaml": dump(web(namespace="blog"))}
    assert outcomes(repository, files | {"limits/all.yaml": dump(LIMITS)}) == [expected]


@pytest.mark.parametrize(
    ("path", "memory", "expected"),
    [
        ("limits/${SIZE}", "2Gi", "not checked"),
        ("limits/${SIZE}", "1Gi", "admitted"),
        ("apps/${APP}", "2Gi", "admitted"),
    ],
)
def test_a_path_with_a_variable_may_lead_to_the_limit_range_of_another_cluster(repository, path, memory, expected):
    files = cluster("clusters/eu", "limits/small") | cluster("clusters/us", "web", flux_kustomization("more", path))
    files |= {"limits/small/all.yaml": dump(LIMITS), "web/all.yaml": dump(web(memory))}
    assert outcomes(repository, files) == [expected]
    declared = outcomes(repository, {"podlaw.yaml": "units: [{paths: [web, limits/small]}]"})
    assert declared == ["rejected" if memory == "2Gi" else "admitted"]


@pytest.mark.parametrize("obstacle", ["chart", "link"])
@pytest.mark.parametrize(("memory", "expected"), [("2Gi", "not checked"), ("1Gi", "admitted")])
def test_a_folder_that_cannot_be_listed_may_have_the_limit_range_of_another_cluster(
    repository, obstacle, memory, expected
):
    limits = "infra/limits" if obstacle == "chart" else "limits"
    files = cluster("clusters/eu", limits) | cluster("clusters/us", "web", "infra")
    files |= {f"{limits}/all.yaml": dump(LIMITS), "web/all.yaml": dump(web(memory))}
    if obstacle == "chart":
        files["infra/tool/Chart.yaml"] = CHART
    else:
        Path("infra").mkdir()
        Path("infra/limits").symlink_to("../limits")
    assert outcomes(repository, files, "--no-render") == [expected]


DOUBTED = {
    "quota": cluster("flux", "web", deploy("limits", targetNamespace="shop")) | unrendered(QUOTA),
    "limit range": cluster("flux", "web", deploy("limits", targetNamespace="shop")) | unrendered(LIMITS),
    "fork": cluster("flux", deploy("web", **sized("3Gi"))) | FORK,
    "namesakes": cluster("flux/shop", "web", "common", is_bootstrapped=False)
    | cluster("flux/platform", "limits", "common", is_bootstrapped=False)
    | {"limits/all.yaml": dump(LIMITS)},
}
UNRENDERED_CRDS = {"crds/kustomization.yaml": dump(REMOTE)}


@pytest.mark.renderers
@pytest.mark.parametrize(("cause", "status"), [("quota", 1), ("limit range", 1), ("namesakes", 1), ("fork", 0)])
def test_a_doubt_fails_the_run_if_a_constraint_could_reject(repository, cause, status):
    files = DOUBTED[cause] | UNRENDERED_CRDS | {"web/all.yaml": dump(web("9Gi" if cause == "namesakes" else "1Gi"))}
    assert outcomes(repository, files) == ["not checked"]
    ran = repository({})
    assert (ran.status, ran.err) == (status, "")
    assert repository({}, "--strict").status == 1
    audit = repository({}, command="audit")
    assert audit.status == status, audit
    assert "not checked" in audit.out, audit


@pytest.mark.renderers
@pytest.mark.parametrize(("limits", "status"), [({}, 0), (unrendered(LIMITS), 1), (unrendered(QUOTA), 1)])
def test_an_unapplied_patch_fails_the_run_under_a_constraint(repository, limits, status):
    files = cluster("flux", deploy("web", **sized("3Gi")), deploy("limits", targetNamespace="shop")) | NO_ORIGIN
    assert repository(files | limits | UNRENDERED_CRDS | {"web/all.yaml": dump(web("1Gi"))}).status == status


@pytest.mark.renderers
@pytest.mark.parametrize(("checkout", "expected"), [({}, "admitted"), (FORK, "not checked")])
@pytest.mark.parametrize(("path", "settings"), [("limits", {}), ("web", sized("3Gi"))])
def test_a_folder_of_another_repository_raises_no_doubt(repository, checkout, expected, path, settings):
    source = manifest(
        "source.toolkit.fluxcd.io/v1", "GitRepository", "team", "flux-system", {"url": "https://a.example"}
    )
    tenant = flux_kustomization("team", path, targetNamespace="shop", **settings)
    tenant["spec"]["sourceRef"] = {"kind": "GitRepository", "name": "team"}
    files = cluster("flux", "web", source, tenant) | unrendered(QUOTA, namespace="base") | checkout
    assert outcomes(repository, files | {"web/all.yaml": dump(web("9Gi"))}) == [expected]


MOVE = json_patch("LimitRange", "bounds", "/metadata/namespace", "shop")
ELSEWHERE = {"limits/all.yaml": dump(LIMITS | {"metadata": {"name": "bounds", "namespace": "base"}})}


@pytest.mark.renderers
@pytest.mark.parametrize("limits", [ELSEWHERE, unrendered(LIMITS, namespace="base")], ids=["read", "unrendered"])
@pytest.mark.parametrize(
    ("spec", "memory", "expected"),
    [
        ({"targetNamespace": "shop"}, "2Gi", "not checked"),
        ({"targetNamespace": "shop"}, "1Gi", "not checked"),
        ({"patches": [MOVE]}, "2Gi", "not checked"),
        ({"patches": [SMALLER_MAXIMUM]}, "2Gi", "not checked"),
        ({"timeout": "5m"}, "2Gi", "admitted"),
    ],
)
def test_an_unapplied_patch_moves_the_limit_range_of_a_child(repository, limits, spec, memory, expected):
    ((field, value),) = spec.items()
    patch = json_patch("Kustomization", "limits", f"/spec/{field}", value)
    files = cluster("flux", "web", deploy("children", patches=[patch])) | FORK | limits
    files |= {"children/all.yaml": dump(deploy("limits")), "web/all.yaml": dump(web(memory))}
    assert outcomes(repository, files) == [expected]


@pytest.mark.renderers
@pytest.mark.parametrize(
    "limits", [ELSEWHERE | FORK, unrendered(LIMITS, namespace="base") | FORK], ids=["read", "unrendered"]
)
@pytest.mark.parametrize(
    ("settings", "expected"),
    [
        ({"patches": [MOVE]}, "not checked"),
        ({"patches": [MOVE], "targetNamespace": "blog"}, "admitted"),
        ({"patches": [SMALLER_MAXIMUM]}, "admitted"),
    ],
)
def test_an_unapplied_patch_moves_a_limit_range(repository, limits, settings, expected):
    files = cluster("flux", "web", deploy("limits", **settings)) | limits
    assert outcomes(repository, files | {"web/all.yaml": dump(web())}) == [expected]


@pytest.mark.renderers
@pytest.mark.parametrize(("patch", "expected"), [(MOVE, "not checked"), (SMALLER_MAXIMUM, "admitted")])
def test_a_folder_that_does_not_render_moves_its_limit_range(repository, patch, expected):
    files = cluster("flux", "web", "limits") | unrendered(LIMITS, namespace="base", patches=[patch])
    assert outcomes(repository, files | {"web/all.yaml": dump(web())}) == [expected]


@pytest.mark.renderers
@pytest.mark.parametrize(("fields", "expected"), [({"namespace": "shop"}, "not checked"), ({}, "admitted")])
def test_a_component_that_is_not_built_moves_a_limit_range(repository, fields, expected):
    files = cluster("flux", "web", deploy("limits", components=["../part"])) | FORK | ELSEWHERE
    files["part/kustomization.yaml"] = dump(COMPONENT | fields)
    assert outcomes(repository, files | {"web/all.yaml": dump(web())}) == [expected]


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("patch", "prefix", "expected"),
    [
        ({"patch": dump(manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", "web", "shop", {}))}, "", "admitted"),
        ({"patch": dump(deployment("other", "shop", "3Gi"))}, "", "admitted"),
        ({"patch": dump(deployment("other", "shop", "3Gi"), web("3Gi"))}, "", "not checked"),
        ({"patch": dump(deployment("other", "shop", "3Gi")), "target": {"labelSelector": "a"}}, "", "not checked"),
        (json_patch("Deployment", "other", MEMORY_PATH, resources("3Gi")), "", "admitted"),
        (json_patch("Deployment", "w.*", MEMORY_PATH, resources("3Gi")), "", "not checked"),
        (json_patch("Deployment", "web", MEMORY_PATH, resources("3Gi")), "eu-", "not checked"),
    ],
)
def test_which_workloads_an_unapplied_patch_selects(repository, patch, prefix, expected):
    files = cluster("flux", deploy("web", patches=[patch])) | FORK | {"base/all.yaml": dump(web("1Gi"))}
    files["base/kustomization.yaml"] = dump({"resources": ["all.yaml"], "namePrefix": prefix})
    assert outcomes(repository, files | {"web/kustomization.yaml": "resources: [../base]"}) == [expected]


@pytest.mark.renderers
@pytest.mark.parametrize("kind", ["List", "DeploymentList"])
@pytest.mark.parametrize(
    ("source", "name", "expected"), [({}, "web", "rejected"), (FORK, "web", "not checked"), (FORK, "other", "admitted")]
)
def test_a_patch_that_is_a_list_of_objects(repository, kind, source, name, expected):
    patch = {"patch": dump({"apiVersion": "v1", "kind": kind, "items": [deployment(name, "shop", "3Gi")]})}
    files = cluster("flux", deploy("web", patches=[patch])) | source
    assert outcomes(repository, files | {"web/all.yaml": dump(LIMITS, web("1Gi"))}) == [expected]


@pytest.mark.renderers
@pytest.mark.parametrize(("kind", "fails"), [("StatefulSet", True), ("Deployment", False)])
def test_a_patch_without_a_target_fails_if_its_object_is_missing(repository, kind, fails):
    patch = {"patch": dump(manifest("apps/v1", kind, "web", "shop", {"replicas": 2}))}
    ran = repository(cluster("flux", deploy("web", patches=[patch])) | {"web/all.yaml": dump(web("1Gi"))})
    assert ("cannot build its folder" in words(ran)) is fails
    assert ran.status == (2 if fails else 0)


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("other", "suffix", "admitted"), [("web-canary", "-canary", 0), ("web-canary", "", 1), ("other", "", 1)]
)
def test_a_renamed_workload_takes_the_name_of_its_neighbour(repository, other, suffix, admitted):
    patch = json_patch("Deployment", "web", MEMORY_PATH, resources("3Gi"))
    files = cluster("flux", deploy("web", patches=[patch]))
    files["web/all.yaml"] = dump(web("1Gi"), deployment(other, "shop", "1Gi"))
    files["web/kustomization.yaml"] = dump({"resources": ["all.yaml"], "nameSuffix": suffix})
    files["podlaw.yaml"] = "units: [{name: web, paths: [web]}]"
    assert outcomes(repository, files).count("admitted") == admitted


@pytest.mark.renderers
@pytest.mark.parametrize(("other", "name"), [("web-worker", "web"), ("old-web", "web"), ("web", "web-worker")])
def test_a_patch_in_a_fork_does_not_select_a_neighbour_with_a_similar_name(repository, other, name):
    patch = json_patch("Deployment", name, MEMORY_PATH, resources("3Gi"))
    files = cluster("flux", deploy("web", patches=[patch])) | FORK
    files["web/all.yaml"] = dump(deployment(name, "shop", "1Gi"), deployment(other, "shop", "1Gi"))
    assert outcomes(repository, files) == ["admitted", "not checked"]


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("patched", "others", "expected"),
    [("web", [], ["rejected"]), ("other", [], ["not checked"]), ("web", ["base"], ["admitted", "rejected"])],
)
def test_a_patch_reaches_the_base_of_an_overlay_that_does_not_render(repository, patched, others, expected):
    patch = json_patch("Deployment", patched, MEMORY_PATH, resources("3Gi"))
    files = cluster("flux", "limits", deploy("web", patches=[patch]), *others) | {"limits/all.yaml": dump(LIMITS)}
    files |= {"base/kustomization.yaml": "resources: [all.yaml]", "base/all.yaml": dump(web("1Gi"))}
    files["web/kustomization.yaml"] = dump({"resources": ["../base", *REMOTE["resources"]]})
    assert outcomes(repository, files) == expected
    assert repository({}).status == 1


OWN_NAMESPACE = {"name": "NAMESPACE", "valueFrom": {"fieldRef": {"fieldPath": "metadata.namespace"}}}
COPIED_NAMESPACE = {"select": {"kind": "LimitRange"}, "fieldPaths": ["metadata.namespace"]}


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("fields", "settings", "expected"),
    [
        ({"patches": [json_patch("Deployment", "a", "/spec/x/env/-", OWN_NAMESPACE)]}, {}, "admitted"),
        ({"patches": [json_patch("Deployment", "a", "/spec/template/metadata", {})]}, {}, "admitted"),
        ({"patches": [MOVE]}, {"targetNamespace": "blog"}, "admitted"),
        ({"patches": [json_patch("LimitRange", "bounds", "/metadata", LIMITS["metadata"])]}, {}, "not checked"),
        ({"replacements": [{"source": {"kind": "Service"}, "targets": [COPIED_NAMESPACE]}]}, {}, "not checked"),
    ],
)
def test_what_moves_the_limit_range_of_an_unrendered_folder(repository, fields, settings, expected):
    files = cluster("flux", "web", deploy("limits", **settings)) | unrendered(LIMITS, namespace="base", **fields)
    assert outcomes(repository, files | {"web/all.yaml": dump(web())}) == [expected]


# What a parent or the settings leave open

OTHER_SOURCE = manifest(
    "source.toolkit.fluxcd.io/v1", "GitRepository", "other", "flux-system", {"url": "https://git.example/other.git"}
)


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("field", "value", "expected"), [("sourceRef/name", "flux-system", "not checked"), ("timeout", "5m", "admitted")]
)
def test_an_unapplied_patch_leads_a_child_to_this_repository(repository, field, value, expected):
    child = deploy("web", targetNamespace="shop", sourceRef={"kind": "GitRepository", "name": "other"})
    parent = deploy("children", patches=[json_patch("Kustomization", "web", f"/spec/{field}", value)])
    files = cluster("flux", "limits", parent) | {"podlaw.yaml": "units: [{paths: [children]}]"}
    files |= {"children/all.yaml": dump(OTHER_SOURCE, child), "web/all.yaml": dump(web(namespace="blog"))}
    assert outcomes(repository, files | {"limits/all.yaml": dump(LIMITS)}) == [expected]


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("target", "memory", "expected"),
    [
        ("shop", "2Gi", "not checked"),
        ("shop", "1Gi", "admitted"),
        ("blog", "2Gi", "admitted"),
        ("${TEAM}", "2Gi", "admitted"),
    ],
)
def test_a_unit_is_declared_for_another_namespace_than_it_is_deployed_to(repository, target, memory, expected):
    parent = deploy("children", patches=[json_patch("Kustomization", "web", "/spec/targetNamespace", target)])
    files = cluster("flux", "limits", parent) | {"podlaw.yaml": "units: [{paths: [web], namespace: big}]"}
    files |= {"children/all.yaml": dump(deploy("web")), "web/all.yaml": dump(web(memory, namespace=""))}
    assert outcomes(repository, files | {"limits/all.yaml": dump(LIMITS)}) == [expected]


@pytest.mark.parametrize(("components", "expected"), [(["../part"], "not checked"), ([], "admitted")])
def test_the_namespace_of_a_parent_is_not_that_of_what_its_child_deploys(repository, components, expected):
    parent = deploy("children", targetNamespace="flux-system", components=components)
    files = cluster("flux", "web", parent) | NO_ORIGIN | ELSEWHERE | {"web/all.yaml": dump(web())}
    files |= {"part/kustomization.yaml": dump(COMPONENT | {"resources": ["child.yaml"]})}
    files |= {"part/child.yaml": dump(deploy("limits", targetNamespace="shop")), "children/none.yaml": ""}
    assert outcomes(repository, files) == [expected]

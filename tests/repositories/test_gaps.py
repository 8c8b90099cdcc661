"""A gap is an own file that was not read as it is deployed. It fails where it stands, and nothing gets a tick by it."""

from pathlib import Path
from typing import NamedTuple

import pytest
import yaml

from tests.repositories.deployed_shops import (
    REMOTE,
    SHOP,
    argo,
    chart,
    failed_files,
    flux,
    limits,
    outcomes,
    overlay,
    quota,
    release,
    sized,
    template,
    web,
)
from tests.repositories.flux_judge.judging import GIT
from tests.repositories.flux_judge.layouts import URL, dump, flux_kustomization, git_repository, manifest
from tests.repositories.flux_repositories import cluster
from tests.rule_folders import house

WEB = GIT | {"web/all.yaml": dump(web())}
FROM_CONFIG_MAP = [{"kind": "ConfigMap", "name": "values"}]
UNKNOWN = {"fileParameters": [{"name": "text", "path": "text.txt"}]}
SWITCHED_OFF = chart() | {
    "charts/web/templates/web.yaml": f"{{{{ if .Values.on }}}}\n{dump(web('8Gi', ''))}{{{{ end }}}}"
}
SOPS = {"base/sops.yaml": dump(manifest("viaduct.ai/v1", "ksops", "keys", "", None) | {"files": ["keys.enc.yaml"]})}
TENANT_TEMPLATE = WEB | {"limits/bounds.yaml": template(limits("tenant"))}


class Case(NamedTuple):
    """Files with a gap, the file at which the run fails, and the changed files with which it is green."""

    files: dict[str, str]
    gap: str
    near_miss: dict[str, str]


def targeting(name):
    (patch,) = sized("512Mi")["patches"]
    return {"patches": [patch | {"target": {"name": name}}]}


def for_a_list(path, **source):
    return for_all_clusters(path, {"list": {"elements": [{"name": "web"}]}}, **source)


def for_all_clusters(path, generator=None, **source):
    spec = {
        "generators": [generator or {"clusters": {}}],
        "template": yaml.safe_load(argo(path, **source)["apps/web.yaml"]),
    }
    return {"apps/web.yaml": dump(manifest("argoproj.io/v1alpha1", "ApplicationSet", "web", "argocd", spec))}


def by_reference(source_kind):
    """Return a HelmRelease whose chart is defined by a HelmChart."""
    source = {"chart": "./charts/web", "sourceRef": {"kind": source_kind, "name": "flux-system"}}
    helm_chart = manifest("source.toolkit.fluxcd.io/v1", "HelmChart", "web", "flux-system", source)
    spec = {"chartRef": {"kind": "HelmChart", "name": "web", "namespace": "flux-system"}}
    helm_release = manifest("helm.toolkit.fluxcd.io/v2", "HelmRelease", "web", "shop", spec)
    return {"apps/source.yaml": dump(git_repository(), helm_chart), "apps/web.yaml": dump(helm_release)}


def with_a_copy(path, namespace):
    copy = flux_kustomization("copy", path, targetNamespace=namespace, nameSuffix="-b")
    return {"apps/web.yaml": dump(git_repository(), flux_kustomization("web", "web"), copy)}


def moving_the_template(path, files=None):
    return Case(
        TENANT_TEMPLATE | (files or {}) | flux(path, targetNamespace="shop"),
        "limits/bounds.yaml",
        flux("limits", targetNamespace="blog"),
    )


PLAIN = {
    "a LimitRange is a template": Case(
        WEB | {"bounds.yaml": template(limits())}, "bounds.yaml", {"bounds.yaml": template(limits("blog"))}
    ),
    "a template names no namespace": Case(
        WEB | {"limits/a.yaml": template(limits(""))}, "limits/a.yaml", flux("limits", targetNamespace="blog")
    ),
    "Flux moves a template": moving_the_template("limits"),
    "a path with a variable may move a template": moving_the_template("${FOLDER}"),
    "the top folder moves a template": moving_the_template(""),
    "a destination does not move a template that names a namespace": Case(
        WEB | {"limits/a.yaml": template(limits())} | argo("limits", "blog"),
        "limits/a.yaml",
        {"limits/a.yaml": template(limits(""))},
    ),
    "a template is for another cluster": Case(
        TENANT_TEMPLATE
        | cluster("clusters/staging", flux_kustomization("limits", "limits", targetNamespace="shop"))
        | cluster("clusters/prod", "web"),
        "limits/bounds.yaml",
        cluster("clusters/staging", flux_kustomization("limits", "limits", targetNamespace="blog")),
    ),
    "a workload is a template": Case(
        SHOP | {"web.yaml.j2": template(web())}, "web.yaml.j2", {"web.yaml.j2": template(web(namespace="blog"))}
    ),
    "a template has a list of two namespaces": Case(
        WEB | {"all.yaml.j2": template({"kind": "List", "items": [web(namespace="blog"), limits()]})},
        "all.yaml.j2",
        {"all.yaml.j2": template({"kind": "List", "items": [web(namespace="blog")]})},
    ),
    "a deployer is a template": Case(
        SHOP | {"sync.yaml": template(flux_kustomization("web", "web", targetNamespace="blog"))},
        "sync.yaml",
        {"limits/all.yaml": ""},
    ),
}
RENDERED = {
    "Flux moves a template beside a chart": moving_the_template(
        "limits", {"limits/chart/Chart.yaml": "apiVersion: v2\nname: none\nversion: 1.0.0"}
    ),
    "a chart does not render": Case(
        SHOP | chart(tail="{{ if }}"),
        "charts/web/Chart.yaml",
        {"podlaw.yaml": "units: [{paths: [charts/web], namespace: blog}]"},
    ),
    "a workload lies beside a remote resource": Case(
        SHOP | overlay("web", web(), resources=[REMOTE]),
        "web/kustomization.yaml",
        overlay("web", web(), resources=[REMOTE], namespace="blog"),
    ),
    "a patch sets the amounts of a remote workload": Case(
        SHOP | overlay("web", resources=[REMOTE], **sized("2Gi")),
        "web/kustomization.yaml",
        overlay("web", resources=[REMOTE]),
    ),
    "a LimitRange lies beside a remote resource": Case(
        WEB | overlay("limits", limits(""), resources=[REMOTE]) | flux("limits", targetNamespace="shop"),
        "limits/kustomization.yaml",
        flux("limits", targetNamespace="blog"),
    ),
    "a deployer lies beside a remote resource": Case(
        SHOP
        | WEB
        | overlay(
            "cluster", git_repository(), flux_kustomization("web", "web", targetNamespace="blog"), resources=[REMOTE]
        ),
        "cluster/kustomization.yaml",
        {"cluster/all.yaml": dump(git_repository())},
    ),
    "a HelmRelease takes values from a ConfigMap": Case(
        SHOP | chart() | release(valuesFrom=FROM_CONFIG_MAP),
        "apps/web.yaml",
        release(valuesFrom=FROM_CONFIG_MAP, targetNamespace="blog"),
    ),
    **{
        f"a HelmRelease in {namespace or 'no namespace'} has no targetNamespace": Case(
            SHOP | chart() | release(namespace, valuesFrom=FROM_CONFIG_MAP),
            "apps/web.yaml",
            release(namespace, valuesFrom=FROM_CONFIG_MAP, targetNamespace="blog"),
        )
        for namespace in ("", "blog")
    },
    "a HelmRelease refers to a HelmChart": Case(
        SHOP | chart() | by_reference("GitRepository"), "apps/web.yaml", by_reference("HelmRepository")
    ),
    "a folder is deployed again under other names": Case(
        SHOP | overlay("web", web()) | with_a_copy("web", "shop"), "apps/web.yaml", with_a_copy("web", "blog")
    ),
    "a HelmRelease has post renderers": Case(
        SHOP | chart() | release(postRenderers=[{"kustomize": sized("2Gi")}]), "apps/web.yaml", release(suspend=True)
    ),
    "an Application has an unknown setting": Case(
        SHOP | chart() | argo("charts/web", helm=UNKNOWN), "apps/web.yaml", argo("charts/web", "blog", helm=UNKNOWN)
    ),
    "an Application has a pattern as a values file": Case(
        SHOP | chart() | argo("charts/web", helm={"valueFiles": ["env/*.yaml"], "ignoreMissingValueFiles": True}),
        "apps/web.yaml",
        argo("charts/web", helm={"valueFiles": ["env/none.yaml"], "ignoreMissingValueFiles": True}),
    ),
    "the helm of an Application is a list": Case(
        SHOP | chart() | argo("charts/web", helm=[{"values": "memory: 8Gi"}]),
        "apps/web.yaml",
        argo("charts/web", helm={"values": "memory: 1Gi"}),
    ),
    "the values of an Application are no text": Case(
        SHOP | chart() | argo("charts/web", helm={"values": {"memory": "8Gi"}}),
        "apps/web.yaml",
        argo("charts/web", helm={"valuesObject": {"memory": "1Gi"}}),
    ),
    "the patches of Flux are no list": Case(
        SHOP | overlay("web", web()) | flux("web", patches=sized("8Gi")["patches"][0]),
        "apps/web.yaml",
        flux("web", **sized("1Gi")),
    ),
    "an Application has a plugin": Case(
        SHOP | overlay("web", web()) | argo("web", plugin={"name": "vault"}),
        "apps/web.yaml",
        argo("web", url="https://git.example/other.git", plugin={"name": "vault"}),
    ),
    "an Application has components": Case(
        SHOP | overlay("web", web()) | argo("web", kustomize={"components": ["../large"]}),
        "apps/web.yaml",
        argo("web", kustomize={"images": ["web:2"]}),
    ),
    "an unknown generator deploys a patch": Case(
        SHOP | overlay("web", web()) | for_all_clusters("web", kustomize=sized("8Gi")),
        "apps/web.yaml",
        for_all_clusters("web"),
    ),
    "a setting may replace the destination": Case(
        SHOP | chart() | argo("charts/web", "blog", helm={"namespace": "shop"}),
        "apps/web.yaml",
        argo("charts/web", "blog", helm=UNKNOWN),
    ),
    "unknown values may switch a workload on": Case(
        SHOP | SWITCHED_OFF | release(valuesFrom=FROM_CONFIG_MAP), "apps/web.yaml", release()
    ),
    "a declared chart has other values than its HelmRelease": Case(
        SHOP | chart() | release(values={"memory": "8Gi"}) | {"podlaw.yaml": "units: [{paths: [charts/web]}]"},
        "apps/web.yaml",
        release(),
    ),
    "a generator decrypts a LimitRange": Case(
        WEB | overlay("base", generators=["sops.yaml"]) | SOPS | {"base/keys.enc.yaml": dump(limits(most="ENC[a]"))},
        "base/kustomization.yaml",
        {"base/keys.enc.yaml": dump(manifest("v1", "Secret", "keys", "shop", None))},
    ),
    "the target of a patch has a function": Case(
        SHOP | overlay("web", web()) | for_a_list("web", kustomize=targeting("{{ .name | lower }}")),
        "apps/web.yaml",
        for_a_list("web", kustomize=targeting("{{ .name }}")),
    ),
    "the values of a HelmRelease have a variable": Case(
        SHOP | chart("{{ .Values.size | int }}Mi") | release(values={"size": "${SIZE}"}),
        "apps/web.yaml",
        release(values={"size": "512"}),
    ),
    "Flux ignores a template": Case(
        SHOP | chart() | release() | {".sourceignore": "templates/"}, "apps/web.yaml", {".sourceignore": "docs/"}
    ),
    "Flux ignores a manifest": Case(
        SHOP | WEB | flux("web") | {".sourceignore": "/*\n!/apps/"},
        "apps/web.yaml",
        {".sourceignore": "/*\n!/web/\n*.md"},
    ),
}

each_case = pytest.mark.parametrize(
    "case",
    [
        *(pytest.param(case, id=name) for name, case in PLAIN.items()),
        *(pytest.param(case, id=name, marks=pytest.mark.renderers) for name, case in RENDERED.items()),
    ],
)


@each_case
def test_a_gap_fails_where_it_stands_but_its_near_miss_does_not(repository, case):
    ran = repository(case.files, "-o", "json")
    assert (ran.status, failed_files(ran)) == (1, {case.gap}), ran
    assert "admitted" not in outcomes(ran)
    assert repository({}, command="audit").status == 1

    for command in ("evaluate", "audit"):
        ran = repository(case.near_miss, command=command)
        assert ran.status == 0, ran


@each_case
def test_the_printed_line_settles_a_gap(repository, case):
    lines = repository(case.files).out.splitlines()
    (line,) = (line.strip() for line in lines if line.startswith(("    exclude: ", "    ignore: ")))
    for command in ("evaluate", "audit"):
        ran = repository({"podlaw.yaml": f"{case.files.get('podlaw.yaml', '')}\n{line}"}, command=command)
        assert ran.status == 0, ran


@pytest.mark.renderers
@pytest.mark.parametrize("command", ["evaluate", "audit", "upgrade --to 1.36", "rules diff shipped shipped"])
def test_the_printed_line_settles_a_gap_that_holds_the_only_workload(repository, command):
    files = GIT | {"limits/all.yaml": dump(limits())} | chart() | argo("charts/web")
    files["charts/web/Chart.yaml"] += "\ndependencies: [{name: db, version: 1.0.0, repository: https://charts.example}]"
    lines = repository(files, command="audit" if command == "audit" else "evaluate").out.splitlines()
    (line,) = (line.strip() for line in lines if line.lstrip().startswith("ignore: "))

    assert repository({"podlaw.yaml": line.replace("charts/web/", "charts/other/")}, command=command).status != 0
    ran = repository({"podlaw.yaml": line}, command=command)
    assert ran.status == 0, ran


def test_one_line_settles_several_gaps(repository):
    files = WEB | {"bounds.yaml": template(limits()), "more.yaml": template(web(name="more"))}
    (line,) = {line for line in repository(files).out.splitlines() if line.startswith("    ")}
    ran = repository({"podlaw.yaml": line})
    assert ran.status == 0, ran
    assert "? Deployment shop/web" in ran.out


@pytest.mark.parametrize("name", ["later.yaml", "apps/web.yaml"])
@pytest.mark.renderers
def test_the_printed_line_accepts_no_later_gap(repository, name):
    files = SHOP | chart() | release(valuesFrom=FROM_CONFIG_MAP)
    (line,) = (line.strip() for line in repository(files).out.splitlines() if line.startswith("    ignore: "))
    assert repository({"podlaw.yaml": line}).status == 0

    later = release(name="later", valuesFrom=FROM_CONFIG_MAP)["apps/later.yaml"]
    ran = repository({name: f"{files.get(name, '')}---\n{later}"})
    assert "✗ HelmRelease shop/later" in ran.out
    assert "? HelmRelease shop/web" in ran.out

    assert "add this after `ignore: [` in podlaw.yaml" in " ".join(ran.out.split())
    (entry,) = (line.strip() for line in ran.out.splitlines() if line.startswith("    {"))
    assert repository({"podlaw.yaml": line.replace("ignore: [", f"ignore: [{entry}")}).status == 0


@pytest.mark.renderers
def test_the_printed_line_accepts_no_namesake_in_another_namespace(repository):
    files = SHOP | chart() | release(valuesFrom=FROM_CONFIG_MAP) | {"limits/blog.yaml": dump(limits("blog"))}
    (line,) = (line.strip() for line in repository(files).out.splitlines() if line.startswith("    ignore: "))
    assert repository({"podlaw.yaml": line}).status == 0

    namesake = release("blog", valuesFrom=FROM_CONFIG_MAP)["apps/web.yaml"]
    ran = repository({"apps/web.yaml": f"{files['apps/web.yaml']}---\n{namesake}"})
    assert "✗ HelmRelease blog/web" in ran.out
    assert "? HelmRelease shop/web" in ran.out


@pytest.mark.parametrize(("destination", "expected"), [("shop", "not checked"), ("blog", "rejected")])
def test_the_defaults_of_another_revision_may_satisfy_a_quota(repository, destination, expected):
    files = GIT | {"web.yaml": dump(web(""), quota()), "limits/all.yaml": dump(limits(""))}
    ran = repository(files | argo("limits", destination, targetRevision="v1"), "-o", "json")
    assert outcomes(ran) == [expected]


def test_an_audit_prints_the_line_once_and_whole(repository):
    files = WEB | {f"limits/team {number}.yaml": template(limits()) for number in range(6)}
    (line,) = (line for line in repository(files, command="audit").out.splitlines() if "unit/gap" in line)
    assert repository({"podlaw.yaml": line}, command="audit").status == 0
    assert repository({}).status == 0


def test_the_printed_line_works_from_any_folder(repository, monkeypatch):
    files = WEB | {"web/a [1].yaml": template(limits()), "web/more.yaml": template(web(name="more"))}
    (line,) = {line for line in repository(files).out.splitlines() if line.startswith("    ")}
    assert repository({"podlaw.yaml": line}).status == 0
    monkeypatch.chdir("web")
    assert repository({}).status == 0


def test_the_printed_line_joins_the_settings_that_exist(repository):
    settings = "exclude:\n- docs\n"
    lines = repository(WEB | {"a [1].yaml": template(limits()), "podlaw.yaml": settings}).out.splitlines()
    (line,) = (line.strip() for line in lines if line.startswith("    - "))
    assert repository({"podlaw.yaml": settings + line}).status == 0


def test_a_link_may_lead_a_deployer_to_a_template(repository, tmp_path):
    assert repository(TENANT_TEMPLATE | {"live/a.txt": ""} | flux("live", targetNamespace="shop")).status == 0
    (tmp_path / "repository/live/more").symlink_to("../limits")
    assert repository({}).status == 1


@pytest.mark.parametrize(("effect", "status"), [("deny", 1), ("warn", 0)])
def test_a_house_rule_that_rejects_counts_as_a_constraint(repository, tmp_path, effect, status):
    rule = {"name": "small", "for each": {"container": "pod.containers"}, effect: "the container is too large"}
    rules = house(tmp_path / "rules", rule | {"when": '(container.limits["memory"] otherwise 0) > 1Gi'})
    assert repository(WEB | {"more.yaml": template(web(name="more"))}, "--rules", rules).status == status


@pytest.mark.renderers
@pytest.mark.parametrize(
    "files",
    [
        chart() | argo("charts/web", helm=UNKNOWN | {"values": "memory: 8Gi"}),
        chart() | release(valuesFrom=FROM_CONFIG_MAP, values={"memory": "8Gi"}),
        overlay("web", web("8Gi"), resources=[REMOTE]),
        overlay("base", web(namespace="dev"))
        | overlay("web", resources=["../base", REMOTE], namespace="shop", **sized("8Gi")),
        overlay("web", web("8Gi", "")) | argo("web", kustomize={"components": ["../more"]}),
    ],
    ids=["Application", "HelmRelease", "remote resource", "patched base", "components"],
)
def test_what_was_read_of_a_gap_can_be_rejected(repository, files):
    assert outcomes(repository(SHOP | files, "-o", "json")) == ["rejected"]


@pytest.mark.renderers
def test_a_chart_of_somebody_else_keeps_its_question_mark(repository):
    registry = {"sourceRef": {"kind": "HelmRepository", "name": "public"}}
    ran = repository(SHOP | release(chart_settings=registry, values={"memory": "8Gi"}))
    assert "? HelmRelease shop/web" in ran.out
    assert ran.status == 0


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("default", "deployed", "outcome"), [("8Gi", "256Mi", "admitted"), ("256Mi", "8Gi", "rejected")]
)
def test_a_chart_of_applications_counts_only_with_its_deployed_values(repository, default, deployed, outcome):
    child = argo("charts/web", helm={"values": "memory: {{ .Values.memory }}"})["apps/web.yaml"]
    root = {"root/Chart.yaml": chart()["charts/web/Chart.yaml"], "root/values.yaml": f"memory: {default}"}
    root |= {"root/templates/web.yaml": child} | argo("root", "argocd", helm={"values": f"memory: {deployed}"})
    assert outcomes(repository(SHOP | chart() | root, "-o", "json")) == [outcome]


@pytest.mark.renderers
@pytest.mark.parametrize(("name", "status"), [("web", 1), ("other", 0)])
def test_a_renamed_namesake_from_another_folder_is_a_gap(repository, name, status):
    files = SHOP | overlay("web", web()) | overlay("copy", web(name=name)) | with_a_copy("copy", "shop")
    assert repository(files).status == status


@pytest.mark.renderers
def test_values_that_no_deployer_names_are_no_gap(repository):
    ran = repository(SHOP | chart() | {"environments/values-prod.yaml": "memory: 2Gi"})
    assert "? Values file" in ran.out
    assert ran.status == 0


@pytest.mark.renderers
def test_a_remote_entry_stays_out_of_a_base_behind_a_link(repository, tmp_path):
    (tmp_path / "repository/link").symlink_to("base")
    files = overlay("base", web("8Gi"), resources=[REMOTE]) | overlay("web", resources=["../link"])
    assert outcomes(repository(SHOP | files, "-o", "json")) == ["rejected"]


@pytest.mark.renderers
def test_an_absolute_entry_is_not_built_otherwise_than_it_was_scanned(repository, tmp_path):
    (tmp_path / "outside.yaml").write_text(dump(web(name="outside")))
    files = overlay("web", resources=[f"{Path.cwd()}/link/../other"], secretGenerator=[{"name": "a", "envs": [".env"]}])
    files |= overlay("deep/other") | {
        "deep/down/a.txt": "",
        "other/kustomization.yaml": "resources: [../../outside.yaml]",
    }
    Path("link").symlink_to("deep/down")
    assert not outcomes(repository(SHOP | files, "-o", "json"), "Deployment outside")


# Files that decide nothing

SECRET = {"secretGenerator": [{"name": "keys", "envs": ["private/.env"]}]}


@pytest.mark.renderers
@pytest.mark.parametrize("fields", [SECRET, {"generators": ["sops.yaml"]}], ids=["missing file", "ksops"])
@pytest.mark.parametrize(("memory", "outcome", "status"), [("512Mi", "admitted", 0), ("2Gi", "rejected", 1)])
def test_a_secret_decides_nothing(repository, fields, memory, outcome, status):
    files = overlay("base", web(), **fields) | overlay("web", resources=["../base"], **sized(memory)) | SOPS
    ran = repository(SHOP | files, "-o", "json")
    assert (ran.status, outcomes(ran), ran.err) == (status, [outcome], "")
    assert not Path("base/private").exists()


@pytest.mark.renderers
def test_another_generator_leaves_a_gap(repository):
    generator = {"web/more.yaml": dump(manifest("example.com/v1", "Workers", "more", "", None))}
    ran = repository(SHOP | generator | overlay("web", web(), generators=["more.yaml"]), "-o", "json")
    assert (ran.status, outcomes(ran)) == (1, ["not checked"])


@pytest.mark.renderers
@pytest.mark.parametrize("text", ["kind: Kustomization\nresources:\n", "", "# to do: a Deployment\n", "---\n", "{}"])
def test_a_placeholder_is_no_error(repository, text):
    ran = repository(SHOP | {"more/kustomization.yaml": text})
    assert (ran.status, ran.err) == (0, "")
    assert "?" not in ran.out


@pytest.mark.renderers
@pytest.mark.parametrize("text", ["resources: [", "to do", "- all.yaml"])
def test_a_broken_kustomization_is_no_placeholder(repository, text):
    assert repository(SHOP | {"more/kustomization.yaml": text}).status == 2


@pytest.mark.renderers
def test_a_build_error_is_short_and_leaves_other_ticks(repository):
    ran = repository(SHOP | overlay("fine", web(name="fine")) | overlay("web", web(), resources=["gone.yaml"]))
    assert ran.status == 2
    assert "✓ fine" in ran.out
    assert "gone.yaml" in ran.err
    assert "--no-render" not in ran.err
    assert max(map(len, ran.err.splitlines())) <= 80
    assert len(ran.err.splitlines()) <= 4


@pytest.mark.parametrize(
    ("fields", "outcome"),
    [
        (sized("2Gi"), "not checked"),
        ({"replicas": [{"name": "web", "count": 20}]}, "not checked"),
        ({"patchesStrategicMerge": [dump(web("2Gi"))]}, "not checked"),
        ({"patchesStrategicMerge": [dump(web("2Gi", name="other"))]}, "admitted"),
        (SECRET, "admitted"),
    ],
)
def test_a_skipped_patch_leaves_no_tick(repository, fields, outcome):
    ran = repository(
        SHOP | overlay("base", web()) | overlay("web", resources=["../base"], **fields), "--no-render", "-o", "json"
    )
    assert outcomes(ran) == [outcome]
    assert ran.status == (outcome != "admitted")


@pytest.mark.parametrize("deployer", [argo("web", kustomize=sized("8Gi")), flux("web", **sized("8Gi"))])
def test_a_skipped_patch_of_a_deployer_leaves_no_tick(repository, deployer):
    ran = repository(SHOP | overlay("web", web()) | deployer, "--no-render", "-o", "json")
    assert (ran.status, outcomes(ran)) == (1, ["not checked"])


@pytest.mark.parametrize(
    ("files", "cause"),
    [
        ({"web.yaml": dump(web("1Gi", replicas=3))}, "budget"),
        ({"web.yaml": dump(web("${MEMORY}"))}, "variable"),
        ({"web.yaml": template(web())}, "template"),
    ],
)
def test_a_diff_says_why_it_fails(repository, files, cause):
    ran = repository(SHOP | files, "--diff")
    assert (ran.status, ran.out) == (1, "")
    assert cause in ran.err


# Pairs of folders


@pytest.mark.renderers
@pytest.mark.parametrize(
    ("first", "second"), [("test", "prd"), ("test", "prod"), ("preprod", "prod"), ("prod-eu", "prod-us")]
)
def test_limits_that_are_paired_with_one_variant_do_not_reach_the_other(repository, first, second):
    files = (
        overlay(f"web/{first}", web("2Gi")) | overlay(f"web/{second}", web()) | overlay(f"limits/{second}", limits())
    )
    assert repository(files).status == 0
    assert repository(overlay(f"web/{second}", web("2Gi"))).status == 1
    assert repository(overlay(f"web/{second}", web(name="api"))).status == 1  # they are no variants


@pytest.mark.renderers
def test_limits_still_reach_a_variant_that_has_their_name_too(repository):
    files = overlay("web/prod-eu", web("2Gi")) | overlay("web/prod", web()) | overlay("limits/prod", limits())
    assert repository(files).status == 1


@pytest.mark.renderers
@pytest.mark.parametrize("files", [("blog", "shop"), ("all", "all")], ids=["two files", "one file"])
def test_each_release_behind_a_gap_loses_its_admission(repository, files):
    def application(name, path, **source):
        source |= {"repoURL": URL, "targetRevision": "HEAD", "path": path}
        spec = {"destination": {"server": "https://kubernetes.default.svc", "namespace": name}, "source": source}
        return dump(manifest("argoproj.io/v1alpha1", "Application", name, "argocd", spec)) + "---\n"

    texts = GIT | chart() | {"root.yaml": application("root", "apps", directory={"exclude": "x.yaml"})}
    for name, file in zip(("blog", "shop"), files, strict=True):
        texts[f"apps/{file}.yaml"] = texts.get(f"apps/{file}.yaml", "") + application(name, "charts/web")
    assert outcomes(repository(texts, "-o", "json")) == ["not checked"] * 2

"""A run is green only if nothing that was read can reject a workload. Each failure has a near miss that stays green."""

import base64
import json
import re
import zlib
from typing import NamedTuple
from xml.etree import ElementTree

import pytest

from tests.repositories.flux_judge.layouts import deployment, dump, flux_kustomization, json_patch, manifest
from tests.repositories.flux_repositories import cluster
from tests.repositories.gitops import argo
from tests.repositories.manifests import CHART, words
from tests.rule_folders import house

REMOTE = "https://git.example/crds.git//all"


def web(memory="3Gi", namespace="shop", name="web", replicas=1):
    return deployment(name, namespace, memory, replicas)


def limits(namespace="shop", name="bounds", **bounds):
    bounds = bounds or {"max": {"memory": "1Gi"}, "defaultRequest": {"memory": "64Mi"}}
    return manifest("v1", "LimitRange", name, namespace, {"limits": [{"type": "Container"} | bounds]})


def quota(namespace="shop", memory="1Gi"):
    return manifest("v1", "ResourceQuota", "budget", namespace, {"hard": {"limits.memory": memory}})


def overlay(folder, *objects, resources=(), **fields):
    kustomization = {"resources": ["all.yaml", *resources]} | fields
    return {f"{folder}/kustomization.yaml": dump(kustomization), f"{folder}/all.yaml": dump(*objects)}


def chart(*objects):
    return {"chart/Chart.yaml": CHART, "chart/templates/all.yaml": dump(*objects)}


def with_request(memory):
    workload = web("")
    workload["spec"]["template"]["spec"]["containers"][0]["resources"] = {"requests": {"memory": memory}}
    return workload


def with_cpu(workload):
    workload["spec"]["template"]["spec"]["containers"][0]["resources"]["limits"]["cpu"] = "1"
    return workload


def unrendered_chart(*objects, folder="chart"):
    """Return a chart that renders only with a value for `team`."""
    check = '# {{ required "name a team" .Values.team }}\n'
    return {f"{folder}/Chart.yaml": CHART, f"{folder}/templates/all.yaml": check + dump(*objects)}


LIMITS = {"limits.yaml": dump(limits())}
WIDE = {"max": {"memory": "8Gi"}}
DEFAULTS = {"default": {"memory": "256Mi"}}
USED_QUOTA = quota() | {"status": {"hard": {"limits.memory": "1Gi"}, "used": {"limits.memory": "400Mi"}}}
MOVE_TO_SHOP = json_patch("Deployment", "web", "/metadata/namespace", "shop")
MOVE_TO_SHOP["target"] |= {"group": "apps", "version": "v1"}


class Case(NamedTuple):
    """Files that fail the run, the finding that says so, and the changed files with which the run is green."""

    files: dict[str, str]
    finding: str
    near_miss: dict[str, str]


PLAIN = {
    "the workload names no namespace": Case(
        LIMITS | {"web.yaml": dump(web(namespace=""))}, "unit/unknown-namespace", {"web.yaml": dump(web("1Gi", ""))}
    ),
    "the defaults of a LimitRange use up a quota": Case(
        {
            "web.yaml": dump(web("1Gi", "", replicas=3)),
            "quota.yaml": dump(quota("") | {"spec": {"hard": {"requests.ephemeral-storage": "5Gi"}}}),
            "limits.yaml": dump(limits(default={"ephemeral-storage": "2Gi"})),
        },
        "unit/unknown-namespace",
        {"limits.yaml": dump(limits(default={"ephemeral-storage": "1Gi"}))},
    ),
    "the LimitRange names no namespace": Case(
        {"limits.yaml": dump(limits("")), "web.yaml": dump(web())},
        "unit/unknown-namespace",
        {"limits.yaml": dump(limits("default"))},
    ),
    "replicas without a namespace exceed a quota": Case(
        {"quota.yaml": dump(quota()), "web.yaml": dump(web("400Mi", "", replicas=3))},
        "unit/unknown-namespace",
        {"web.yaml": dump(web("400Mi", "", replicas=2))},
    ),
    "a quota in another namespace comes with its defaults": Case(
        {"quota.yaml": dump(quota()), "web.yaml": dump(web("", ""))},
        "unit/unknown-namespace",
        {"defaults/limits.yaml": dump(limits(**DEFAULTS))},
    ),
    "a quota allows 2 of 3 replicas": Case(
        {"quota.yaml": dump(quota()), "web.yaml": dump(web("400Mi", replicas=3))},
        "quota-room/replicas",
        {"web.yaml": dump(web("400Mi", replicas=2))},  # only its rollout lacks room
    ),
    "a quota lacks room even without its usage": Case(
        {"quota.yaml": dump(USED_QUOTA), "web.yaml": dump(web("400Mi", replicas=3))},
        "quota-room/replicas",
        {"web.yaml": dump(web("400Mi", replicas=2))},  # the usage may be that of one replica
    ),
    "a Pod lacks room beside usage that may be its own": Case(
        {"quota.yaml": dump(USED_QUOTA).replace("400Mi", "700Mi"), "web.yaml": dump(web("700Mi"))},
        "manifest/may-be-deployed",
        {"quota.yaml": dump(quota())},
    ),
    "a quota allows one of two workloads": Case(
        {"quota.yaml": dump(quota()), "web.yaml": dump(web("600Mi"), web("600Mi", name="api"))},
        "quota-room/together",
        {"quota.yaml": dump(quota(memory="1200Mi"))},
    ),
    "one order of the LimitRanges rejects": Case(
        {
            "limits.yaml": dump(limits(name="a", default={"memory": "1Gi"}), limits(name="b", **DEFAULTS)),
            "web.yaml": dump(with_request("512Mi")),
        },
        "order/random",
        {"web.yaml": dump(with_request("256Mi"))},
    ),
    "one environment alone rejects": Case(
        {"limits/dev/a.yaml": dump(limits(**DEFAULTS)), "limits/prod/a.yaml": dump(quota()), "web.yaml": dump(web(""))},
        "unit/rejected-in-environment",
        {"web.yaml": dump(web("256Mi"))},
    ),
    "the LimitRange is a template": Case(
        {"limits.yaml": dump(limits()).replace("1Gi", "{{ max }}"), "web.yaml": dump(web())},
        "unit/unapplied-constraints",
        {"web.yaml": dump(web(namespace="blog"))},
    ),
    "an amount is a variable": Case(
        LIMITS | {"web.yaml": dump(web("${MEMORY}"))}, "manifest/variable", {"limits.yaml": dump(limits("blog"))}
    ),
    "an amount without a namespace is a variable": Case(
        LIMITS | {"web.yaml": dump(web("${MEMORY}", ""))},
        "manifest/variable",
        {"web.yaml": dump(web("${MEMORY}", "blog"))},
    ),
    "one of two amounts is a variable": Case(
        LIMITS | {"web.yaml": dump(with_cpu(web("${MEMORY}")))},
        "manifest/variable",
        {"limits.yaml": dump(limits(max={"cpu": "2"}))},
    ),
    "the number of replicas is a variable": Case(
        {"limits.yaml": dump(quota()), "web.yaml": dump(web("400Mi", replicas="${COUNT}"))}, "manifest/variable", LIMITS
    ),
    "a namespace is a variable": Case(
        LIMITS | {"web.yaml": dump(web(namespace="${TEAM}"))},
        "manifest/variable",
        {"web.yaml": dump(web("1Gi", "${TEAM}"))},
    ),
    "a RuntimeClass is missing": Case(
        {
            "limits.yaml": dump(quota()),
            "web.yaml": dump(web("1Gi")).replace("containers:", "runtimeClassName: kata\n      containers:"),
        },
        "inputs/not-checked",
        LIMITS,
    ),
    "two folders of Flux may be one cluster": Case(
        {
            "clusters/a/sync.yaml": dump(flux_kustomization("main", "limits")),
            "clusters/b/sync.yaml": dump(flux_kustomization("main", "web")),
            "limits/all.yaml": dump(limits()),
            "web/all.yaml": dump(web()),
        },
        "unit/rejected-by-other-unit",
        {
            f"clusters/{name}/gotk-sync.yaml": dump(flux_kustomization("flux-system", f"clusters/{name}"))
            for name in "ab"
        },
    ),
}
RENDERED = {
    "a chart names no namespace": Case(
        LIMITS | chart(web(namespace="{{ .Release.Namespace }}")),
        "unit/unknown-namespace",
        {"podlaw.yaml": "units: [{paths: [chart], namespace: blog}]"},
    ),
    "a chart has a LimitRange without a namespace": Case(
        chart(limits(""), web("256Mi", "")) | {"blog.yaml": dump(web(namespace="default", name="blog"))},
        "unit/rejected-by-other-unit",
        {"blog.yaml": dump(web("1Gi", "default", "blog"))},
    ),
    "a chart with a LimitRange does not render": Case(
        unrendered_chart(limits("")) | {"web.yaml": dump(web())},
        "unit/unapplied-constraints",
        unrendered_chart(web(name="api")),
    ),
    "a subchart has a quota, and its chart does not render": Case(
        unrendered_chart() | unrendered_chart(quota(), folder="chart/charts/sub") | {"web.yaml": dump(web())},
        "unit/unapplied-constraints",
        {"web.yaml": dump(web(namespace="blog"))},
    ),
    "a chart that does not render has a LimitRange for its release": Case(
        unrendered_chart(limits("{{ .Release.Namespace }}")) | {"web.yaml": dump(web())},
        "unit/unapplied-constraints",
        {"podlaw.yaml": "units: [{paths: [chart], namespace: blog}]"},
    ),
    "a chart with a LimitRange needs a values file": Case(
        unrendered_chart(limits()) | {"web.yaml": dump(web("1Gi"))},
        "unit/unapplied-constraints",
        {"chart/values-eu.yaml": "team: shop"},
    ),
    "a chart with a LimitRange fails with one of its values files": Case(
        unrendered_chart(limits(), web("1Gi", name="api"))
        | {"chart/values.yaml": "team: shop", "chart/values-eu.yaml": "team: null", "web.yaml": dump(web("1Gi"))},
        "unit/unapplied-constraints",
        {"podlaw.yaml": "exclude: [chart/values-eu.yaml]"},
    ),
    "two units without a namespace exceed a quota together": Case(
        {"quota.yaml": dump(quota())} | overlay("web", web("600Mi", "")) | overlay("api", web("600Mi", "", "api")),
        "unit/unknown-namespace",
        overlay("api", web("600Mi", "", "api"), namespace="blog"),
    ),
    "a chart and a file without a namespace exceed a quota together": Case(
        {"quota.yaml": dump(quota()), "api.yaml": dump(web("600Mi", "", "api"))} | chart(web("600Mi", "")),
        "unit/unknown-namespace",
        {"api.yaml": dump(web("400Mi", "", "api"))},
    ),
    "Argo CD sets the namespace of a kustomization": Case(
        LIMITS | overlay("apps/shop", web(namespace="dev")) | {"app.yaml": dump(argo(kustomize={"namespace": "shop"}))},
        "unit/unknown-namespace",
        {"app.yaml": dump(argo("shop"))},  # a destination moves only the objects that name no namespace
    ),
    "two units share default": Case(
        overlay("blog", limits("default", "wide", **WIDE), web(namespace="default", name="blog"))
        | overlay("shop", limits("default"), web("256Mi", "default")),
        "unit/rejected-by-other-unit",
        {"podlaw.yaml": "units: [{paths: [blog]}, {paths: [shop]}]"},
    ),
    "a part of a name suggests an environment": Case(
        overlay("apps/qa-dashboard", web())
        | overlay("platform/prod", limits())
        | overlay("platform/qa", limits(**WIDE)),
        "unit/rejected-in-environment",
        {"podlaw.yaml": "units: [{paths: [apps/qa-dashboard, platform/qa]}]"},
    ),
    "the defaults come from a third unit": Case(
        overlay("web", web("")) | overlay("quota", quota()) | overlay("limits", limits(**DEFAULTS)),
        "unit/rejected-by-other-unit",
        cluster("flux", "web", "quota", "limits"),
    ),
    "no kustomization lists the LimitRange": Case(
        overlay("web", web()) | {"web/limits.yaml": dump(limits())},
        "unit/not-deployed",
        {"podlaw.yaml": "exclude: [web/limits.yaml]"},
    ),
    "a patch comes after the target namespace": Case(
        LIMITS
        | overlay("web", web(namespace="old"), patchesJson6902=[MOVE_TO_SHOP])
        | {"sync.yaml": dump(flux_kustomization("web", "web", targetNamespace="dev"))},
        "unit/unknown-namespace",
        overlay("web", web(namespace="old"), patches=[MOVE_TO_SHOP]),
    ),
}
each_case = pytest.mark.parametrize(
    "case",
    [
        *(pytest.param(case, id=name) for name, case in PLAIN.items()),
        *(pytest.param(case, id=name, marks=pytest.mark.renderers) for name, case in RENDERED.items()),
    ],
)


def ignoring(*names):
    return {"podlaw.yaml": dump({"ignore": [{"finding": name, "reason": "It is intended."} for name in names]})}


def failures(ran):
    return {failure["name"] for failure in json.loads(ran.out)["failures"]}


@each_case
def test_the_run_fails_but_its_near_miss_does_not(repository, case):
    ran = repository(case.files, "-o", "json")
    assert (ran.status, failures(ran), ran.err) == (1, {case.finding}, "")
    loses_some_pods = case.finding.startswith(("quota-room/", "order/random"))
    assert json.loads(ran.out)["outcome"] == ("rejected" if loses_some_pods else "not checked")

    ran = repository(case.near_miss)
    assert ran.status == 0, ran


@each_case
def test_an_entry_under_ignore_settles_the_doubt(repository, case):
    assert case.finding in words(repository(case.files, "-v"))
    ran = repository(ignoring(case.finding, "unit/unapplied-patch"))
    assert ran.status == 0, ran
    assert "there is no finding" not in words(ran)


@pytest.mark.renderers
@pytest.mark.parametrize(("namespace", "status"), [("shop", 1), ("blog", 0)])
def test_a_patch_reaches_the_workload_through_two_kustomizations(repository, namespace, status):
    inner = json_patch("Kustomization", "c", "/spec/targetNamespace", namespace)
    outer = json_patch("Kustomization", "b", "/spec/patches", [inner])
    files = LIMITS | {
        "a/sync.yaml": dump(flux_kustomization("a", "b", patches=[outer])),
        "b/sync.yaml": dump(flux_kustomization("b", "c")),
        "c/sync.yaml": dump(flux_kustomization("c", "web")),
        "web/all.yaml": dump(web(namespace="dev")),
    }
    assert repository(files).status == status


# All formats

OF_EACH_KIND = ["the workload names no namespace", "a quota allows 2 of 3 replicas", "an amount is a variable"]


def failed_in_sarif(text):
    return sum(result["level"] == "error" for result in json.loads(text)["runs"][0]["results"])


def failed_in_html(text):
    packed = re.search(r'id="data">([^<]*)', text)[1]
    report = json.loads(zlib.decompress(base64.urlsafe_b64decode(packed)))
    return sum("fails" in item for item in report["objects"] + report["notChecked"])


COUNT_FAILURES = {
    "text": lambda text: text.count("✗ Deployment"),
    "json": lambda text: len(json.loads(text)["failures"]),
    "sarif": failed_in_sarif,
    "github": lambda text: text.count("::error "),
    "junit": lambda text: len(ElementTree.fromstring(text).findall(".//failure")),  # noqa: S314 - our own output
    "html": failed_in_html,
}


@pytest.mark.parametrize("name", OF_EACH_KIND)
@pytest.mark.parametrize("output", COUNT_FAILURES)
def test_each_format_shows_a_failure_once(repository, output, name):
    ran = repository(PLAIN[name].files, "-o", output)
    assert (ran.status, COUNT_FAILURES[output](ran.out)) == (1, 1)

    ran = repository(PLAIN[name].near_miss, "-o", output)
    assert (ran.status, COUNT_FAILURES[output](ran.out)) == (0, 0)


@pytest.mark.parametrize("options", [["--diff"], ["--fix"], ["-vv"]], ids=" ".join)
def test_other_options_keep_the_status(repository, options):
    assert repository(PLAIN["the workload names no namespace"].files, *options).status == 1


@pytest.mark.renderers
@pytest.mark.parametrize("command", ["cases record", "rules try pod.effectiveRequests"])
@pytest.mark.parametrize(("namespace", "is_named"), [("shop", True), ("blog", False)])
def test_other_commands_name_an_unlisted_template(repository, command, namespace, is_named):
    template = dump(limits(namespace)).replace("1Gi", "{{ max }}")
    files = overlay("web", web()) | {"web/limits.yaml": template}
    ran = repository(files, command=command)
    assert ("web/limits.yaml were not applied" in " ".join((ran.out + ran.err).split())) == is_named
    assert repository(files).status == is_named


def test_the_summary_marks_an_error_as_a_failure(repository):
    ran = repository({"web.yaml": dump(web()), "broken.yaml": "apiVersion: v1\nkind: Pod\nspec: [\n"})
    assert ran.status == 2
    assert "✗ 1 error" in ran.out


# The advice


@pytest.mark.parametrize("name", ["the workload names no namespace", "the LimitRange names no namespace"])
def test_the_advised_namespace_settles_the_doubt(repository, name):
    text = words(repository(PLAIN[name].files))
    assert text.count("-n shop") == 1
    assert "applies to nothing" not in text
    assert "✗ 1 rejected" in words(repository({}, "-n", "shop"))


def test_the_right_namespace_may_be_another(repository):
    assert repository(PLAIN["the workload names no namespace"].files, "-n", "blog").status == 0


def test_an_ignored_doubt_hides_no_other(repository):
    files = PLAIN["the LimitRange is a template"].files | {"more.yaml": dump(limits("", "more"))}
    ran = repository(files | ignoring("unit/unapplied-constraints"), "-o", "json")
    assert failures(ran) == {"unit/unknown-namespace"}


def test_an_ignored_variable_passes_a_strict_run_without_a_tick(repository):
    ran = repository(PLAIN["an amount is a variable"].files | ignoring("manifest/variable"), "--strict")
    assert "? Deployment shop/web" in ran.out
    assert ran.status == 0


def test_a_later_named_file_replaces_a_limit_range(repository):
    files = LIMITS | {"wider.yaml": dump(limits(**WIDE)), "web.yaml": dump(web())}
    assert repository(files, "-f", "limits.yaml", "wider.yaml", "web.yaml").status == 0


# House rules


@pytest.mark.parametrize(("effect", "status"), [("deny", 1), ("warn", 0)])
def test_a_variable_fails_the_run_if_a_house_rule_could_reject(repository, tmp_path, effect, status):
    rule = {"name": "small", "for each": {"container": "pod.containers"}, effect: "the container is too large"}
    rules = house(tmp_path / "rules", rule | {"when": '(container.limits["memory"] otherwise 0) > 1Gi'})
    ran = repository({"web.yaml": dump(web("${MEMORY}"))}, "--rules", rules)
    assert ran.status == status, ran


# What belongs to somebody else

MESH = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop", "labels": {"istio-injection": "enabled"}}}
LONE_POD = manifest("v1", "Pod", "web", "shop", web("256Mi")["spec"]["template"]["spec"])


@pytest.mark.parametrize("workload", [web("256Mi"), LONE_POD], ids=["Deployment", "Pod"])
def test_a_sidecar_fails_only_a_strict_run(repository, workload):
    ran = repository({"all.yaml": dump(MESH, limits(), workload)})
    assert "? 1 not checked" in ran.out
    assert ran.status == 0
    assert json.loads(repository({}, "-o", "json").out)["pods"][0]["outcome"] == "not checked"
    assert repository({}, "--strict").status == 1


@pytest.mark.parametrize(("namespace", "status"), [("blog", 0), ("", 1)])
def test_a_sidecar_hides_no_failure(repository, namespace, status):
    files = {"all.yaml": dump(MESH, limits(**WIDE), limits(namespace, "small"), web())}
    assert repository(files).status == status


@pytest.mark.renderers
@pytest.mark.parametrize(
    "files",
    [overlay("tools", resources=[REMOTE]), chart(web("{{ .Values.size.memory }}", "blog", name="tool"))],
    ids=["remote base", "chart that needs values"],
)
def test_what_podlaw_does_not_render_keeps_its_question_mark(repository, files):
    ran = repository(LIMITS | files | {"web.yaml": dump(web("256Mi"))})
    assert "? 1 unit not rendered, 1 admitted" in words(ran)
    assert ran.status == 0


def test_folders_of_two_environments_are_apart(repository):
    files = {
        "clusters/dev/all.yaml": dump(limits(name="wide", **WIDE), web()),
        "clusters/prod/all.yaml": dump(limits()),
    }
    assert repository(files).status == 0


@pytest.mark.renderers
def test_two_bootstrapped_clusters_are_apart(repository):
    files = cluster("clusters/staging", "web") | cluster("clusters/production", "limits")
    assert repository(files | overlay("web", web()) | overlay("limits", limits()), "--strict").status == 0


@pytest.mark.parametrize(("pattern", "status"), [("other", 1), ("examples", 0)])
def test_a_sample_applies_until_it_is_excluded(repository, pattern, status):
    files = {"examples/limits.yaml": dump(limits()), "web.yaml": dump(web()), "podlaw.yaml": f"exclude: [{pattern}]"}
    assert repository(files).status == status


# What keeps podlaw from doing its work

FINE = {"fine.yaml": dump(web("256Mi", name="fine"))}


@pytest.mark.parametrize("files", [chart(web("1Gi")), overlay("web", web("1Gi"))], ids=["Helm", "Kustomize"])
def test_a_missing_program_is_an_error(repository, monkeypatch, files):
    monkeypatch.setenv("PATH", "")
    ran = repository(LIMITS | FINE | files)
    assert (ran.status, words(ran).count("install"), words(ran).count("--no-render")) == (2, 1, 1), ran
    assert repository({}, "--no-render").status == 0


def test_a_missing_program_is_told_once(repository, monkeypatch):
    monkeypatch.setenv("PATH", "")
    ran = repository({f"{name}/Chart.yaml": CHART for name in "abc"})
    assert ran.err == "podlaw: Chart a and 2 more: not checked: install helm, or use --no-render\n"


@pytest.mark.renderers
@pytest.mark.parametrize(("namespace", "is_recorded"), [("shop", False), ("blog", True)])
def test_no_case_is_recorded_without_the_limit_range_of_another_unit(repository, namespace, is_recorded):
    files = overlay("web", web()) | {"limits.yaml": dump(limits(namespace, max={"memory": "${MAX}"}))}
    assert bool(repository(files, command="cases record").out) == is_recorded


def test_an_unreadable_kustomization_is_an_error(repository):
    assert repository(LIMITS | FINE | {"web/kustomization.yaml": "- all.yaml"}).status == 2
    assert repository({"podlaw.yaml": "exclude: [web]"}).status == 0


@pytest.mark.renderers
def test_a_kustomization_that_does_not_build_is_an_error(repository):
    ran = repository(LIMITS | FINE | overlay("web", web("1Gi"), resources=["gone.yaml"]))
    assert "Kustomization web: not checked: `kustomize build` fails here" in ran.err
    assert ran.status == 2
    assert repository({}, "--no-render").status == 0
    assert repository({"podlaw.yaml": "exclude: [web]"}).status == 0
    assert repository(ignoring("unit/not-rendered")).status == 0

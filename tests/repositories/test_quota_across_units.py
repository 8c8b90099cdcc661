"""Nodes, autoscalers and Services count for a quota, even if they are in another unit than the workload."""

import json
import re

import pytest
import yaml

from tests.builders import deployment, limit_range, manifest, namespace, node, quota, within
from tests.cluster.fake_cluster import PLURALS, fake_cluster
from tests.repositories.manifests import words
from tests.repositories.quotas import NODES, autoscaler, budget, charts, daemon_set, service

pytestmark = pytest.mark.usefixtures("rendered")
SMALL_DEFAULTS = limit_range(defaultRequest={"cpu": "100m"})


def overlay(folder, *objects):
    return {
        f"{folder}/kustomization.yaml": "resources: [all.yaml]",
        f"{folder}/all.yaml": yaml.safe_dump_all(objects),
    }


@pytest.mark.parametrize("where", ["shop", ""], ids=["its namespace", "no namespace"])
@pytest.mark.parametrize(("pods", "status"), [("2", 1), ("3", 0)])
def test_the_nodes_in_a_folder_count_for_a_chart(verdict, where, pods, status):
    assert verdict(charts(within(where, daemon_set())), NODES, [budget({"pods": pods})])[0] == status


@pytest.mark.parametrize(("folder", "status"), [("prod", 1), ("dev", 0)])
def test_the_nodes_of_another_environment_do_not_count(repository, folder, status):
    files = overlay("agent/prod", daemon_set(), budget({"pods": "2"}))
    assert repository(files | {f"nodes/{folder}/all.yaml": yaml.safe_dump_all(NODES)}).status == status


@pytest.mark.parametrize(
    ("name", "pods", "status"), [("new", "3", 1), ("new", "4", 0), ("node-0", "2", 1), ("node-0", "3", 0)]
)
def test_why_counts_the_nodes_of_both_the_files_and_the_cluster(repository, tmp_path, name, pods, status):
    files = {"agent.yaml": yaml.safe_dump_all([daemon_set(), node(name)])}
    with fake_cluster(tmp_path, namespace(), *NODES, quota({"pods": pods})) as cluster:
        assert repository(files, "--kubeconfig", str(cluster.kubeconfig), command="why").status == status


three_of_a_resource = pytest.mark.parametrize(
    ("others", "resource"),
    [([autoscaler("scaler", 3)], "pods"), ([service(name) for name in "abc"], "services")],
    ids=["an autoscaler", "Services"],
)


@three_of_a_resource
@pytest.mark.parametrize("beside", [[], [within("blog", deployment(name="blog"))]], ids=["alone", "beside a workload"])
@pytest.mark.parametrize("namespaces", [("shop", "shop"), ("shop", ""), ("", "shop"), ("", "")], ids="/".join)
@pytest.mark.parametrize(("hard", "status"), [("2", 1), ("3", 0)])
def test_objects_in_a_unit_without_the_workload(repository, others, resource, beside, namespaces, hard, status):  # noqa: PLR0913, PLR0917
    of_workload, of_others = namespaces
    files = charts(within(of_workload, deployment())) | {
        "others.yaml": yaml.safe_dump_all([*(within(of_others, item) for item in others), *beside]),
        "quota.yaml": yaml.safe_dump(budget({resource: hard})),
    }
    ran = repository(files)
    assert ran.status == status
    if not of_others:
        assert ("-n shop" in words(ran)) == bool(status)
    assert repository({}, "-n", "shop").status == status


@three_of_a_resource
@pytest.mark.parametrize(
    ("folder", "where", "status"), [("others/prod", "", 1), ("others/dev", "", 0), ("others/prod", "blog", 0)]
)
def test_objects_of_another_environment_or_namespace_do_not_count(repository, others, resource, folder, where, status):  # noqa: PLR0913, PLR0917
    files = overlay("web/prod", deployment(), budget({resource: "2"}))
    assert repository(files | overlay(folder, *(within(where, item) for item in others))).status == status


def test_both_halves_of_the_advice_about_nodes_work(repository):
    report = words(repository(overlay("agent", daemon_set(), budget({"pods": "2"})) | overlay("nodes", *NODES)))
    assert "leave those objects out of this run" in report
    assert repository({}, "-f", "agent").status == 0

    needed = re.search(r"Raise pods of quota budget to (\d+)", report)[1]
    assert repository(overlay("agent", daemon_set(), budget({"pods": needed}))).status == 0


def test_the_settings_can_keep_nodes_apart(repository):
    files = overlay("agent", daemon_set(), budget({"pods": "2"})) | overlay("nodes", *NODES)
    assert repository(files | {"podlaw.yaml": "units: [{paths: [agent]}, {paths: [nodes]}]"}).status == 0


@pytest.mark.parametrize(("pods", "status"), [("2", 1), ("3", 0)])
def test_only_the_nodes_in_the_environment_of_the_quota_count(repository, pods, status):
    files = charts(daemon_set()) | overlay("limits/dev", budget({"pods": pods}))
    files |= {"nodes/dev/all.yaml": yaml.safe_dump_all(NODES), "nodes/prod/all.yaml": yaml.safe_dump(node("large"))}
    assert repository(files).status == status


@pytest.mark.parametrize("paths", [["."], ["nodes.yaml", "quota.yaml", "apps"]], ids=["found", "named"])
@pytest.mark.parametrize(("pods", "status"), [("3", 1), ("4", 0)])
def test_a_daemon_set_adds_up_with_the_workloads_of_an_earlier_unit(repository, paths, pods, status):
    files = overlay("apps/api", within("", deployment())) | overlay("apps/zagent", within("", daemon_set()))
    files |= {"nodes.yaml": yaml.safe_dump_all(NODES), "quota.yaml": yaml.safe_dump(budget({"pods": pods}))}
    assert repository(files, "-f", *paths).status == status


@pytest.mark.parametrize(("folder", "status"), [("prod", 1), ("dev", 0)])
def test_a_plain_autoscaler_counts_only_in_its_environment(repository, folder, status):
    files = overlay("web/prod", deployment(), budget({"pods": "2"}))
    assert repository(files | {f"scale/{folder}/web.yaml": yaml.safe_dump(autoscaler("scaler", 3))}).status == status


@pytest.mark.parametrize(("pods", "status"), [("2", 1), ("3", 0)])
def test_an_autoscaler_may_scale_a_chart_that_has_its_own_quota(verdict, pods, status):
    files = charts(within("", deployment()))
    files["web/templates/web.yaml"] += "---\n" + yaml.safe_dump(within("", budget({"pods": pods})))
    assert verdict(files, [within("", autoscaler("scaler", 3))])[0] == status


@pytest.mark.parametrize(("pods", "status"), [("2", 1), ("4", 0)])
def test_an_autoscaler_need_not_go_with_the_workloads_that_lack_a_namespace_too(verdict, pods, status):
    anywhere = [within("", item) for item in (deployment(name="api"), autoscaler("scaler", 3), budget({"pods": pods}))]
    assert verdict({}, [deployment(), budget({"pods": pods}), *anywhere])[0] == status


@pytest.mark.parametrize("where", ["shop", ""], ids=["its namespace", "no namespace"])
def test_an_autoscaler_of_another_unit_removes_no_shortage(repository, where):
    capping = autoscaler("scaler", 1)
    capping["spec"]["maxReplicas"] = 1
    files = overlay("web", within(where, deployment(replicas=3))) | overlay("scale", capping)
    assert repository(files | {"quota.yaml": yaml.safe_dump(budget({"pods": "2"}))}).status == 1


def test_a_service_of_another_unit_does_not_replace_its_namesake(repository):
    balancer = service("web")
    balancer["spec"]["type"] = "LoadBalancer"
    files = overlay("web", deployment(), balancer, budget({"services.loadbalancers": "0"}))
    assert "1 rejected" in words(repository(files | overlay("zlocal", service("web"))))


@pytest.mark.parametrize(("folder", "status"), [("prod", 0), ("dev", 1)])
def test_an_autoscaler_counts_only_for_plain_workloads_of_its_environment(repository, folder, status):
    files = {"dev/web.yaml": yaml.safe_dump_all([deployment(), budget({"pods": "2"})])}
    assert repository(files | overlay(f"scale/{folder}", autoscaler("scaler", 3))).status == status


@pytest.mark.parametrize(("services", "status"), [("0", 1), ("1", 0)])
def test_the_services_of_different_environments_do_not_add_up(repository, services, status):
    files = overlay("web", deployment(), budget({"services": services}))
    assert repository(files | overlay("db/dev", service("a")) | overlay("db/prod", service("b"))).status == status


@pytest.mark.parametrize(("folder", "status"), [("prd", 0), ("test", 1)])
def test_an_autoscaler_goes_with_the_overlay_of_its_name(repository, folder, status):
    files = overlay("web/test", deployment(), budget({"pods": "2"}))
    files |= overlay("web/prd", deployment(), budget({"pods": "9"}))
    assert repository(files | overlay(f"scale/{folder}", autoscaler("scaler", 3))).status == status


@pytest.mark.parametrize(("least", "status"), [(2, 0), (3, 1)])
def test_a_harmless_autoscaler_does_not_add_up_an_example(repository, least, status):
    files = overlay("web", deployment(replicas=2)) | overlay("examples/demo", deployment(name="demo", replicas=2))
    files |= overlay("scale", autoscaler("scaler", least)) | {"quota.yaml": yaml.safe_dump(budget({"pods": "2"}))}
    assert repository(files).status == status


def test_the_advice_is_about_the_objects_that_exceed_the_quota(repository):
    files = overlay("agent", daemon_set(), budget({"pods": "2", "services": "5"})) | overlay("nodes", *NODES)
    report = words(repository(files | overlay("extra", within("", service("a")))))
    assert "nodes/all.yaml" in report
    assert "-n shop" not in report


def services(folder, names, where="shop"):
    return overlay(folder, *(within(where, service(name)) for name in names))


def quota_file(hard, where="shop", path="quota.yaml"):
    return {path: yaml.safe_dump(within(where, budget({"services": hard})))}


@pytest.mark.parametrize(
    "files",
    [
        services("mail", "abc"),
        services("mail", "ab") | services("dns", "c"),
        services("mail", "ab") | {"dns.yaml": yaml.safe_dump(service("c"))},
        services("mail", "ab") | services("dns", "c", where=""),
        charts(*map(service, "abc")),
        {"all.yaml": yaml.safe_dump_all(within("", service(name)) for name in "abc")},
        services("mail", "abc") | overlay("blog", within("blog", deployment())),
        services("mail/prod", "abc") | overlay("web/dev", deployment()),
        overlay("mail", *map(service, "abc"), within("blog", deployment())),
        services("mail", "abc") | charts(within("", deployment())),
        services("mail/eu", "a") | services("mail/us", "abc"),
    ],
    ids=[
        "one overlay",
        "two overlays",
        "an overlay and a file",
        "one without a namespace",
        "charts",
        "a file without a namespace",
        "a workload in another namespace",
        "a workload in another environment",
        "a workload in the same unit",
        "a workload without a namespace",
        "the larger variant",
    ],
)
@pytest.mark.parametrize("where", ["shop", ""], ids=["its namespace", "no namespace"])
@pytest.mark.parametrize(("hard", "status"), [("2", 1), ("3", 0)])
def test_services_count_where_no_workload_runs(repository, files, where, hard, status):
    assert repository(files | quota_file(hard, where)).status == status


@pytest.mark.parametrize(
    "files",
    [
        services("mail", "abc", where="blog") | quota_file("2"),
        services("mail/dev", "abc") | quota_file("2", path="limits/prod/quota.yaml"),
        services("mail/dev", "ab") | services("mail/prod", "cd") | quota_file("2"),
        services("mail/eu", "ab") | services("mail/us", "ac") | quota_file("2"),
        services("mail/eu", "a")
        | services("mail/us", "abc")
        | overlay("limits/eu", budget({"services": "1"}))
        | overlay("limits/us", budget({"services": "3"})),
        services("mail", "ab") | services("dns", "cd", where="blog") | quota_file("2", where=""),
        services("mail", "abc") | {"quota.yaml": yaml.safe_dump(budget({"pods": "2"}))},
        services("mail", "abc")
        | overlay("limits", budget({"services": "2"}))
        | {"podlaw.yaml": "units: [{paths: [mail]}, {paths: [limits]}]"},
        services("mail/prd", "abc")
        | overlay("web/test", deployment(), budget({"services": "2"}))
        | overlay("web/prd", deployment()),
    ],
    ids=[
        "another namespace",
        "another environment",
        "two environments",
        "variants",
        "variants with a quota each",
        "two namespaces",
        "another resource",
        "listed apart",
        "named like another overlay",
    ],
)
def test_services_that_do_not_meet_under_a_quota_pass(repository, files):
    assert repository(files).status == 0


@pytest.mark.parametrize("command", ["evaluate", "audit"])
def test_the_advice_about_a_quota_without_workloads_works(repository, command):
    elsewhere = overlay("blog", within("blog", deployment()))  # an audit needs some Pod
    ran = repository(services("mail", "ab") | services("dns", "c") | quota_file("2") | elsewhere, command=command)
    assert ran.status == 1
    assert "too small if it is deployed with dns/all.yaml, mail/all.yaml" in words(ran)
    assert repository({}, "-f", "blog", "mail", "quota.yaml", command=command).status == 0

    needed = re.search(r"Raise services of quota budget to (\d+)", words(ran))[1]
    assert repository(quota_file(needed), command=command).status == 0


@pytest.mark.parametrize(("paths", "status"), [("b.yaml a.yaml s.yaml", 1), ("a.yaml b.yaml s.yaml", 0), (".", 1)])
def test_a_quota_without_workloads_is_replaced_only_in_a_chosen_order(repository, paths, status):
    files = quota_file("2", path="a.yaml") | quota_file("3", path="b.yaml")
    files["s.yaml"] = yaml.safe_dump_all(within("", service(name)) for name in "abc")
    files["blog.yaml"] = yaml.safe_dump(within("blog", deployment()))
    assert repository(files, "-f", *paths.split()).status == status


@pytest.mark.parametrize(("hard", "status"), [("2", 1), ("3", 0)])
def test_ignoring_a_workload_without_a_namespace_hides_no_shortage_of_services(repository, hard, status):
    files = services("mail", "abc") | charts(within("", deployment())) | quota_file(hard)
    settings = "ignore: [{finding: unit/unknown-namespace, reason: The chart goes to blog.}]"
    assert repository(files | {"podlaw.yaml": settings}).status == status


def test_a_quota_is_not_questioned_beside_the_workload_that_shows_its_shortage(repository):
    ran = repository(services("mail", "abc") | overlay("web", deployment()) | quota_file("2"), "-o", "json")
    assert len(json.loads(ran.out)["failures"]) == 1


def used_quota(used):
    return budget({"services": "2"}) | {"status": {"hard": {"services": "2"}, "used": {"services": used}}}


@pytest.mark.parametrize(
    "files",
    [
        services("mail", "a"),
        services("mail", "a") | overlay("web", deployment()),
        services("mail", "a", where=""),
        charts(service("a")),
        overlay("web", within("", deployment()), within("", service("a"))),
    ],
    ids=["no workload", "a workload in another unit", "no namespace", "a chart", "a workload without a namespace"],
)
@pytest.mark.parametrize(("used", "status"), [("2", 1), ("1", 0)])
def test_services_need_room_beside_the_usage_that_a_quota_reports(repository, files, used, status):
    ran = repository(files | {"quota.yaml": yaml.safe_dump(used_quota(used))})
    assert ran.status == status
    assert ("remove the status of the quota" in words(ran)) == bool(status)
    assert repository(quota_file("2")).status == 0


def stored_service(name):
    stored = service(name)
    stored["metadata"]["uid"] = name
    return stored


def test_a_stored_service_is_a_part_of_the_usage_that_a_quota_reports(repository):
    files = overlay("mail", stored_service("a")) | {"quota.yaml": yaml.safe_dump(used_quota("2"))}
    assert repository(files).status == 0


def test_a_stored_service_does_not_vouch_for_its_namesake(repository):
    files = overlay("web", within("blog", deployment()), deployment())
    files |= overlay("mail", within("blog", stored_service("a")), service("a"))
    quotas = yaml.safe_dump_all([within("blog", used_quota("2")), used_quota("2")])
    assert repository(files | {"quota.yaml": quotas}).status == 1


@pytest.fixture
def full_cluster(tmp_path, monkeypatch):
    """A cluster in which the Services `a` and `b` use up the quota of `shop`."""
    monkeypatch.setitem(PLURALS, "Service", "services")
    with fake_cluster(tmp_path, namespace(), used_quota("2"), stored_service("a"), stored_service("b")) as cluster:
        cluster.documents["/api/v1"] = {"resources": [{"name": "services", "kind": "Service", "namespaced": True}]}
        yield cluster


@pytest.mark.parametrize(
    "files",
    [
        lambda name: services("mail", [name]) | overlay("web", deployment()),
        lambda name: services("mail", [name]) | overlay("web", deployment()) | quota_file("2"),
        lambda name: services("mail", [name]) | overlay("web", deployment()) | {"q.yaml": yaml.dump(used_quota("2"))},
        lambda name: {"all.yaml": yaml.safe_dump_all([service(name), within("blog", deployment())])},
        lambda name: overlay("web", service(name), deployment()) | overlay("limits/dev", SMALL_DEFAULTS),
    ],
    ids=[
        "another unit",
        "a file with the quota",
        "an export of the quota",
        "another namespace",
        "a LimitRange in doubt",
    ],
)
@pytest.mark.parametrize(("name", "status"), [("a", 0), ("new", 1)])
def test_why_needs_room_for_a_service_only_if_it_is_new(repository, full_cluster, files, name, status):
    assert repository(files(name), "--kubeconfig", str(full_cluster.kubeconfig), command="why").status == status


@pytest.mark.parametrize(("hard", "status"), [("3", 1), ("4", 0)])
def test_why_counts_new_services_against_the_quota_that_the_files_raise(repository, full_cluster, hard, status):
    files = services("mail", "cd") | overlay("web", deployment()) | quota_file(hard)
    assert repository(files, "--kubeconfig", str(full_cluster.kubeconfig), command="why").status == status


@pytest.mark.parametrize(("folder", "status"), [("dev", 1), ("prod", 0)])
def test_why_lets_no_other_environment_raise_a_quota(repository, full_cluster, folder, status):
    files = services("mail/prod", "c") | overlay("blog", within("blog", deployment()))
    files |= quota_file("3", path=f"limits/{folder}/quota.yaml")
    assert repository(files, "--kubeconfig", str(full_cluster.kubeconfig), command="why").status == status


@pytest.mark.parametrize(("dev", "prod", "status"), [("small", "large", 0), ("large", "small", 1)])
def test_why_gives_a_service_the_quota_that_its_environment_includes(repository, full_cluster, dev, prod, status):
    files = services("mail/prod", "c") | overlay("blog", within("blog", deployment()))
    files |= overlay("small", budget({"services": "2"})) | overlay("large", budget({"services": "3"}))
    files["limits/dev/kustomization.yaml"] = f"resources: [../../{dev}]"
    files["limits/prod/kustomization.yaml"] = f"resources: [../../{prod}]"
    assert repository(files, "--kubeconfig", str(full_cluster.kubeconfig), command="why").status == status


@pytest.mark.parametrize(("name", "status"), [("b", 0), ("new", 1)])
def test_why_does_not_give_all_plain_services_the_quota_of_the_first(repository, full_cluster, name, status):
    files = {"dev/a.yaml": yaml.safe_dump(service("a")), "prod/b.yaml": yaml.safe_dump(service(name))}
    files |= overlay("limits/dev", budget({"services": "9"})) | overlay("limits/prod", budget({"services": "2"}))
    files |= overlay("blog", within("blog", deployment()))
    assert repository(files, "--kubeconfig", str(full_cluster.kubeconfig), command="why").status == status


def test_why_keeps_the_stored_quota_if_the_files_have_several_versions(repository, full_cluster):
    files = services("mail", "c") | overlay("blog", within("blog", deployment()))
    files |= overlay("limits/eu", budget({"services": "3"})) | overlay("limits/us", budget({"services": "2"}))
    assert repository(files, "--kubeconfig", str(full_cluster.kubeconfig), command="why").status == 1


@pytest.mark.parametrize(
    "files", [services("mail", "c"), {"mail/prod/c.yaml": yaml.safe_dump(service("c"))}], ids=["an overlay", "a file"]
)
@pytest.mark.parametrize(("hard", "status"), [("2", 1), ("3", 0)])
def test_why_raises_the_quota_for_a_unit_that_names_no_environment(repository, full_cluster, files, hard, status):
    files = files | overlay("blog", within("blog", deployment())) | overlay("limits/prod", budget({"services": hard}))
    assert repository(files, "--kubeconfig", str(full_cluster.kubeconfig), command="why").status == status


@pytest.mark.parametrize(("used", "status"), [("2", 1), ("1", 0)])
def test_why_tries_a_pod_beside_the_usage_of_a_quota_in_doubt(repository, full_cluster, used, status):
    files = overlay("web", deployment()) | overlay("limits/dev", quota({"pods": "2"}, used={"pods": used}))
    files |= overlay("limits/prod", quota({"pods": "9"}))
    assert repository(files, "--kubeconfig", str(full_cluster.kubeconfig), command="why").status == status


@pytest.mark.parametrize(
    "other",
    [
        {"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": "reader"}},
        manifest("ConfigMap", "settings"),
    ],
    ids=["no access to a namespace that is not needed", "an exceeded quota for another kind"],
)
def test_why_says_nothing_about_quotas_that_count_no_object(repository, full_cluster, other):
    full_cluster.apply(used_quota("3"))
    full_cluster.forbidden = ("/default/resourcequotas", "/apis/rbac.authorization.k8s.io/v1")
    files = {"all.yaml": yaml.safe_dump_all([other, within("blog", deployment())])}
    assert repository(files, "--kubeconfig", str(full_cluster.kubeconfig), "--strict", command="why").status == 0


@pytest.mark.parametrize(
    ("files", "resource"),
    [(services("mail", "a"), "resourcequotas"), (overlay("limits", SMALL_DEFAULTS), "deployments")],
    ids=["the quotas of a Service", "the workloads under a new LimitRange"],
)
@pytest.mark.parametrize(("forbidden", "status"), [("shop", 1), ("other", 0)])
def test_why_says_what_it_cannot_read_for_a_unit(repository, full_cluster, files, resource, forbidden, status):  # noqa: PLR0913, PLR0917
    full_cluster.forbidden = (f"/{forbidden}/{resource}",)
    full_cluster.apply(deployment())
    files = files | overlay("blog", within("blog", deployment()))
    ran = repository(files, "--kubeconfig", str(full_cluster.kubeconfig), command="why")
    assert ran.status == 0
    assert ("not checked" in words(ran)) == bool(status)
    assert repository({}, "--kubeconfig", str(full_cluster.kubeconfig), "--strict", command="why").status == status


def generated_quota(ran):
    (generated,) = (item for item in yaml.safe_load_all(ran.out) if item["metadata"]["name"] == "budget")
    return generated


@pytest.mark.parametrize(
    ("files", "resource", "needed"),
    [
        (services("mail", "ab") | services("dns", "c"), "services", 3),
        (services("mail", "ab") | overlay("web", deployment(), service("c")), "services", 3),
        (services("mail/dev", "ab") | services("mail/prod", "cde"), "services", 3),
        (services("mail", "ab") | services("dns", "cd", where="blog"), "services", 2),
        (services("mail", "ab") | charts(deployment(), deployment(name="api")), "services", 2),
        # At 9 replicas, a rolling update adds 25%, rounded up.
        (overlay("web", deployment()) | overlay("scale", autoscaler("scaler", 3)), "pods", 12),
        (overlay("agent", daemon_set()) | overlay("nodes", *NODES), "pods", 3),
    ],
    ids=["no workload", "a workload", "environments", "namespaces", "a shared namespace", "an autoscaler", "Nodes"],
)
def test_the_generated_quota_has_room_for_the_objects_of_other_units(repository, files, resource, needed):
    ran = repository(files | {"quota.yaml": yaml.safe_dump(budget({resource: "1"}))}, "-o", "yaml", command="quota")
    generated = generated_quota(ran)
    assert int(generated["spec"]["hard"][resource]) == needed
    assert repository({"quota.yaml": yaml.safe_dump(generated)}).status == 0

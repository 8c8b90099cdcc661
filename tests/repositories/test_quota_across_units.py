"""Nodes, autoscalers and Services count for a quota, even if they are in another unit than the workload."""

import re

import pytest
import yaml

from tests.builders import deployment, namespace, node, quota, within
from tests.cluster.fake_cluster import fake_cluster
from tests.repositories.manifests import words
from tests.repositories.quotas import NODES, autoscaler, budget, charts, daemon_set, service

pytestmark = pytest.mark.usefixtures("rendered")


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

"""Whatever takes room in a quota also does so if the quota only may apply, is partly used, or meets other defaults."""

import pytest
import yaml

from tests.builders import container, deployment, limit_range, manifest, namespace, node, pod, quota, within
from tests.cluster.fake_cluster import fake_cluster
from tests.repositories.manifests import CHART, words
from tests.repositories.quotas import NODES, autoscaler, budget, charts, daemon_set, service

RANGES = [limit_range("a", default={"memory": "128Mi"}), limit_range("b", default={"memory": "512Mi"})]
THREE_PODS = {
    "replicas": ([deployment(replicas=3)], []),
    "an autoscaler": ([deployment(), autoscaler("scaler", 3)], []),
    "a DaemonSet": ([daemon_set()], NODES),
}
three_pods = pytest.mark.parametrize(("objects", "nodes"), THREE_PODS.values(), ids=THREE_PODS)


@three_pods
@pytest.mark.parametrize(("pods", "status"), [("2", 1), ("3", 0)])
def test_a_quota_that_reports_usage_is_too_small_even_without_it(verdict, objects, nodes, pods, status):
    assert verdict({}, [*objects, *nodes, quota({"pods": pods}, used={"pods": "1"})])[0] == status


@pytest.mark.parametrize(("pods", "status"), [("5", 1), ("6", 0)])
@pytest.mark.usefixtures("rendered")
def test_charts_together_exceed_a_quota_that_reports_usage(verdict, pods, status):
    files = charts(deployment(name="api", replicas=3), deployment(name="db", replicas=3))
    assert verdict(files, [quota({"pods": pods}, used={"pods": "1"})])[0] == status


@three_pods
@pytest.mark.parametrize(("pods", "expected"), [("2", (1, "not checked")), ("3", (0, "admitted"))])
@pytest.mark.parametrize("namespaces", [["shop"], ["shop", "blog"]], ids=["one namespace", "two namespaces"])
def test_a_quota_that_may_apply(verdict, objects, nodes, pods, expected, namespaces):  # noqa: PLR0913, PLR0917
    quotas = [within(name, budget({"pods": pods})) for name in namespaces]
    assert verdict({}, [*(within("", item) for item in objects), *nodes, *quotas]) == expected


@pytest.mark.parametrize(("services", "expected"), [("1", (1, "not checked")), ("2", (0, "admitted"))])
@pytest.mark.parametrize("namespaces", [["shop"], ["shop", "blog"]], ids=["one namespace", "two namespaces"])
def test_services_count_in_a_quota_that_may_apply(verdict, services, expected, namespaces):
    objects = [within("", item) for item in (deployment(), service("web"), service("admin"))]
    assert verdict({}, [*objects, *(within(name, budget({"services": services})) for name in namespaces)]) == expected


@three_pods
@pytest.mark.parametrize("step", [1, -1], ids=["lower default first", "higher default first"])
@pytest.mark.parametrize(("memory", "expected"), [("1Gi", (1, "rejected")), ("1536Mi", (0, "admitted"))])
def test_a_quota_needs_room_for_the_higher_default(verdict, objects, nodes, step, memory, expected):  # noqa: PLR0913, PLR0917
    assert verdict({}, [*objects, *nodes, *RANGES[::step], budget({"limits.memory": memory})]) == expected


@pytest.mark.parametrize("step", [1, -1], ids=["lower default first", "higher default first"])
@pytest.mark.parametrize(("used", "status"), [("1Gi", 1), ("512Mi", 0)])
def test_the_usage_of_others_counts_in_every_order(verdict, step, used, status):
    job = manifest("Job", "", "batch/v1", spec={"parallelism": 3, "template": deployment()["spec"]["template"]})
    job["metadata"] = {"generateName": "report-", "namespace": "shop"}  # so it cannot be a part of the usage
    job["spec"]["template"]["spec"]["restartPolicy"] = "Never"
    assert verdict({}, [job, *RANGES[::step], quota({"limits.memory": "2Gi"}, {"limits.memory": used})])[0] == status


@pytest.mark.parametrize(("pods", "expected"), [("2", (1, "rejected")), ("4", (0, "admitted"))])
@pytest.mark.usefixtures("rendered")
def test_nodes_count_although_charts_share_the_namespace_default(verdict, pods, expected):
    files = charts(within("default", deployment(name="api")))
    shared = [within("default", item) for item in (deployment(), budget({"pods": "9"}))]
    assert verdict(files, [*shared, daemon_set(), *NODES, budget({"pods": pods})]) == expected


def test_the_advice_about_another_order_helps(repository):
    def run(*ranges):
        objects = [deployment(replicas=3), *ranges, budget({"limits.memory": "1Gi"})]
        return repository({"web.yaml": yaml.safe_dump_all(objects)})

    assert "give b the same defaults as the others" in words(run(*RANGES))
    assert run(RANGES[0], limit_range("b", default={"memory": "128Mi"})).status == 0


@pytest.mark.parametrize(("pods", "expected"), [("2", (1, "not checked")), ("3", (0, "admitted"))])
@pytest.mark.usefixtures("rendered")
def test_charts_with_their_own_limit_ranges_add_up_under_a_quota_that_may_apply(verdict, pods, expected):
    files = charts(deployment(name="api", replicas=2), deployment(name="db"))
    for name, own in zip(("api", "db"), RANGES, strict=True):
        files[f"{name}/templates/web.yaml"] += "---\n" + yaml.safe_dump(own)
    assert verdict(files, [budget({"pods": pods})]) == expected


def capping_autoscaler():
    scaler = autoscaler("scaler", 1)
    scaler["spec"]["maxReplicas"] = 1
    return scaler


@pytest.mark.parametrize(("file", "namespace"), [("prod/other.yaml", ""), ("dev/other.yaml", "default")])
@pytest.mark.parametrize(
    ("others", "hard", "status"),
    [([capping_autoscaler()], {"pods": "2"}, 1), ([service("a"), service("b")], {"services": "1"}, 0)],
    ids=["an autoscaler", "Services"],
)
def test_objects_that_are_deployed_elsewhere_do_not_count(repository, file, namespace, others, hard, status):  # noqa: PLR0913, PLR0917
    files = {
        "dev/web.yaml": yaml.safe_dump_all([within("", deployment(replicas=3)), budget(hard)]),
        file: yaml.safe_dump_all([within(namespace, item) for item in others]),
    }
    assert repository(files).status == status


@pytest.mark.parametrize(("memory", "status"), [("1Gi", 1), ("1536Mi", 0)])
def test_limit_ranges_with_the_same_generated_name_take_turns(verdict, memory, status):
    ranges = [item | {"metadata": {"generateName": "limits-", "namespace": "shop"}} for item in RANGES]
    assert verdict({}, [deployment(replicas=3), *ranges, budget({"limits.memory": memory})])[0] == status


def test_an_accepted_doubt_is_not_blamed_on_the_order(verdict):
    settings = {"podlaw.yaml": "ignore: [{finding: manifest/empty-amount, reason: known}]"}
    workload = deployment(container(limits={"cpu": None}))
    assert verdict(settings, [workload, *RANGES, budget({"limits.cpu": "1"})])[0] == 0


def test_a_shortage_in_another_order_keeps_the_advice_about_counting_twice(repository):
    objects = [pod(name="a"), pod(name="b"), *RANGES, quota({"limits.memory": "1Gi"}, {"limits.memory": "256Mi"})]
    assert "change neither quota nor replicas yet" in words(repository({"web.yaml": yaml.safe_dump_all(objects)}))


def test_a_service_that_exceeds_its_own_quota_puts_no_workload_in_doubt(repository):
    own = [within("", item) for item in (deployment(), service("a"), service("b"), budget({"services": "1"}))]
    ran = repository({"web.yaml": yaml.safe_dump_all([*own, RANGES[0]])})
    assert "1 rejected, 1 admitted" in words(ran)


@pytest.mark.parametrize("step", [1, -1], ids=["lower default first", "higher default first"])
def test_the_proposed_quota_suffices_in_every_order(repository, step):
    objects = [deployment(replicas=3), *RANGES[::step]]
    files = {"web.yaml": yaml.safe_dump_all(objects), "quota.yaml": yaml.safe_dump(budget({"limits.memory": "1Gi"}))}
    proposed = repository(files, "-o", "yaml", command="quota").out
    assert yaml.safe_load(proposed)["spec"]["hard"] == {"limits.memory": "2Gi"}  # an update adds a fourth Pod
    assert repository({"quota.yaml": proposed}).status == 0


def chart_with_values(name, values):
    """Return a chart without a namespace. `values` are its replicas by values file; by default, it has a database."""
    web, db = (yaml.safe_dump(within("", deployment(name=one, replicas=7))) for one in (name, f"{name}-db"))
    template = web.replace("replicas: 7", "replicas: {{ .Values.replicas }}")
    template += "{{ if .Values.db }}\n---\n" + db.replace("replicas: 7", "replicas: 1") + "{{ end }}\n"
    files = {f"{name}/values-{file}.yaml": f"{{replicas: {count}, db: false}}" for file, count in values.items()}
    return files | {
        f"{name}/Chart.yaml": CHART,
        f"{name}/templates/web.yaml": template,
        f"{name}/values.yaml": "{replicas: 1, db: true}",
    }


@pytest.mark.renderers
@pytest.mark.parametrize("large", ["prod", "prd"])
@pytest.mark.parametrize(("pods", "status"), [("5", 1), ("6", 0)])
def test_charts_without_a_namespace_add_up_for_each_values_file(repository, large, pods, status):
    files = chart_with_values("api", {large: 3, "dev": 1}) | chart_with_values("web", {large: 3, "dev": 1})
    assert repository(files | {"quota.yaml": yaml.safe_dump(budget({"pods": pods}))}).status == status


@pytest.mark.usefixtures("rendered")
@pytest.mark.parametrize("small", ["api/local", "api/test", "apps/api/staging"])
@pytest.mark.parametrize(
    "large",
    [
        [deployment(container(limits={"memory": "100Mi"}), name="api", replicas=3)],
        [deployment(container(limits={"memory": "300Mi"}), name="api")],
        [deployment(container(limits={"memory": "100Mi"}), name="api"), autoscaler("scaler", 3, target="api")],
    ],
    ids=["replicas", "amounts", "an autoscaler"],
)
@pytest.mark.parametrize(("memory", "status"), [("500Mi", 1), ("600Mi", 0)])
def test_a_chart_needs_room_beside_each_overlay(repository, small, large, memory, status):
    web = within("", deployment(container(limits={"memory": "300Mi"})))
    files = {f"apps/{name}": text for name, text in charts(web).items()}
    two_pods = [deployment(container(limits={"memory": "100Mi"}), name="api", replicas=2)]
    for overlay, objects in ((small, two_pods), ("api/prod", large)):
        files[f"{overlay}/kustomization.yaml"] = "resources: [api.yaml]"
        files[f"{overlay}/api.yaml"] = yaml.safe_dump_all(objects)
    assert repository(files | {"quota.yaml": yaml.safe_dump(budget({"limits.memory": memory}))}).status == status


def running_pod(owner):
    value = pod(container(limits={"memory": "800Mi"}, requests={"memory": "800Mi"}), name=f"{owner}-5d8f7-abcde")
    reference = {
        "apiVersion": "apps/v1",
        "kind": "ReplicaSet",
        "name": f"{owner}-5d8f7",
        "uid": "2",
        "controller": True,
    }
    value["metadata"] |= {"uid": "1", "labels": {"pod-template-hash": "5d8f7"}, "ownerReferences": [reference]}
    return value | {"status": {"phase": "Running"}}


@pytest.mark.parametrize("in_one_file", [True, False], ids=["one file", "two files"])
@pytest.mark.parametrize("others", [[], [within("blog", budget({"limits.memory": "1Gi"}))]], ids=["alone", "with blog"])
@pytest.mark.parametrize(
    "limit",
    [quota({"limits.memory": "1Gi"}, {"limits.memory": "800Mi"}), budget({"limits.memory": "1Gi"})],
    ids=["with usage", "new"],
)
@pytest.mark.parametrize(("owner", "replicas", "status"), [("api", 3, 1), ("api", 1, 0), ("web", 3, 0)])
def test_an_audit_counts_running_pods_in_a_quota_that_may_apply(  # noqa: PLR0913, PLR0917
    repository, in_one_file, others, limit, owner, replicas, status
):
    export = yaml.safe_dump_all([*others, limit, running_pod(owner)])
    web = yaml.safe_dump(within("", deployment(container(limits={"memory": "128Mi"}), replicas=replicas)))
    files = {"all.yaml": f"{export}---\n{web}"} if in_one_file else {"export.yaml": export, "web.yaml": web}
    assert repository(files, command="audit").status == status


@pytest.mark.parametrize("namespace", ["shop", ""], ids=["its own", "without a namespace"])
@pytest.mark.parametrize(("pods", "status"), [("1", 1), ("2", 0)])
def test_a_daemon_set_needs_quota_only_for_the_nodes_that_it_selects(verdict, namespace, pods, status):
    agent, nodes = daemon_set(), [node(f"node-{number}") for number in range(4)]
    agent["spec"]["template"]["spec"]["nodeSelector"] = {"pool": "gpu"}
    for selected in nodes[:2]:
        selected["metadata"]["labels"] = {"pool": "gpu"}
    nodes[0]["spec"] = {"taints": [{"key": "node.kubernetes.io/unreachable", "effect": "NoSchedule"}]}  # it will return
    assert verdict({}, [within(namespace, agent), *nodes, budget({"pods": pods})])[0] == status


@pytest.mark.usefixtures("rendered")
@pytest.mark.parametrize(("pods", "status"), [("2", 1), ("3", 0)])
def test_the_nodes_of_a_named_file_count_for_a_chart(repository, pods, status):
    files = charts(daemon_set()) | {"cluster.yaml": yaml.safe_dump_all([*NODES, budget({"pods": pods})])}
    assert repository(files, "-f", "cluster.yaml", "-f", "agent").status == status


@pytest.mark.parametrize(
    ("namespace", "other_namespace"), [("shop", ""), ("", "shop")], ids=["named workload", "named others"]
)
@pytest.mark.parametrize(
    ("others", "resource"),
    [([autoscaler("scaler", 3)], "pods"), ([service("a"), service("b")], "services")],
    ids=["an autoscaler", "Services"],
)
@pytest.mark.parametrize(("hard", "status"), [("2", 1), ("3", 0)])
def test_objects_may_meet_if_only_some_name_their_namespace(  # noqa: PLR0913, PLR0917
    repository, namespace, other_namespace, others, resource, hard, status
):
    objects = [within(namespace, item) for item in (deployment(), service("web"))]
    objects += [within(other_namespace, item) for item in others]
    ran = repository({"web.yaml": yaml.safe_dump_all([*objects, budget({resource: hard})])})
    assert ran.status == status
    assert ("pass `-n shop`, or the right one" in words(ran)) == bool(status)
    assert repository({}, "-n", "shop").status == status


def test_the_namespace_settles_where_an_autoscaler_goes(repository):
    objects = [deployment(), within("", autoscaler("scaler", 3)), budget({"pods": "2"})]
    assert repository({"web.yaml": yaml.safe_dump_all(objects)}, "-n", "blog").status == 0


def test_a_service_does_not_count_twice_if_its_copy_names_no_namespace(verdict):
    objects = [deployment(), service("a"), within("", service("a")), budget({"services": "1"})]
    assert verdict({}, objects) == (0, "admitted")


@pytest.mark.parametrize(
    ("tolerations", "status"), [([], 0), ([{"operator": "Exists"}], 1), ([{"key": "${KEY}", "operator": "Exists"}], 1)]
)
def test_a_daemon_set_needs_no_quota_for_a_node_that_is_reserved_for_others(verdict, tolerations, status):
    agent, reserved = daemon_set(), node("control")
    agent["spec"]["template"]["spec"]["tolerations"] = tolerations
    reserved["spec"] = {"taints": [{"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}]}
    assert verdict({}, [agent, *NODES, reserved, budget({"pods": "3"})])[0] == status


@pytest.mark.parametrize(("selector", "pods", "status"), [({}, "2", 1), ({}, "3", 0), ({"pool": "gpu"}, "1", 0)])
def test_why_counts_the_nodes_of_the_cluster_for_a_new_daemon_set(repository, tmp_path, selector, pods, status):
    agent = daemon_set()
    agent["spec"]["template"]["spec"]["nodeSelector"] = selector
    with fake_cluster(tmp_path, namespace(), *NODES, quota({"pods": pods})) as cluster:
        ran = repository({"agent.yaml": yaml.safe_dump(agent)}, "--kubeconfig", str(cluster.kubeconfig), command="why")
    assert ran.status == status
    assert repository({"cluster.yaml": yaml.safe_dump_all([*NODES, quota({"pods": pods})])}).status == status


@pytest.mark.parametrize(("pods", "closing"), [("2", "A quota"), ("3", "If the manifests are new, a quota")])
def test_a_quota_that_is_too_small_without_its_usage_is_so_for_deployed_manifests_too(repository, pods, closing):
    objects = [deployment(replicas=3), quota({"pods": pods}, used={"pods": "1"})]
    assert f"{closing} is too small" in words(repository({"web.yaml": yaml.safe_dump_all(objects)}))


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(
    ("key", "status"),
    [
        ("node.cloudprovider.kubernetes.io/uninitialized", 1),
        ("node.cilium.io/agent-not-ready", 1),
        ("karpenter.sh/unregistered", 1),
        ("readiness.k8s.io/NetworkReady", 1),
        ("ignore-taint.cluster-autoscaler.kubernetes.io/boot", 1),
        ("nvidia.com/gpu", 0),
    ],
)
def test_a_daemon_set_needs_quota_for_a_node_that_is_starting(repository, command, key, status):
    tainted = node("new") | {"spec": {"taints": [{"key": key, "effect": "NoSchedule"}]}}
    objects = [daemon_set(), *NODES, tainted, budget({"pods": "3"})]
    assert repository({"all.yaml": yaml.safe_dump_all(objects)}, command=command).status == status


def test_a_daemon_set_that_names_its_node_needs_quota_for_one_pod(verdict):
    agent = daemon_set()
    agent["spec"]["template"]["spec"]["nodeName"] = "node-0"
    assert verdict({}, [agent, *NODES, budget({"pods": "1"})])[0] == 0


@pytest.mark.usefixtures("rendered")
def test_why_counts_the_nodes_of_a_named_file_if_the_cluster_shows_none(repository, tmp_path):
    files = charts(daemon_set()) | {"nodes.yaml": yaml.safe_dump_all(NODES)}
    with fake_cluster(tmp_path, namespace(), quota({"pods": "2"})) as cluster:
        arguments = ["--kubeconfig", str(cluster.kubeconfig), "-f", "nodes.yaml", "-f", "agent"]
        assert repository(files, *arguments, command="why").status == 1


@pytest.mark.parametrize(
    "other",
    [manifest("Role", "reader", "rbac.authorization.k8s.io/v1"), autoscaler("scaler", 3, target="other")],
    ids=["a Role", "the autoscaler of another workload"],
)
def test_an_object_that_takes_no_quota_is_not_blamed_for_the_order(repository, other):
    hard = {"limits.memory": "1Gi", "replicationcontrollers": "1"}
    objects = [deployment(replicas=3), within("", other), *RANGES, budget(hard)]
    assert "give b the same defaults as the others" in words(repository({"web.yaml": yaml.safe_dump_all(objects)}))


@pytest.mark.parametrize(("resource", "status"), [("count/networkpolicies.networking.k8s.io", 1), ("secrets", 0)])
def test_any_kind_without_a_namespace_may_count_in_a_quota(verdict, resource, status):
    policies = [within("", manifest("NetworkPolicy", name, "networking.k8s.io/v1")) for name in "ab"]
    assert verdict({}, [deployment(), *policies, budget({resource: "1"})])[0] == status


@pytest.mark.parametrize(("pods", "status"), [("2", 1), ("3", 0)])
def test_a_scaled_object_without_a_namespace_need_not_name_the_kind_of_its_workload(verdict, pods, status):
    spec = {"scaleTargetRef": {"name": "web"}, "minReplicaCount": 3}
    scaler = within("", manifest("ScaledObject", "scaler", "keda.sh/v1alpha1", spec=spec))
    assert verdict({}, [deployment(), scaler, budget({"pods": pods})])[0] == status


@pytest.mark.usefixtures("rendered")
@pytest.mark.parametrize(("pods", "status"), [("3", 1), ("4", 0)])
def test_an_autoscaler_without_a_namespace_may_scale_a_chart(verdict, pods, status):
    objects = [deployment(), within("", autoscaler("scaler", 3, target="api")), budget({"pods": pods})]
    assert verdict(charts(deployment(name="api")), objects)[0] == status


@pytest.mark.parametrize(("own", "summary"), [("0", "1 rejected, 2 admitted"), ("1", "1 not checked")])
def test_a_service_that_is_rejected_already_puts_no_other_namespace_in_doubt(repository, own, summary):
    anywhere = [within("", item) for item in (deployment(name="api"), service("a"), budget({"services": own}))]
    others = [service("b")] if own == "1" else []  # it takes the only place if the rest goes to its namespace
    assert summary in words(repository({"web.yaml": yaml.safe_dump_all([deployment(), *others, *anywhere])}))

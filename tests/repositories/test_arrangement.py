"""A verdict depends on the objects alone: not on their order, their files, or an object of another namespace."""

import os
import random

import pytest
import yaml

from tests.builders import container, deployment, limit_range, within
from tests.repetition import long_except
from tests.repositories.quotas import autoscaler, budget, charts

SEED = int(os.environ.get("SEED", "1"))

pytestmark = pytest.mark.usefixtures("rendered")


@pytest.mark.parametrize("step", [1, -1], ids=["LimitRange first", "quota first"])
@pytest.mark.parametrize(("pods", "expected"), [("1", (1, "not checked")), ("2", (0, "admitted"))])
def test_two_charts_without_a_namespace_may_share_a_quota(verdict, step, pods, expected):
    files = charts(within("", deployment(name="web")), within("", deployment(name="api")))
    constraints = [limit_range(default={"memory": "256Mi"}), budget({"pods": pods})]
    assert verdict(files, constraints[::step]) == expected


def random_workload(dice, name):
    resources = dice.choice([{}, {"limits": {"memory": "256Mi"}}, {"limits": {"memory": "768Mi"}}])
    workload = deployment(container(**resources), name=name, replicas=dice.randrange(3))
    return within(dice.choice(["shop", "shop", ""]), workload)


def random_constraints(dice):
    choices = [
        limit_range("defaults", default={"memory": dice.choice(["128Mi", "512Mi"])}),
        limit_range("bounds", max={"memory": dice.choice(["512Mi", "1Gi"])}),
        budget({"pods": dice.choice(["2", "3", "9"])}, "pods"),
        budget({"limits.memory": dice.choice(["1Gi", "2Gi", "8Gi"])}, "memory"),
    ]
    return [within(dice.choice(["shop", "shop", "shop", "blog"]), item) for item in dice.sample(choices, 3)]


@pytest.mark.parametrize("number", long_except(range(24), [0]))
def test_a_random_set_keeps_its_verdict(verdict, number):
    dice = random.Random(f"{SEED}/{number}")  # noqa: S311 - it only picks inputs
    workloads = [random_workload(dice, name) for name in ("web", "api", "db")]
    in_charts = dice.randrange(4)
    fixed, objects = charts(*workloads[:in_charts]), [*workloads[in_charts:], *random_constraints(dice)]
    first = verdict(fixed, objects)

    assert verdict(fixed, objects[::-1]) == first, objects
    dice.shuffle(objects)
    assert verdict(fixed, *([item] for item in objects)) == first, objects

    strangers = [deployment(name="stranger", replicas=9)]
    if all("namespace" in workload["metadata"] for workload in workloads):  # any other may go to that namespace
        strangers = [limit_range(max={"memory": "1Mi"}), budget({"pods": "0"})]
    assert verdict(fixed, objects[:2], [within("other", item) for item in strangers], objects[2:]) == first, objects


@pytest.mark.parametrize("step", [1, -1], ids=["lower default first", "higher default first"])
@pytest.mark.parametrize(("memory", "status"), [("1Gi", 1), ("1536Mi", 0)])
def test_a_quota_needs_room_in_every_order_of_the_limit_ranges(verdict, step, memory, status):
    ranges = [limit_range("a", default={"memory": "128Mi"}), limit_range("b", default={"memory": "512Mi"})]
    assert verdict({}, [deployment(replicas=3), budget({"limits.memory": memory}), *ranges[::step]])[0] == status


@pytest.mark.parametrize("step", [1, -1], ids=["lower default first", "higher default first"])
@pytest.mark.parametrize(("cpu", "expected"), [("300m", (1, "rejected")), ("100m", (0, "admitted"))])
def test_a_pod_that_one_order_of_the_limit_ranges_rejects(verdict, step, cpu, expected):
    ranges = [limit_range("a", default={"cpu": "200m"}), limit_range("b", default={"cpu": "500m"})]
    assert verdict({}, [deployment(container(requests={"cpu": cpu})), *ranges[::step]]) == expected


@pytest.mark.parametrize("step", [1, -1], ids=["lower default first", "higher default first"])
@pytest.mark.parametrize("namespaces", [["shop"], ["shop", "blog"]], ids=["one namespace", "two namespaces"])
@pytest.mark.parametrize(
    ("requested", "hard", "expected"),
    [
        ("64Mi", "1Gi", (1, "not checked")),  # three replicas with the higher default exceed the quota
        ("256Mi", "1536Mi", (1, "not checked")),  # the request is above the lower default limit
        ("64Mi", "1536Mi", (0, "admitted")),
    ],
)
def test_limit_ranges_that_may_apply_count_in_every_order(verdict, step, namespaces, requested, hard, expected):  # noqa: PLR0913, PLR0917
    ranges = [limit_range("a", default={"memory": "128Mi"}), limit_range("b", default={"memory": "512Mi"})]
    constraints = [*ranges[::step], budget({"limits.memory": hard})]
    workload = within("", deployment(container(requests={"memory": requested}), replicas=3))
    assert verdict({}, [workload, *(within(name, item) for name in namespaces for item in constraints)]) == expected


@pytest.mark.parametrize("step", [1, -1], ids=["higher limit first", "lower limit first"])
@pytest.mark.parametrize(("requested", "expected"), [("256Mi", (1, "not checked")), ("128Mi", (0, "admitted"))])
def test_a_request_and_a_limit_may_come_from_any_two_of_three_limit_ranges(verdict, step, requested, expected):
    ranges = [
        limit_range("a", defaultRequest={"memory": requested}),
        limit_range("b", default={"memory": "512Mi"}),
        limit_range("c", default={"memory": "128Mi"}),
    ]
    # The first workload has its own amounts, so that its trial passes before the second one has its turn.
    workloads = [deployment(container(limits={"memory": "1Gi"}), name="api"), deployment()]
    objects = [*(within("", workload) for workload in workloads), *ranges[::step], budget({"pods": "9"})]
    assert verdict({}, objects) == expected


@pytest.mark.parametrize("step", [1, -1], ids=["lower default first", "higher default first"])
@pytest.mark.parametrize("namespace", ["shop", ""], ids=["its own", "without a namespace"])
@pytest.mark.parametrize(("replicas", "memory", "status"), [(3, "1Gi", 1), (1, "256Mi", 1), (3, "1536Mi", 0)])
def test_hiding_the_warning_about_defaults_hides_no_shortage(verdict, step, namespace, replicas, memory, status):  # noqa: PLR0913, PLR0917
    settings = "ignore: [{finding: default-limits/order-of-the-limitranges-decides, reason: known}]"
    ranges = [limit_range("a", default={"memory": "128Mi"}), limit_range("b", default={"memory": "512Mi"})]
    objects = [within(namespace, deployment(replicas=replicas)), budget({"limits.memory": memory}), *ranges[::step]]
    assert verdict({"podlaw.yaml": settings}, objects)[0] == status


@pytest.mark.parametrize("step", [1, -1], ids=["lower default first", "higher default first"])
@pytest.mark.parametrize(("memory", "status"), [("256Mi", 1), ("64Mi", 0)])
def test_a_variable_for_cpu_hides_no_order_that_rejects_the_memory(verdict, step, memory, status):
    ranges = [limit_range("a", default={"memory": "128Mi"}), limit_range("b", default={"memory": "512Mi"})]
    workload = within("", deployment(container(requests={"memory": memory, "cpu": "${CPU}"})))
    assert verdict({}, [workload, *ranges[::step]])[0] == status


@pytest.mark.parametrize("namespace", ["shop", ""], ids=["its own", "without a namespace"])
@pytest.mark.parametrize(("memory", "status"), [("1Gi", 1), ("1536Mi", 0)])
def test_switching_off_the_warning_about_defaults_hides_no_shortage(repository, namespace, memory, status):
    policy = {
        "policy": "acme",
        "version": "1.0.0",
        "extends": "kubernetes-resources >=0.1.0 <1.0.0",
        "switch off": {"default-limits/order-of-the-limitranges-decides": "known"},
    }
    ranges = [limit_range("a", default={"memory": "128Mi"}), limit_range("b", default={"memory": "512Mi"})]
    objects = [within(namespace, deployment(replicas=3)), budget({"limits.memory": memory}), *ranges]
    files = {"house/policy.yaml": yaml.safe_dump(policy), "web.yaml": yaml.safe_dump_all(objects)}
    assert repository(files, "-f", "web.yaml", "--rules", "house").status == status


def test_an_outdated_default_of_a_running_pod_is_no_doubt_about_the_order(verdict):
    amounts = {"cpu": "100m", "memory": "1Gi"}
    metadata = {
        "name": "web-abc-1",
        "namespace": "shop",
        "uid": "1",
        "annotations": {
            "kubernetes.io/limit-ranger": "LimitRanger plugin set: "
            "memory request for container app; memory limit for container app"
        },
        "ownerReferences": [
            {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web-abc", "uid": "2", "controller": True}
        ],
    }
    spec = {"nodeName": "n1", "containers": [container(requests=amounts, limits=amounts)]}
    running = {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec, "status": {"phase": "Running"}}
    ranges = [
        limit_range("a", default={"memory": "256Mi", "cpu": "100m"}, max={"memory": "512Mi"}),
        limit_range("b", default={"cpu": "200m"}),
    ]
    assert verdict({}, [running, *ranges, budget({"pods": "10"})]) == (0, "admitted")


def test_a_shortage_of_its_own_quota_hides_no_order_that_rejects_a_workload(repository):
    web = deployment(container(requests={"memory": "256Mi", "cpu": "${CPU}"}))
    api = deployment(container(limits={"memory": "64Mi"}), name="api", replicas=5)
    ranges = [limit_range("a", default={"memory": "512Mi"}), limit_range("b", default={"memory": "128Mi"})]
    objects = [*(within("", item) for item in (web, api, budget({"pods": "3"}))), *ranges]
    ran = repository({"web.yaml": yaml.safe_dump_all(objects)})
    assert "more than its limit of 128Mi" in " ".join(ran.out.split())


@pytest.mark.parametrize("step", [1, -1], ids=["lower default first", "higher default first"])
@pytest.mark.parametrize(("memory", "expected"), [("2Gi", (1, "rejected")), ("2560Mi", (0, "admitted"))])
def test_charts_that_share_a_quota_need_room_in_every_order(verdict, step, memory, expected):
    api = deployment(container(limits={"memory": "256Mi"}), name="api", replicas=2)
    ranges = [limit_range("a", default={"memory": "512Mi"}), limit_range("b", default={"memory": "1Gi"})]
    files = charts(api, deployment(name="db", replicas=2))
    assert verdict(files, [*ranges[::step], budget({"limits.memory": memory})]) == expected


@pytest.mark.parametrize("step", [1, -1], ids=["lower minimum first", "higher minimum first"])
@pytest.mark.parametrize(("pods", "status"), [("3", 1), ("4", 0)])
def test_a_quota_needs_room_for_the_minimum_of_each_autoscaler(verdict, step, pods, status):
    scalers = [autoscaler("a", 1), autoscaler("b", 4)]
    assert verdict({}, [deployment(), budget({"pods": pods}), *scalers[::step]])[0] == status

"""House rules with a real API server and controllers: nothing gets around them, and predictions come true.

``PODLAW_WORKLOADS=200`` tries so many workloads, spread over one rules folder for each subject.
"""

import json
import os
import random
import signal
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from threading import Event

import pytest

from tests.builders import claim, container, limit_range, manifest, namespace, node, pod
from tests.cluster.namespaces.lifecycle import collection
from tests.serving import wait_until
from tests.webhook.enforcing import NO_DEFAULTS, UNREVIEWED, enforcing
from tests.webhook.generated_workloads import WORKLOADS, generated_workload, some
from tests.webhook.rule_folders import NAMES, write_folder

pytestmark = pytest.mark.cluster

DENIED = "denied the request: "
RULE, LIMIT = "breaks a house rule: a closed team", "cannot be checked against the house rules: "
ERROR = "podlaw did not check Pod"
TENANT = {"Impersonate-User": "tenant"}
PODS = "/api/v1/namespaces/shop/pods"
RBAC = "rbac.authorization.k8s.io"
MANY = range(10_001)


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with enforcing(tmp_path_factory.mktemp("enforced"), controller_accounts=True) as cluster:
        rights = [{"apiGroups": [""], "resources": ["pods"], "verbs": ["create"]}]
        role = {
            "roleRef": {"apiGroup": RBAC, "kind": "Role", "name": "pods"},
            "subjects": [{"kind": "User", "name": "tenant"}],
        }
        rbac = (
            manifest("Role", "pods", f"{RBAC}/v1", rules=rights),
            manifest("RoleBinding", "pods", f"{RBAC}/v1", **role),
        )
        cluster.server.apply(namespace(), *rbac, node())
        yield cluster


def closed(*containers, labels=(), **spec):
    """A Pod that breaks a rule."""
    value = pod(*containers, name="closed", **spec)
    value["metadata"]["labels"] = {"team": "closed", **dict(labels)}
    return value


def deep(levels):
    value = closed()
    entry = {"manager": "a", "operation": "Update", "apiVersion": "v1", "fieldsType": "FieldsV1", "fieldsV1": "DEEP"}
    value["metadata"]["managedFields"] = [entry]
    return json.dumps(value).replace('"DEEP"', '{"f:a":' * levels + "{}" + "}" * levels)


def with_arguments(*arguments):
    return closed(container() | {"args": arguments})


BEYOND_LIMITS = {
    "101 levels": (lambda: deep(101), RULE),
    "2000 levels": (lambda: deep(2000), RULE),
    "10001 variables": (lambda: closed(container() | {"env": [{"name": f"V{n}"} for n in MANY]}), DENIED),
    "10001 labels": (lambda: closed(labels={f"l{n}": "" for n in MANY}), LIMIT),
    "10001 volumes": (lambda: closed(volumes=[{"name": f"v{n}"} for n in MANY]), LIMIT),
    "200001 values": (lambda: with_arguments(*[""] * 200_001), DENIED),
    "a review of 4 MiB": (lambda: with_arguments("<" * 700_000), f"{LIMIT}its review is larger than 4096 KiB"),
    "a long quantity": (lambda: closed(container(limits={"cpu": "1" * 4097})), DENIED),
    "a long text": (lambda: closed(container() | {"image": "a" * 254}), RULE),
}
if WORKLOADS:  # the API server takes seconds for each of these
    BEYOND_LIMITS |= {
        "10001 containers": (lambda: closed(*(container(f"c{n}") for n in MANY)), LIMIT),
        "the time": (lambda: closed(*(container(f"c{n}") for n in range(4000))), DENIED),
        "3 MiB": (lambda: closed(*(container(f"c{n}") | {"args": ["a" * 990]} for n in range(2900))), DENIED),
    }


@pytest.fixture(scope="class")
def webhook(cluster, tmp_path_factory):
    folder = write_folder(tmp_path_factory.mktemp("all") / "house", *NAMES)
    with cluster.running("--rules", folder, "--default-mode=deny", "--ignore-looser-labels", mutating=True) as webhook:
        wait_until(lambda: RULE in cluster.create("shop", closed()).denial)
        yield webhook


@pytest.mark.usefixtures("webhook")
class TestAllRules:
    @pytest.mark.parametrize("name", BEYOND_LIMITS)
    def test_a_pod_beyond_a_limit_is_denied(self, cluster, name):
        """A denial, unlike an error, holds with every failurePolicy."""
        make, reason = BEYOND_LIMITS[name]
        denial = cluster.until_checked("POST", PODS, make(), TENANT).denial
        print(name, denial[:200])  # noqa: T201 - for `pytest -s`
        assert DENIED in denial
        assert reason in denial
        assert cluster.server.items(PODS) == []

    @pytest.mark.parametrize(("ranges", "items"), [(257, 1), *([(100, 26)] if WORKLOADS else [])])
    def test_too_many_limit_ranges_or_combinations(self, cluster, ranges, items):
        name = f"ranges-{ranges}"
        cluster.server.apply(namespace(name))
        for number in range(ranges):
            value = limit_range(min={f"example.com/r{n}": "0" for n in range(items)})
            value["metadata"] = {"name": f"r{number}", "labels": {UNREVIEWED: ""}}
            assert cluster.server.call("POST", collection(value, name), value)[0] == 201
        value = closed(*(container(f"c{n}") for n in range(100 if items > 1 else 1)))
        value["metadata"]["namespace"] = name
        denial = wait_until(lambda: LIMIT in (found := cluster.create(name, value).denial) and found)
        print(ranges, denial[:200])  # noqa: T201 - for `pytest -s`

    def test_a_new_namespace_with_a_looser_label(self, cluster):
        value = closed()
        value["metadata"]["namespace"] = "new"
        cluster.server.call("POST", "/api/v1/namespaces", namespace("new", **{"podlaw.dev/mode": "warn"}))
        assert RULE in cluster.create("new", value).denial

    def test_changes_of_a_stored_pod_or_claim(self, cluster):
        web, data = pod(), claim()
        cluster.server.apply(namespace("changes"))
        for value in (web, data):
            value["metadata"]["namespace"] = "changes"
            assert not cluster.until_checked("POST", collection(value, "changes"), value).denial
        assert RULE in cluster.patch("changes", web, {"metadata": {"labels": {"team": "closed"}}}).denial
        for image, denial in (("bad", "bad image"), ("good", "")):
            debug = {"spec": {"ephemeralContainers": [{"name": "debug", "image": image}]}}
            assert cluster.patch("changes", web, debug, "/ephemeralcontainers").denial.endswith(denial)
        assert "of another user" in cluster.patch("changes", data, {"metadata": {"labels": {"by": "a"}}}).denial

    def test_a_limit_range_with_an_owner_or_a_new_label(self, cluster):
        cluster.server.apply(namespace("owned"))
        value = limit_range(max={"cpu": "1"})
        owner = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web", "uid": "1", "controller": True}
        value["metadata"] = {"name": "bounds", "namespace": "owned"}
        owned = value | {"metadata": value["metadata"] | {"labels": {"team": "closed"}, "ownerReferences": [owner]}}
        assert "a closed range" in cluster.create("owned", owned).denial
        assert not cluster.until_checked("POST", collection(value, "owned"), value).denial
        assert "a closed range" in cluster.patch("owned", value, {"metadata": {"labels": {"team": "closed"}}}).denial

    def test_a_sample_of_workloads(self, cluster):
        compare_predictions(cluster, "all", 40 if WORKLOADS else 10)

    @pytest.mark.parametrize("harm", [signal.SIGSTOP, signal.SIGKILL], ids=["frozen", "killed"])
    def test_no_pod_is_stored_while_workers_fail(self, cluster, webhook, harm):
        denials, is_enough = [], Event()

        def create():
            while not is_enough.is_set():
                denials.append(cluster.send("POST", PODS, closed(), TENANT).denial)

        def signalled(number):
            for worker in webhook.running.processes()[1:]:
                with suppress(ProcessLookupError):
                    os.kill(worker, number)
            return sum(ERROR in denial for denial in denials)

        with ThreadPoolExecutor(8) as threads:
            senders = [threads.submit(create) for _ in range(8)]
            try:
                wait_until(lambda: signalled(harm) >= (50 if WORKLOADS else 3))
            finally:
                is_enough.set()
                signalled(signal.SIGCONT)
        assert [sender.result() for sender in senders] == [None] * 8
        print(harm.name, signalled(signal.SIGCONT), "errors of", len(denials))  # noqa: T201 - for `pytest -s`
        assert [denial for denial in denials if RULE not in denial and ERROR not in denial] == []
        assert cluster.server.items(PODS) == []


@pytest.mark.parametrize("name", NAMES)
@pytest.mark.slowest
def test_the_answer_at_apply_is_what_happens(cluster, tmp_path, name):
    with cluster.running("--rules", write_folder(tmp_path / "house", name), "--default-mode=deny", mutating=True):
        compare_predictions(cluster, name, WORKLOADS // len(NAMES) or 10)


def compare_predictions(cluster, folder, count):
    """Ask about workloads, each in a namespace of its own. Then store them all, and see what their controllers get."""
    chance = random.Random(folder)  # noqa: S311 - repeatable
    workloads = {f"{folder}-{number}": generated_workload(chance) for number in range(count)}
    for name in workloads:
        labels = some(chance, 0.4, env=["prod"]) | some(chance, 0.25, **{NO_DEFAULTS: ["yes"]})
        cluster.server.call("POST", "/api/v1/namespaces", namespace(name, **labels))
        if item := some(chance, 0.4, default=[{"cpu": "300m"}, {"memory": "2Gi"}], max=[{"cpu": "1"}]):
            bounds = limit_range(**item) | {"metadata": {"name": "bounds", "labels": {UNREVIEWED: ""}}}
            assert cluster.server.call("POST", collection(bounds, name), bounds)[0] == 201
    cluster.set_mode(name, "deny")  # the view has had time for the LimitRanges by then
    predicted = {name: cluster.create(name, value) for name, value in workloads.items()}
    for name, value in workloads.items():
        value["metadata"]["labels"] = {UNREVIEWED: ""}
        assert cluster.server.call("POST", collection(value, name), value)[0] == 201
    for name, value in workloads.items():
        denial, warnings, _ = predicted[name]
        rejection = wait_until(lambda name=name: rejection_in(cluster, name))[0]
        assert bool(denial) == bool(rejection), (name, value, denial, warnings, rejection)
        assert "rejected" not in warnings
        if "house rule: " in rejection:
            assert rejection.partition("house rule: ")[2].partition(";")[0] in denial, (name, value)
    denied = sum(bool(reply.denial) for reply in predicted.values())
    print(folder, denied, "denied of", count)  # noqa: T201 - for `pytest -s`
    assert 0 < denied < count
    for name, value in workloads.items():  # or their controllers would try again and again
        cluster.server.call("DELETE", f"{collection(value, name)}/web", {"propagationPolicy": "Background"})


def rejection_in(cluster, name):
    """Return [""] if a Pod and its claims exist, [message] if one was rejected, and nothing until then."""
    within = f"/api/v1/namespaces/{name}"
    for created in cluster.server.items(f"{within}/pods")[:1]:
        claims = [volume for volume in created["spec"].get("volumes", ()) if "emptyDir" not in volume]
        if len(cluster.server.items(f"{within}/persistentvolumeclaims")) >= len(claims):
            return [""]
    messages = (event["message"] for event in cluster.server.items(f"{within}/events") if event["type"] == "Warning")
    return [text for text in messages if any(words in text for words in (DENIED, "is forbidden", "is invalid"))]

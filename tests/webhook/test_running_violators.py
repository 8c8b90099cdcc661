"""With real controllers: what ran before a rule was enforced cannot get worse, and loses no Pods to an allowed step."""

import pytest

from tests.builders import claim, container, limit_range, manifest, node, pod, quota, within
from tests.cluster.namespaces.generator import NODES
from tests.cluster.namespaces.lifecycle import collection
from tests.rule_folders import write
from tests.serving import wait_until
from tests.webhook.enforcing import enforcing
from tests.webhook.rollouts import KEEPING, LOSING, RELEASES, workload
from tests.webhook.violators import FORMS, OF_OTHER_KINDS, files_of, with_form

pytestmark = pytest.mark.cluster

RULES = {form: FORMS[form][0] for form in ("any", "total-not")}
WORKLOADS = (*LOSING, *KEEPING)


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    folder = tmp_path_factory.mktemp("violators")
    house = write(folder / "house", files_of(RULES, **OF_OTHER_KINDS))
    with enforcing(folder) as cluster, cluster.running("--rules", house):
        cluster.server.apply(*(node(f"node-{number}") for number in range(NODES)))
        yield cluster


def populate(cluster, namespace, values, mode="deny"):
    cluster.namespace(namespace, *(within(namespace, value) for value in values), mode=mode)


def change(cluster, namespace, value, spec, subresource=""):
    """Patch the spec of an object, and return the denial, if any."""
    path = f"{collection(value, namespace)}/{value['metadata']['name']}{subresource}"
    return cluster.until_checked("PATCH", path, {"spec": spec}).denial


def stored(cluster, namespace, value):
    return cluster.server.call("GET", f"{collection(value, namespace)}/{value['metadata']['name']}")[1]


def test_nothing_worse_is_stored(cluster):
    def with_memory(memory):
        return {"containers": [container(requests={"memory": "1Gi"}, limits={"memory": memory})]}

    def with_storage(size):
        return {"resources": {"requests": {"storage": size}}}

    pods = [with_form(form, pod(name=form) | {"spec": with_memory("32Gi")}) for form in RULES]
    volume, share = claim("120Gi", storageClassName="fast"), quota({"requests.memory": "600Gi"})
    bounds = limit_range(max={"memory": "100Gi"})
    storage = manifest("StorageClass", "fast", "storage.k8s.io/v1", provisioner="a.test/a", allowVolumeExpansion=True)
    cluster.server.apply(within("", storage))
    populate(cluster, "objects", [*pods, volume])
    populate(cluster, "limits", [share, bounds])
    bound = {"status": {"phase": "Bound", "capacity": {"storage": "120Gi"}}}
    assert cluster.server.call("PATCH", f"{collection(volume, 'objects')}/data/status", bound)[0] == 200

    steps = [
        *(("objects", value, "/resize", with_memory("33Gi"), with_memory("24Gi")) for value in pods),
        ("objects", volume, "", with_storage("10Ti"), with_storage("120Gi")),
        ("limits", share, "", *({"hard": {"requests.memory": size}} for size in ("100Ti", "500Gi"))),
        ("limits", bounds, "", *(limit_range(max={"memory": size})["spec"] for size in ("1Ti", "99Gi"))),
    ]
    for namespace, value, subresource, worse, harmless in steps:
        before = stored(cluster, namespace, value)["spec"]
        assert "may not rise" in change(cluster, namespace, value, worse, subresource)
        assert stored(cluster, namespace, value)["spec"] == before
        assert change(cluster, namespace, value, harmless, subresource) == ""


def test_a_step_is_denied_exactly_if_it_loses_pods(cluster):
    """In ``unguarded``, a LimitRange rejects the same Pods as the house rule, and all steps are stored."""
    values = {name: workload(name, "32Gi") for name in WORKLOADS}
    unpaused = values | {"paused": workload("paused", "32Gi", paused=False)}
    for namespace, mode in (("guarded", "deny"), ("unguarded", "warn")):
        populate(cluster, namespace, unpaused.values(), mode)
        assert change(cluster, namespace, values["paused"], {"paused": True}) == ""
    cluster.server.apply(within("unguarded", limit_range(max={"memory": "8Gi"})))
    too_large = within("unguarded", pod(container(limits={"memory": "24Gi"})))
    wait_until(lambda: "maximum memory usage" in cluster.create("unguarded", too_large).denial)

    def list_pods(namespace):
        pods = cluster.server.items(f"/api/v1/namespaces/{namespace}/pods")
        return {(one["metadata"]["uid"], one["metadata"]["labels"]["app"]) for one in pods}

    original = {namespace: list_pods(namespace) for namespace in ("guarded", "unguarded")}
    assert {name for _, name in original["guarded"]} == set(WORKLOADS)

    def find_losers(namespace):
        """Return the workloads that have lost a Pod, once their controllers have seen them."""
        for value in values.values():
            generation = stored(cluster, namespace, value)["metadata"]["generation"]
            wait_until(lambda: stored(cluster, namespace, value)["status"]["observedGeneration"] == generation)  # noqa: B023
        return {name for _, name in original[namespace] - list_pods(namespace)}

    def apply(specs):
        """Change the workloads in both namespaces, and return those that are denied in the first."""
        assert not any(change(cluster, "unguarded", values[name], spec) for name, spec in specs.items())
        return {name for name, spec in specs.items() if change(cluster, "guarded", values[name], spec)}

    assert apply({name: {"template": workload(name, "24Gi")["spec"]["template"]} for name in WORKLOADS}) == set(LOSING)
    wait_until(lambda: find_losers("unguarded") >= set(LOSING))
    assert find_losers("guarded") == set()
    assert find_losers("unguarded") == set(LOSING)

    assert apply(RELEASES) == set(RELEASES)
    wait_until(lambda: find_losers("unguarded") >= {*LOSING, *RELEASES})
    assert find_losers("guarded") == set()
    assert find_losers("unguarded") == {*LOSING, *RELEASES}

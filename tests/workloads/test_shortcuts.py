"""Each shortcut gives the answers of the plain way, which asks about every Pod on every node, under any rules."""

from random import Random
from unittest.mock import patch

import pytest

from podlaw.engine import Policy
from podlaw.manifests.json_path import changed
from podlaw.workloads.local_client import LocalClient
from podlaw.workloads.placing import known_nodes, shortcuts
from podlaw.workloads.placing.shortcuts import Shortcuts, find_shortcuts
from tests.builders import container, pod
from tests.fit_rules import ADMISSION, NAMED_OVERWRITE, OVERWRITE, SIMULATION, WARNING, load_house_rules
from tests.workloads.workers import TAINT, agent, place, replica, warnings_of, worker, workload

RULES = {"admission": ADMISSION, "a warning": WARNING, "an overwrite": OVERWRITE, "a simulation": SIMULATION}


@pytest.fixture(scope="module")
def policies(policy, tmp_path_factory) -> dict[str, Policy]:
    house = {name: load_house_rules(tmp_path_factory.mktemp("house"), text) for name, text in RULES.items()}
    return {"shipped": policy, **house}


def place_plainly(policy, *objects):
    with patch.object(shortcuts, "find_shortcuts", return_value=Shortcuts()):
        return place(policy, *objects)


def count_requests(policy, *objects):
    with patch.object(LocalClient, "ask", autospec=True, side_effect=LocalClient.ask) as ask:
        place(policy, *objects)
    return ask.call_count


def as_batch(manifest):
    path = ("metadata",) if manifest["kind"] == "Pod" else ("spec", "template", "metadata")
    return changed(manifest, (*path, "labels", "kind"), "batch")


ALLOWED = {
    "shipped": Shortcuts(may_share_fits=True, may_skip_full_nodes=True),
    "admission": Shortcuts(may_share_fits=True, may_skip_full_nodes=True),
    "a warning": Shortcuts(may_skip_full_nodes=True),
    "an overwrite": Shortcuts(),
    "a simulation": Shortcuts(),
}


@pytest.mark.parametrize("rules", ALLOWED)
def test_what_the_rules_allow(policies, rules):
    assert find_shortcuts(LocalClient(policies[rules]).ask, policies[rules].digest) == ALLOWED[rules]


def test_a_rule_that_reads_the_node_through_a_named_value_allows_none(tmp_path):
    house = load_house_rules(tmp_path, NAMED_OVERWRITE)
    assert find_shortcuts(LocalClient(house).ask, house.digest) == Shortcuts()


def test_of_a_server_only_the_shipped_rules_are_known(policies):
    assert find_shortcuts(lambda _: None, policies["shipped"].digest) == ALLOWED["shipped"]
    assert find_shortcuts(lambda _: None, policies["admission"].digest) == Shortcuts()


@pytest.mark.parametrize("batch_pod", [0, 3])
def test_a_house_warning_reaches_only_its_pod_on_a_large_node(policies, monkeypatch, batch_pod):
    monkeypatch.setattr(known_nodes, "MAX_SINGLY", 3)
    pods = [pod(container(requests={"cpu": "100m"}), name=f"p{number}", nodeName="a") for number in range(5)]
    pods[batch_pod] = as_batch(pods[batch_pod])

    results = place(policies["a warning"], worker("a"), *pods)
    assert [result.object.name for result in results if warnings_of(result)] == [f"p{batch_pod}"]


@pytest.mark.parametrize("rules", ALLOWED)
def test_the_pods_of_a_large_node_get_their_own_fits(policies, monkeypatch, rules):
    monkeypatch.setattr(known_nodes, "MAX_SINGLY", 3)
    pods = [pod(container(requests={"cpu": "500m"}), name=f"p{number}", nodeName="spot") for number in range(5)]
    objects = worker("spot"), *pods[:4], as_batch(pods[4])

    quick, plain = place(policies[rules], *objects), place_plainly(policies[rules], *objects)
    assert [result.fit for result in quick] == [result.fit for result in plain]


@pytest.mark.parametrize("rules", ALLOWED)
def test_a_daemon_set_gets_its_own_fit_on_each_node(policies, rules):
    objects = as_batch(agent("2500m")), worker("spot"), worker("b")
    assert place(policies[rules], *objects) == place_plainly(policies[rules], *objects)


def generate_cluster(seed):
    random = Random(seed)  # noqa: S311 - it must be repeatable
    objects = []
    for name in random.sample(["a", "b", "c", "spot"], 4):
        spec = random.choice([{}, {}, {}, {"taints": [TAINT]}, {"unschedulable": True}])
        objects += (
            worker(name, **spec),
            replica(f"db-{name}", name, random.choice(["1", "1500m"]), ("StatefulSet", "db")),
        )
    for number in range(6):
        spec = random.choice([{}, {}, {"tolerations": [TAINT]}, {"nodeSelector": {"name": "c"}}])
        manifest = workload(random.choice(["300m", "600m", "1", "1200m"]), random.randint(0, 3), f"w{number}", **spec)
        objects.append(as_batch(manifest) if random.random() < 0.5 else manifest)
    return objects


@pytest.mark.parametrize("rules", ALLOWED)
@pytest.mark.parametrize("seed", range(4))
def test_full_nodes_are_skipped_with_equal_answers(policies, rules, seed):
    objects = generate_cluster(seed)
    assert place(policies[rules], *objects) == place_plainly(policies[rules], *objects)


@pytest.mark.parametrize("rules", ["shipped", "a warning"])
@pytest.mark.parametrize("cpu", ["1", "3"], ids=["they fill the Nodes", "they fit nowhere"])
def test_the_requests_grow_with_the_number_of_nodes(policies, rules, cpu):
    def count_for(size):
        nodes = [worker(f"n{number}") for number in range(size)]
        return count_requests(policies[rules], *nodes, *(workload(cpu, 2, f"w{number}") for number in range(size)))

    assert count_for(12) - count_for(8) == count_for(8) - count_for(4)


def test_a_full_node_is_asked_again_if_house_rules_can_give_it_room(policies):
    objects = worker("a"), worker("spot"), workload("2", 2), as_batch(workload("1", name="jobs"))
    assert warnings_of(place(policies["shipped"], *objects)[-1])
    assert not warnings_of(place(policies["an overwrite"], *objects)[-1])

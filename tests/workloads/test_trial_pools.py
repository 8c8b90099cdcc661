"""Trials under many namespaces are pooled, and that changes no verdict."""

import json

import pytest

from podlaw.workloads.local_client import LocalClient
from tests.repositories.conftest import repository  # noqa: F401 - a fixture
from tests.repositories.flux_judge.layouts import deployment, dump, manifest

DEFAULTS = {"type": "Container", "default": {"memory": "256Mi"}}


def team(number, most="8Gi", total="64Gi", defaults=DEFAULTS):
    namespace = f"team-{number}"
    item = defaults | {"max": {"cpu": f"{number + 1}"}} | {"default": defaults.get("default", {}) | {"cpu": "100m"}}
    item["max"] |= {"memory": most} if most else {}
    limits = manifest("v1", "LimitRange", "bounds", namespace, {"limits": [item]})
    quota = manifest("v1", "ResourceQuota", "budget", namespace, {"hard": {"limits.memory": total}})
    return {f"{namespace}.yaml": dump(limits, quota)}


TEAMS = {name: text for number in range(8) for name, text in team(number).items()}
APPS = {"apps.yaml": dump(deployment("large", "", "2Gi", replicas=2), deployment("plain", "", ""))}


@pytest.mark.parametrize(
    ("odd_one", "unchecked"),
    [
        pytest.param({}, [], id="none"),
        pytest.param(team(5, most="1Gi"), ["large"], id="a lower maximum"),
        pytest.param(team(5, total="4Gi"), ["large", "plain"], id="a smaller quota"),
        pytest.param(team(5, most="", defaults={"type": "Container"}), ["plain"], id="no default"),
    ],
)
def test_one_of_many_namespaces_can_reject(repository, odd_one, unchecked):  # noqa: F811
    ran = repository(TEAMS | odd_one | APPS, "-o", "json")
    pods = json.loads(ran.out)["pods"]
    assert [pod["owner"].removeprefix("Deployment ") for pod in pods if pod["outcome"] != "admitted"] == unchecked
    assert ran.status == bool(unchecked)


def test_a_further_namespace_costs_no_question_for_each_workload(repository, monkeypatch):  # noqa: F811
    requests = []
    ask = LocalClient.ask
    monkeypatch.setattr(LocalClient, "ask", lambda client, request: requests.append(request) or ask(client, request))
    apps = {"apps.yaml": dump(*(deployment(f"web-{number}", "", f"{number + 300}Mi") for number in range(20)))}
    assert repository(TEAMS | apps).status == 0
    assert len(requests) < 8 * 20

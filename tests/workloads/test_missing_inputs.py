"""What an input that was not sent means, in each way to ask, and how it is supplied."""

import json

import pytest

from podlaw import api
from podlaw.cases.logs.logged import make_cases
from podlaw.cases.logs.policy_cache import PolicyCache
from podlaw.engine import Policy, Request, RequestError
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.messages.description import policy_message
from podlaw.messages.requests.request_builder import request_with
from podlaw.server.answering import answer
from podlaw.server.decision_log import Entry
from podlaw.server.jobs import Job
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, deployment, namespace, node, pod, quota, within
from tests.random_house_rules import POLICY
from tests.repositories.manifests import words

TEAMS = ", ".join(f"t{number}: {2 + number % 2}" for number in range(100))
HOUSE = f"""ruleset: house
version: 1.0.0
stage: houseRules
tables:
  most: {{by: [team], gives: quantity, rows: {{{TEAMS}}}, otherwise: 4}}
for each: {{c: pod.containers}}
rules:
- name: production
  when: (namespace.labels["env"] otherwise "") = "prod" and (c.limits["memory"] otherwise 0) > 1Gi
  deny: too large
- name: by name
  when: (namespace.name otherwise "") = "vault" and c.image = "app:1"
  deny: not here
- name: by the label of the name
  when: (namespace.labels["kubernetes.io/metadata.name"] otherwise "") = "bank" and c.image = "bank:1"
  deny: not in the bank
- name: by team
  when: (c.limits["cpu"] otherwise 0) > most[namespace.labels["team"] otherwise ""]
  deny: too many
- name: gpus
  when: c.limits["nvidia.com/gpu"] is present and user is present and "ml" not in user.groups
  deny: not you
- name: urgent
  when: priorityClass is present and priorityClass.value > 100 and c.name = "batch"
  deny: too urgent
- name: forbidden
  when: c.name in ["old", "evil"]
  deny: no such name
  except: [{{when: 'c.name = "old"', until: 2999-01-01, owner: us, reason: a test}}]
"""
LARGE = pod(container(limits={"memory": "2Gi"}))
GPU = pod(container(limits={"nvidia.com/gpu": 1}))
ADMITTED, REJECTED, NOT_CHECKED = pb.ADMISSION_ADMITTED, pb.ADMISSION_REJECTED, pb.ADMISSION_NOT_CHECKED


@pytest.fixture(scope="module")
def rules(tmp_path_factory):
    folder = tmp_path_factory.mktemp("house")
    (folder / "policy.yaml").write_text(POLICY)
    (folder / "house.yaml").write_text(HOUSE)
    return folder


@pytest.fixture(scope="module")
def house(rules):
    return Policy.load(rules)


def asked(policy, facets=(), memory=None, **inputs):
    return evaluate(request_with(inputs, pb.EvaluateRequest(facets=facets)), policy, None, memory)


def written(folder, **objects):
    for name, value in objects.items():
        (folder / f"{name}.json").write_text(json.dumps(value))
    return [folder / f"{name}.json" for name in objects]


@pytest.mark.long
@pytest.mark.parametrize(
    ("given", "outcome"),
    [
        pytest.param(pod(container(limits={"memory": "1Gi"})), ADMITTED, id="small memory limit"),
        pytest.param(LARGE, NOT_CHECKED, id="large Pod"),
        pytest.param(pod(container("evil", limits={"memory": "2Gi"})), REJECTED, id="rejected by its name"),
        pytest.param(pod(container(limits={"cpu": "2"})), ADMITTED, id="2 CPUs"),  # with each of 100 teams
        pytest.param(pod(container(limits={"cpu": "3"})), NOT_CHECKED, id="3 CPUs"),
        pytest.param(GPU, NOT_CHECKED, id="GPU"),
        pytest.param(pod(container("batch")), ADMITTED, id="batch without a class"),
        pytest.param(pod(container("batch"), priorityClassName="high"), NOT_CHECKED, id="batch with a class"),
        pytest.param(pod(container(), priorityClassName="high"), ADMITTED, id="class without batch"),
    ],
)
@pytest.mark.parametrize("facets", [(), ("decision",), ("onNode",)])
def test_an_input_is_missed_only_where_it_could_reject(house, given, outcome, facets):
    assert asked(house, facets, pod=given).outcome == outcome


def test_the_pod_names_its_namespace_also_for_the_cache(house):
    memory, outcomes = ResponseCache(2**20), []
    for name in ("shop", "vault", "${WHERE}", ""):
        given = pod() | {"metadata": {"name": "web", "namespace": name}}
        outcomes.append(asked(house, ["values"], memory, pod=given).outcome)
    assert outcomes == [ADMITTED, NOT_CHECKED, NOT_CHECKED, NOT_CHECKED]


def test_the_reason_has_the_rule_the_input_and_the_remedy(house):
    reason = asked(house, pod=LARGE).reason
    assert reason.startswith("the request has no namespace, and house/production could reject the object: ")
    assert "`namespaces` in podlaw.yaml" in reason


def test_an_empty_user_is_none(house):
    assert asked(house, pod=GPU, user={"username": "", "groups": []}).outcome == NOT_CHECKED


def test_the_library_takes_a_namespace_and_a_user(house):
    def outcome(given, **more):
        return api.outcome_of(api.evaluate(given, rules=house, **more)).outcome

    assert outcome(LARGE) == NOT_CHECKED
    assert outcome(LARGE, namespace=namespace(env="dev")) == ADMITTED
    assert outcome(GPU, user=api.User(username="ann")) == REJECTED
    assert api.evaluate_manifests(json.dumps(GPU), rules=house, user=api.User(groups=["ml"])).outcome == ADMITTED


@pytest.mark.parametrize(("name", "outcome"), [("bank", REJECTED), ("shop", ADMITTED)])
def test_a_namespace_from_a_file_has_the_label_that_the_api_server_adds(house, name, outcome):
    given = pod(container() | {"image": "bank:1"}) | {"metadata": {"name": "web", "namespace": name}}
    assert api.outcome_of(api.evaluate(given, rules=house, namespace=namespace(name))).outcome == outcome


@pytest.mark.long
@pytest.mark.parametrize("command", ["evaluate", "audit"])
def test_commands_take_a_user(podlaw, rules, tmp_path, command):
    arguments = command, "--strict", "--rules", rules, "-f", *written(tmp_path, pod=GPU)
    assert "--user" in podlaw(*arguments).out
    assert "not you" in podlaw(*arguments, "--user", "ann", "--group", "web").out.lower()
    assert podlaw(*arguments, "--user", "ann", "--group", "web", "--group", "ml").status == 0


@pytest.mark.parametrize("command", ["evaluate", "audit"])
def test_a_group_needs_a_user(podlaw, tmp_path, command):
    ran = podlaw(command, "-f", *written(tmp_path, pod=GPU), "--group", "ml")
    assert ran == (2, "", "podlaw: --group needs --user\n")


@pytest.mark.long
@pytest.mark.parametrize("command", ["evaluate", "audit"])
def test_the_settings_name_namespaces(podlaw, rules, tmp_path, command):
    (tmp_path / "podlaw.yaml").write_text("namespaces: [cluster.json]\n")
    workload, _ = written(tmp_path, app=deployment(container(limits={"memory": "2Gi"})), cluster=namespace(env="prod"))
    arguments = command, "--strict", "--rules", rules, "--config", tmp_path / "podlaw.yaml", "-f", workload
    assert "too large" in podlaw(*arguments).out.lower()
    written(tmp_path, cluster=namespace(env="dev"))
    assert podlaw(*arguments).status == 0


@pytest.mark.long
def test_node_takes_a_user_and_the_namespaces_of_the_settings(podlaw, rules, tmp_path, monkeypatch):
    on, gpu, large, _ = written(
        tmp_path, on=node(allocatable={"nvidia.com/gpu": "1"}), gpu=GPU, large=LARGE, cluster=namespace(env="prod")
    )
    arguments = "node", "--rules", rules, "--node", on, "--pod"
    assert "not you" in podlaw(*arguments, gpu, "--user", "ann", "--group", "web").out
    assert podlaw(*arguments, gpu, "--user", "ann", "--group", "ml").status == 0
    (tmp_path / "podlaw.yaml").write_text("namespaces: [cluster.json]\n")
    monkeypatch.chdir(tmp_path)
    assert "too large" in podlaw(*arguments, large).out


@pytest.mark.parametrize("memory", [None, ResponseCache(2**20)])
@pytest.mark.parametrize("uid", ["", None, "u"])
def test_an_empty_uid_does_not_make_a_pod_stored(policy, memory, uid):
    metadata = {"metadata": {"name": "web", "namespace": "shop", "uid": uid}}
    finished = pod() | metadata | {"status": {"phase": "Succeeded"}}
    outcomes = [
        asked(policy, ["values"], memory, pod=pod(priority=2000000000) | metadata).outcome,
        asked(policy, ["values"], memory, pod=pod(overhead={"cpu": "1"}) | metadata).outcome,
        asked(policy, ["values"], memory, pod=finished, resourceQuotas=[quota({"pods": "0"})]).outcome,
    ]
    assert outcomes == ([ADMITTED] * 3 if uid else [REJECTED, NOT_CHECKED, REJECTED])


@pytest.mark.long
@pytest.mark.slowest
def test_the_description_lists_what_house_rules_read(house, policy):
    assert policy_message(house).house_inputs == ["namespace", "pod", "priorityClass", "time", "user"]
    assert policy_message(policy).house_inputs == []


def served(policy, request):
    job = Job("Evaluate", request.SerializeToString(), "id", float("inf"), 60.0)
    return job.data, answer(job, policy, lambda: False).data


def test_the_server_fills_in_the_time_returns_it_and_logs_it(house, policy):
    request = pb.EvaluateRequest(pod={"text": json.dumps(pod(container("old")))})
    sent, data = served(house, request)
    response = pb.EvaluateResponse.FromString(data)
    (case,) = make_cases(Entry(0.0, "Evaluate", "id", sent, data), PolicyCache([house]))
    assert response.outcome == ADMITTED
    assert response.time == case["input"]["time"] > "2026"
    assert house.evaluate(Request(case["input"])).allowed
    assert not pb.EvaluateResponse.FromString(served(policy, request)[1]).time  # no shipped rule reads it
    request.time = "3000-01-01T00:00:00Z"
    assert pb.EvaluateResponse.FromString(served(house, request)[1]).outcome == REJECTED


@pytest.mark.parametrize("facets", [(), ("decision",), ("onNode",)])
@pytest.mark.parametrize(
    ("spec", "hard", "outcome"),
    [
        ({"runtimeClassName": "kata"}, "memory", NOT_CHECKED),
        ({"runtimeClassName": "kata"}, "pods", ADMITTED),
        ({"runtimeClassName": "kata"}, "limits.ephemeral-storage", ADMITTED),
        ({"overhead": {"cpu": "1"}}, "pods", NOT_CHECKED),
        ({"priority": 1000}, "pods", NOT_CHECKED),
        ({"priority": 2000001000}, "pods", REJECTED),
        ({"priority": 0}, "pods", ADMITTED),
    ],
)
def test_a_class_that_was_not_sent(policy, spec, hard, outcome, facets):
    given = pod(container(requests={"memory": "1Mi"}), **spec)
    assert asked(policy, facets, pod=given, resourceQuotas=[quota({hard: "1G"})]).outcome == outcome


def test_overhead_can_raise_a_limit_above_its_quota(policy):
    given = pod(container(limits={"ephemeral-storage": "1Mi"}), runtimeClassName="kata")
    limited = quota({"limits.ephemeral-storage": "1G"})
    assert asked(policy, (), pod=given, resourceQuotas=[limited]).outcome == NOT_CHECKED


def test_a_rejection_does_not_mention_what_it_does_not_need(policy):
    given = pod(container(requests={"memory": "2G"}), runtimeClassName="kata")
    response = asked(policy, pod=given, resourceQuotas=[quota({"memory": "1G"})])
    assert [finding.severity for finding in response.verdict.findings] == [pb.SEVERITY_REFUSED]


def test_a_stored_pod_has_no_notes_either(policy):
    other = pod(container(requests={"cpu": "4"}), name="other") | {"podlaw": {"presence": "replaced"}}
    state = pb.NodeState(node={"text": json.dumps(node())}, pods=[{"text": json.dumps(other)}], stored=True)
    request = request_with({"pod": pod(container(requests={"cpu": "1"}))}, pb.EvaluateRequest(node=state))
    assert evaluate(request, policy).verdict.on_node.fit.fits == pb.DECISION_NO


@pytest.mark.long
@pytest.mark.parametrize("command", ["evaluate", "audit"])
def test_the_pods_of_a_workload_come_from_its_controller(podlaw, rules, tmp_path, command):
    files = written(tmp_path, app=deployment(container(limits={"nvidia.com/gpu": 1})))
    ran = podlaw(command, "--rules", rules, "--user", "ann", "--group", "ml", "-f", *files)
    assert "you (house rule)" in words(ran)
    assert ran.status == 1


def test_the_namespace_of_another_object_is_an_error():
    web = within("prod", pod(container()))
    assert api.evaluate(web, namespace=namespace("prod")).allowed
    assert api.evaluate(web | {"metadata": web["metadata"] | {"namespace": ""}}, namespace=namespace("dev")).allowed
    with pytest.raises(RequestError, match=r"namespace\.metadata\.name"):
        api.evaluate(web, namespace=namespace("dev"))

"""The same objects have the same outcome in every command, every RPC and the webhook."""

import asyncio
import json
import os

import grpc
import pytest

from podlaw import api
from podlaw.cli.arguments import parser
from podlaw.cli.diff_inputs import supplied
from podlaw.cluster.connection import connect
from podlaw.engine import Policy
from podlaw.fleet.answers import without_defaults
from podlaw.manifests.classes import default_class
from podlaw.messages.evaluation import evaluate
from podlaw.messages.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb
from podlaw.v1.policy_pb2_grpc import PolicyServiceStub
from podlaw.webhook.view import View
from tests.answers.namespaces import saved
from tests.cli.situations import CPU, DEFAULT, SITUATIONS, in_shop, pod, quota, workload
from tests.cluster.fake_cluster import fake_cluster
from tests.repetition import long_except
from tests.serving import wait_until
from tests.webhook.in_process import answered

BY_STATUS = {0: "admitted", 1: "rejected"}
BY_ENUM = {pb.ADMISSION_ADMITTED: "admitted", pb.ADMISSION_REJECTED: "rejected"}


def outcome_of(allowed):
    allowed = list(allowed)
    assert allowed
    return "admitted" if all(allowed) else "rejected"


def in_cluster(podlaw, policy, folder, situation, forbidden=()):
    """Return the outcomes of all that reads a cluster."""
    created = workload(situation.subject)
    with fake_cluster(folder, *situation.around, created) as cluster:
        cluster.forbidden = forbidden
        access = ("--kubeconfig", cluster.kubeconfig, "--context", "fake")
        why = podlaw("why", "sts", "-n", "shop", *access, "-o", "json")
        audit = podlaw("audit", *access)
        view = View(connect(str(cluster.kubeconfig)))
        view.start()
        try:
            wait_until(lambda: view.is_complete)
            request = {"uid": "1", "kind": {"kind": "StatefulSet"}, "namespace": "shop", "object": created}
            warnings = " ".join(answered(policy, {"request": request}, view).warnings)
        finally:
            asyncio.run(view.stop(0))
    assert why.status == audit.status
    return {
        "why": json.loads(why.out)["outcome"],
        "audit of a cluster": {"✓": "admitted", "✗": "rejected", "?": "not checked"}[audit.out[0]],
        "webhook": next((word for word in ("rejected", "not checked") if word in warnings), "admitted"),
    }


ONE_OF_EACH_OUTCOME = {situation.outcome: name for name, situation in reversed(SITUATIONS.items())}.values()


@pytest.mark.parametrize("name", long_except(SITUATIONS, ONE_OF_EACH_OUTCOME))
def test_one_outcome(podlaw, policy, server, tmp_path, name):
    situation = SITUATIONS[name]
    file = saved(tmp_path, *situation.around, situation.subject)
    commands = (["evaluate"], ["explain"], ["audit"], ["evaluate", "--server", server.address])
    outcomes = {" ".join(words): BY_STATUS[podlaw(*words, "-f", file).status] for words in commands}
    sized = json.loads(podlaw("quota", "-o", "json", "-f", file).out)
    short = [need for need in sized["namespaces"][0]["needs"] if need["quota"] and "raiseTo" in need]
    outcomes["quota"] = outcome_of([not short, not sized["caveats"]])
    case = json.loads(podlaw("record", "-f", file).out)
    outcomes["record"] = outcome_of([case["expect"]["admission"]["allowed"]])
    options = parser().parse_args(["rules", "diff", "rules", "rules", "-f", str(file)])
    outcomes["rules diff"] = outcome_of(policy.evaluate(entry.request).allowed for entry in supplied(options, policy))
    with grpc.insecure_channel(server.address) as channel:
        stub, request = PolicyServiceStub(channel), request_with(case["input"], pb.EvaluateRequest())
        manifests = pb.EvaluateManifestsRequest(files=[{"name": "all.yaml", "text": file.read_text()}])
        responses = {
            "Evaluate": stub.Evaluate(request),
            "BatchEvaluate": stub.BatchEvaluate(pb.BatchEvaluateRequest(requests=[request])).results[0].response,
            "EvaluateManifests": stub.EvaluateManifests(manifests),
        }
    outcomes |= {method: BY_ENUM[response.outcome] for method, response in responses.items()}
    outcomes |= in_cluster(podlaw, policy, tmp_path, situation)
    assert outcomes == dict.fromkeys(outcomes, situation.outcome)


def moved(value, namespace):
    return value | {"metadata": value["metadata"] | {"namespace": namespace}}


def page(token, *items):
    return {"apiVersion": "v1", "items": items, "kind": "List", "metadata": {"continue": token}}


WEB = pod("1")
BOUNDS = in_shop("LimitRange", "bounds", {"limits": [{"type": "Container", "min": {"cpu": "1m"}}]})
BUDGET = quota({"pods": "5"})
MISSPELT = BOUNDS | {"spec": {"limits": [{"type": "Container", "maxx": {"cpu": "1m"}}]}}
BROKEN = {
    "group": BOUNDS | {"apiVersion": "core/v1"},
    "group with a dot": BUDGET | {"apiVersion": "core.k8s.io/v1"},
    "version": BOUNDS | {"apiVersion": "v2"},
    "kind": BOUNDS | {"kind": "LimitRnage"},
    "short kind": BUDGET | {"kind": "Quota"},
    "no kind": {key: value for key, value in BOUNDS.items() if key != "kind"},
    "field": MISSPELT,
    "field of a quota": in_shop("ResourceQuota", "budget", {"hrad": {"pods": "0"}}),
}
UNCHECKED = {name: [limit, WEB] for name, limit in BROKEN.items()} | {
    "variable namespace": [moved(BOUNDS, "${NS}"), WEB],
    "variable namespace of a quota": [moved(BUDGET, "sh${X}"), WEB],
    "variable namespace of the Pod": [BOUNDS, moved(WEB, "${NS}")],
    "variable namespace of both": [BOUNDS, moved(BUDGET, "${NS}"), moved(WEB, "${NS}")],
    "variable namespace and a wrong kind": [BROKEN["kind"], moved(WEB, "${NS}")],
    "misspelt namespace": [BOUNDS | {"metadata": {"name": "bounds", "namspace": "shop"}}, WEB],
    "truncated list": [page("next", WEB)],
    "misspelt list": [page("", BOUNDS) | {"kind": "list"}, WEB],
    "quota of OpenShift": [
        {"apiVersion": "quota.openshift.io/v1", "kind": "ClusterResourceQuota", "spec": {"quota": BUDGET["spec"]}},
        WEB,
    ],
}
CHECKED = {
    "the same variable": [moved(BOUNDS, "${NS}"), moved(WEB, "${NS}")],
    "another prefix": [moved(BOUNDS, "team-${NS}"), WEB],
    "another suffix": [BOUNDS, moved(WEB, "${NS}-dev")],
    "complete list": [page("", BOUNDS, WEB)],
    "other limits": [in_shop("NodePool", "spot", {"limits": {"cpu": 9}}, "karpenter.sh/v1"), WEB],
}
STRICT = ("evaluate", "explain", "audit", "quota -o yaml", "upgrade --to 1.35")
DIFF = "rules diff shipped shipped"


def assert_checked(podlaw, path, is_checked, commands=STRICT):
    """Each command succeeds; if something is not checked, it says so, and fails with --strict."""
    for command in commands:
        plain, strict = (podlaw(*command.split(), "-f", path, *more) for more in ([], ["--strict"]))
        is_named = any(words in (plain.out + plain.err).lower() for words in ("not checked", "not counted"))
        assert is_named == (not is_checked), (command, plain)
        assert plain.status == 0, (command, plain)
        assert strict.status == int(not is_checked), (command, plain)


def pod_outcomes(podlaw, path):
    """Return whether `evaluate`, `audit` and `record` admit the Pod named web."""
    facts = map(json.loads, podlaw("audit", "-f", path, "-o", "jsonl").out.splitlines())
    return {
        json.loads(podlaw("evaluate", "-f", path, "-o", "json").out)["pods"][0]["outcome"] == "admitted",
        not any(fact.get("fact") == "unchecked" and "/web" in fact["workload"] for fact in facts),
        "/pod/web" in podlaw("record", "-f", path).out,
    }


@pytest.mark.parametrize("name", UNCHECKED | CHECKED)
def test_limits_that_are_not_applied(podlaw, server, tmp_path, name):
    file, is_checked = saved(tmp_path, *(UNCHECKED | CHECKED)[name]), name in CHECKED
    assert pod_outcomes(podlaw, file) == {is_checked}
    with grpc.insecure_channel(server.address) as channel:
        request = pb.EvaluateManifestsRequest(files=[{"name": "a", "text": file.read_text()}], compare_with="1.35")
        answer = PolicyServiceStub(channel).EvaluateManifests(request).objects[-1]
    assert answer.outcome == (pb.ADMISSION_ADMITTED if is_checked else pb.ADMISSION_NOT_CHECKED)
    assert (answer.comparison.allowed, "".join(answer.comparison.errors)) == (is_checked, answer.reason)


@pytest.mark.long
@pytest.mark.parametrize("name", ["group", "field", "variable namespace", "truncated list", "complete list"])
@pytest.mark.slowest
def test_strict_commands(podlaw, tmp_path, name):
    assert_checked(podlaw, saved(tmp_path, *(UNCHECKED | CHECKED)[name]), name in CHECKED, (*STRICT, DIFF))


@pytest.mark.parametrize("name", sorted(UNCHECKED.keys() - {"version"}))
def test_a_doubtful_file_keeps_its_released_status(podlaw, tmp_path, name):
    assert podlaw("evaluate", "-f", saved(tmp_path, *UNCHECKED[name])).status == 0


def test_broken_limits_of_another_namespace(podlaw, tmp_path):
    assert pod_outcomes(podlaw, saved(tmp_path, *(moved(limit, "other") for limit in BROKEN.values()), WEB)) == {True}


@pytest.mark.parametrize("name", ["variable namespace", "variable namespace of the Pod"])
def test_limits_that_may_apply_are_not_called_unused(podlaw, tmp_path, name):
    text = podlaw("evaluate", "-f", saved(tmp_path, *UNCHECKED[name])).out
    assert "applies to nothing" not in text
    assert "✓" not in text


def test_a_misspelt_limit_gets_no_tick(podlaw, tmp_path):
    assert "✓" not in podlaw("evaluate", "-f", saved(tmp_path, MISSPELT)).out


def test_a_variable_amount(podlaw, tmp_path):
    file = saved(tmp_path, moved(pod("${C}"), "other"), WEB)
    assert_checked(podlaw, file, False)
    assert podlaw("quota", "-o", "yaml", "-f", file).out.startswith("# ")
    file = saved(tmp_path, pod("${C}"))
    assert "Kubernetes  ->" not in podlaw("upgrade", "--to", "1.37", "-f", file).out
    assert json.loads(podlaw("upgrade", "--to", "1.37", "-f", file, "-o", "json").out)["notEvaluated"] == [f"{file}:2"]


@pytest.mark.parametrize(("namespace", "is_checked"), [("shop", False), ("{{ .Ns }}", False), ("other", True)])
def test_limits_in_a_template(podlaw, tmp_path, namespace, is_checked):
    saved(tmp_path, WEB)
    text = f"apiVersion: v1\nkind: LimitRange\nmetadata:\n  namespace: {namespace}\n"
    (tmp_path / "limits.yaml").write_text("{{ if .On }}\n" + text + "{{ end }}\n")
    assert pod_outcomes(podlaw, tmp_path) == {is_checked}
    assert podlaw("audit", "-f", tmp_path).status == 0


@pytest.mark.parametrize(
    ("name", "target", "is_checked"), [("limits", "../outside", False), ("a.yaml", "none", False), ("loop", ".", True)]
)
def test_links(podlaw, tmp_path, name, target, is_checked):
    for folder, value in (("inside", WEB), ("outside", BOUNDS)):
        (tmp_path / folder).mkdir()
        saved(tmp_path / folder, value)
    (tmp_path / "inside" / name).symlink_to(target)
    assert pod_outcomes(podlaw, tmp_path / "inside") == {is_checked}
    for command in ("evaluate", "audit"):
        ran = podlaw(command, "--strict", "-f", tmp_path / "inside", tmp_path / "outside")
        assert ran.status == (target == "none")


def test_an_unreadable_folder(podlaw, tmp_path, monkeypatch):
    def scandir(path, original=os.scandir):  # permissions do not stop root
        if str(path).endswith("closed"):
            raise PermissionError(13, "Permission denied", path)
        return original(path)

    saved(tmp_path, WEB)
    (tmp_path / "closed").mkdir()
    monkeypatch.setattr(os, "scandir", scandir)
    assert pod_outcomes(podlaw, tmp_path) == {False}


@pytest.mark.parametrize("token", ["next", ""])
@pytest.mark.parametrize("first", ["items", "metadata"])
def test_a_truncated_list_with_indentation(podlaw, tmp_path, token, first):
    (tmp_path / "all.json").write_text(json.dumps({first: None} | page(token, WEB), indent=4))
    assert pod_outcomes(podlaw, tmp_path / "all.json") == {not token}


@pytest.mark.parametrize(("limit", "outcome"), [(BOUNDS, pb.ADMISSION_ADMITTED), (MISSPELT, pb.ADMISSION_NOT_CHECKED)])
def test_a_misspelt_limit_in_a_request(server, policy, limit, outcome):
    with grpc.insecure_channel(server.address) as channel:
        stub = PolicyServiceStub(channel)
        request = request_with({"pod": WEB, "limitRanges": [limit]}, pb.EvaluateRequest())
        batch = stub.BatchEvaluate(pb.BatchEvaluateRequest(requests=[request]))
        answers = [stub.Evaluate(request), batch.results[0].response]
    answers.append(api.outcome_of(api.evaluate(WEB, limit, rules=policy)))
    assert {(answer.outcome, "maxx" in answer.reason) for answer in answers} == {(outcome, limit is MISSPELT)}


@pytest.mark.parametrize("limits", ["", b"", "# nothing", [""], {}, page("next", BOUNDS), BROKEN["group"]])
def test_the_library_does_not_take_lost_limits_for_none(policy, limits):
    with pytest.raises(api.RequestError):
        api.evaluate(WEB, limits, rules=policy)
    for none in (None, [], page("")):
        assert api.evaluate(WEB, none, rules=policy).allowed


@pytest.mark.parametrize("start", ["", "---\n"])
@pytest.mark.parametrize(("old", "new"), [("requests", "requets"), ('"image"', '"image": "a", "image"')])
def test_warnings_fail_a_strict_run(podlaw, tmp_path, start, old, new):
    (tmp_path / "web.yaml").write_text(start + json.dumps(WEB).replace(old, new))
    for command in ("evaluate", "audit"):
        ran = podlaw(command, "--strict", "-f", tmp_path / "web.yaml")
        assert ran.out[0] == "!"
        assert ran.status == 1


@pytest.mark.parametrize("text", [f"---\n{json.dumps(WEB)}\n---\nkind: [Pod", "apiVersion: v1\nkind: Service"])
@pytest.mark.parametrize("command", ["evaluate", "audit"])
def test_no_success_after_an_error_or_without_objects(podlaw, tmp_path, command, text):
    (tmp_path / "web.yaml").write_text(text)
    assert podlaw(command, "-f", tmp_path / "web.yaml").status == 2


@pytest.mark.parametrize("name", SITUATIONS)
def test_a_role_without_classes(podlaw, policy, tmp_path, name):
    forbidden = ("priorityclasses", "runtimeclasses", "storageclasses")
    needs_no_class = name in ("quota", "other-priority", "empty-storage", "other-storage")
    outcomes = in_cluster(podlaw, policy, tmp_path, SITUATIONS[name], forbidden)
    assert outcomes == dict.fromkeys(outcomes, SITUATIONS[name].outcome if needs_no_class else "not checked")


def test_unreadable_quotas_give_no_tick(podlaw, tmp_path):
    with fake_cluster(tmp_path, workload(pod("1"))) as cluster:
        cluster.forbidden = ("resourcequotas",)
        ran = podlaw("why", "sts", "-n", "shop", "--kubeconfig", cluster.kubeconfig)
    assert "✓" not in ran.out
    assert ran.status == 2
    assert "not checked: the ResourceQuotas" in ran.out


@pytest.mark.parametrize(
    "command", ["evaluate", "explain", "audit", "quota", "record", "upgrade --from 1.35 --to 1.35"]
)
def test_an_unknown_overhead_is_named(podlaw, tmp_path, command):
    ran = podlaw(*command.split(), "-f", saved(tmp_path, *CPU, pod("1", runtimeClassName="gvisor")))
    assert "RuntimeClass gvisor was not found" in " ".join((ran.out + ran.err).split())


@pytest.mark.parametrize("command", ["evaluate", "audit"])
def test_a_stored_pod_whose_class_has_changed(podlaw, tmp_path, command):
    stored = pod("100m", runtimeClassName="kata", overhead={"cpu": "100m"})
    assert podlaw(command, "-f", saved(tmp_path, *CPU, stored)).status == 1
    stored["metadata"]["uid"] = "1"
    assert podlaw(command, "-f", saved(tmp_path, *CPU, stored)).status == 0


@pytest.mark.parametrize("command", ["evaluate", "audit"])
@pytest.mark.parametrize(("cpu", "status"), [("500m", 0), ("1", 1)])
def test_the_limit_ranges_of_the_settings(podlaw, tmp_path, command, cpu, status):
    limits = in_shop("LimitRange", "bounds", {"limits": [{"type": "Container", "max": {"cpu": "500m"}}]})
    saved(tmp_path, limits, name="limits.yaml")
    settings = saved(tmp_path, {"limitRanges": ["limits.yaml"]}, name="podlaw.yaml")
    assert podlaw(command, "--config", settings, "-f", saved(tmp_path, pod(cpu))).status == status


def test_several_default_classes():
    priorities = {name: {"globalDefault": True, "value": value} for name, value in (("a", 9), ("b", 2))}
    assert default_class("PriorityClass", priorities) == "b"
    years = {"a": 2024, "c": 2025, "b": 2025}
    storage = {
        name: {"metadata": DEFAULT | {"creationTimestamp": f"{year}-01-01T00:00:00Z"}} for name, year in years.items()
    }
    assert default_class("StorageClass", storage) == "b"


def test_an_audit_asks_for_defaults_only_if_a_pod_has_some(policy, monkeypatch):
    monkeypatch.setattr(Policy, "evaluate", lambda *_: pytest.fail("evaluated"))
    assert without_defaults(pod("1"), policy, "") == pod("1")


@pytest.mark.long
@pytest.mark.slowest
def test_rules_see_the_owner(podlaw, tmp_path):
    rules = tmp_path / "house"
    rules.mkdir()
    (rules / "policy.yaml").write_text(
        "policy: house\nversion: 1.0.0\nextends: kubernetes-resources >=0.1.0 <1.0.0\n"
        "stages: [{stage: houseRules, after: runtimeClassCheck, code: 403, rulesets: [owners]}]\n"
    )
    (rules / "facts.yaml").write_text(
        "facts: 1\n"
        "kinds: {Owner: {fields: {size: {type: optional int64, path: spec.replicas, about: Its replicas.}}}}\n"
    )
    (rules / "owners.yaml").write_text(
        "ruleset: owners\nversion: 1.0.0\nrules:\n"
        "- {name: alone, when: pod.name is not empty and owner is absent, deny: has no owner}\n"
        "- {name: many, when: pod.name is not empty and (owner.size otherwise 0) > 3, deny: has too many replicas}\n"
    )
    owned = pod("1")
    owned["metadata"]["ownerReferences"] = [
        {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "web", "uid": "1", "controller": True}
    ]
    for value, status in ((pod("1"), 1), (owned, 0), (workload(pod("1"), 3), 0), (workload(pod("1"), 4), 1)):
        given = ("--rules", rules, "-f", saved(tmp_path, value))
        for command in ("evaluate", "audit"):
            ran = podlaw(command, *given)
            assert ran.status == status, ran.err
        assert json.loads(podlaw("record", *given).out)["expect"]["admission"]["allowed"] == (not status)
    assert evaluate(pb.EvaluateRequest(pod={"text": json.dumps(owned)}), Policy.load(rules)).verdict.allowed

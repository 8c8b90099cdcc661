"""A Pod is not checked if a LimitRange or quota that may apply to it is misspelt, unreadable or cut off."""

import json
import os
import re

import grpc
import pytest

from podlaw import api
from podlaw.messages.requests.request_builder import request_with
from podlaw.v1 import policy_pb2 as pb
from podlaw.v1.policy_pb2_grpc import PolicyServiceStub
from tests.cli.situations import in_shop, pod, quota
from tests.repositories.manifests import words
from tests.workloads.namespaces import saved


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
SETTLED_BY_TRIALS = {f"variable namespace{of}" for of in ("", " of a quota", " of the Pod", " of both")}
STRICT = ("evaluate", "explain", "audit", "quota -o yaml", "upgrade --from 1.34 --to 1.35")
DIFF = "rules diff shipped shipped"


def assert_checked(podlaw, path, is_checked, commands=STRICT, failing=()):
    """All but the ``failing`` commands succeed; if something is not checked, each says so, and fails with --strict."""
    for command in commands:
        plain = podlaw(*command.split(), "-f", path)
        is_named = bool(re.search("not checked|not counted", plain.out + plain.err, re.IGNORECASE))
        assert is_named == (not is_checked), (command, plain)
        assert plain.status == (1 if command in failing else 0), command

        strict = podlaw(*command.split(), "-f", path, "--strict")
        assert strict.status == (0 if is_checked else 1), command


def assert_admitted(podlaw, path, is_admitted):
    """`evaluate`, `audit` and `record` all admit the Pod named web, or none of them does."""
    evaluated = podlaw("evaluate", "-f", path, "-o", "json").out
    assert (json.loads(evaluated)["pods"][0]["outcome"] == "admitted") == is_admitted, evaluated

    audited = podlaw("audit", "-f", path, "-o", "jsonl").out
    facts = [fact for fact in map(json.loads, audited.splitlines()) if fact.get("fact") in ("unchecked", "failed")]
    unchecked = [fact.get("workload") or fact["object"] for fact in facts]
    assert ("/web" not in " ".join(unchecked)) == is_admitted, audited

    recorded = podlaw("cases", "record", "-f", path).out
    assert ("/pod/web" in recorded) == is_admitted, recorded


@pytest.mark.parametrize("name", UNCHECKED | CHECKED)
def test_limits_that_are_not_applied(podlaw, server, tmp_path, name):
    file, is_checked = saved(tmp_path, *(UNCHECKED | CHECKED)[name]), name in CHECKED
    assert_admitted(podlaw, file, is_checked)
    with grpc.insecure_channel(server.address) as channel:
        request = pb.EvaluateManifestsRequest(files=[{"name": "a", "text": file.read_text()}], compare_with="1.35")
        answer = PolicyServiceStub(channel).EvaluateManifests(request).objects[-1]
    assert answer.outcome == (pb.ADMISSION_ADMITTED if is_checked else pb.ADMISSION_NOT_CHECKED)
    assert answer.comparison.allowed == is_checked
    assert "".join(answer.comparison.errors) == answer.reason


@pytest.mark.long
@pytest.mark.parametrize("name", ["group", "field", "variable namespace", "truncated list", "complete list"])
@pytest.mark.slowest
def test_strict_commands(podlaw, tmp_path, name):
    failing = () if name in CHECKED or name in SETTLED_BY_TRIALS else ("evaluate", "explain", "audit")
    assert_checked(podlaw, saved(tmp_path, *(UNCHECKED | CHECKED)[name]), name in CHECKED, (*STRICT, DIFF), failing)


@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("group", "not checked: LimitRange bounds was not applied. Correct"),
        ("short kind", "not checked: Quota budget was not applied. Correct"),
        ("truncated list", "may contain LimitRanges or quotas. Export the whole list"),
    ],
)
def test_the_failure_names_what_was_not_applied(podlaw, tmp_path, name, text):
    assert text in words(podlaw("evaluate", "-f", saved(tmp_path, *UNCHECKED[name])))


@pytest.mark.parametrize("name", sorted(UNCHECKED.keys() - {"version"}))
def test_a_doubtful_file_fails_the_run_unless_trials_settle_it(podlaw, tmp_path, name):
    status = 0 if name in SETTLED_BY_TRIALS else 1
    assert podlaw("evaluate", "-f", saved(tmp_path, *UNCHECKED[name])).status == status


def test_broken_limits_of_another_namespace(podlaw, tmp_path):
    assert_admitted(
        podlaw, saved(tmp_path, *(moved(limit, "other") for limit in BROKEN.values()), WEB), is_admitted=True
    )


@pytest.mark.parametrize("name", ["variable namespace", "variable namespace of the Pod"])
def test_limits_that_may_apply_are_not_called_unused(podlaw, tmp_path, name):
    text = podlaw("evaluate", "-f", saved(tmp_path, *UNCHECKED[name])).out
    assert "applies to nothing" not in text
    assert "✓" not in text


def test_a_misspelt_limit_gets_no_tick(podlaw, tmp_path):
    assert "✓" not in podlaw("evaluate", "-f", saved(tmp_path, MISSPELT)).out


def test_a_variable_amount(podlaw, tmp_path):
    file = saved(tmp_path, moved(pod("${C}"), "other"), WEB)
    assert_checked(podlaw, file, False, [command for command in STRICT if command != "quota -o yaml"])
    proposal = podlaw("quota", "-o", "yaml", "-f", file)
    assert (proposal.status, proposal.out[:2]) == (1, "# ")  # the proposed quota would leave a Pod out
    file = saved(tmp_path, pod("${C}"))
    assert "Kubernetes  ->" not in podlaw("upgrade", "--to", "1.37", "-f", file).out
    assert json.loads(podlaw("upgrade", "--to", "1.37", "-f", file, "-o", "json").out)["notEvaluated"] == [f"{file}:2"]


@pytest.mark.parametrize("name", ["team-${TEAM}", "$NS"])
@pytest.mark.parametrize(("cpu", "status"), [("1", 0), ("3", 1)])
def test_a_namespace_whose_name_has_a_variable(podlaw, tmp_path, name, cpu, status):
    namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
    bounds = in_shop("LimitRange", "bounds", {"limits": [{"type": "Container", "max": {"cpu": "2"}}]})
    file = saved(tmp_path, namespace, moved(bounds, name), moved(pod(cpu), name))
    assert podlaw("evaluate", "-f", file).status == status
    assert "send that Namespace" not in podlaw("quota", "-f", file).err


@pytest.mark.parametrize(("namespace", "is_checked"), [("shop", False), ("{{ .Ns }}", False), ("other", True)])
def test_limits_in_a_template(podlaw, tmp_path, namespace, is_checked):
    saved(tmp_path, WEB)
    text = f"apiVersion: v1\nkind: LimitRange\nmetadata:\n  namespace: {namespace}\n"
    (tmp_path / "limits.yaml").write_text("{{ if .On }}\n" + text + "{{ end }}\n")
    assert_admitted(podlaw, tmp_path, is_checked)
    assert podlaw("audit", "-f", tmp_path).status == (0 if is_checked else 1)


@pytest.mark.parametrize(
    ("name", "target", "is_checked"), [("limits", "../outside", False), ("a.yaml", "none", False), ("loop", ".", True)]
)
def test_links(podlaw, tmp_path, name, target, is_checked):
    for folder, value in (("inside", WEB), ("outside", BOUNDS)):
        (tmp_path / folder).mkdir()
        saved(tmp_path / folder, value)
    (tmp_path / "inside" / name).symlink_to(target)
    assert_admitted(podlaw, tmp_path / "inside", is_checked)
    for command in ("evaluate", "audit"):
        ran = podlaw(command, "--strict", "-f", tmp_path / "inside", tmp_path / "outside")
        assert ("was not read" in words(ran)) == (target == "none"), ran.out
        assert ran.status == (1 if target == "none" else 0)


def test_an_unreadable_folder(podlaw, tmp_path, monkeypatch):
    def scandir(path, original=os.scandir):  # permissions do not stop root
        if str(path).endswith("closed"):
            raise PermissionError(13, "Permission denied", path)
        return original(path)

    saved(tmp_path, WEB)
    (tmp_path / "closed").mkdir()
    monkeypatch.setattr(os, "scandir", scandir)
    assert_admitted(podlaw, tmp_path, is_admitted=False)


@pytest.mark.parametrize("token", ["next", ""])
@pytest.mark.parametrize("first", ["items", "metadata"])
def test_a_truncated_list_with_indentation(podlaw, tmp_path, token, first):
    (tmp_path / "all.json").write_text(json.dumps({first: None} | page(token, WEB), indent=4))
    assert_admitted(podlaw, tmp_path / "all.json", is_admitted=not token)


@pytest.mark.parametrize(
    ("limit", "outcome"),
    [
        pytest.param(BOUNDS, pb.ADMISSION_ADMITTED, id="correct"),
        pytest.param(MISSPELT, pb.ADMISSION_NOT_CHECKED, id="misspelt"),
    ],
)
def test_a_misspelt_limit_in_a_request(server, policy, limit, outcome):
    with grpc.insecure_channel(server.address) as channel:
        stub = PolicyServiceStub(channel)
        request = request_with({"pod": WEB, "limitRanges": [limit]}, pb.EvaluateRequest())
        batch = stub.BatchEvaluate(pb.BatchEvaluateRequest(requests=[request]))
        answers = [stub.Evaluate(request), batch.results[0].response]
    answers.append(api.outcome_of(api.evaluate(WEB, limit, rules=policy)))
    for answer in answers:
        assert ("maxx" in answer.reason) == (limit is MISSPELT), answer.reason
        assert answer.outcome == outcome


@pytest.mark.parametrize(
    "limits",
    [
        pytest.param("", id="empty text"),
        pytest.param(b"", id="empty bytes"),
        pytest.param("# nothing", id="only a comment"),
        pytest.param([""], id="list of an empty text"),
        pytest.param({}, id="empty object"),
        pytest.param(page("next", BOUNDS), id="truncated list"),
        pytest.param(BROKEN["group"], id="wrong group"),
    ],
)
def test_the_library_does_not_take_lost_limits_for_none(policy, limits):
    with pytest.raises(api.RequestError):
        api.evaluate(WEB, limits, rules=policy)
    for none in (None, [], page("")):
        assert api.evaluate(WEB, none, rules=policy).allowed

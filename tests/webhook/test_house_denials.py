"""Under ``deny``, a house rule holds whatever the author of an object writes. ``test_enforced.py`` has a cluster."""

import asyncio
import json

import jsonpatch
import pytest

from podlaw.cluster.errors import NoReadAccessError, UnreadableError
from podlaw.engine import Policy
from podlaw.messages.requests.status import BusyError, WorkerLostError
from podlaw.server.jobs import failure
from podlaw.webhook.messages import read_head, read_review
from podlaw.webhook.modes import Modes
from podlaw.webhook.reviewer import Reviewer
from tests.builders import claim, container, deployment, limit_range, namespace, pod, quota
from tests.serving import DEADLINE
from tests.webhook.in_process import Calls, View, answered, review_of
from tests.webhook.rule_folders import NAMES, write_folder

SHOP = namespace()
OWN_WEBHOOK = {
    "name": "defaults.podlaw.dev",
    "rules": [{"operations": ["CREATE"], "apiGroups": [""], "resources": ["pods", "persistentvolumeclaims"]}],
}
MANY = range(10_001)
CONTROLLER = {"username": "system:kube-controller-manager"}


@pytest.fixture(scope="module")
def house(tmp_path_factory):
    return Policy.load(write_folder(tmp_path_factory.mktemp("around") / "house", *NAMES))


def marked(value, annotations=None, **labels):
    metadata = value["spec"]["template"]["metadata"] if "template" in value["spec"] else value["metadata"]
    metadata["labels"] = metadata.get("labels", {}) | labels
    metadata["annotations"] = annotations or {}
    return value


def with_defaults(*objects):
    view = View(SHOP, *objects)
    view.limits("shop")["mutators"]["podlaw"] = [OWN_WEBHOOK]
    return view


def mutated(policy, review, view, calls=Calls):
    return asyncio.run(Reviewer(view, calls(policy), DEADLINE).defaults(read_review(json.dumps(review).encode())))


@pytest.mark.parametrize(
    ("default", "is_fixed", "modes"),
    [
        ("warn", False, "warn off warn deny warn"),
        ("deny", False, "deny off warn deny deny"),
        ("deny", True, "deny deny deny deny deny"),
        ("warn", True, "warn warn warn deny warn"),
        ("off", False, "off off warn deny warn"),
    ],
)
def test_the_mode_of_a_label(default, is_fixed, modes):
    assert [Modes(default, is_fixed).of(label) for label in ("", "off", "warn", "deny", "dney")] == modes.split()


@pytest.mark.long
@pytest.mark.parametrize("kind", [pod, deployment])
@pytest.mark.slowest
def test_an_object_beyond_a_limit_is_rejected_only_if_house_rules_are_enforced(house, policy, kind):
    review = review_of(kind(volumes=[{"name": f"v{number}"} for number in MANY]))
    answer = answered(house, review, View(SHOP))
    assert "web cannot be checked against the house rules: pod.spec.volumes" in answer.denied
    assert "at most 10000" in answer.denied
    for rules, mode in ((house, "warn"), (policy, "deny")):
        answer = answered(rules, review, View(SHOP, mode=mode))
        assert (answer.denied, answer.error, answer.result) == ("", "", "unchecked")
        assert "at most 10000" in answer.warnings[0]


@pytest.mark.long
@pytest.mark.parametrize(("team", "denial"), [("closed", "Pod web breaks a house rule: a closed team"), ("open", "")])
def test_fields_that_no_rule_reads_change_nothing(house, team, denial):
    value = marked(pod(container() | {"env": [{"name": f"V{number}"} for number in MANY]}), team=team)
    value["metadata"]["managedFields"] = [{"fieldsV1": "DEEP"}]
    text = json.dumps(review_of(value)).replace('"DEEP"', '{"f:a":' * 5000 + "{}" + "}" * 5000)
    answer = asyncio.run(Reviewer(View(SHOP), Calls(house), DEADLINE).answer(read_review(text.encode())))
    assert answer.denied == denial
    assert answer.is_checked is True


def test_a_review_that_is_too_large_to_read(house):
    review = read_head(json.dumps(review_of(pod())).encode()[:-50], 5_000_000)
    answer = asyncio.run(Reviewer(View(SHOP), Calls(house), DEADLINE).answer(review))
    assert answer.denied == "Pod web cannot be checked against the house rules: its review is larger than 4096 KiB"


def failing(error):
    class Failing(Calls):
        async def answer(self, *_):
            if isinstance(error, KeyError):
                raise error
            return failure(error, "1")

    return Failing


@pytest.mark.parametrize("ask", [answered, mutated])
@pytest.mark.parametrize("error", [BusyError(), WorkerLostError(), ValueError(), KeyError()], ids=repr)
def test_a_failure_is_an_error_only_under_deny(house, ask, error):
    strict, lenient = (
        ask(house, review_of(pod()), View(SHOP, mode=mode), calls=failing(error)) for mode in ("deny", "warn")
    )
    assert strict.error.startswith("podlaw did not check Pod: ")
    assert (lenient.error, lenient.denied, lenient.warnings, lenient.result) == ("", "", (), "unchecked")


def test_a_large_object_cannot_cause_a_failure_that_lets_it_pass(house):
    large = pod(*(container(f"c{number}") for number in range(4000)))
    answer = answered(house, review_of(large), View(SHOP), calls=failing(WorkerLostError()))
    assert "it is larger than 128 KiB" in answer.denied


def test_the_failure_policy_decides_about_an_object_with_a_long_script(house):
    usual = pod(container() | {"args": ["a" * 100_000]})
    answer = answered(house, review_of(usual), View(SHOP), calls=failing(WorkerLostError()))
    assert answer.denied == ""
    assert answer.error


def test_scaling_never_fails(house):
    review = review_of(deployment(replicas=3), old=deployment(replicas=1))
    answer = answered(house, review, View(SHOP), calls=failing(BusyError()))
    assert (answer.error, answer.denied, answer.result) == ("", "", "unchecked")


@pytest.mark.long
@pytest.mark.slowest
def test_a_label_cannot_be_changed_afterwards(house):
    before = marked(pod(), team="open")
    assert "a closed team" in answered(house, review_of(marked(pod(), team="closed"), old=before), View(SHOP)).denied
    assert answered(house, review_of(marked(pod(), team="other"), old=before), View(SHOP)).result == "admitted"


@pytest.mark.parametrize(("user", "is_denied"), [(None, True), (CONTROLLER, False)])
@pytest.mark.parametrize("version", ["apps/v1", "made.up/v1"])
def test_only_a_controller_can_name_an_owner(house, version, user, is_denied):
    agent = marked(pod(), agent="yes")
    reference = {"apiVersion": version, "kind": "DaemonSet", "name": "agent", "uid": "1", "controller": True}
    agent["metadata"]["ownerReferences"] = [reference]
    denial = answered(house, review_of(agent, user=user), View(SHOP)).denied
    assert ("no agent" in denial) is is_denied, denial


def owned_by(value, kind, version):
    reference = {"apiVersion": version, "kind": kind, "name": "a", "uid": "1", "controller": True}
    return value | {"metadata": value["metadata"] | {"ownerReferences": [reference]}}


@pytest.mark.parametrize("is_update", [False, True])
@pytest.mark.parametrize(
    ("label", "user", "denial"),
    [
        ("driver", None, "no driver (its owner Spark a does not count: ann is not a controller of Kubernetes)"),
        ("driver", CONTROLLER, ""),
        ("web", None, "no Spark"),
        ("run", {"username": "operator"}, ""),
        ("other", None, ""),
    ],
)
def test_an_owner_of_a_custom_kind_is_no_way_out(house, label, user, denial, is_update):
    old, new = (owned_by(value, "Spark", "made.up/v1") for value in (pod(), marked(pod(), **{label: "yes"})))
    answer = answered(house, review_of(new, old=old if is_update else None, user=user), View(SHOP))
    assert answer.denied == (denial and f"Pod web breaks a house rule: {denial}")


def with_team(value, team):
    return value | {"metadata": value["metadata"] | {"labels": {"team": team}}}


@pytest.mark.parametrize(
    "value",
    [
        pytest.param(with_team(limit_range(max={"cpu": "1"}), "closed"), id="LimitRange"),
        pytest.param(quota({"pods": "1"}, name="closed"), id="ResourceQuota"),
    ],
)
def test_an_owner_does_not_hide_a_limit_range_or_quota(house, value):
    assert "a closed" in answered(house, review_of(owned_by(value, "Deployment", "apps/v1")), View(SHOP)).denied


@pytest.mark.parametrize(("team", "result"), [("closed", "denied"), ("other", "admitted")])
def test_a_label_of_a_limit_range_cannot_be_changed_afterwards(house, team, result):
    before = with_team(limit_range(max={"cpu": "1"}), "open")
    assert answered(house, review_of(with_team(before, team), old=before), View(SHOP)).result == result


@pytest.mark.parametrize(
    ("error", "fails"),
    [
        pytest.param(UnreadableError("overloaded"), True, id="overloaded"),
        pytest.param(NoReadAccessError("no"), False, id="forbidden"),
    ],
)
def test_a_workload_that_cannot_be_read(house, error, fails):
    class Unreadable(View):
        async def stored(self, *_):
            raise error

    owned = pod()
    owned["metadata"]["ownerReferences"] = [{"apiVersion": "batch/v1", "kind": "Job", "name": "a", "controller": True}]
    assert bool(answered(house, review_of(owned, user=CONTROLLER), Unreadable(SHOP)).error) is fails


class CutOff(View):
    async def stored(self, *_):
        raise UnreadableError("no answer")


OWNER_KIND = '(owner.kind otherwise "")'


@pytest.mark.long
@pytest.mark.parametrize(
    ("rule", "validation_fails", "mutation_fails"),
    [
        ({"when": 'container.name = "a"', "deny": "no"}, False, False),
        ({"when": f'{OWNER_KIND} = "CronJob"', "deny": "no"}, True, True),
        ({"when": 'container.writtenLimits["cpu"] is present', "deny": "no"}, True, True),
        ({"when": f'{OWNER_KIND} = "CronJob"', "fill": 'container.limits["cpu"]', "with": "1"}, False, True),
    ],
)
def test_an_unread_workload_fails_only_a_review_that_can_depend_on_it(tmp_path, rule, validation_fails, mutation_fails):
    folder = write_folder(tmp_path / "house")
    rules = [{"name": "a", "for each": {"container": "pod.containers"}, **rule}]
    stage = "houseRules" if "deny" in rule else "houseDefaults"
    (folder / "a.yaml").write_text(json.dumps({"ruleset": "house", "version": "1.0.0", "stage": stage, "rules": rules}))
    policy = Policy.load(folder)
    owned = pod()
    owned["metadata"]["ownerReferences"] = [{"apiVersion": "batch/v1", "kind": "Job", "name": "a", "controller": True}]
    review = review_of(owned, user=CONTROLLER)
    assert bool(answered(policy, review, CutOff(SHOP)).error) is validation_fails
    assert bool(mutated(policy, review, CutOff(SHOP)).error) is mutation_fails


def owned_by_job(**labels):
    owned = pod()
    reference = {"apiVersion": "batch/v1", "kind": "Job", "name": "a", "controller": True}
    owned["metadata"] |= {"labels": labels, "ownerReferences": [reference]}
    return review_of(owned, user=CONTROLLER)


@pytest.fixture(scope="module")
def owner_rules(tmp_path_factory):
    folder = write_folder(tmp_path_factory.mktemp("owner") / "house")
    rules = [
        {"name": "a", "when": f'pod.labels["nightly"] is present and {OWNER_KIND} != "CronJob"', "deny": "no CronJob"},
        {"name": "b", "when": 'pod.labels["debug"] is present', "deny": "no debugging"},
    ]
    content = {"ruleset": "house", "version": "1.0.0", "stage": "houseRules", "rules": rules}
    (folder / "a.yaml").write_text(json.dumps(content))
    return Policy.load(folder)


@pytest.mark.long
def test_a_pod_is_not_denied_for_an_owner_that_could_not_be_read(owner_rules):
    answer = answered(owner_rules, owned_by_job(nightly="yes"), CutOff(SHOP))
    assert answer.denied == ""
    assert "its workload could not be read" in answer.error


@pytest.mark.long
def test_a_pod_is_denied_without_its_owner_by_a_rule_that_does_not_read_it(owner_rules):
    answer = answered(owner_rules, owned_by_job(nightly="yes", debug="yes"), CutOff(SHOP))
    assert "no debugging" in answer.denied


@pytest.mark.parametrize(
    "annotations",
    [
        pytest.param(
            {"kubernetes.io/limit-ranger": "LimitRanger plugin set: memory limit for container app"},
            id="note of LimitRanger",
        ),
        pytest.param(
            {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(pod(container(limits={"memory": "1Gi"})))},
            id="last applied configuration",
        ),
    ],
)
def test_a_forged_note_hides_no_amount(house, annotations):
    large = {"memory": "9Gi"}
    review = review_of(marked(pod(container(limits=large, requests=large)), annotations))
    view = View(namespace(env="prod"), limit_range(default={"memory": "1Gi"}))
    assert "too large" in answered(house, review, view).denied
    assert mutated(house, review, view).patch == ""


def test_a_default_counts_only_where_it_is_applied(house):
    """The folder says `defaults are applied: true`."""
    workload = review_of(marked(deployment(), bounded="yes"))
    assert answered(house, workload, with_defaults()).result == "admitted"
    assert "no bound" in answered(house, workload, View(SHOP)).denied
    assert "no bound" in answered(house, review_of(marked(pod(), bounded="yes")), with_defaults()).denied


def test_rules_see_that_a_limit_is_the_default_of_a_limit_range(house):
    note = {"kubernetes.io/limit-ranger": "LimitRanger plugin set: cpu limit for container app"}
    value = marked(pod(container(requests={"cpu": "350m"}, limits={"cpu": "300m"})), note)
    patch = mutated(house, review_of(value), with_defaults(limit_range(default={"cpu": "300m"}))).patch
    assert jsonpatch.apply_patch(value, patch)["spec"]["containers"][0]["resources"]["limits"]["cpu"] == "350m"


@pytest.mark.parametrize(("account", "result"), [("replicaset-controller", "admitted"), ("job-controller", "denied")])
def test_a_template_is_judged_with_its_controller_as_the_user(house, account, result):
    assert answered(house, review_of(marked(deployment(), by=account)), with_defaults()).result == result


@pytest.mark.parametrize(
    ("size", "before", "denial"),
    [("10Gi", None, ""), ("11Gi", None, "a large claim"), ("2Gi", "1Gi", ""), ("3Gi", "1Gi", "more than doubled")],
)
def test_claims(house, size, before, denial):
    answer = answered(house, review_of(claim(size), old=before and claim(before)), View(SHOP))
    assert answer.denied == (denial and f"PersistentVolumeClaim data breaks a house rule: {denial}")


def test_a_claim_gets_house_values(house):
    patch = mutated(house, review_of(claim("60Gi")), View(SHOP)).patch
    assert jsonpatch.apply_patch(claim("60Gi"), patch) == claim("10Gi")


def with_memory(kind, *amounts):
    return kind(*(container(f"c{number}", limits={"memory": one}) for number, one in enumerate(amounts)))


@pytest.mark.parametrize("kind", [pod, deployment])
@pytest.mark.parametrize(
    ("before", "after", "is_denied"),
    [
        pytest.param(["2Gi"], ["64Gi"], True, id="grows"),
        pytest.param(["9Gi", "2Gi"], ["9Gi", "3Gi"], True, id="the smaller one grows"),
        pytest.param(["9Gi"], ["2Gi"], False, id="shrinks"),
        pytest.param(["9Gi", "2Gi", "5Gi"], ["1Gi", "2Gi", "5Gi"], False, id="one of three shrinks"),
        pytest.param(["2Gi", "100Mi"], ["2048Mi", "1Gi"], False, id="only an allowed one grows"),
    ],
)
def test_an_object_that_breaks_a_rule_cannot_get_worse(house, kind, before, after, is_denied):
    review = review_of(with_memory(kind, *after), old=with_memory(kind, *before))
    denial = answered(house, review, View(namespace(env="prod"))).denied
    assert ("too large" in denial) is is_denied, denial


def test_a_claim_that_is_too_large_cannot_grow(house):
    assert "a large claim" in answered(house, review_of(claim("20Gi"), old=claim("11Gi")), View(SHOP)).denied
    assert not answered(house, review_of(marked(claim("11Gi"), a="b"), old=claim("11Gi")), View(SHOP)).denied


@pytest.mark.parametrize("was_owned", [False, True])
def test_an_update_cannot_name_an_owner_for_its_own_sake(house, was_owned):
    class WithAgent(View):
        async def stored(self, *_):
            return deployment() | {"kind": "DaemonSet", "metadata": {"name": "agent", "uid": "1"}}

    old, new = pod(), marked(pod(), agent="yes")
    reference = {"apiVersion": "apps/v1", "kind": "DaemonSet", "name": "agent", "uid": "1", "controller": True}
    for value in (new, old) if was_owned else (new,):
        value["metadata"]["ownerReferences"] = [reference]
    assert "no agent" in answered(house, review_of(new, old=old), WithAgent(SHOP)).denied
    assert not answered(house, review_of(new, old=old, user=CONTROLLER), WithAgent(SHOP)).denied
    assert not answered(house, review_of(marked(new, agent="yes", team="a"), old=new), WithAgent(SHOP)).denied

"""A field that only an author has declared leaves the rules that read it undecided, and nothing else."""

import pytest

from podlaw.authoring.checks import check
from podlaw.authoring.testing.policy_tests import run_tests
from podlaw.engine import Policy, Request
from podlaw.engine.policy import shipped_policy
from tests.language import small
from tests.rule_folders import write
from tests.webhook.in_process import View, answered, review_of

SMALL_FACTS = """
inputs:
  pod: {type: Pod, refused quantities: only, about: A Pod.}
  thing: {type: Thing, refused quantities: only, about: A thing.}
kinds:
  Thing: {about: A thing., fields: {x: {type: optional quantity, path: [spec, a.5], about: A size.}}}
  Pod:
    about: A Pod.
    fields:
      budget: {type: quantity, path: budget, about: A size.}
      tier: {type: text, path: tier, about: A text.}
      lost: {type: text, about: It lacks a path.}
      settings: {type: list of Setting, path: env, about: Variables.}
      main: {type: optional Setting, path: main, about: One variable.}
  Setting:
    about: A variable.
    fields:
      name: {type: text, path: name, about: Its name.}
      size: {type: quantity, path: value, about: Its value.}
"""
DEBUG = {"name": "LOG", "value": "debug"}
LARGE = {"name": "CACHE", "value": "2Gi"}
EACH = "for each: {s: pod.settings}, "
DENIED = ["one/r"]
NOT_CHECKED = ["inputs/not-checked"]
UNDECIDED = ["inputs/undecided"]


@pytest.mark.parametrize(
    ("rule", "pod", "findings"),
    [
        ("when: pod.budget > 1Gi, deny: bad", {"budget": "2Gi"}, DENIED),
        ("when: pod.budget > 1Gi, deny: bad", {"budget": "1Gi"}, []),
        ("when: pod.budget > 1Gi, deny: bad", {}, NOT_CHECKED),
        ("when: pod.budget > 1Gi, deny: bad", {"budget": "2 GB"}, NOT_CHECKED),
        ("when: pod.budget > 1Gi, warn: bad", {}, UNDECIDED),
        ("deny: 'it is {pod.budget}'", {}, NOT_CHECKED),
        ("when: pod.tier is empty, deny: bad", {"budget": "2 GB"}, DENIED),
        ("when: pod.tier is empty, deny: bad", {"tier": True}, NOT_CHECKED),
        ('when: pod.lost = "a", deny: bad', {}, NOT_CHECKED),
        ('let: {b: pod.budget}, when: b > 1Gi and pod.tier = "a", deny: bad', {}, []),
        ("first: [{when: pod.budget > 1Gi, warn: big}, {deny: bad}]", {}, NOT_CHECKED),
        ('first: [{when: pod.tier = "a", deny: bad}, {when: pod.budget > 1Gi, warn: big}]', {}, UNDECIDED),
        (EACH + 'when: s.size > 1Gi and s.name = "CACHE", deny: bad', {"env": [DEBUG]}, []),
        (EACH + 'when: s.size > 1Gi and s.name = "CACHE", deny: bad', {"env": [DEBUG, LARGE]}, DENIED),
        (EACH + "when: s.size > 1Gi, deny: bad", {"env": [DEBUG, LARGE]}, DENIED + UNDECIDED),
        (EACH + "when: s.size > 1Gi, deny: bad", {"env": "none"}, NOT_CHECKED),
        (EACH + 'when: s.size > 1Gi and pod.tier = "a", deny: bad', {"env": "none"}, []),
        ("when: any s in pod.settings where s.size > 1Gi, deny: bad", {"env": [DEBUG, LARGE]}, DENIED),
        ("when: every s in pod.settings where s.size < 1Gi, deny: bad", {"env": [DEBUG, LARGE]}, []),
        ("when: every s in pod.settings where s.size > 1Gi, deny: bad", {"env": [DEBUG, LARGE]}, NOT_CHECKED),
        (
            'when: any s in pod.settings where s.name = "1", deny: bad',
            {"env": [DEBUG] * 20 + [{"name": 1}]},
            NOT_CHECKED,
        ),
        ("when: pod.main.size is present and pod.main.size > 1Gi, deny: bad", {"main": {}}, []),
        ("when: pod.main.size is present and pod.main.size > 1Gi, deny: bad", {"main": LARGE}, DENIED),
        ("when: (pod.main.size otherwise 0) > 1Gi, deny: bad", {"main": {}}, []),
        ("when: (pod.main.size otherwise 0) > 1Gi, deny: bad", {"main": DEBUG}, NOT_CHECKED),
        ("when: pod.main is present and pod.main.size is absent, deny: bad", {"main": {}}, DENIED),
        ("when: pod.main is present and pod.main.size > 1Gi, deny: bad", {"main": {}}, NOT_CHECKED),
        ("let: {s: pod.main.size}, when: pod.main is present and s > 1Gi, deny: bad", {"main": {}}, NOT_CHECKED),
        ("fill: pod.budget, with: 1Gi", {}, []),
        (EACH + "fill: s.size, with: pod.budget", {"env": [LARGE]}, []),
        (EACH + "fill: s.size, with: pod.budget", {"env": [{"name": "CACHE"}]}, NOT_CHECKED),
        (EACH + "overwrite: s.size, with: pod.budget", {"env": [LARGE]}, NOT_CHECKED),
        ("fill: pod.budget, with: 1Gi", {"budget": "2 GB"}, NOT_CHECKED),
    ],
)
def test_a_rule_is_undecided_only_where_the_value_matters(tmp_path, rule, pod, findings):
    policy = small.load(tmp_path, SMALL_FACTS, f"about: Rules.\nrules: [{{name: r, {rule}}}]")
    for trace in (False, True) * 6:  # the later calls use the generated readers
        assert [finding.name for finding in policy.evaluate(Request({"pod": pod}, trace=trace)).findings] == findings


@pytest.mark.parametrize(
    "rule",
    [
        "when: pod.budget > 1Gi, deny: bad",
        "let: {b: pod.budget}, when: b > 1Gi and b < 1Ti, deny: bad",
        "when: pod.budget > 0, first: [{when: any s in pod.settings where s.size > 1Gi, deny: big}, {deny: bad}]",
    ],
)
def test_an_excepted_rule_could_only_warn(tmp_path, rule):
    facts = SMALL_FACTS.replace("inputs:", "inputs:\n  time: {type: optional text, about: Now.}")
    exception = '{when: pod.tier = "old", until: 2027-03-31, owner: shop, reason: moving}'
    policy = small.load(tmp_path, facts, f"about: Rules.\nrules: [{{name: r, {rule}, except: [{exception}]}}]")

    def find(tier, year):
        request = Request({"pod": {"tier": tier, "env": [DEBUG]}, "time": f"{year}-01-01T00:00:00Z"})
        return [finding.name for finding in policy.evaluate(request).findings]

    assert find("old", 2027) == UNDECIDED
    assert find("old", 2028) == find("new", 2027) == find(["unreadable"], 2027) == NOT_CHECKED


def test_a_key_with_a_dot_is_one_step(tmp_path):
    policy = small.load(
        tmp_path, SMALL_FACTS, "about: Rules.\nrules: [{name: r, when: thing.x is present, warn: found}]"
    )
    verdict = policy.evaluate(Request({"thing": {"spec": {"a": [], "a.5": "2 GB"}}}))
    assert verdict.refusals[0].explanation == {"at": "spec.a.5"}


def test_an_amount_is_removed_below_a_key_with_a_dot(tmp_path):
    facts = """
inputs:
  thing: {type: Thing, about: A thing.}
kinds:
  Thing: {about: A thing., fields: {parts: {type: list of Part, path: [example.com/parts], about: Parts.}}}
  Part:
    about: A part.
    fields:
      size: {type: optional quantity, path: size, about: A size.}
      twin: {type: optional quantity, path: size, about: The same size.}
"""
    rules = "about: Rules.\nrules: [{name: r, for each: {part: thing.parts}, remove: part.twin}]"
    request = Request({"thing": {"example.com/parts": [{"name": "a", "size": "1"}]}})
    verdict = small.load(tmp_path, facts, rules).evaluate(request)
    assert verdict.objects["thing"] == {"example.com/parts": [{"name": "a"}]}


def test_the_built_in_rules_pay_for_no_guard():
    policy = shipped_policy()
    assert [
        name for one in (policy, *policy.parts.values()) for name in one.outline.fact_schema.fallible_fields()
    ] == []


HOUSE = {
    "tests.yaml": """tests: ours
cases:
- {name: no budget, kubernetes: "1.35", given: {container: {}}, expect: {allowed: true}}
""",
    "policy.yaml": """policy: house
version: 1.0.0
extends: kubernetes-resources
stages:
- {stage: houseRules, after: runtimeClassCheck, code: 403}
""",
    "facts.yaml": """facts: 1
kinds:
  Pod:
    fields:
      budget: {type: quantity, path: [metadata, annotations, example.com/budget], about: Its budget.}
  Container:
    fields:
      settings: {type: list of Setting, path: env, about: Its environment variables.}
  Setting:
    about: An environment variable.
    fields:
      name: {type: text, path: name, about: Its name.}
      size: {type: optional quantity, path: value, about: Its value as a size.}
""",
    "rules.yaml": """ruleset: ours
version: 1.0.0
stage: houseRules
rules:
- name: budget
  when: pod.budget > 1Gi
  deny: the budget is above 1Gi
  examples:
  - {given: {container: {}}, silent: true}
- name: image
  for each: {container: pod.containers}
  when: isLatest(container.image)
  deny: it uses the latest image
- name: cache
  for each: {container: pod.containers, setting: container.settings}
  when: setting.name = "CACHE" and setting.size is present and setting.size > 1Gi
  warn: the cache is above 1Gi
""",
}
MISSING = (
    "pod.metadata.annotations.example.com/budget is missing, so ours/budget is undecided: "
    "set it, or declare Pod.budget at house/facts.yaml:5 as `optional quantity`"
)
SHOP = {"kind": "Namespace", "metadata": {"name": "shop"}}


def pod_with(budget, labels=None, **container):
    annotations = {"example.com/budget": budget} if budget else {}
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "web", "namespace": "shop", "annotations": annotations, "labels": labels or {}},
        "spec": {"containers": [{"name": "app", "image": "app:1", **container}]},
    }


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return write(tmp_path_factory.mktemp("own") / "house", HOUSE)


@pytest.fixture(scope="module")
def house(folder):
    return Policy.load(folder)


@pytest.mark.long
class TestHouseRules:
    @pytest.mark.parametrize("decision_only", [False, True])
    def test_the_message_names_the_field_and_its_declaration(self, house, decision_only):
        finding = house.evaluate(Request({"pod": pod_with(None)}, decision_only=decision_only)).findings[0]
        assert (finding.name, finding.summary) == ("inputs/not-checked", MISSING)

    @pytest.mark.parametrize("budget", [None, "2 GB"])
    @pytest.mark.parametrize(
        ("container", "code"),
        [
            ({"image": "app:latest"}, 403),
            ({"resources": {"requests": {"cpu": "2"}, "limits": {"cpu": "1"}}}, 422),
            ({"resources": {"limits": {"memory": "2 GB"}}}, 400),
        ],
    )
    def test_other_rejections_stay(self, house, budget, container, code):
        assert house.evaluate(Request({"pod": pod_with(budget, **container)})).code == code

    def test_an_undecided_example_or_test_fails(self, house, folder):
        assert any(f"has no result: {MISSING}" in problem.message for problem in check(house))
        assert any(f"is not checked: {MISSING}" in result.failure for result in run_tests(house, folder))

    def test_a_variable_is_neither_rejected_nor_respelled(self, house):
        variables = [DEBUG, {"name": "PORT", "value": "8000"}]
        verdict = house.evaluate(Request({"pod": pod_with("1Gi", env=variables)}))
        assert verdict.allowed
        assert verdict.objects["pod"]["spec"]["containers"][0]["env"] == variables

    def test_the_cache_tells_missing_from_unreadable_and_valid(self, house):
        requests = [Request({"pod": pod_with(budget)}) for budget in (None, "2 GB", "3 GB", "1Gi", ["1Gi"])]
        assert len({repr(house.relevant(request).key) for request in requests}) == len(requests)
        for request in requests:
            assert house.evaluate(Request(house.relevant(request).inputs)).findings == house.evaluate(request).findings

    @pytest.mark.parametrize(
        ("pod", "old", "is_denied"),
        [
            (pod_with("1Gi"), None, False),
            (pod_with(None), None, True),
            (pod_with("2 GB"), None, True),
            (pod_with("1Gi", env=[{"name": "CACHE", "value": "large"}]), None, False),
            (pod_with("2 GB"), pod_with("1Gi"), True),
            (pod_with(None, image="app:latest"), pod_with("1Gi", image="app:latest"), True),
            (pod_with(None, labels={"a": "b"}), pod_with(None), False),
            (pod_with(None, image="app:2"), pod_with(None), True),
        ],
    )
    def test_the_webhook_denies_unless_only_a_warning_is_undecided(self, house, pod, old, is_denied):
        answer = answered(house, review_of(pod, old), View(SHOP))
        assert (bool(answer.denied), answer.error) == (is_denied, "")

    def test_the_webhook_only_warns_in_the_mode_warn(self, house):
        answer = answered(house, review_of(pod_with(None)), View(SHOP, mode="warn"))
        assert not answer.denied
        assert f"Pod web cannot be checked against the house rules: {MISSING}" in answer.found

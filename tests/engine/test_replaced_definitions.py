"""A folder replaces a public definition of the rules that it extends."""

import json
from dataclasses import replace

import pytest

from podlaw.authoring.diff.rule_changes import rule_changes
from podlaw.authoring.testing.policy_tests import run_tests
from podlaw.authoring.values.hints import value_hints
from podlaw.engine import Policy, PolicyError, Request
from podlaw.engine.caching.modules import Module
from podlaw.engine.inspection import house_inputs
from podlaw.engine.syntax.rule_files import rule_files
from podlaw.evaluation.caching.response_cache import ResponseCache
from podlaw.evaluation.call import evaluate
from podlaw.v1 import policy_pb2 as pb
from tests.builders import container, pod
from tests.rule_folders import write

BY_LABEL = 'if pod.labels["%s"] is present then "%s" else pod.computedClass'
GOLD = BY_LABEL % ("gold", "Guaranteed")


def replacement(body, name="computedClass", given="{pod: Pod}"):
    return f"ruleset: changed\nversion: 1.0.0\nreplace:\n  {name}:\n    given: {given}\n    is: {body}\n"


def folder(path, text, file="a.yaml", extends="kubernetes-resources"):
    return write(path, {"policy.yaml": f"policy: {path.name}\nversion: 1.0.0\nextends: {extends}\n", file: text})


def labelled(label):
    return pod(container(requests={"cpu": "1"})) | {"metadata": {"name": "web", "labels": {label: "yes"}}}


def class_of(policy, label, kubernetes=""):
    return policy.evaluate(Request({"pod": labelled(label)}, kubernetes)).conclusions["qosClass"]


@pytest.mark.long
def test_replacements_stack_and_their_name_means_the_original(tmp_path):
    folder(tmp_path / "company", replacement(GOLD))
    team = folder(tmp_path / "team", replacement(BY_LABEL % ("spot", "BestEffort")), extends="../company")
    policy = Policy.load(team)
    assert [class_of(policy, name) for name in ("gold", "spot", "other")] == ["Guaranteed", "BestEffort", "Burstable"]

    before = policy.rules.tree
    folder(tmp_path / "company", replacement(BY_LABEL % ("silver", "Guaranteed")))
    assert [one.name for one in rule_changes(before, Policy.load(team).rules.tree)] == ["definition computedClass"]


@pytest.mark.long
def test_other_versions_and_the_webhook_keep_the_original(tmp_path):
    text = replacement(GOLD).replace("    is:", '    versions:\n    - since: "1.37"\n      is:')
    files = rule_files(folder(tmp_path / "house", text))
    policy = Policy.trusting(files)
    assert [class_of(policy, "gold", minor) for minor in ("1.36", "1.37")] == ["Burstable", "Guaranteed"]
    assert class_of(Policy.trusting(replace(files, simulates=False)), "gold", "1.37") == "Burstable"


@pytest.mark.long
@pytest.mark.parametrize(
    ("file", "text", "line", "words"),
    [
        ("a.yaml", replacement("pod.name", "computedClas"), 4, "did you mean `computedClass`"),
        ("a.yaml", replacement("true", "isClassedAsAWhole"), 4, "is internal"),
        ("a.yaml", replacement("true", "isProtected"), 4, "`node/`"),
        ("node/a.yaml", replacement("1Gi", "storageBudget"), 4, "`node/`"),
        ("a.yaml", replacement("one.name", given="{one: Container}"), 4, "`given: {pod: Pod}`"),
        ("a.yaml", replacement("1Gi"), 6, "text"),
        ("node/a.yaml", replacement("pod.name", "isProtected"), 6, "text"),
        ("a.yaml", replacement('pod.labels["class"]'), 6, "absent"),
        ("a.yaml", replacement('namespace.name otherwise ""'), 6, "`namespace`"),
        ("a.yaml", replacement("pod.name") + "stage: warnings\nrules: [{name: a, warn: a}]", 4, "file of its own"),
    ],
    ids=lambda value: str(value)[-20:],
)
@pytest.mark.slowest
def test_a_mistake_is_reported_at_the_authors_line(tmp_path, file, text, line, words):
    with pytest.raises(PolicyError) as raised:
        Policy.load(folder(tmp_path / "house", text, file))
    assert {problem.file for problem in raised.value.problems} == {f"house/{file}"}
    assert [problem.line for problem in raised.value.problems if words in str(problem)] == [line], raised.value


@pytest.mark.long
@pytest.mark.parametrize(("name", "hints"), [("Gold", ["hint: `Gold` is not a QoS class"]), ("Guaranteed", [])])
def test_an_unknown_class_gets_a_hint(tmp_path, name, hints):
    policy = Policy.load(folder(tmp_path / "house", replacement(BY_LABEL % ("gold", name))))
    assert [hint.message for hint in value_hints(policy.rules.tree)] == hints


@pytest.mark.long
def test_callers_learn_what_a_replacement_reads(tmp_path):
    text = replacement('(user.name otherwise "") = "admin"', "isBeingDeleted")
    assert "user" in house_inputs(Policy.load(folder(tmp_path / "house", text)))


@pytest.mark.long
def test_neither_cache_gives_a_folder_the_answer_of_another(tmp_path):
    """The folders have the same name, version and file names."""
    policies = {}
    for name in ("Guaranteed", "BestEffort"):
        policy = Policy.load(folder(tmp_path / name / "house", replacement(BY_LABEL % ("gold", name))))
        node = policy.parts["node"]
        totals = next(question for question in node.outline.policy.questions if question.name == "totals")
        policy.rules.modules.precompile(Module(policy.default_minor, None, "CREATE"), shares=True)
        node.rules.modules.precompile(Module(node.default_minor, totals, node.operations[0]), shares=True)
        assert policy.evaluate(Request({"pod": labelled("gold")}, question="totals")).conclusions["qosClass"] == name
        policies[name] = policy
    cache = ResponseCache(2**20)
    for name, policy in [*policies.items()] * 2:
        for label, expected in (("gold", name), ("other", "Burstable")):
            request = pb.EvaluateRequest(pod={"text": json.dumps(labelled(label))})
            assert evaluate(request, policy, None, cache).verdict.conclusions.qos_class == expected
    assert cache.counts == (4, 4)


TESTS = """tests: nodes
cases:
- {name: a, kubernetes: "1.35", question: %s, given: {container: {}, secondContainer: {}, node: {}},
   expect: {concludes: {oomScoreAdj: {%s}}}}
"""


@pytest.mark.parametrize(
    ("question", "scores", "failure"),
    [
        ("oomScore", "app: 1000, log: 1000", ""),
        ("oomScore", "app: 1000, log: 2", 'oomScoreAdj.log is "1000", not "2"'),
        ("oomScor", "", "there is no question `oomScor`: did you mean `oomScore`?"),
    ],
)
def test_a_test_asks_about_a_node(policy, tmp_path, question, scores, failure):
    write(tmp_path, {"tests.yaml": TESTS % (question, scores)})
    assert [result.failure for result in run_tests(policy, tmp_path)] == [failure]

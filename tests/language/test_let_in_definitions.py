"""A definition names values with `let`, as a rule does."""

import pytest

from podlaw.authoring.hints import unused
from podlaw.authoring.mutating.mutants import mutants
from podlaw.engine import Policy, PolicyError, Request
from podlaw.engine.values.generated_names import NAMES
from podlaw.engine.version_lock import versions_of
from tests.language import small, things
from tests.rule_folders import load_tree, write

RULE = "rules:\n- {name: shown, for each: {part: thing.parts}, warn: '{part.result}'}\n"
PARTS = [{"name": "a", "size": 3, "amount": "2Gi"}, {"name": "b", "size": 0}]
VERSIONS = """
    let: {twice: it.size * 2}
    versions:
    - {until: "1.36", is: twice}
    - {since: "1.36", let: {more: twice + 1}, is: more}
"""


def rule_set(definition):
    return f"{RULE}define:\n  result:\n    given: {{it: Part}}\n    {definition.strip()}\n"


def results(policy, minor="1.35"):
    verdict = policy.evaluate(Request({"thing": things.thing(parts=PARTS)}, kubernetes=minor))
    return [finding.message for finding in verdict.findings]


VALUES = {
    "a name uses an earlier one": ("{twice: it.size * 2, more: twice + 1}", "more * more", ["49", "1"]),
    "a tested name is present": ("{half: it.amount / 2}", "if half is present then half else 0", ["1Gi", "0"]),
    "so is one whose operand is tested": (
        "{half: it.amount / 2}",
        "if it.amount is present then half + half else 0",
        ["2Gi", "0"],
    ),
    "a name hides a parameter": ("{it: it.size + 1}", "it * it", ["16", "1"]),
    "a loop hides a name": ("{one: it.size + 1}", "one + (sum of one.size for one in thing.parts)", ["7", "4"]),
    "a name in a loop": ("{own: it.size + 1}", "sum of own for one in thing.parts", ["8", "2"]),
}


@pytest.mark.parametrize(("lets", "body", "expected"), VALUES.values(), ids=VALUES)
def test_values(tmp_path, lets, body, expected):
    assert results(things.load(tmp_path, rule_set(f"let: {lets}\n    is: {body}"))) == expected


def test_a_version_adds_its_names_to_the_shared_ones(tmp_path):
    policy = things.load(tmp_path, rule_set(VERSIONS))
    assert results(policy, "1.35") == ["6", "0"]
    assert results(policy, "1.36") == ["7", "1"]


COMPUTED = {
    "in a branch that is not taken": ("if it.size > 9 then costly + costly else 0", 0),
    "in a loop that selects nothing": ("sum of costly for one in thing.parts where one.size > 9", 0),
    "in a branch that one part takes": ("if it.size > 0 then costly + costly else 0", 1),
    "twice": ("costly + costly", 2),
    "in a loop": ("sum of costly for one in thing.parts", 2),
    "in two loops, and after them": (
        "(sum of costly for one in thing.parts) + (sum of costly for one in thing.parts) + costly",
        2,
    ),
}


@pytest.mark.parametrize(("body", "count"), COMPUTED.values(), ids=COMPUTED)
def test_a_name_is_computed_at_most_once_for_each_part(tmp_path, monkeypatch, body, count):
    divisions = []

    def divide(left, right):
        divisions.append(left)
        return left // right

    monkeypatch.setitem(NAMES, "divide_int64", divide)
    results(things.load(tmp_path, rule_set(f"let: {{costly: it.size div 2}}\n    is: {body}")))
    assert len(divisions) == count


CHAIN = ", ".join(f"n{number + 1}: n{number} + 1" for number in range(150))
DOUBLING = ", ".join(f"n{number + 1}: n{number} + n{number}" for number in range(100))
MISTAKES = {
    "a later name": ("{one: two, two: 2}", "one", "`two` is not known here"),
    "an untested name": ("{half: it.amount / 2}", "if half > 1 then 1 else 0", "`half` may be absent here"),
    "in a name that is not used": ("{spare: it.sise}", "1", "a Part has no field `sise`"),
    "itself": ("{again: it.result}", "again", "`result` is defined by itself"),
    "too deep": (f"{{n0: it.size, {CHAIN}}}", "n150", "more than 40 levels"),
    "too large": (f"{{n0: it.size, {DOUBLING}}}", "n100", "more than 50000 operations"),
}


@pytest.mark.parametrize(("lets", "body", "message"), MISTAKES.values(), ids=MISTAKES)
def test_mistakes(tmp_path, lets, body, message):
    (problem,) = small.problems(tmp_path, things.FACTS, rule_set(f"let: {lets}\n    is: {body}"))
    assert message in problem


def test_only_a_name_that_no_version_uses_is_reported(tmp_path):
    definition = """
    let: {old: it.size, spare: it.size}
    versions: [{until: "1.36", is: old}, {since: "1.36", is: 1}]
    """
    tree = things.load(tmp_path, rule_set(definition)).rules.tree
    messages = small.messages(unused.problems(tree.fact_schema, tree.visible_rule_sets))
    assert "nothing uses `spare`" in messages
    assert "nothing uses `old`" not in messages


def test_a_mutant_of_a_shared_name_changes_all_versions(tmp_path):
    things.load(tmp_path, rule_set(VERSIONS))
    minors = {mutant.key: mutant.minors for mutant in mutants(load_tree(tmp_path))}
    assert minors["one: result: `2` becomes `3`"] == ("1.35", "1.36", "1.37")
    assert minors["one: result: `1` becomes `2`"] == ("1.36", "1.37")


def test_a_named_value_counts_for_the_lock(tmp_path):
    def lock(factor):
        policy = things.load(tmp_path, rule_set(f"let: {{more: it.size * {factor}}}\n    is: more"))
        return versions_of(policy, tmp_path)

    assert lock(2) != lock(3)


def house(folder, definitions):
    manifest = "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n"
    return write(folder, {"policy.yaml": manifest, "own.yaml": f"ruleset: own\nversion: 1.0.0\n{definitions}"})


def test_a_replacement_names_its_original_and_shares_its_helpers_with_the_node(tmp_path):
    definitions = """
define:
  spare: {is: 1Gi}
  team: {is: 'namespace.labels["team"]', internal: false}
replace:
  storageBudget:
    given: {pod: Pod}
    let: {usual: pod.storageBudget, team: spare}
    is: usual + team
"""
    tree = Policy.load(house(tmp_path, definitions)).rules.tree
    on_node = tree.parts["node"].definitions("1.35")
    assert "spare" in on_node
    assert "team" not in on_node


def test_units_are_followed_through_names(tmp_path):
    definitions = """
replace:
  storageBudget:
    given: {pod: Pod}
    let: {cores: 'pod.podLevelLimits["cpu"]', bytes: 'pod.podLevelLimits["memory"]'}
    is: cores + bytes
"""
    with pytest.raises(PolicyError, match="cores"):
        Policy.load(house(tmp_path, definitions))

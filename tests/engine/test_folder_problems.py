"""Rare mistakes in a rules folder are reported while it is read, before any rule is checked."""

import json

import pytest

from podlaw.engine.syntax.yaml_nodes import syntax_problem
from tests.rule_folders import load_tree, write

TEXT = {"type": "text", "about": "A text."}
POD = {"type": "Pod", "about": "The Pod."}
FACTS = {"facts": 1, "inputs": {"pod": POD}, "kinds": {"Pod": {"fields": {"name": {**TEXT, "path": "name"}}}}}
STAGE = {"stage": "check", "code": 403, "rulesets": ["names"]}
POLICY = {"policy": "small", "version": "1.0.0", "kubernetes": ["1.35"], "operations": ["CREATE"], "stages": [STAGE]}
RULE = {"name": "never", "deny": "no"}
RULES = {"ruleset": "names", "version": "1.0.0", "rules": [RULE]}
QUESTION = {"question": "named", "about": "A question.", "stages": ["check"]}


def write_policy(folder, **changes):
    """Write a sound policy, with other values for some keys of its files; None removes a key."""
    for name, content in {"policy": POLICY, "facts": FACTS, "rules": RULES}.items():
        changed = content | changes.get(name, {})
        write(folder, {f"{name}.yaml": json.dumps({key: value for key, value in changed.items() if value is not None})})
    return folder


def messages(tree):
    return "\n".join(problem.message for problem in tree.problems)


def test_the_policy_is_sound(tmp_path):
    assert load_tree(write_policy(tmp_path, policy={"questions": [QUESTION]})).problems == []


@pytest.mark.parametrize(
    ("file", "key", "value", "message"),
    [
        ("policy", "kubernetes", None, "lacks `kubernetes`"),
        ("policy", "stages", [STAGE | {"of": "cat"}], "no input `cat`"),
        ("policy", "stages", [STAGE | {"code": 999}], "`999` cannot be"),
        ("policy", "questions", [QUESTION | {"stages": ["cat"]}], "no stage `cat`"),
        ("policy", "questions", [QUESTION | {"needs": ["cat"]}], "no input `cat`"),
        ("policy", "questions", [QUESTION | {"answers": ["cat"]}], "no conclusion `cat`"),
        ("policy", "questions", [QUESTION | {"each": {"pod": "pods"}}], "cannot be asked of each `pod`"),
        ("facts", "conclusions", {"cat": TEXT | {"stands at": "pod.cat"}}, "not a field of an input"),
        ("facts", "conclusions", {"cat": TEXT | {"type": "int64", "stands at": "pod.name"}}, "`pod.name` a text"),
        ("facts", "inputs", {"pod": POD | {"named by": ["pod.cat"]}}, "cannot hold the name of `pod`"),
        ("facts", "inputs", {"pod": POD | {"unordered": True}}, "has no order"),
        ("rules", "rules", [RULE | {"each": {"a": "[1]", "b": "[2]"}}], "more than one list"),
        ("rules", "rules", [RULE | {"for each": {"a": "[1] and true"}}], "a source was expected"),
        ("rules", "rules", [RULE | {"when": {"a": "b"}}], "YAML reads this as keys with values"),
        ("rules", "rules", [{"name": "gone", "remove": "pod.name", "with": "1"}], "`remove` has no `with`"),
        ("rules", "replace", {"cat": {"about": "A cat.", "is": "1"}}, "cannot be used together with `rules`"),
    ],
)
def test_a_mistake_in_one_file(tmp_path, file, key, value, message):
    assert message in messages(load_tree(write_policy(tmp_path, **{file: {key: value}})))


def test_a_subpolicy_cannot_define_what_it_shares(tmp_path):
    define = {"define": {"cat": {"about": "A cat.", "is": "1"}}}
    write_policy(tmp_path, rules=define)
    write_policy(tmp_path / "node", rules=define, policy={"shares": ["cat"]})
    assert messages(load_tree(tmp_path).parts["node"]) == "`cat` is shared with the main policy"


def test_an_internal_table_cannot_change(tmp_path):
    table = {"about": "Teams.", "internal": True, "by": ["name"], "gives": "text", "rows": {"web": "shop"}}
    company = {"ruleset": "teams", "version": "1.0.0", "tables": {"team": table}}
    write_policy(tmp_path / "base")
    files = {
        "company/policy.yaml": "policy: company\nversion: 1.0.0\nextends: ../base",
        "company/teams.yaml": json.dumps(company),
        "team/policy.yaml": "policy: team\nversion: 1.0.0\nextends: ../company\ntables: {team: {rows: {web: ours}}}",
    }
    assert messages(load_tree(write(tmp_path, files) / "team")) == "`team` is internal to company"


@pytest.mark.parametrize(("data", "message"), [(b"words", "this is plain text"), (b"a: \0", "this is not YAML")])
def test_the_file_of_another_program_is_not_yaml(data, message):
    assert syntax_problem(data, "other.yaml").message.startswith(message)


def test_the_file_of_another_program_is_read_only_within_the_limits():
    assert syntax_problem(b"[" * 100, "deep.yaml") is None
    assert syntax_problem(b"x" * 1_000_001, "large.yaml") is None

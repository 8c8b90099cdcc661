"""The compiler and the interpreter agree on random rules. `PODLAW_POLICIES` sets how many the long test tries."""

import json
import os
import random
from dataclasses import replace

import pytest

from podlaw.engine import Policy, PolicyError, Request
from podlaw.engine.codegen import joins
from podlaw.engine.loading.policy_tree import PolicyTree
from tests.language.small import load
from tests.second_opinion.policy import second_opinion
from tests.second_opinion.random_rules import DEFINITIONS, FACTS, definition, inputs, rules

RULES_PER_POLICY = 6
QUICK_SEEDS = range(5)
LONG_SEEDS = range(QUICK_SEEDS.stop, QUICK_SEEDS.stop + int(os.environ.get("PODLAW_POLICIES", "80")))
TRACED_SHARE = 0.3
MIN_VALID_SHARE = 0.5
"""If the checker rejects more of what is generated, the tests compare too little."""

LINES_BEFORE_RULES = ("ruleset", "version", "define", "rules")
LINE_OF_FIRST_RULE = len(LINES_BEFORE_RULES) + 1
TEXT, QUANTITY, NUMBER, BOOLEAN = "T", "Q", "N", "B"  # as in the grammar of `random_rules`


@pytest.fixture(autouse=True)
def short_lists(monkeypatch):
    """Make joins use both the index and the plain loop."""
    monkeypatch.setattr(joins, "SHORT_LIST", 3)


def rule_set(definitions, generated_rules):
    """Return the text of a rule set with one line for each rule, so that the line of an error identifies its rule."""
    lines = "".join(f"\n- {json.dumps(rule, ensure_ascii=False)}" for rule in generated_rules)
    return f"define: {json.dumps(definitions)}\nrules:{lines}"


def valid_policy(folder, candidates):
    """Return a policy without the rules that the checker rejects, such as those that test a value twice."""
    while candidates:
        try:
            return load(folder, FACTS, rule_set(DEFINITIONS, candidates)), candidates
        except PolicyError as error:
            wrong_lines = {problem.line for problem in error.problems}
            if min(wrong_lines) < LINE_OF_FIRST_RULE:
                raise
            candidates = [rule for line, rule in enumerate(candidates, LINE_OF_FIRST_RULE) if line not in wrong_lines]
    return None, []


def result(verdict):
    findings = [(finding.name, finding.message, finding.explanation) for finding in verdict.findings]
    return findings, dict(verdict.objects), verdict.conclusions


def describe(seed, generated, request):
    return f"seed {seed} generated\n{json.dumps(generated, indent=2, ensure_ascii=False)}\nand {request}"


def compare_rules(folder, seed):
    """Return the numbers of valid rules and of findings."""
    dice = random.Random(seed)  # noqa: S311 - the same rules each time
    policy, valid = valid_policy(folder, rules(dice, RULES_PER_POLICY))
    if policy is None:
        return 0, 0
    interpreted = second_opinion(policy.rules.tree)
    findings = 0
    for size in (0, 1, 1, 2, 2, 3, 3, 4):
        request = Request(inputs(dice, size), trace=dice.random() < TRACED_SHARE)
        verdict = policy.evaluate(request)
        assert result(verdict) == result(interpreted.evaluate(request)), describe(seed, valid, request)
        findings += len(verdict.findings)
    policy.close()
    return len(valid), findings


@pytest.mark.parametrize("seeds", [QUICK_SEEDS, pytest.param(LONG_SEEDS, marks=pytest.mark.long)], ids=["few", "many"])
@pytest.mark.slowest
def test_random_rules(tmp_path, seeds):
    all_valid = all_findings = 0
    for seed in seeds:
        valid, findings = compare_rules(tmp_path, seed)
        all_valid += valid
        all_findings += findings
    assert all_valid > MIN_VALID_SHARE * len(seeds) * RULES_PER_POLICY
    assert all_findings > all_valid, "the rules fire too rarely to be compared"


def with_variable_checks(monkeypatch):
    """Make every rule check for variables, as house rules do for a manifest that has some."""
    monkeypatch.setattr(PolicyTree, "adds_to_kubernetes", lambda *_: True)
    evaluate = Policy.evaluate
    monkeypatch.setattr(Policy, "evaluate", lambda self, request: evaluate(self, replace(request, has_variables=True)))


@pytest.mark.parametrize(
    "seeds", [QUICK_SEEDS, pytest.param(LONG_SEEDS[:30], marks=pytest.mark.long)], ids=["few", "many"]
)
def test_the_checks_for_variables_change_no_result(tmp_path, monkeypatch, seeds):
    with_variable_checks(monkeypatch)
    assert sum(compare_rules(tmp_path, seed)[1] for seed in seeds) > len(seeds)
    assert sum(compare_definition(tmp_path, seed) for seed in seeds) > 0


def compare_definition(folder, seed):
    """Return whether the checker accepts a random definition."""
    dice = random.Random(seed)  # noqa: S311 - the same definition each time
    generated = definition(dice, dice.choice([TEXT, QUANTITY, NUMBER, BOOLEAN]))
    rule = {"name": "shown", "for each": {"item": "box.items"}, "warn": "{text(item.random)}"}
    try:
        policy = load(folder, FACTS, rule_set(DEFINITIONS | {"random": generated}, [rule]))
    except PolicyError:
        return False

    interpreted = second_opinion(policy.rules.tree)
    for size in (1, 2, 3, 4, 4):
        request = Request(inputs(dice, size))
        verdict = policy.evaluate(request)
        assert result(verdict) == result(interpreted.evaluate(request)), describe(seed, generated, request)
    policy.close()
    return True


@pytest.mark.parametrize("seeds", [range(10), pytest.param(LONG_SEEDS, marks=pytest.mark.long)], ids=["few", "many"])
def test_random_definitions_with_named_values(tmp_path, seeds):
    valid = sum(compare_definition(tmp_path, seed) for seed in seeds)
    assert valid > MIN_VALID_SHARE * len(seeds)

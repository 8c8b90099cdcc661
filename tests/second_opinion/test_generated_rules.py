"""The compiler and the interpreter agree on random rules. `PODLAW_POLICIES` sets how many the long test tries."""

import json
import os
import random

import pytest

from podlaw.engine import PolicyError, Request
from podlaw.engine.codegen import expressions
from tests.language.small import load
from tests.second_opinion.policy import second_opinion
from tests.second_opinion.random_rules import DEFINITIONS, FACTS, definition, inputs, rules

RULES = 6
FIRST_LINE = 5
MANY = range(5, 5 + int(os.environ.get("PODLAW_POLICIES", "80")))


def valid_policy(folder, candidates):
    """Return a policy without the rules that the checker rejects, such as those that test a value twice."""
    while candidates:
        lines = "".join(f"\n- {json.dumps(rule, ensure_ascii=False)}" for rule in candidates)
        try:
            return load(folder, FACTS, f"define: {json.dumps(DEFINITIONS)}\nrules:{lines}"), candidates
        except PolicyError as error:
            wrong = {problem.line - FIRST_LINE for problem in error.problems}
            if min(wrong) < 0:
                raise
            candidates = [rule for number, rule in enumerate(candidates) if number not in wrong]
    return None, []


def result(verdict):
    findings = [(finding.name, finding.message, finding.explanation) for finding in verdict.findings]
    return findings, dict(verdict.objects), verdict.conclusions


def compare(folder, seed):
    """Return the numbers of valid rules and of findings."""
    dice, findings = random.Random(seed), 0  # noqa: S311 - the same rules each time
    policy, valid = valid_policy(folder, rules(dice, RULES))
    if policy is None:
        return 0, 0
    interpreted = second_opinion(policy.rules.tree)
    for size in (0, 1, 1, 2, 2, 3, 3, 4):
        request = Request(inputs(dice, size), trace=dice.random() < 0.3)
        verdict = policy.evaluate(request)
        assert result(verdict) == result(interpreted.evaluate(request)), (seed, request)
        findings += len(verdict.findings)
    policy.close()
    return len(valid), findings


@pytest.mark.parametrize("seeds", [range(5), pytest.param(MANY, marks=pytest.mark.long)], ids=["few", "many"])
@pytest.mark.slowest
def test_random_rules(tmp_path, monkeypatch, seeds):
    monkeypatch.setattr(expressions, "SHORT_LIST", 3)  # so that joins use both the index and the plain loop
    valid, findings = map(sum, zip(*(compare(tmp_path, seed) for seed in seeds), strict=True))
    assert valid > len(seeds) * RULES / 2
    assert findings > valid


def compare_definition(folder, seed):
    """Return whether the checker accepts a random definition."""
    dice = random.Random(seed)  # noqa: S311 - the same definition each time
    definitions = DEFINITIONS | {"random": definition(dice, dice.choice("TQNB"))}
    rule = {"name": "shown", "for each": {"item": "box.items"}, "warn": "{text(item.random)}"}
    try:
        policy = load(folder, FACTS, f"define: {json.dumps(definitions)}\nrules: [{json.dumps(rule)}]")
    except PolicyError:
        return False

    interpreted = second_opinion(policy.rules.tree)
    for size in (1, 2, 3, 4, 4):
        request = Request(inputs(dice, size))
        assert result(policy.evaluate(request)) == result(interpreted.evaluate(request)), (seed, request)
    policy.close()
    return True


@pytest.mark.parametrize("seeds", [range(10), pytest.param(MANY, marks=pytest.mark.long)], ids=["few", "many"])
def test_random_definitions_with_named_values(tmp_path, monkeypatch, seeds):
    monkeypatch.setattr(expressions, "SHORT_LIST", 3)
    valid = sum(compare_definition(tmp_path, seed) for seed in seeds)
    assert valid > len(seeds) / 2

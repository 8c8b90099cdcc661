"""Random rules about missing requests, limits and labels mean what a model in plain Python says.

The interpreter runs the terms that the checker has completed, so it cannot notice a wrong meaning. Each generated
expression therefore comes with a function that computes it from the manifest. `PODLAW_POLICIES` sets how many policies
the long test tries.
"""

import operator
import os
import random
import sys
from collections import Counter
from dataclasses import replace
from functools import partial
from itertools import product

import pytest

from podlaw.engine import Policy, PolicyError, Request
from tests.paths.houses import house
from tests.second_opinion.policy import second_opinion

GPU = "example.com/gpu"
TABLES = {
    "most": {"by": ["team"], "gives": "quantity", "rows": {"a": 1, "": 2}, "otherwise": 3},
    "few": {"by": ["team"], "gives": "quantity", "rows": {"a": 1, "b": 2}},
}
DEFINITIONS = {
    "isBig": {"given": {"size": "quantity"}, "is": "size > 1"},
    "cpuOf": {"given": {"one": "Container"}, "is": 'one.requests["cpu"]'},
}
OPERATORS = {"=": operator.eq, "==": operator.eq, "!=": operator.ne, "<": operator.lt, ">=": operator.ge}


def entry(owner, *path):
    for step in path:
        owner = (owner or {}).get(step)
    return owner


def written_cpu(_, container):
    return entry(container, "resources", "requests", "cpu")


def request(pod, container):
    """Kubernetes copies a limit to a missing request, but keeps a request of 0."""
    written = written_cpu(pod, container)
    return written if written is not None else limit(pod, container) or 0


def limit(_, container):
    return entry(container, "resources", "limits", "cpu")


def gpus(_, container):
    return entry(container, "resources", "limits", GPU) or 0


def team(pod, _):
    return entry(pod, "metadata", "labels", "team")


def over_containers(combine, value):
    return lambda pod, _: combine(value(pod, container) for container in pod["spec"]["containers"])


AMOUNTS = {
    'c.resources.requests["cpu"]': request,
    "cpu": request,
    "c.cpuOf": request,
    f'c.limits["{GPU}"]': gpus,
    f'pod.totalLimits["{GPU}"]': over_containers(sum, gpus),
    'pod.totalRequests["cpu"]': over_containers(sum, request),
    '(max of o.requests["cpu"] for o in pod.containers)': over_containers(max, request),
    "most[team]": lambda pod, c: {"a": 1, "": 2}.get(team(pod, c), 3),
    "1000m": lambda *_: 1,
}
LABELS = {
    'pod.metadata.labels["team"]': team,
    "team": team,
    "lowercased(team)": team,
    'pod.spec.nodeSelector["zone"]': lambda pod, _: entry(pod, "spec", "nodeSelector", "zone"),
    'pod.annotations["note"]': lambda pod, _: entry(pod, "metadata", "annotations", "note"),
}
OF_NAMESPACE = {'namespace.labels["tier"]': lambda pod, _: entry(pod, "namespace", "metadata", "labels", "tier")}
NAMESPACES = [{"metadata": {"labels": labels}} for labels in ({}, *({"tier": tier} for tier in ("a", "b", "c", "")))]
PROVEN = {
    "(cpu > 0 and limit is present and amount(limit) / amount(cpu) > 1)": lambda pod, c: (
        request(pod, c) > 0 and (limit(pod, c) or 0) > request(pod, c)
    ),
    "(team in keys of few and cpu > few[team])": lambda pod, c: (
        request(pod, c) > {"a": 1, "b": 2}.get(team(pod, c), 99)
    ),
    '("cpu" in c.limits and limit < 3)': lambda pod, c: limit(pod, c) is not None and limit(pod, c) < 3,
    "((limit otherwise 0) <= 1 or limit = 2)": lambda pod, c: (limit(pod, c) or 0) <= 2,
    "team is present": lambda pod, c: team(pod, c) is not None,
    'c.requests["cpu"] is absent': lambda pod, c: written_cpu(pod, c) is None and limit(pod, c) is None,
}


def pick(dice, choices):
    return dice.choice(sorted(choices.items(), key=operator.itemgetter(0)))


def amount(dice, depth):
    if depth == 0 or dice.random() < 0.5:
        return pick(dice, AMOUNTS)
    (left, of_left), (right, of_right) = amount(dice, depth - 1), amount(dice, depth - 1)
    test, holds = condition(dice, 0)
    return dice.choice(
        [
            (f"({left} + {right})", lambda *row: of_left(*row) + of_right(*row)),
            (f"({left} * 2)", lambda *row: of_left(*row) * 2),
            (f"larger({left}, {right})", lambda *row: max(of_left(*row), of_right(*row))),
            (f"(if {test} then {left} else {right})", lambda *row: of_left(*row) if holds(*row) else of_right(*row)),
        ]
    )


def about_amounts(dice, depth):
    (left, of_left), (right, of_right) = amount(dice, depth), amount(dice, 0)
    word, compare = pick(dice, OPERATORS)
    return dice.choice(
        [
            (f"{left} {word} {right}", lambda *row: compare(of_left(*row), of_right(*row))),
            (f"{left} > 0", lambda *row: of_left(*row) > 0),
            (f"{left} in [0, 2]", lambda *row: of_left(*row) in (0, 2)),
            (f"isBig({left})", lambda *row: of_left(*row) > 1),
        ]
    )


def about_labels(dice):
    label, value = pick(dice, LABELS)
    return dice.choice(
        [
            (f'{label} == "a"', lambda *row: value(*row) == "a"),
            (f'"a" != {label}', lambda *row: value(*row) != "a"),
            (f"{label} != c.name", lambda pod, c: value(pod, c) != c["name"]),
            (f'{label} in ["a", "b"]', lambda *row: value(*row) in ("a", "b")),
            (f'{label} not in ["b"]', lambda *row: value(*row) != "b"),
            (f'matches({label}, "a?")', lambda *row: value(*row) in ("a", "")),
        ]
    )


def condition(dice, depth):
    if depth == 0 or dice.random() < 0.2:
        if dice.random() < 0.25:
            return pick(dice, PROVEN)
        return about_labels(dice) if dice.random() < 0.5 else about_amounts(dice, depth)
    (left, of_left), (right, of_right) = condition(dice, depth - 1), condition(dice, depth - 1)
    return dice.choice(
        [
            (f"({left} and {right})", lambda *row: of_left(*row) and of_right(*row)),
            (f"({left} or {right})", lambda *row: of_left(*row) or of_right(*row)),
            (f"(not {left})", lambda *row: not of_left(*row)),
            (f"(any n in [1] where {left})", of_left),
        ]
    )


def make_rule(dice, name):
    """Return a rule with two branches, and a function that lists its messages for a Pod."""
    (first, first_holds), (second, second_holds) = condition(dice, 2), condition(dice, 1)
    shown, of_shown = amount(dice, 1)
    rule = {
        "name": name,
        "for each": {"c": "pod.containers", "resource": ["cpu"]},
        "let": {"cpu": "c.requests[resource]", "limit": 'c.limits["cpu"]', "team": 'pod.labels["team"]'},
        "first": [
            {"when": first, "deny": f"{name} {{c.name}} {{value({shown})}}"},
            {"when": second, "deny": f"{name} {{c.name}} {{team}}"},
        ],
    }
    return rule, partial(list_messages, name, first_holds, second_holds, of_shown)


def list_messages(name, first_holds, second_holds, of_shown, pod):
    for c in pod["spec"]["containers"]:
        if first_holds(pod, c):
            yield f"{name} {c['name']} {of_shown(pod, c)}"
        elif second_holds(pod, c):
            yield f"{name} {c['name']} {'<none>' if team(pod, c) is None else team(pod, c)}"


def make_pod(dice):
    def some(key, values):
        return {key: dice.choice(values)} if dice.random() < 0.6 else {}

    def container(name):
        resources = {"requests": some("cpu", [0, 1, 2]), "limits": some("cpu", [2, 4]) | some(GPU, [0, 1, 2])}
        return {"name": name, "image": "app:1", "resources": resources}

    metadata = {"name": "web", "labels": some("team", ["a", "b", "c", ""]), "annotations": some("note", ["a", "b", ""])}
    containers = [container(name) for name in "ab"[: dice.randint(1, 2)]]
    return {"metadata": metadata, "spec": {"containers": containers, "nodeSelector": some("zone", ["a", "b"])}}


def load_valid(folder, dice, *, is_selective=False):
    """Return a policy and the models of its rules. The checker rejects some, such as those with a needless test."""
    generated = dict(make_rule(dice, f"r{number}")[::-1] for number in range(12))
    if is_selective:  # a rejection by one rule would hide the answer of another
        generated = {model: rule | {"when": f'pod.name = "{rule["name"]}"'} for model, rule in generated.items()}
    while True:
        written = house(folder, *generated.values(), tables=TABLES, define=DEFINITIONS)
        try:
            return Policy.load(written), list(generated)
        except PolicyError as error:
            problems = error.problems
        assert not any("may be absent" in problem.message for problem in problems), problems
        lines = (written / "own.yaml").read_text().splitlines()
        wrong = {find_rule_name(lines, problem.line) for problem in problems}
        generated = {model: rule for model, rule in generated.items() if rule["name"] not in wrong}


def find_rule_name(lines, line):
    return next(text.removeprefix("- name: ") for text in reversed(lines[:line]) if text.startswith("- name: "))


@pytest.mark.long
@pytest.mark.parametrize("seed", range(int(os.environ.get("PODLAW_POLICIES", "6"))))
def test_random_rules_agree_with_the_model(tmp_path, seed):
    dice = random.Random(seed)  # noqa: S311 - the same rules each time
    policy, models = load_valid(tmp_path, dice)
    interpreted = second_opinion(policy.rules.tree)
    assert len(models) > 4

    fired = Counter()
    for _ in range(30):
        pod = make_pod(dice)
        expected = sorted(message for model in models for message in model(pod))
        request = Request({"pod": pod})
        for verdict in (
            policy.evaluate(request),
            policy.evaluate(replace(request, has_variables=True)),
            interpreted.evaluate(request),
        ):
            assert sorted(refusal.message for refusal in verdict.refusals) == expected, pod
        fired.update(message.split()[0] for message in expected)
    assert len(fired) > len(models) / 2


@pytest.mark.long
@pytest.mark.parametrize("seed", range(int(os.environ.get("PODLAW_POLICIES", "6"))))
def test_an_unknown_namespace_gives_no_wrong_answer(tmp_path, monkeypatch, seed):
    monkeypatch.setattr(sys.modules[__name__], "LABELS", OF_NAMESPACE | {"team": team})
    dice = random.Random(seed)  # noqa: S311 - the same rules each time
    policy, models = load_valid(tmp_path, dice, is_selective=True)

    outcomes = Counter()
    for model, _ in product(models, range(10)):
        pod = make_pod(dice)
        pod["metadata"]["name"] = model.args[0]
        rejecting = [any(model(pod | {"namespace": namespace})) for namespace in NAMESPACES]
        sent = [policy.evaluate(Request({"pod": pod, "namespace": one})).is_rejected for one in NAMESPACES]
        assert sent == rejecting, pod

        verdict = policy.evaluate(Request({"pod": pod}))
        is_checked = "inputs/not-checked" not in [finding.name for finding in verdict.findings]
        if is_checked:
            assert set(rejecting) == {verdict.is_rejected}, pod
        outcomes[is_checked] += 1
    assert outcomes[True] > 0
    assert outcomes[False] > 0

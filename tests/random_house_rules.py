"""Writes random house rules that read the Namespace, the user and the time."""

import json
from pathlib import Path
from random import Random
from typing import Any

POLICY = """policy: own
version: 1.0.0
extends: kubernetes-resources >=0.1.0 <1.0.0
stages: [{stage: houseDefaults, after: injection}, {stage: houseRules, after: runtimeClassCheck, code: 403}]
"""
WORDS = """
define:
  label: {about: A label., given: {key: text}, is: 'namespace.labels[key] otherwise ""'}
  isBig: {about: Both., given: {one: Container}, is: 'label("zone") = "edge" and (one.limits["cpu"] otherwise 0) > 2'}
tables:
  most: {by: [tier], gives: quantity, rows: {a: 2, b: 4}}
  usual: {by: [tier], gives: quantity, rows: {a: 1, b: 3}, otherwise: 2}
  needed: {by: [zone], gives: list of text, rows: {edge: [cpu, memory], core: [cpu]}, otherwise: []}
"""
LETS = {
    "limit": 'c.limits["cpu"]',
    "tier": 'namespace.labels["tier"] otherwise "a"',
    "isEdge": 'label("zone") = "edge"',
    "bound": "most[tier]",
    "asked": 'quantity(namespace.annotations["cpu"] otherwise "")',
}
KNOWN = (
    "(limit otherwise 0) > 2",
    "limit is absent",
    '(c.requests["cpu"] otherwise 0) > 1',
    'c.limits["memory"] is absent',
    '(pod.labels["team"] otherwise "") = "a"',
    "(limit is present and limit > 3)",
    "size(pod.containers) > 1",
    'pod.computedClass = "Guaranteed"',
)
COMPARED = (
    'label("zone") != "core"',
    "isBig(c)",
    'namespace.labels["tier"] is present',
    'namespace.labels["zone"] is absent',
    'tier in ["a", "b"]',
    "isEdge",
    '(namespace is present and "tier" in namespace.labels)',
    "namespace is present",
    "(bound is present and limit is present and limit > bound)",
    "((limit - bound) is present and limit > 1)",
    '(any other in pod.containers where (other.limits["cpu"] otherwise 0) > usual[tier])',
    '(if isEdge then limit is absent else tier = "b")',
)
OPEN = (
    'startsWith(label("zone"), "e")',
    'tier = (pod.labels["team"] otherwise "")',
    "(asked is present and limit is present and limit > asked)",
    "((limit - asked) is present and limit > 1)",
    '(any key in keys of (namespace.labels otherwise {}) where key = "zone")',
)
USER = ('(user is present and "ml" not in user.groups)', '(user.name otherwise "") not in ["ann", "root"]')
TESTS = {"compared": COMPARED, "open": COMPARED + OPEN * 2, "three inputs": COMPARED + USER * 2}
TIMES = ("2026-01-01T00:00:00Z", "2100-01-01T00:00:00Z")


def condition(random: Random, sort: str, depth: int) -> str:
    if not depth or random.random() < 0.2:
        return random.choice(random.choice((KNOWN, TESTS[sort])))
    form = random.choice(("not ({})", "({} or {})", *("({} and {})",) * 4))
    return form.format(condition(random, sort, depth - 1), condition(random, sort, depth - 1))


def effect(random: Random, sort: str, sets: bool) -> dict[str, str]:
    if not sets:
        return {random.choice(("deny", "deny", "deny", "warn")): "no"}
    kind = random.choice(("fill", "fill", "fill", "overwrite", "remove"))
    target = random.choice(('c.limits["cpu"]', 'c.limits["cpu"]', 'c.requests["cpu"]'))
    values = ("1", "3", "5", "usual[tier]", "bound otherwise 1", "asked otherwise 1" if sort == "open" else "2")
    return {kind: target} if kind == "remove" else {kind: target, "with": random.choice(values)}


def rule(random: Random, sort: str, name: str, sets: bool) -> dict[str, Any]:
    filters = *COMPARED[:2], OPEN[0] if sort == "open" else KNOWN[3]
    where = random.choice(filters) if random.random() < 0.2 else ""
    loops = {"c": f"pod.containers where {where}" if where else "pod.containers"}
    made: dict[str, Any] = {"name": name, "for each": loops, "let": LETS}
    if not sets and random.random() < 0.12:
        loops["resource"] = 'needed[label("zone")]'
        return made | {"when": "c.limits[resource] is absent", "deny": "no"}
    if random.random() < 0.35:
        made["first"] = [{"when": condition(random, sort, 1), **effect(random, sort, sets)} for _ in range(2)]
    else:
        made |= {"when": condition(random, sort, 2), **effect(random, sort, sets)}
    if "deny" in json.dumps(made) and random.random() < 0.3:
        made["except"] = [{"when": condition(random, sort, 0), "until": "2099-01-01", "owner": "us", "reason": "test"}]
    return made


def write_rules(random: Random, sort: str, folder: Path) -> None:
    (folder / "policy.yaml").write_text(f"{POLICY}defaults are applied: {random.choice(('true', 'false'))}\n")
    for name, stage, counts in (("checks", "houseRules", (1, 1, 2, 3)), ("sets", "houseDefaults", (0, 1, 1, 2))):
        if rules := [rule(random, sort, f"r{n}", name == "sets") for n in range(random.choice(counts))]:
            text = f"ruleset: {name}\nversion: 1.0.0\nstage: {stage}\nrules: {json.dumps(rules)}"
            (folder / f"{name}.yaml").write_text(text + (WORDS if name == "checks" else ""))

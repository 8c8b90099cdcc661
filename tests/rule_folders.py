"""Writes, edits and locks small rules folders."""

import json

from podlaw.engine import Policy
from podlaw.engine.loader import tree_of
from podlaw.engine.syntax.rule_files import rule_files
from podlaw.engine.version_lock import versions_of, write_lock

HOUSE_POLICY = """policy: house
version: 1.0.0
extends: kubernetes-resources
stages:
- {stage: houseDefaults, after: injection}
- {stage: houseRules, after: runtimeClassCheck, code: 403}
"""
OVERWRITE = """ruleset: house-equal
version: 1.0.0
stage: houseDefaults
rules:
- name: request equals limit
  for each: {container: pod.containers}
  when: container.limits["memory"] is present
  overwrite: container.requests["memory"]
  with: container.limits["memory"]
  examples:
  - given: {container: {limits: {memory: 2Gi}, requests: {memory: 1Gi}}}
    fills: {container.requests.memory: 2Gi}
  - given: {container: {limits: {memory: 2Gi}, requests: {memory: 2048Mi}}}
    silent: true
"""


def edit(file, old, new):
    assert old in file.read_text()
    file.write_text(file.read_text().replace(old, new))


def write(folder, texts, encoding="utf-8", newline="\n"):
    for name, text in texts.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text, encoding, newline=newline)
    return folder


def house(folder, *checks, defaults=()):
    """Write a folder with rules that check objects, and others that set defaults."""
    texts = {"policy.yaml": HOUSE_POLICY}
    for name, stage, rules in (("checks", "houseRules", checks), ("defaults", "houseDefaults", defaults)):
        if rules:
            texts[f"{name}.yaml"] = json.dumps({"ruleset": name, "version": "1.0.0", "stage": stage, "rules": rules})
    return write(folder, texts)


POINTER = "version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12345\n"


def lock(folder):
    write_lock(folder / "policy.lock", versions_of(Policy.load(folder), folder))
    return folder


FACTS = """
facts: 1
inputs:
  pod: {type: Pod, about: The Pod.}
kinds:
  Pod:
    about: A Pod.
    fields:
      priority: {type: int64, path: spec.priority, about: Its priority.}
"""


def files(version, highest):
    stages = [{"stage": "check", "code": 403, "rulesets": ["priority"]}]
    policy = {"policy": "house", "version": version, "kubernetes": ["1.35"], "operations": ["CREATE"], "stages": stages}
    rule = {"name": "high", "source": "us", "when": f"pod.priority > {highest}", "deny": "too high"}
    rule["examples"] = [{"given": {"pod.spec": {"priority": 0}}, "silent": True}]
    rules = {"ruleset": "priority", "version": version, "about": "Priority.", "rules": [rule]}
    return {"policy.yaml": json.dumps(policy), "facts.yaml": FACTS, "rules.yaml": json.dumps(rules)}


def load_tree(folder):
    """Return the tree of a rules folder, without the cache."""
    return tree_of(rule_files(folder))

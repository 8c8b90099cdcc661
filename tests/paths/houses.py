"""Writes folders whose rules read fields by their paths, and objects for them."""

import json
import re
from pathlib import Path

import pytest
import yaml

from podlaw.engine import Policy, PolicyError, Request
from tests.builders import claim, container, pod
from tests.rule_folders import write

MANIFEST = """\
policy: house
version: 1.0.0
extends: kubernetes-resources
stages:
- {stage: houseRules, after: runtimeClassCheck, code: 403}
"""
WISHES = yaml.safe_load(Path(__file__).with_name("wishes.yaml").read_bytes())


def rule_set(*rules, name="own", stage="houseRules", **more):
    return yaml.safe_dump(
        {"ruleset": name, "version": "1.0.0", "stage": stage, "rules": list(rules), **more}, sort_keys=False, width=999
    )


def rule(when, name="wrong", **loops):
    """Return a rule that rejects with its own name. It gets the variable `c` for a container if it needs one."""
    if re.search(r"(?<![^ (])c[.,]", " ".join((when, *loops.values()))):
        loops = {"c": "pod.spec.containers", **loops}
    return {"name": name, **({"for each": loops} if loops else {}), "when": when, "deny": name}


def house(parent, *rules, files=None, **more):
    return write(parent / "house", {"policy.yaml": MANIFEST, "own.yaml": rule_set(*rules, **more), **(files or {})})


def write_rules(folder, rules, **more):
    """Write each rule into a file of its name, and any definitions into ``words.yaml``."""
    for name, rule in rules.items():
        rule_set = {"ruleset": f"our-{name}", "version": "1.0.0", "stage": "houseRules"}
        effect = {} if "first" in rule else {"deny": "no limit"}
        write(folder, {f"{name}.yaml": json.dumps(rule_set | {"rules": [{"name": "a", **rule, **effect}]})})
    if more:
        write(folder, {"words.yaml": json.dumps({"ruleset": "words", "version": "1.0.0", **more})})
    return write(folder, {"policy.yaml": MANIFEST})


def house_of_wishes(parent):
    return house(parent, *(rule(wish["when"], name, **wish.get("each", {})) for name, wish in WISHES.items()))


def inputs_with(c=None, spec=None, metadata=None, pvc=None):
    """Return the inputs of a request: a Pod with further fields, or a PVC with a further ``spec``."""
    value = pod(container() | (c or {}), **(spec or {})) if pvc is None else claim(**pvc)
    value["metadata"] |= {"namespace": "shop", **(metadata or {})}
    return {"pod" if pvc is None else "persistentVolumeClaim": value}


def rejections(policy, inputs, **options):
    return [refusal.message for refusal in policy.evaluate(Request(inputs, **options)).refusals]


def problems_in(folder):
    with pytest.raises(PolicyError) as error:
        Policy.load(folder)
    return error.value.problems

"""A house rule can read each public word in each operation."""

import json

import pytest

from podlaw.engine import Request
from podlaw.engine.inspection import policy_of
from podlaw.engine.syntax.types import innermost
from tests import builders
from tests.language.word_values import list_public
from tests.rule_folders import load_tree, write

pytestmark = pytest.mark.long

OPERATIONS = ["CREATE", "UPDATE", "UPDATE/resize", "UPDATE/status"]
POLICY = "policy: house\nversion: 1.0.0\nextends: kubernetes-resources\n"
STAGES = "stages: [{stage: last, after: warnings, code: 403}]\n"
ARGUMENTS = {
    "text": '["cpu"]',
    "quantities": "[pod.effectiveLimits]",
    "Pod": "[pod]",
    "Container": "pod.containers",
    "Volume": "pod.volumes",
    "LimitRange": "limitRanges",
    "ClaimTemplate": "(list of volume.claimTemplate for volume in pod.volumes where volume.claimTemplate is present)",
}


def list_expressions(tree):
    """Yield an expression for each public word. That of a field reads the first fact of its kind."""
    schema = tree.fact_schema
    first_facts = {}
    sections = schema.inputs, schema.notes, schema.conclusions
    pending = [(name, section[name].type) for section in sections for name in list_public(section)]
    while pending:
        expression, type_ = pending.pop(0)
        yield expression
        kind = innermost(type_)
        if kind.kind and kind.name not in first_facts:
            first_facts[kind.name] = f"item({expression}, 0)" if type_.of else expression
            fields = schema.kinds[kind.name].fields
            pending += [(f"{first_facts[kind.name]}.{name}", fields[name].type) for name in list_public(fields)]

    definitions = tree.definitions(tree.policy.minors[0])
    for name in list_public(definitions):
        loops = {f"a{number}": ARGUMENTS[type_] for number, (_, type_) in enumerate(definitions[name].given)}
        clauses = " ".join(f"for {variable} in {source}" for variable, source in loops.items())
        yield f"list of isSet(text({name}({', '.join(loops)}))) {clauses}"


@pytest.fixture(scope="module")
def tree(policy, tmp_path_factory):
    rules = [
        {"name": f"word {number}", "about": expression, "when": f"isSet(text({expression}))", "deny": "read"}
        for number, expression in enumerate(list_expressions(policy.rules.tree))
    ]
    define = {"isSet": {"given": {"shown": "optional text"}, "is": "shown is present"}}
    rule_set = {
        "ruleset": "words",
        "version": "1.0.0",
        "stage": "last",
        "on": OPERATIONS,
        "define": define,
        "rules": rules,
    }
    return load_tree(
        write(tmp_path_factory.mktemp("house"), {"policy.yaml": POLICY + STAGES, "words.yaml": json.dumps(rule_set)})
    )


@pytest.mark.sampled
@pytest.mark.parametrize("operation", OPERATIONS)
def test_each_word_works_alone(tree, operation):
    """Another rule could bring in a definition that the word needs, and so hide that it is missing."""
    pod = builders.pod(builders.container(limits={"ephemeral-storage": "1Gi"}))
    inputs = {"pod": pod, "limitRanges": [builders.limit_range()]}
    if operation != "CREATE":
        inputs["oldPod"] = pod
    request = Request(inputs, "", *operation.split("/"))

    rejecting = set()
    for rule in tree.rule_sets["words"].rules:
        alone = policy_of(tree.with_rules([rule]))
        if not alone.evaluate(request).allowed:
            rejecting.add(rule.about)
        alone.close()
    assert {"pod.overhead", "item(pod.containers, 0).limits"} <= rejecting
    assert any("storageBudget" in expression for expression in rejecting)

"""Recognizes rules about a node. Admission does not see the node, so their denials reach callers only as warnings."""

from collections.abc import Iterable
from typing import Final

from podlaw.engine.syntax.expression_tree import list_nodes
from podlaw.engine.syntax.facts import reached
from podlaw.engine.syntax.outline import PolicyFile
from podlaw.engine.syntax.rule_tree import Definition, Rule, RuleSet, definitions_in, list_variables
from podlaw.engine.values.grouping import grouped

NODE_INPUTS: Final = frozenset(("node", "nodePods"))
CANNOT_REJECT: Final = "a rule about a node can only warn, not reject"
WRITE_WARN: Final = "write `warn` (in examples, `warns`); docs/extending.md says how to use it"


def is_about_node(rule: Rule, policy: PolicyFile, rule_sets: Iterable[RuleSet]) -> bool:
    """Whether a rule is among the kubelet's rules, or reads the node or its Pods, directly or through definitions."""
    if policy.handover is not None:
        return True
    if not any(NODE_INPUTS.intersection(question.needs) for question in policy.questions):
        return False  # an independent policy, in which `node` is an input like any other

    definitions = grouped(definitions_in(rule_sets), _spell_use)

    def list_uses(use: str) -> set[str]:
        return {inner for definition in definitions.get(use, ()) for inner in _find_uses(definition)}

    return not NODE_INPUTS.isdisjoint(reached(_find_uses(rule), list_uses))


def _spell_use(definition: Definition) -> str:
    return f"{definition.name}()" if definition.given else definition.name


def _find_uses(user: Rule | Definition) -> set[str]:
    """Return the names that are not variables. What follows a dot or has arguments is returned as ``NAME()``."""
    trees = list_nodes(user)
    names = {tree.word for tree in trees if tree.form == "name"} - list_variables(trees, user)
    return names | {f"{tree.word}()" for tree in trees if tree.form in ("field", "call")}

"""Finds rules about the security of containers that `kubectl debug` gets around.

`pod.allContainers` leaves out ephemeral containers. That is right for a rule about resources, because they have none.
But they do have a `securityContext`, and can be privileged.
"""

from collections.abc import Iterator

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.dependencies import DefinitionIndex, words_in
from podlaw.engine.errors import Problem
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.exceptions import WARN
from podlaw.engine.syntax.expression_tree import list_nodes


def ephemeral_container_hints(rule: CheckedRule, tree: PolicyTree, own: DefinitionIndex) -> Iterator[Problem]:
    """Yield a hint for each use of `allContainers` in a rule that rejects containers for their `securityContext`."""
    # In the mode `warn`, the denials have already become warnings.
    rejects = rule.rule_set.mode == WARN or any(case.effect.kind == "deny" for case in rule.cases)
    if not rejects or tree.subfolder or ("Pod", "ephemeralContainers") in rule.reads:
        return
    kinds = tree.fact_schema.kinds
    first_steps = {kinds[kind].fields[name].path[:1] for kind, name in rule.reads if kind == "Container"}
    if ("securityContext",) not in first_steps or ("resources",) in first_steps:
        return

    # Search the text of the rule and of the author's definitions, because rules share the terms of equal loops.
    for node in list_nodes((rule.rule, *own.list_used(words_in(rule.rule)))):
        if node.form in ("field", "call") and node.word == "allContainers":
            message = f"hint: `{node}` leaves out the ephemeral containers that `kubectl debug` adds"
            advice = f"they have a `securityContext` too, so write `{node.parts[0]}.everyContainer`"
            yield node.place.problem(message, advice, written=node)

"""Finds rules about the security of containers that `kubectl debug` gets around.

`pod.allContainers` leaves out ephemeral containers. That is right for a rule about resources, because they have none.
But they do have a `securityContext`, and can be privileged.
"""

from collections.abc import Iterator
from typing import Final

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.dependencies import DefinitionIndex, words_in
from podlaw.engine.compiler import Lowered
from podlaw.engine.errors import Problem
from podlaw.engine.syntax.exceptions import WARN
from podlaw.engine.syntax.expression_tree import Tree, list_nodes

_CONTAINER: Final = "Container"


def ephemeral_container_hints(rule: CheckedRule, lowered: Lowered) -> Iterator[Problem]:
    """Yield a hint for each use of `allContainers` in a rule that rejects containers for their `securityContext`."""
    # In the mode `warn`, the denials have already become warnings.
    rejects = rule.rule_set.mode == WARN or any(case.effect.kind == "deny" for case in rule.cases)
    if not rejects or lowered.tree.subfolder or ("Pod", "ephemeralContainers") in rule.reads:
        return
    kinds = lowered.tree.fact_schema.kinds
    first_steps = {kinds[kind].fields[name].path[:1] for kind, name in rule.reads if kind == _CONTAINER}
    if ("securityContext",) not in first_steps or ("resources",) in first_steps:
        return

    for node in _list_own_nodes(rule, lowered):
        if node.form in ("field", "call") and node.word == "allContainers":
            message = f"hint: `{node}` leaves out the ephemeral containers that `kubectl debug` adds"
            advice = f"they have a `securityContext` too, so write `{node.parts[0]}.everyContainer`"
            yield node.place.problem(message, advice, written=node)


def _list_own_nodes(rule: CheckedRule, lowered: Lowered) -> list[Tree]:
    """Return the nodes of a rule and of the author's definitions that it uses. Rules share the terms of equal loops."""
    own = [source for source in lowered.checker.sources.values() if lowered.tree.is_added(source.place.file)]
    return list_nodes((rule.rule, *DefinitionIndex(own).list_used(words_in(rule.rule))))

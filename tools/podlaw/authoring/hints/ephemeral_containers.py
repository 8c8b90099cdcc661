"""Finds rules about the security of containers that `kubectl debug` gets around.

`pod.allContainers` leaves out ephemeral containers. That is right for a rule about resources, because they have none.
But they do have a `securityContext`, and can be privileged.
"""

from collections.abc import Iterator
from typing import Final

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.dependencies import words_in
from podlaw.engine.compiler import Lowered
from podlaw.engine.errors import Problem
from podlaw.engine.syntax.exceptions import WARN
from podlaw.engine.syntax.expression_tree import Tree, expressions
from podlaw.engine.syntax.facts import reached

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


def _list_own_nodes(rule: CheckedRule, lowered: Lowered) -> Iterator[Tree]:
    """Yield the syntax of a rule and of the author's definitions that it uses. Rules share the terms of equal loops."""
    own = {name: source for name, source in lowered.checker.sources.items() if lowered.tree.is_added(source.place.file)}
    used = reached(words_in(rule.rule), lambda name: words_in(own[name]) if name in own else ())
    for root in expressions((rule.rule, *(own[name] for name in used & own.keys())), Tree):
        yield from root.walk()

"""Finds out whether an example fails because a loop of its rule has no element.

A verdict shows only the rules that took effect. So the rule is replaced by *probes*, which have its first loops and
always warn. The first probe that stays silent has the empty loop.
"""

from collections.abc import Iterator
from dataclasses import replace
from typing import Any, Final

from podlaw.authoring.testing.example_inputs import default_operation, given_inputs
from podlaw.engine.errors import EvaluationFault, RequestError, UnsupportedRequest
from podlaw.engine.inspection import policy_of
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.effects import Deny
from podlaw.engine.syntax.expression_tree import Tree
from podlaw.engine.syntax.rule_tree import Binding, Case, Example, Rule, Source
from podlaw.engine.syntax.yaml_nodes import Mapping, Text
from podlaw.engine.verdict import Request

_PROBE: Final = "podlaw probe"
_MOST_SHORTHANDS: Final = 2


def explain_empty_loop(tree: PolicyTree, source: Source, example: Example, minor: str) -> str:
    """Return a hint if a loop of a rule is empty in an example, and otherwise ""."""
    steps = list(_list_steps(source.rule.bindings))
    probes = _Probes(tree, source, steps, minor)
    reached = probes.count_reached(example)
    if reached in (0, len(steps)):  # the example does not get to the rule, or it gets through all loops
        return ""

    binding = steps[reached][-1]
    cause = f"the loop over `{binding.loop.source}` is empty in this example"
    if binding.where is not None:
        return f"{cause}: give it an element for which `{binding.where}` holds"

    unused = [name for name in tree.fact_schema.shorthands if example.given.get(name) is None]
    filling = [f"`{name}`" for name in unused if probes.count_reached(_with_shorthand(example, name)) > reached]
    if filling:
        return f"{cause}: give it an element with {' or '.join(filling[:_MOST_SHORTHANDS])} under `given`"
    return f"{cause}: give it an element under `given`"


class _Probes:
    """A policy in which a rule is replaced by one probe for each step through its loops."""

    def __init__(self, tree: PolicyTree, source: Source, steps: list[tuple[Binding, ...]], minor: str) -> None:
        self._rule = source.rule
        self._minor = minor
        probes = [_make_probe(source.rule, f"{_PROBE} {number}", loops) for number, loops in enumerate(steps)]
        self._names = {probe.name for probe in probes}

        rule_set = tree.rule_sets[source.rule_set.name]
        rules = []
        for rule in rule_set.rules:
            rules += probes if rule is source.rule else [rule]
        self._policy = policy_of(tree.with_rule_sets([replace(rule_set, rules=tuple(rules), explain=())]))

    def count_reached(self, example: Example) -> int:
        """Return the number of probes that warn about the input of an example."""
        inputs, _ = given_inputs(self._policy.rules.tree.fact_schema, example.given)
        if not inputs:
            return 0
        written_operation = example.on or default_operation(self._rule, self._policy.operations)
        operation, _, subresource = written_operation.partition("/")
        request = Request(inputs, self._minor, operation, subresource, question=example.question, trace=True)
        try:
            verdict = self._policy.evaluate(request)
        except RequestError, UnsupportedRequest, EvaluationFault:  # the example reports these itself
            return 0
        return len(self._names.intersection(firing.rule.rule for firing in verdict.trace))


def _list_steps(bindings: tuple[Binding, ...]) -> Iterator[tuple[Binding, ...]]:
    """Yield the loops of each probe: none, the first without its `where`, the first with it, and so on."""
    yield ()
    for position, binding in enumerate(bindings):
        yield *bindings[:position], replace(binding, where=None)
        if binding.where is not None:
            yield bindings[: position + 1]


def _make_probe(rule: Rule, name: str, loops: tuple[Binding, ...]) -> Rule:
    warning: Deny[Any] = Deny("warn", Tree("message", "", (), rule.place))
    case = Case(1, None, warning, explain=(), since="", until="", place=rule.place)
    return replace(rule, name=name, bindings=loops, lets=(), when=None, cases=(case,), examples=(), exceptions=())


def _with_shorthand(example: Example, name: str) -> Example:
    place = example.given.place
    entry = Text(name, place), Mapping((), place)
    return replace(example, given=Mapping((*example.given.entries, entry), place))

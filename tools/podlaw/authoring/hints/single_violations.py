"""Finds house rules that reject a Pod for ``any`` of its containers, and so cannot tell one violation from two."""

from collections.abc import Iterator

from podlaw.engine import Problem
from podlaw.engine.checker.dependencies import DefinitionIndex, words_in
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.syntax.expression_tree import Tree, list_nodes


def single_violation_hints(tree: PolicyTree) -> Iterator[Problem]:
    """Yield a hint for each such condition. An update may keep an old violation, so it could add a second one."""
    definitions = tree.definitions(tree.policy.minors[0]).values()
    own_definitions = DefinitionIndex([source for source in definitions if tree.is_added(source.place.file)])
    for rule in filter(tree.is_house, tree.rules()):
        nodes = list_nodes((rule, *own_definitions.list_used(words_in(rule))))
        has_total = any(node.form == "aggregate" and node.word in ("sum", "max") for node in nodes)
        conditions = [(rule.when, case.when) for case in rule.cases if case.effect.kind == "deny"]
        for node in (node for pair in conditions for when in pair if when for node in _list_operands(when)):
            if node.form == "quantifier" and node.word == "any" and "container" in node.loops[0].source.word.lower():
                if has_total and 0 < _count_limits(list_nodes(node)) < _count_limits(nodes):
                    continue  # a cap on total limits is one violation, and needs `any` to find unlimited containers
                loop = node.loops[0]
                message = "hint: under `any`, an update can add a second violation to a Pod that already has one"
                yield node.place.problem(message, f"write `for each: {{{loop.name}: {loop.source}}}` instead")


def _count_limits(nodes: list[Tree]) -> int:
    return sum("limit" in node.word.lower() for node in nodes)


def _list_operands(condition: Tree) -> list[Tree]:
    """Return the parts that `and` and `or` join."""
    if condition.form not in ("and", "or"):
        return [condition]
    return [operand for part in condition.parts for operand in _list_operands(part)]

"""Finds the rules that use one particular definition or table, as opposed to its copy or its original.

Suppose that a rule reads a table through a definition:

    limits.yaml    the rule `limits/maximum`    when: isLarge(pod)
    sizes.yaml     the definition `isLarge`     is: pod.size > sizeOf[pod.team]
    teams.yaml     the table `sizeOf`

The search starts at the table, finds its user `isLarge`, and then the user of that. In Kubernetes 1.38, it gives:

    Use(rule="limits/maximum", minor="1.38", subpolicy="", files={".../sizes.yaml", ".../limits.yaml"})

The search works on unchecked rules, because an edit in a copied file can be the cause of errors.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator
from functools import cache
from typing import NamedTuple

from podlaw.engine.copies.fingerprints import Declaration, select_active
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.loading.replacing import explained_rules
from podlaw.engine.syntax.expression_tree import list_nodes
from podlaw.engine.syntax.rule_tree import Definition, Rule, list_variables
from podlaw.engine.syntax.tables import Table
from podlaw.engine.values.own_names import unqualified


class Use(NamedTuple):
    """A rule that uses a definition or table in one Kubernetes version."""

    rule: str
    minor: str
    subpolicy: str
    files: frozenset[str]
    """The files of the rule, and of the definitions through which it gets there."""


class _User(NamedTuple):
    """A rule with the name of its findings, or a definition with its own name."""

    name: str
    declaration: Declaration


class UserIndex:
    """The rules and definitions of a policy and its subpolicies, by the words that they contain."""

    def __init__(self, tree: PolicyTree) -> None:
        """Each subpolicy is indexed when it is first needed."""
        self._trees = trees = {"": tree, **tree.parts}
        self._index_of = cache(lambda subpolicy: _index_words(trees[subpolicy]))

    def find_uses(self, written: Declaration, minors: Collection[str], *, only_values: bool = False) -> list[Use]:
        """Return the uses of a definition or table. With ``only_values``, ``keys of TABLE`` is not a use."""
        uses: list[Use] = []
        for subpolicy, tree in self._trees.items():
            if loaded := _find_loaded(tree, written):
                for minor in minors:
                    uses += self._trace_users(subpolicy, loaded, minor, only_values=only_values)
        return uses

    def _trace_users(self, subpolicy: str, target: Declaration, minor: str, *, only_values: bool) -> Iterator[Use]:
        """Search breadth-first from a definition or table, through the definitions that use it, to the rules.

        A user is visited once for each set of files that leads to it. An author may have to copy the files of every
        route to a rule, so the first route is not enough.
        """
        waiting: list[tuple[Declaration, frozenset[str]]] = [(target, frozenset())]
        visited: set[tuple[str, frozenset[str]]] = set()
        while waiting:
            used, files = waiting.pop(0)
            for user in self._index_of(subpolicy)[used.name]:
                route = files | {user.declaration.place.file}
                if (user.name, route) in visited:
                    continue
                variants = select_active([user.declaration], minor)
                if not any(_refers_to(variant, used, only_values=only_values) for variant in variants):
                    continue
                visited.add((user.name, route))
                if isinstance(user.declaration, Rule):
                    yield Use(user.name, minor, subpolicy, route)
                else:
                    waiting.append((user.declaration, route))


def _find_loaded(tree: PolicyTree, written: Declaration) -> Declaration | None:
    """Return a definition or table as the loader has named it; None if the policy does not have it."""
    for rule_set in tree.visible_rule_sets:
        declarations: list[Declaration] = [*rule_set.definitions, *rule_set.tables]
        for declaration in declarations:
            if declaration.place.file == written.place.file and unqualified(declaration.name) == written.name:
                return declaration
    return None


def _index_words(tree: PolicyTree) -> dict[str, list[_User]]:
    """Return the rules and definitions that contain each word, whatever the word means there."""
    index = defaultdict(list)
    for rule_set in tree.visible_rule_sets:
        users = [_User(rule.finding(rule_set.name), rule) for rule in explained_rules(rule_set)]
        users += [_User(definition.name, definition) for definition in rule_set.definitions]
        for user in users:
            for word in {node.word for node in list_nodes(user.declaration)}:
                index[word].append(user)
    return index


def _refers_to(user: Declaration, used: Declaration, *, only_values: bool) -> bool:
    """Whether a declaration names a definition or table, rather than a variable or field with the same name.

    That depends on the ``form`` of the syntax node that has the name:

        form     written as      can refer to
        call     isLarge(pod)    a definition with parameters
        field    pod.isLarge     a definition with exactly one parameter
        name     sizeOf          a table or a definition without parameters, unless a variable has that name
    """
    nodes = list_nodes(user)
    mentions = [node for node in nodes if node.word == used.name]
    if only_values and isinstance(used, Table):
        under_keys = [operand for node in nodes if node.form == "keys" for operand in node.parts]
        mentions = [node for node in mentions if node not in under_keys]

    forms = {node.form for node in mentions}
    if isinstance(used, Definition) and used.given:
        return "call" in forms or ("field" in forms and len(used.given) == 1)
    return "name" in forms and unqualified(used.name) not in list_variables(nodes, user)

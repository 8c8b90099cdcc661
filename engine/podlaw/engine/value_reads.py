"""Finds the fields whose values a folder's rules use, as opposed to only their presence, size or keys."""

from collections import defaultdict
from collections.abc import Callable, Collection, Mapping, Set
from dataclasses import dataclass, field
from functools import partial
from typing import NamedTuple

from podlaw.engine.checker.base import CheckedDefinition
from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.reachability import named
from podlaw.engine.checker.terms import Term
from podlaw.engine.compiler import lower_needed
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.policy import Policy
from podlaw.engine.rule_influence import name_of
from podlaw.engine.syntax.expression_tree import expressions

Keys = frozenset[str] | None
"""Some texts, such as keys of a map; None stands for any."""

_NO_KEYS: Keys = frozenset()


@dataclass(slots=True)
class Use:
    """What rules take from a field. If they ask only for its shape, they need neither its value nor any entry."""

    needs_whole_value: bool = False
    entries: set[str] = field(default_factory=set)


class RuleUses(NamedTuple):
    """When a rule runs, and what it takes from each field; ``uses`` is by kind and field."""

    operations: Collection[str]
    needed_inputs: Set[str]
    reads: Set[tuple[str, str]]
    uses: Mapping[tuple[str, str], Use]
    finding: str
    """The name of the rule's findings."""
    denies: bool


def find_uses(policy: Policy, minor: str, *, with_wording: bool = True) -> list[RuleUses]:
    """Return what the house rules read, and what other rules read through a definition that the folder replaces.

    Unless ``with_wording``, a field that only goes into the text of a finding is listed without a need for its value.
    """
    tree = policy.rules.tree
    if tree.extends and not tree.replacements:
        tree = tree.with_rules(filter(tree.is_house, tree.rules()))
    lowered = lower_needed(tree, minor, None, "")

    found = []
    for rule in lowered.rules:
        reads = ValueReads(lowered.checker.definitions, partial(_is_house_read, tree, rule))
        reads.visit_rule(rule, with_wording=with_wording)
        operations = rule.rule.on or policy.operations[:1]
        found.append(RuleUses(operations, rule.shape.inputs, rule.reads, reads.uses, name_of(rule), rule.rule.denies))
    return found


def _is_house_read(tree: PolicyTree, rule: CheckedRule, term: Term) -> bool:
    """In a policy that extends none, any definition may have been edited."""
    return not tree.extends or tree.is_house(rule.rule) or tree.is_added(term.tree.place.file)


class ValueReads:
    """Collects the uses of fields by one rule, with the definitions that it applies."""

    def __init__(self, definitions: Mapping[str, CheckedDefinition], counts: Callable[[Term], bool]) -> None:
        """Only those reads are collected for which ``counts`` is true."""
        self.uses: dict[tuple[str, str], Use] = defaultdict(Use)
        """By kind and field."""
        self._definitions = definitions
        self._counts = counts
        self._visited: set[tuple[object, ...]] = set()

    def visit_rule(self, rule: CheckedRule, *, with_wording: bool = True) -> None:
        """Add the uses in a rule. The values of ``let`` are reached through their variables."""
        texts = {binding.slot: _list_texts(binding.source) for binding in rule.shape.bindings}
        parts = rule.shape.bindings, rule.cases
        for term in expressions(parts, Term):
            self._visit(term, texts)
        if with_wording:
            return

        deciding = ValueReads(self._definitions, self._counts)
        for term in expressions(parts, Term, without=("message", "explain")):
            deciding._visit(term, texts)
        self.uses.update({name: deciding.uses.get(name, Use()) for name in self.uses})

    def _visit(self, term: Term, texts: Mapping[str, Keys], needed: Keys = None) -> None:
        """``texts`` has what each variable can be, and ``needed`` the entries that are used of the term's value."""
        term = named(term)
        match term.operation:
            case "field":
                self._note(term, needed)
                self._visit(term.parts[0], texts)
            case "index":
                collection, key = term.parts
                self._visit(collection, texts, _NO_KEYS if needed == _NO_KEYS else _possible_texts(key, texts))
                self._visit(key, texts)
            case "compare" if term.data == "in" and term.parts[1].type.entry:
                self._visit(term.parts[0], texts)
                self._visit(term.parts[1], texts, _NO_KEYS)
            case "apply":
                self._visit_definition(term, texts, needed)
            case _:
                inner_texts = {**texts, **{loop.name: _list_texts(loop.source) for loop in term.loops}}
                for subterm in term.below():
                    self._visit(subterm, inner_texts, _NO_KEYS if _asks_for_shape(term) else None)

    def _visit_definition(self, term: Term, texts: Mapping[str, Keys], needed: Keys) -> None:
        for argument in term.parts:
            self._visit(argument, texts)

        definition = self._definitions[term.data]
        arguments = tuple(_possible_texts(argument, texts) for argument in term.parts)
        visit = term.data, arguments, needed
        if visit not in self._visited:
            self._visited.add(visit)
            self._visit(definition.body, dict(zip(definition.slots, arguments, strict=True)), needed)

    def _note(self, term: Term, needed: Keys) -> None:
        if not self._counts(term):
            return
        use = self.uses[term.data]
        if needed is None:
            use.needs_whole_value = True
        else:
            use.entries |= needed


def _asks_for_shape(term: Term) -> bool:
    """Whether a term depends only on the presence, the keys or the number of elements of its operands."""
    if term.operation == "call" and term.data == "size":
        return True
    return term.operation in ("test", "keys")


def _possible_texts(term: Term, texts: Mapping[str, Keys]) -> Keys:
    term = named(term)
    if term.operation == "constant" and isinstance(term.data, str):
        return frozenset([term.data])
    return texts.get(term.data) if term.operation == "variable" else None


def _list_texts(source: Term) -> Keys:
    """Return the elements of a list of constant texts, None for any other term."""
    source = named(source)
    if source.operation != "list" or any(item.operation != "constant" for item in source.parts):
        return None
    return frozenset(str(item.data) for item in source.parts)

"""Finds what replaced definitions add to the rules that use them.

The shipped rules were written for what the originals read. Whatever a replacement reads beyond that needs the
safeguards of a house rule, and all of those get it from :func:`find_replacements`.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.dependencies import applied
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.rules import RuleChecker
from podlaw.engine.syntax.effects import Deny
from podlaw.engine.syntax.facts import reached
from podlaw.engine.syntax.rule_tree import Definition
from podlaw.engine.values.own_names import REPLACED


class Replacement(NamedTuple):
    """A replacement, with what it ``reads`` and the objects that it ``needs`` beyond those of its original."""

    definition: Definition
    reads: set[tuple[str, str]]
    needs: set[str]
    users: list[CheckedRule]

    @property
    def name(self) -> str:
        """The name that it replaces, even if a later folder has replaced it in turn."""
        return self.definition.name.rstrip(REPLACED)


def find_replacements(checker: Checker, rules: Sequence[CheckedRule]) -> Iterator[Replacement]:
    """Yield the checked replacements, each with those of some rules that use it, also through other definitions."""
    names = [name for name in checker.definitions if name + REPLACED in checker.sources]
    if not names:
        return

    uses = {name: {use.data for use in applied(one.body)} for name, one in checker.definitions.items() if one}
    used_by_rule = [
        reached((use.data for term in rule.terms() for use in applied(term)), lambda name: uses.get(name, ()))
        for rule in rules
    ]
    rule_checker = RuleChecker(checker)
    for name in names:
        reads, needs = rule_checker.read_by(name)
        original_reads, original_needs = rule_checker.read_by(name + REPLACED)
        if name + REPLACED not in uses[name]:
            # It does not call what it replaces, so it alone answers for all that the first original lacks.
            original_reads, original_needs = OriginalReads(checker).read_by(name)
        users = [rule for rule, used in zip(rules, used_by_rule, strict=True) if name in used]
        yield Replacement(checker.sources[name], reads - original_reads, needs - original_needs, users)


class OriginalReads(RuleChecker):
    """Finds what rules and definitions would read if nothing were replaced."""

    def read_by(self, name: str) -> tuple[set[tuple[str, str]], set[str]]:
        """Return what the first original of a definition reads, and which facts it needs."""
        while name + REPLACED in self.checker.sources:
            name += REPLACED
        return super().read_by(name)


def with_added_reads(rules: list[CheckedRule], checker: Checker) -> list[CheckedRule]:
    """Return the rules with their ``added_reads``."""
    added: dict[int, frozenset[tuple[str, str]]] = {}
    for replacement in find_replacements(checker, rules):
        for rule in replacement.users:
            added[id(rule)] = added.get(id(rule), frozenset()) | replacement.reads
    if not added:
        return rules

    affected = added.keys() & set(map(id, _find_deciding_rules(rules)))
    return [replace(rule, added_reads=added[id(rule)]) if id(rule) in affected else rule for rule in rules]


def _find_deciding_rules(rules: Sequence[CheckedRule]) -> Iterator[CheckedRule]:
    """Yield the rules that reject or change an object, or leave something that such a rule reads."""
    needed: set[tuple[str, str]] = set()
    for rule in reversed(rules):
        effects = [case.effect for case in rule.cases]
        rejects = any(isinstance(effect, Deny) and effect.kind != "warn" for effect in effects)
        changes_object = any(kind not in ("notes", "conclusions") for kind, _ in rule.writes)
        if rejects or changes_object or rule.writes & needed:
            needed |= rule.reads
            yield rule

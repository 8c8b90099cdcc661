"""Finds what replaced definitions add to the rules that use them.

The shipped rules were written for what the originals read. Whatever a replacement reads beyond that needs the
safeguards of a house rule, and all of those get it from :func:`find_replacements`.

Suppose that `rank` was `pod.priority`, and a folder replaces it with `pod.rank + size(oldPod.containers)`. That adds
the reads ``("input", "oldPod")`` and ``("Pod", "containers")``. It also *needs* `oldPod`: without that input, the rules
that use `rank` no longer apply.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from podlaw.engine.checker.checked_rules import Access, CheckedRule
from podlaw.engine.checker.dependencies import find_direct_uses
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.replacements import find_replaced, written_name
from podlaw.engine.checker.rules import RuleChecker
from podlaw.engine.errors import Place
from podlaw.engine.syntax.effects import Deny
from podlaw.engine.syntax.rule_tree import Definition


class Replacement(NamedTuple):
    """A replacement, with what it ``reads`` and the objects that it ``needs`` beyond those of its original."""

    definition: Definition
    reads: set[Access]
    needs: set[str]
    users: list[CheckedRule]

    @property
    def name(self) -> str:
        """The name that it replaces, even if a later folder has replaced it in turn."""
        return written_name(self.definition.name)


def find_replacements(checker: Checker, rules: Sequence[CheckedRule]) -> Iterator[Replacement]:
    """Yield the checked replacements, each with those of some rules that use it, also through other definitions."""
    replaced = {name: hidden for name in checker.definitions if (hidden := find_replaced(name, checker.sources))}
    if not replaced:
        return

    used_by_rule = [checker.limits.list_used_definitions(*rule.terms()) for rule in rules]
    rule_checker = RuleChecker(checker)
    for name, hidden_name in replaced.items():
        after = rule_checker.find_reads(name)
        if hidden_name in find_direct_uses(checker.definitions[name].body):
            before = rule_checker.find_reads(hidden_name)
        else:
            # It does not call what it replaces, so it alone answers for all that the first original lacks.
            before = RuleChecker(checker, use_originals=True).find_reads(name)
        yield Replacement(
            checker.sources[name],
            reads=after.accesses - before.accesses,
            needs=after.required_inputs - before.required_inputs,
            users=[rule for rule, used in zip(rules, used_by_rule, strict=True) if name in used],
        )


def with_added_reads(rules: list[CheckedRule], checker: Checker) -> list[CheckedRule]:
    """Return the rules with their ``added_reads``."""
    added: dict[Place, set[Access]] = defaultdict(set)
    for replacement in find_replacements(checker, rules):
        for rule in replacement.users:
            added[rule.rule.place] |= replacement.reads
    if not added:
        return rules

    deciding = {rule.rule.place for rule in _find_deciding_rules(rules)}
    return [
        replace(rule, added_reads=frozenset(added[rule.rule.place])) if rule.rule.place in deciding else rule
        for rule in rules
    ]


def _find_deciding_rules(rules: Sequence[CheckedRule]) -> Iterator[CheckedRule]:
    """Yield the rules that reject or change an object, or leave something that such a rule reads."""
    needed: set[Access] = set()
    for rule in reversed(rules):
        effects = [case.effect for case in rule.cases]
        rejects = any(isinstance(effect, Deny) and effect.kind != "warn" for effect in effects)
        changes_object = any(kind not in ("notes", "conclusions") for kind, _ in rule.writes)
        if rejects or changes_object or rule.writes & needed:
            needed |= rule.reads
            yield rule

"""Generates *probes*: functions that repeat the conditions of a rule, and report to an observer instead of acting.

The probe of a rule looks roughly like this, where ``watch`` is the observer::

    for container in pod.containers:
        watch.judged.add(rule)
        if watch.held(site, container.name == "app"):
            watch.spoke.add((rule, 1))
            continue
"""

from collections.abc import Collection
from dataclasses import replace
from typing import NamedTuple

from podlaw.engine.checker.checked_rules import CheckedRule, used_lets
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.expressions import ExpressionCode
from podlaw.engine.codegen.functions import FunctionWriter
from podlaw.engine.codegen.operators import format_comparison
from podlaw.engine.errors import Place
from podlaw.engine.syntax.expression_tree import expressions

OBSERVER = "watch"
"""The name of the observer in the generated functions."""


class RuleKey(NamedTuple):
    """A rule: its rule set, its name, and the line where it begins (two versions may share a name)."""

    ruleset: str
    rule: str
    line: int


class Site(NamedTuple):
    """A comparison or test in a rule file: the place of its operator, and its text."""

    place: Place
    text: str


def site_of(term: Term) -> Site:
    """Return the place of a comparison or test."""
    return Site(term.tree.named or term.tree.place, term.tree.written)


class ObservingCode(ExpressionCode):
    """Writes expressions whose comparisons record their outcome; no loop becomes an index lookup."""

    def _compare(self, term: Term) -> str:
        return f"{OBSERVER}.held({self.constant(site_of(term))}, {format_comparison(self, term)})"

    def _test(self, term: Term) -> str:
        return f"{OBSERVER}.held({self.constant(site_of(term))}, {super()._test(term)})"

    def format_source(self, slot: str, source: Term, where: Term | None, inner_slots: Collection[str] = ()) -> str:
        """Return the whole list; an index lookup would hide a comparison from the observer."""
        del slot, where, inner_slots
        return self.of(source)


class ObservingWriter(FunctionWriter):
    """Writes the probes of rules."""

    code_type = ObservingCode

    def write_probe(self, name: str, rule: CheckedRule) -> str:
        """Write the function that records, for each row of a rule, which of its cases applies, and return its name."""
        key = self.code.constant(RuleKey(rule.rule_set.name, rule.rule.name, rule.rule.place.line))
        line = self.writer.line
        line(0, f"def {name}(e):")
        line(1, f"if not {self.code.constant(rule.shape.inputs)}.isdisjoint(e.absent): return")

        line(1, "for _ in (0,):")  # so that `continue` also works in a rule without loops
        depth = 2
        for binding in rule.shape.bindings:
            source = self.code.of(binding.source)
            if binding.backwards:
                source = f"reversed({source})"
            line(depth, f"for {binding.slot} in {source}:")
            depth += 1
            if binding.where is not None:
                line(depth, f"if not {self.code.of(binding.where)}: continue")
        line(depth, f"{OBSERVER}.judged.add({key})")

        written_lets: set[str] = set()
        for case in rule.cases:
            self.bind(rule, case.when, written_lets, depth)
            condition = "True" if case.when is None else self.code.of(case.when)
            line(depth, f"if {condition}:")
            line(depth + 1, f"{OBSERVER}.spoke.add(({key}, {case.number}))")
            # The values of the effect are computed too, because they can contain comparisons.
            effect_only = replace(case, explain=(), when=None)
            self.bind(rule, effect_only, set(written_lets), depth + 1)
            line(depth + 1, self.format_arguments(effect_only))
            line(depth + 1, "continue")
        return name

    def bind(self, rule: CheckedRule, part: object, known: set[str], depth: int) -> None:
        """Write the ``let`` values that a part of a rule needs. ``known`` has those already written, and is updated."""
        for let in used_lets(expressions(part, Term), rule.lets):
            if let.slot not in known:
                known.add(let.slot)
                self.writer.line(depth, f"{let.slot} = {self.code.of(let.term)}")

"""Records what rules do, for coverage and mutation testing: which cases apply, and how comparisons turn out.

The compiled rules stay as they are. Each rule gets a *probe*, a second function that repeats its conditions, and only
reports to the :class:`Observer`. It runs before the rule's pass, and looks roughly like this::

    for container in pod.containers:
        observer.evaluated.add(rule)
        if observer.record(site, container.name == "app"):
            observer.fired.add((rule, 1))
            continue
"""

from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from podlaw.engine.checker.checked_rules import CheckedRule, used_lets
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.expressions import ExpressionCode
from podlaw.engine.codegen.functions import FunctionWriter
from podlaw.engine.compiler import lower_needed
from podlaw.engine.errors import Place
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.runtime.context import Environment
from podlaw.engine.runtime.effects import Effects
from podlaw.engine.runtime.passes import CompiledPass, CompiledPolicy, Unknowns
from podlaw.engine.syntax.expression_tree import expressions
from podlaw.engine.syntax.outline import Question
from podlaw.engine.values.generated_names import NAMES
from podlaw.engine.values.unreadable import UnreadableField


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


class _ObservingCode(ExpressionCode):
    """Writes expressions whose comparisons record their outcome; no loop becomes an index lookup."""

    def of(self, term: Term) -> str:
        """Return the Python expression of a term."""
        code = super().of(term)
        if term.operation not in ("compare", "test"):
            return code
        return f"observer.record({self.constant(site_of(term))}, {code})"

    def format_source(self, slot: str, source: Term, where: Term | None, inner_slots: Collection[str] = ()) -> str:
        """Return the whole list; an index lookup would hide a comparison from the observer."""
        del slot, where, inner_slots
        return self.of(source)


class _ObservingWriter(FunctionWriter):
    """Writes the probes of rules."""

    code_type = _ObservingCode

    def write_probe(self, name: str, rule: CheckedRule) -> str:
        """Write the function that records, for each row of a rule, which of its cases applies, and return its name."""
        key = self.code.constant(RuleKey(rule.rule_set.name, rule.rule.name, rule.rule.place.line))
        line = self.writer.line
        line(0, f"def {name}(e):")
        line(1, f"if not {self.code.constant(rule.shape.inputs)}.issubset(e.present()): return")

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
        line(depth, f"observer.evaluated.add({key})")

        written_lets: set[str] = set()
        for case in rule.cases:
            self.write_lets(rule, case.when, written_lets, depth)
            condition = "True" if case.when is None else self.code.of(case.when)
            line(depth, f"if {condition}:")
            line(depth + 1, f"observer.fired.add(({key}, {case.number}))")
            # The values of the effect are computed too, because they can contain comparisons.
            effect_only = replace(case, explain=(), when=None)
            self.write_lets(rule, effect_only, set(written_lets), depth + 1)
            line(depth + 1, self.format_arguments(effect_only))
            line(depth + 1, "continue")
        return name

    def write_lets(self, rule: CheckedRule, part: object, written: set[str], depth: int) -> None:
        """Write the ``let`` values that a part of a rule needs, unless they are in ``written``; add them there."""
        for let in used_lets(expressions(part, Term), rule.lets):
            if let.slot not in written:
                written.add(let.slot)
                self.writer.line(depth, f"{let.slot} = {self.code.of(let.term)}")


@dataclass
class Observer:
    """What the rules did while requests were evaluated."""

    evaluated: set[RuleKey] = field(default_factory=set)
    """The rules that were evaluated on at least one row: a combination of facts."""
    fired: set[tuple[RuleKey, int]] = field(default_factory=set)
    """The cases that fired, by their rule and their number."""
    outcomes: set[tuple[Site, bool]] = field(default_factory=set)
    """The comparisons and tests, with each result that they had."""

    def observed(
        self, compiled: CompiledPolicy, tree: PolicyTree, question: Question | None, operation: str
    ) -> CompiledPolicy:
        """Return compiled rules that give the same answers and report to this observer."""
        lowered = lower_needed(tree, compiled.minor, question, operation)
        writer = _ObservingWriter(lowered.checker, question is not None and question.as_given)
        names_by_pass = []
        for number, plan in enumerate(lowered.plans):
            names = [writer.write_probe(f"probe_{number}_{index}", rule) for index, rule in enumerate(plan.rules)]
            names_by_pass.append(names)

        source = compile(writer.functions(), "<rules>", "exec")
        functions = {**NAMES, **writer.module.constants, "observer": self}
        exec(source, functions)  # noqa: S102 - the source is ours: slots, constants, operators

        passes = []
        for plain, names in zip((*compiled.cached_passes, *compiled.passes), names_by_pass, strict=True):
            with_probes = ObservedPass(
                shapes=plain.shapes,
                shape_of=plain.shape_of,
                matcher=plain.matcher,
                matches=plain.matches,
                cases=plain.cases,
                probes=[functions[name] for name in names],
            )
            passes.append(with_probes)
        # No passes are cached: the observer must see every rule.
        return replace(compiled, cached_passes=(), cached_input="", passes=tuple(passes), unknowns=Unknowns())

    def record(self, site: Site, holds: bool) -> bool:
        """Record whether a comparison or test holds, and return it."""
        self.outcomes.add((site, bool(holds)))
        return holds


@dataclass(frozen=True)
class ObservedPass(CompiledPass):
    """A pass with the probes of its rules."""

    probes: list[Callable[[Environment], None]]

    def prepared(self, present: Collection[str], tracing: bool) -> Callable[[Effects], None]:
        """Return the same function for all requests."""
        del present, tracing
        return self.run

    def run(self, effects: Effects) -> None:
        """Call the probes, then run the pass."""
        effects.environment.begin_pass()
        for probe in self.probes:
            with suppress(UnreadableField):  # the pass itself reports that
                probe(effects.environment)
        super().run(effects)

"""Records what rules do, for coverage and mutation testing: which cases apply, and how comparisons turn out.

The compiled rules stay as they are. Each rule gets a *probe*, a second function that only reports to the
:class:`Observer`. It runs before the rule's pass. :mod:`.probes` shows an example.
"""

from collections import Counter
from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any

from podlaw.authoring.mutating.probes import OBSERVER, ObservingWriter, RuleKey, Site
from podlaw.engine.compiler import lower_needed
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.runtime.context import Environment
from podlaw.engine.runtime.effects import Effects
from podlaw.engine.runtime.passes import CompiledPass, CompiledPolicy, Unknowns
from podlaw.engine.syntax.outline import Question
from podlaw.engine.values.unreadable import UnreadableField


@dataclass
class Observer:
    """What the rules did while requests were evaluated, counted in rows: combinations of facts."""

    judged: Counter[RuleKey] = field(default_factory=Counter)
    """On how many rows each rule was evaluated."""
    spoke: Counter[tuple[RuleKey, int]] = field(default_factory=Counter)
    """On how many rows each case fired, by its rule and its number."""
    outcomes: dict[Site, set[str]] = field(default_factory=dict)
    """The results of each comparison and test: "<", "=" or ">" for ordered amounts, else "true" or "false"."""

    def observed(
        self, compiled: CompiledPolicy, tree: PolicyTree, question: Question | None, operation: str
    ) -> CompiledPolicy:
        """Return compiled rules that give the same answers and report to this observer."""
        lowered = lower_needed(tree, compiled.minor, question, operation)
        writer = ObservingWriter(lowered.checker, question is not None and question.as_given)
        names_by_pass = []
        for number, plan in enumerate(lowered.plans):
            names = [writer.write_probe(f"watch_{number}_{index}", rule) for index, rule in enumerate(plan.rules)]
            names_by_pass.append(names)

        source = compile(writer.functions(), "<rules>", "exec")
        functions = {**writer.module.namespace, OBSERVER: self}
        exec(source, functions)  # noqa: S102 - the source is ours: slots, constants, operators

        passes = []
        for plain, names in zip((*compiled.cached_passes, *compiled.passes), names_by_pass, strict=True):
            with_probes = ObservedPass(
                shapes=plain.shapes,
                shape_of=plain.shape_of,
                matcher=plain.matcher,
                matches=plain.matches,
                cases=plain.cases,
                observers=[functions[name] for name in names],
            )
            passes.append(with_probes)
        # No passes are cached: the observer must see every rule.
        return replace(compiled, cached_passes=(), cached_input="", passes=tuple(passes), unknowns=Unknowns())

    def row(self, rule: RuleKey) -> None:
        """Record a row of a rule."""
        self.judged[rule] += 1

    def case(self, rule: RuleKey, number: int) -> None:
        """Record that a case applies."""
        self.spoke[rule, number] += 1

    def ordered(self, site: Site, left: Any, right: Any, held: bool) -> bool:
        """Record how two amounts compare, and return whether the comparison holds."""
        outcome = "<" if left < right else ">"
        if left == right:
            outcome = "="
        self.outcomes.setdefault(site, set()).add(outcome)
        return held

    def held(self, site: Site, held: bool) -> bool:
        """Record whether a comparison or test holds, and return it."""
        self.outcomes.setdefault(site, set()).add("true" if held else "false")
        return held


@dataclass(frozen=True)
class ObservedPass(CompiledPass):
    """A pass with the probes of its rules, which are in ``observers``."""

    observers: list[Callable[[Environment], None]]

    def prepared(self, present: Collection[str], tracing: bool) -> Callable[[Effects], None]:
        """Return the same function for all requests."""
        del present, tracing
        return self.run

    def run(self, effects: Effects) -> None:
        """Call the probes, then run the pass."""
        effects.environment.begin_pass()
        for probe in self.observers:
            with suppress(UnreadableField):  # the pass itself reports that
                probe(effects.environment)
        super().run(effects)

"""Records what rules do, for coverage and mutation testing: which cases apply, and how comparisons turn out.

The compiled rules stay as they are. Each rule gets a *probe*, a second function that only reports to the
:class:`Observer`. It runs before the rule's pass. :mod:`.probes` shows an example.
"""

from collections.abc import Callable, Collection
from contextlib import suppress
from dataclasses import dataclass, field, replace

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
    """What the rules did while requests were evaluated."""

    judged: set[RuleKey] = field(default_factory=set)
    """The rules that were evaluated on at least one row: a combination of facts."""
    spoke: set[tuple[RuleKey, int]] = field(default_factory=set)
    """The cases that fired, by their rule and their number."""
    outcomes: set[tuple[Site, bool]] = field(default_factory=set)
    """The comparisons and tests, with each result that they had."""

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

    def held(self, site: Site, held: bool) -> bool:
        """Record whether a comparison or test holds, and return it."""
        self.outcomes.add((site, bool(held)))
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

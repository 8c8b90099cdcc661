"""Tells whether a rule looks only at volumes that the cluster never adds, such as emptyDirs.

    for each: {volume: pod.spec.volumes}
    when: volume.emptyDir is present and volume.emptyDir.sizeLimit is absent

This rule skips the projected volume that each Pod gets. Without its first test, it would reject that volume. So it is
not enough that a rule reads only such fields: its conditions must also fail for any *other* volume, which has none.
"""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.named_values import write_out
from podlaw.engine.checker.reachability import named
from podlaw.engine.checker.terms import Term
from podlaw.engine.checker.unknown_labels import walk_with_definitions
from podlaw.engine.syntax.api_fields import read_api_file


def find_harmless_sources(roots: Iterable[Term], rule: CheckedRule | None, checker: Checker) -> Iterator[Term]:
    """Yield each list of volumes whose loop skips other volumes, in some terms and in the `for each` of their rule."""
    if rule is not None:
        for binding in rule.shape.bindings:
            if _OtherVolume(binding.slot, checker).is_skipped_by_rule(rule):
                yield named(binding.source)

    for term in (term for root in roots for term in root.all()):
        for loop in term.loops:
            if _OtherVolume(loop.name, checker).is_skipped_by(term):
                yield named(loop.source)


@dataclass(frozen=True, slots=True)
class _OtherVolume:
    """A loop's variable, while it is a volume that has none of the sources under "never added"."""

    slot: str
    checker: Checker

    def is_skipped_by_rule(self, rule: CheckedRule) -> bool:
        """Whether the volume fails a `where` of a rule, or all of its cases."""
        filters = [binding.where for binding in rule.shape.bindings if binding.where]
        if not all(self._can_give(where, result=True) for where in filters):
            return True
        return not any(case.when is None or self._can_give(case.when, result=True) for case in rule.cases)

    def is_skipped_by(self, loop: Term) -> bool:
        """Whether the volume makes no difference to an aggregate or a quantifier."""
        if loop.where is not None and not self._can_give(loop.where, result=loop.data != "every"):
            return True
        return loop.data in ("sum", "max", "min") and self._reads_source(loop.parts[0])

    def _can_give(self, condition: Term, *, result: bool) -> bool:
        """Whether a condition can have a result for this volume."""
        if not self._reads_source(condition):
            return True
        condition = self._expand(condition)
        if condition.operation == "not":
            return self._can_give(condition.parts[0], result=not result)
        if condition.operation in ("and", "or"):
            parts = (self._can_give(part, result=result) for part in condition.parts)
            needs_all_parts = (condition.operation == "and") == result
            return all(parts) if needs_all_parts else any(parts)
        return self._holds_without_source(condition) == result

    def _holds_without_source(self, test: Term) -> bool:
        """Return the usual result of a single test if the value that it reads is absent, or has an empty fallback."""
        if test.operation == "otherwise":
            return test.parts[1].data is True
        return test.data in ("absent", "empty", "!=", "<", "<=", "every", "no")

    def _expand(self, term: Term) -> Term:
        """Return the condition that a named value or a definition such as `volume.isInMemory` stands for."""
        term = named(term)
        if term.operation != "apply":
            return term
        definition = self.checker.definition(term.data, term.tree)
        return self._expand(write_out(definition.body, arguments=dict(zip(definition.slots, term.parts, strict=True))))

    def _reads_source(self, term: Term) -> bool:
        """Whether a term reads one of those sources of this volume."""
        if self.slot not in term.slots():
            return False
        sources = read_api_file("set-by-cluster.json").get("never added", ())
        kinds = self.checker.fact_schema.kinds
        fields = (part.data for part in walk_with_definitions([term], self.checker) if part.operation == "field")
        paths = (kinds[kind].fields[name].path for kind, name in fields if kind == "Volume")
        return any(path and f"Volume.{path[0]}" in sources for path in paths)

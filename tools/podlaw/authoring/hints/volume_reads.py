"""Tells whether a rule looks only at volumes that the cluster never adds, such as emptyDirs.

    for each: {volume: pod.spec.volumes}
    when: volume.emptyDir is present and volume.emptyDir.sizeLimit is absent

This rule skips the projected volume that each Pod gets. Without its first test, it would reject that volume. So it is
not enough that a rule reads only such fields: its conditions must also fail for any *other* volume, which has none.
"""

from collections.abc import Iterable, Iterator
from typing import Final

from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.dependencies import walk_with_definitions
from podlaw.engine.checker.expressions import Checker
from podlaw.engine.checker.named_values import expand
from podlaw.engine.checker.reachability import named
from podlaw.engine.checker.terms import Term
from podlaw.engine.syntax.api_fields import read_api_file
from podlaw.engine.values.records import Record

_TRUE_WITHOUT_A_VALUE: Final = ("absent", "empty", "!=", "<", "<=", "every", "no")
"""The tests, comparisons and quantifiers that usually hold if their value is absent, or has an empty fallback."""


def find_harmless_sources(roots: Iterable[Term], rule: CheckedRule | None, checker: Checker) -> Iterator[Term]:
    """Yield each list of volumes whose loop skips other volumes, in some terms and in the `for each` of their rule."""
    if rule is not None:
        for binding in rule.shape.bindings:
            if _OtherVolume(binding.slot, checker).is_skipped_by_rule(rule):
                yield named(binding.source)

    for term in (term for root in roots for term in root.all()):
        for loop in term.loops:
            if _OtherVolume(loop.name, checker).is_skipped_by_loop(term):
                yield named(loop.source)


class _OtherVolume(Record, frozen=True):
    """A loop's variable, while it is a volume without the fields that the cluster never adds, such as `emptyDir`."""

    slot: str
    checker: Checker

    def is_skipped_by_rule(self, rule: CheckedRule) -> bool:
        """Whether the volume fails a `where` of a rule, or all of its cases."""
        fails_a_filter = any(self._predict(binding.where) is False for binding in rule.shape.bindings)
        return fails_a_filter or all(self._predict(case.when) is False for case in rule.cases)

    def is_skipped_by_loop(self, loop: Term) -> bool:
        """Whether the volume makes no difference to an aggregate or a quantifier."""
        where = self._predict(loop.where)
        if loop.data == "every":
            return where is True
        has_no_amount = loop.data in ("sum", "max", "min") and any(map(self._reads_lacking_field, loop.parts))
        return where is False or has_no_amount

    def _predict(self, condition: Term | None) -> bool | None:
        """Return the result of a condition for this volume; None if the fields that it lacks do not decide that."""
        if condition is None or not self._reads_lacking_field(condition):
            return None
        match named(condition):
            case Term(operation="apply"):  # such as `volume.isInMemory`
                return self._predict(expand(condition, self.checker, looks_into=lambda _file: True))
            case Term(operation="not", parts=(operand,)):
                result = self._predict(operand)
                return None if result is None else not result
            case Term(operation="and" | "or" as operation, parts=operands):
                results = set(map(self._predict, operands))
                decisive = operation == "or"
                if decisive in results:
                    return decisive
                return None if None in results else not decisive
            case Term(operation="otherwise", parts=(_, fallback)):
                return fallback.data is True
            case test:
                return test.data in _TRUE_WITHOUT_A_VALUE

    def _reads_lacking_field(self, term: Term) -> bool:
        if self.slot not in term.slots():
            return False
        never_added = read_api_file("set-by-cluster.json").get("never added", ())
        parts = walk_with_definitions([term], self.checker.find_body)
        fields = (part.data for part in parts if part.operation == "field")
        paths = (self.checker.fact_schema.get_field(kind, name).path for kind, name in fields if kind == "Volume")
        return any(path and f"Volume.{path[0]}" in never_added for path in paths)

"""The generators of expressions in 13b3c2b, which started a module of their own."""

from collections.abc import Mapping

from podlaw.authoring.mutating.probes import ObservingCode
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.expressions import ExpressionCode
from podlaw.engine.codegen.module import GeneratedModule
from podlaw.engine.codegen.writer import format_call
from podlaw.engine.syntax.facts import FactSchema
from podlaw.engine.syntax.tables import Table


class Code(ExpressionCode):
    """Writes source in which the definition with the number n is the function ``d{n}``."""

    def __init__(self, definition_numbers: dict[str, int], as_given: bool, tables: Mapping[str, Table]) -> None:
        super().__init__(GeneratedModule(FactSchema(), tables, as_given=as_given))
        self.definition_numbers = definition_numbers
        self.as_given = as_given
        self.tables = tables
        self.namespace = self.module.namespace

    def of(self, term: Term) -> str:
        """Return the Python expression of a term."""
        if term.operation == "apply":
            return format_call(f"d{self.definition_numbers[term.data]}", map(self.of, term.parts))
        return super().of(term)

    def joined(
        self, slot: str, source: Term, where: Term | None, later: frozenset[str] = frozenset()
    ) -> tuple[str, Term | None]:
        """Return the code of a loop's source, and the condition that the caller must still test."""
        return self.format_source(slot, source, where, later), where


class ObservedCode(Code, ObservingCode):
    """Writes expressions whose comparisons record their outcome."""

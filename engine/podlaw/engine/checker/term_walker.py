"""Walks through a rule's terms to find something out about their values, such as their units."""

from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Mapping

from podlaw.engine.checker.base import CheckedDefinition
from podlaw.engine.checker.checked_rules import CheckedRule
from podlaw.engine.checker.terms import Term


class TermWalker[Result](ABC):
    """Visits each term, and keeps what is ``known`` about variables by their slots.

    A subclass has a method ``_OPERATION(term, known)`` for each operation that it cares about; it must visit the parts.
    """

    @abstractmethod
    def unknown(self) -> Result:
        """Return the result for a value about which nothing is known."""

    @abstractmethod
    def folded(self, term: Term, parts: list[Result]) -> Result:
        """Return the result for `sum of`, `list of` and the like from those for their parts."""

    def element(self, source: Term, known: Mapping[str, Result]) -> Result:
        """Return the result for the variable of a loop."""
        return self.of(source, known)

    def variables_of(self, rule: CheckedRule) -> dict[str, Result]:
        """Visit `for each` and `let`, and return what is known about their variables."""
        known: dict[str, Result] = {}
        for binding in rule.shape.bindings:
            known[binding.slot] = self.element(binding.source, known)
            if binding.where is not None:
                self.of(binding.where, known)
        for let in rule.lets:
            known[let.slot] = self.of(let.term, known)
        return known

    def of_definition(self, definition: CheckedDefinition, arguments: Iterable[Result]) -> Result:
        """Visit the `let` and the body of a definition, and return the result for its value."""
        known = dict(zip(definition.slots, arguments, strict=True))
        for let in definition.lets:
            known[let.slot] = self.of(let.term, known)
        return self.of(definition.body, known)

    def of(self, term: Term, known: Mapping[str, Result]) -> Result:
        """Visit a term and all in it, and return the result for its value."""
        method: Callable[[Term, Mapping[str, Result]], Result] | None = getattr(self, f"_{term.operation}", None)
        if method is not None:
            return method(term, known)
        if term.loops:
            return self._visit_loops(term, known)
        for subterm in term.parts:
            self.of(subterm, known)
        return self.unknown()

    def _variable(self, term: Term, known: Mapping[str, Result]) -> Result:
        return known[term.data] if term.data in known else self.unknown()

    def _visit_loops(self, term: Term, known: Mapping[str, Result]) -> Result:
        """Visit an aggregate or a quantifier, with the variables of its loops."""
        inner = dict(known)
        for loop in term.loops:
            inner[loop.name] = self.element(loop.source, inner)
            if loop.running_where is not None:
                self.of(loop.running_where, inner)
            if loop.running_of is not None:
                inner[loop.running] = self.of(loop.running_of, inner)
        if term.where is not None:
            self.of(term.where, inner)

        parts = [self.of(subterm, inner) for subterm in term.parts]
        if term.operation == "quantifier":
            return inner[term.loops[0].name] if term.data in ("first", "last") else self.unknown()
        return self.folded(term, parts) if parts else self.unknown()

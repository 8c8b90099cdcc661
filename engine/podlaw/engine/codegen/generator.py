"""The base of the expression generator: the variables in scope, and the building blocks that all operations use.

Each term becomes a single Python expression, in which None is an absent value. An expression has no statements, so a
value that is needed twice is assigned with ``:=`` at its first use:

    value(container.limits["cpu"])    becomes    (None if (w1 := v1.f_limits.get(k0)) is None else w1.value)

A *form* is a format string for the code of operands; here, it is ``{0}.value``. ``module.py`` explains the names.
"""

import re
from abc import ABC, abstractmethod
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from podlaw.engine.checker.reachability import named
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.module import GeneratedModule, Strategy
from podlaw.engine.syntax.types import TEXT

_PLAIN = re.compile(r"\w[\w.]*")


def is_plain(code: str) -> bool:
    """Whether code is cheap enough to be repeated: a number, a variable, or a field of it."""
    return _PLAIN.fullmatch(code) is not None


class ReusedValue(NamedTuple):
    """The code of a value that is computed once, such as ``(w1 := f(x))`` and then ``w1``."""

    first_use: str
    later_use: str


@dataclass(frozen=True, eq=False, repr=False)
class CodeGenerator(ABC):
    """Generates expressions for one scope of a module. For another scope, make a copy with ``dataclasses.replace``."""

    module: GeneratedModule
    variables: Mapping[str, str] = field(default_factory=dict)
    """The code that stands for a slot, if that is not the slot itself."""
    inputs: Mapping[str, str] = field(default_factory=dict)
    """The variables that hold inputs, by the name of the input."""
    computed: Mapping[str, str] = field(default_factory=dict)
    """The variables that hold the values of terms, by the identity of the term."""
    present_variables: frozenset[str] = frozenset()
    """The variables that are known not to be None."""
    lazy_lets: frozenset[str] = frozenset()
    """Within a definition, the slots of the `let`s that are computed at their first use; see ``calls.py``."""

    @abstractmethod
    def of(self, term: Term) -> str:
        """Return the Python expression of a term."""

    @abstractmethod
    def format_or_absent(self, term: Term) -> str:
        """Return the code of a value whose absence the rule handles, with `is present`, `is absent` or `otherwise`."""

    @abstractmethod
    def format_source(self, slot: str, source: Term, where: Term | None, inner_slots: Collection[str] = ()) -> str:
        """Return what the loop `SLOT in SOURCE where WHERE` iterates over. The caller must still test ``where``.

        ``inner_slots`` are the variables of the loops within this one.
        """

    def format_iterable(self, term: Term) -> str:
        """Return the code of a list that is only looped over. For `keys of`, the map itself will do."""
        if term.operation != "keys":
            return self.of(term)
        maps = [self.of(subterm) for subterm in term.parts]
        if len(maps) == 1:
            return maps[0]
        return "{" + ", ".join(f"**{code}" for code in maps) + "}"

    def constant(self, value: Any) -> str:
        """Return the code of a constant."""
        return self.module.constant(value)

    def constant_texts(self, term: Term) -> tuple[str, ...]:
        """Return the elements of a constant list of texts, nothing for any other term."""
        term = named(term)
        if term.operation == "apply" and not term.parts and self.module.strategies.get(term.data) is Strategy.INLINE:
            return self.constant_texts(self.module.definitions[term.data].body)
        if term.operation == "list" and all(part.operation == "constant" and part.type == TEXT for part in term.parts):
            return tuple(part.data for part in term.parts)
        return ()

    def input(self, name: str) -> str:
        """Return the code of an input."""
        return self.inputs.get(name) or f"e.inputs[{self.constant(name)}]"

    def strict(self, form: str, parts: tuple[Term, ...]) -> str:
        """Return a form filled with the code of its parts; the result is absent if a part is."""
        operands = [self.of(part) for part in parts]
        absence_tests = []
        for index, part in enumerate(parts):
            if part.optional and operands[index] not in self.present_variables:
                first_use, later_use = self.reused(operands[index])
                absence_tests.append(f"{first_use} is None")
                operands[index] = later_use

        code = form.format(*operands)
        if not absence_tests:
            return code
        return f"(None if {' or '.join(absence_tests)} else {code})"

    def reused(self, code: str) -> ReusedValue:
        """Return the code for the first use of a value, and for later ones."""
        if is_plain(code):
            return ReusedValue(code, code)
        name = self.module.new_temporary()
        return ReusedValue(f"({name} := {code})", name)

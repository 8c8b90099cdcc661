"""Writes statements into nested blocks, and tracks which values each block has at hand.

What a block has computed or tested is known in the blocks within it, but not after it:

    t3 = t2.f_limits.get(k0)    # from here on, the code of `container.limits["cpu"]` is t3
    if (t3 is not None):
        t4 = t3.value           # only here, t3 needs no test for None, and t4 can be used

Equal code gets the same local variable throughout a function. So two shapes that loop over the same facts write the
same lines, which :class:`CodeBlock` merges.
"""

from collections.abc import Iterable
from dataclasses import replace

from podlaw.engine.checker.checked_rules import CheckedBinding
from podlaw.engine.checker.scope import known_present
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.conditions import Test
from podlaw.engine.codegen.expressions import ExpressionCode
from podlaw.engine.codegen.writer import CodeBlock


class BlockWriter:
    """Writes into one block. Opening a `for` or an `if` returns another writer, for its body."""

    def __init__(self, block: CodeBlock, code: ExpressionCode, local_names: dict[str, str]) -> None:
        self.block = block
        self.code = code
        """Generates expressions with the variables that this block knows."""
        self._local_names = local_names
        """The local variables of the whole function, by what they hold."""

    def format_term(self, term: Term) -> str:
        """Return the code of a term for a new statement."""
        self.code.module.begin_statement()
        return self.code.of(term)

    def assign(self, expression: str) -> str:
        """Assign an expression to a variable, and return the variable."""
        if expression.isidentifier():
            return expression
        variable = self._name_local(expression)
        self.block.values[variable] = expression
        return variable

    def load_inputs(self, names: Iterable[str]) -> None:
        """Assign inputs to variables, which later code then uses."""
        inputs = {name: self.assign(self.code.input(name)) for name in names}
        self.code = replace(self.code, inputs=inputs)

    def compute(self, terms: Iterable[Term]) -> None:
        """Assign terms to variables, which later code then uses."""
        for term in terms:
            variable = self.assign(self.format_term(term))
            self.code = replace(self.code, computed={**self.code.computed, term.identity(): variable})

    def open_for(self, binding: CheckedBinding, elements: str, level: int) -> "BlockWriter":
        """Open a loop. Its ``level`` keeps the variables of two nested loops over the same elements apart."""
        variable = self._name_local(f"element {level} of {elements}")
        iterable = f"reversed({elements})" if binding.backwards else elements
        code = replace(self.code, variables={**self.code.variables, binding.slot: variable})
        return self._open(f"for {variable} in {iterable}", code)

    def open_if(self, condition: str) -> "BlockWriter":
        """Open an `if` with the code of a condition."""
        return self._open(f"if {condition}", self.code)

    def open_test(self, test: Test) -> "BlockWriter":
        """Open an `if` whose body relies on the result of a test."""
        condition = self.format_term(test.term)
        must_hold = bool(test.operand)
        if must_hold:
            header = f"if {condition}"
        elif test.term.optional:
            header = f"if {condition} is False"  # an absent condition neither holds nor fails
        else:
            header = f"if not {condition}"
        return self._open(header, _assume(self.code, test.term, holds=must_hold))

    def detach(self) -> "BlockWriter":
        """Return a writer that knows the same variables, for a block that is not merged with any other."""
        return BlockWriter(CodeBlock(), self.code, self._local_names)

    def _open(self, header: str, code: ExpressionCode) -> "BlockWriter":
        return BlockWriter(self.block.within(header), code, self._local_names)

    def _name_local(self, content: str) -> str:
        return self._local_names.setdefault(content, f"t{len(self._local_names)}")


def _assume(code: ExpressionCode, condition: Term, *, holds: bool) -> ExpressionCode:
    """Return a generator to which a condition is a constant, and which knows the values that it proves present."""
    present = code.present
    if not condition.optional:
        identities = code.computed.keys() & known_present(condition, holds)
        present |= {code.computed[identity] for identity in identities}
    return replace(code, computed={**code.computed, condition.identity(): str(holds)}, present=present)

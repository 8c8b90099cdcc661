"""Writes statements into nested blocks, and tracks which values each block has at hand.

What a block has computed or tested is known in the blocks within it, but not after it:

    t3 = t2.f_limits.get(k0)    # from here on, the code of `container.limits["cpu"]` is t3
    if (t3 is not None):
        t4 = t3.value           # only here, t3 needs no test for None, and t4 can be used

Equal code gets the same local variable throughout a function. So two rules that loop over the same facts write the
same lines, which :class:`CodeBlock` merges.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace

from podlaw.engine.checker.checked_rules import CheckedBinding
from podlaw.engine.checker.scope import known_present
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.conditions import Test
from podlaw.engine.codegen.expressions import ExpressionCode
from podlaw.engine.codegen.writer import CodeBlock, Writer


@dataclass
class BlockWriter:
    """Writes into one block, at first a function's body. Opening a `for` or `if` returns the writer for its body."""

    generator: ExpressionCode
    """Generates expressions with the variables that this block knows."""
    block: CodeBlock = field(default_factory=CodeBlock)
    local_names: dict[str, str] = field(default_factory=dict)
    """The local variables of the whole function, by what they hold."""

    def add_statement(self, statement: str) -> None:
        """Add a statement, which may have several lines, unless the block has an equal one."""
        self.block.statements[statement] = None

    def format_term(self, term: Term) -> str:
        """Return the code of a term for a new statement."""
        self.generator.module.begin_statement()
        return self.generator.of(term)

    def assign(self, expression: str) -> str:
        """Assign an expression to a variable, and return the variable."""
        if expression.isidentifier():
            return expression
        variable = self._name_local(expression)
        self.block.values[variable] = expression
        return variable

    def with_inputs(self, names: Iterable[str]) -> BlockWriter:
        """Assign inputs to variables, and return a writer for the same block that uses them."""
        inputs = {name: self.assign(self.generator.input(name)) for name in names}
        return BlockWriter(replace(self.generator, inputs=inputs), self.block, self.local_names)

    def assign_terms(self, terms: Iterable[Term]) -> None:
        """Assign terms to variables, which later code then uses."""
        for term in terms:
            variable = self.assign(self.format_term(term))
            self.generator = replace(self.generator, computed={**self.generator.computed, term.identity(): variable})

    def open_for(self, binding: CheckedBinding, elements: str, level: int) -> BlockWriter:
        """Open a loop. Its ``level`` keeps the variables of two nested loops over the same elements apart."""
        variable = self._name_local(f"element {level} of {elements}")
        iterable = f"reversed({elements})" if binding.backwards else elements
        generator = replace(self.generator, variables={**self.generator.variables, binding.slot: variable})
        return self._open(f"for {variable} in {iterable}", generator)

    def open_if(self, condition: str) -> BlockWriter:
        """Open an `if` with the code of a condition."""
        return self._open(f"if {condition}", self.generator)

    def open_test(self, test: Test) -> BlockWriter:
        """Open an `if` whose body relies on the result of a test."""
        condition = self.format_term(test.term)
        if test.must_hold:
            header = f"if {condition}"
        elif test.term.optional:
            header = f"if {condition} is False"  # an absent condition neither holds nor fails
        else:
            header = f"if not {condition}"
        return self._open(header, _assume(self.generator, test.term, holds=test.must_hold))

    def format_assignments_if(self, test: Test, values: Mapping[str, Term], shared_terms: Iterable[Term]) -> str:
        """Return an `if` that assigns the ``shared_terms`` and then the ``values``; its `else` makes these None."""
        # It gets a new block, because this one would merge it with an equal `if` of other rules.
        statement = BlockWriter(self.generator, CodeBlock(), self.local_names)
        body = statement.open_test(test)
        body.assign_terms(shared_terms)
        for variable, term in values.items():
            body.block.values[variable] = body.format_term(term)

        output = Writer()
        statement.block.write(output, depth=0)
        output.line(0, f"else: {' = '.join(values)} = None")
        return "\n".join(output.lines)

    def _open(self, header: str, generator: ExpressionCode) -> BlockWriter:
        body = self.block.blocks.setdefault(header, CodeBlock())
        return BlockWriter(generator, body, self.local_names)

    def _name_local(self, content: str) -> str:
        return self.local_names.setdefault(content, f"t{len(self.local_names)}")


def _assume(generator: ExpressionCode, condition: Term, *, holds: bool) -> ExpressionCode:
    """Return a generator to which a condition is a constant, and which knows the values that it proves present."""
    present_variables = generator.present_variables
    if not condition.optional:
        present_terms = generator.computed.keys() & known_present(condition, holds)
        present_variables |= {generator.computed[identity] for identity in present_terms}
    computed = {**generator.computed, condition.identity(): str(holds)}
    return replace(generator, computed=computed, present_variables=present_variables)

"""Checks definitions, their uses, and the named values of `let`.

    define:
      isApp: {given: {container: Container}, is: container.name = "app"}

A definition is checked once, when it is first needed. Each use, such as `container.isApp`, then checks only its
arguments, and becomes an ``apply`` term with the type of the body.

A folder can replace a definition of the policy that it extends; see ``replacements.py``.
"""

from collections.abc import Iterable
from dataclasses import replace
from functools import cached_property

from podlaw.engine.checker.base import CheckedDefinition, CheckerBase, with_default_type
from podlaw.engine.checker.checked_rules import CheckedLet
from podlaw.engine.checker.errors import fail
from podlaw.engine.checker.replacements import find_original, find_replaced, resolve_name
from podlaw.engine.checker.scope import Scope, Variable
from podlaw.engine.checker.size_limits import SizeLimits, check_depth
from podlaw.engine.checker.terms import Term
from podlaw.engine.errors import Place, Problem
from podlaw.engine.syntax import types
from podlaw.engine.syntax.expression_tree import ExpressionError, Tree
from podlaw.engine.syntax.reader import type_hint
from podlaw.engine.syntax.rule_tree import Definition
from podlaw.engine.syntax.types import BOOL, NOTHING, Type
from podlaw.engine.values.wording import plural


class DefinitionChecker(CheckerBase):
    """The part of the checker for definitions and named values.

    A definition is on the inherited ``definition_stack`` during its check, and ends in ``definitions`` or
    ``definition_errors``.

    Checking turns a ``Tree``, which is syntax, into a ``Term``, which has a type. The ``data`` of a variable's term is
    its *slot*: its name in generated code, such as ``v3``.
    """

    @cached_property
    def limits(self) -> SizeLimits:
        """The sizes of the definitions and named values that are checked so far."""
        return SizeLimits(self.sources, extended_folders=(self.policy.extends, *self.policy.folders))

    # Named values

    def check_lets(
        self, pairs: Iterable[tuple[str, Tree]], scope: Scope, problems: list[Problem]
    ) -> tuple[tuple[CheckedLet, ...], Scope]:
        """Check the values of `let`, and return them with the scope that knows them. Errors go to ``problems``."""
        checked = []
        for name, tree in pairs:
            slot = self.slot()
            try:
                term = with_default_type(self.term(tree, scope))
                self.limits.add_let(slot, term)
            except ExpressionError as error:
                problems += error.problems
                # Its uses then repeat this error, instead of reporting an unknown name.
                variable = Variable(Term("constant", NOTHING, optional=False, tree=tree), violation=error.problems[0])
            else:
                checked.append(CheckedLet(slot, term))
                use = Term("variable", term.type, optional=term.optional, tree=tree, data=slot, definition=term)
                variable = Variable(use, tree, scope)
            scope = scope.with_variable(name, variable)
        return tuple(checked), scope

    # Definitions

    def definition(self, name: str, place_of: Tree) -> CheckedDefinition:
        """Return a definition, which is checked on first use. A recursive one is reported at the use ``place_of``."""
        if checked := self.definitions.get(name):
            return checked
        if name in self.definition_stack:
            raise fail(place_of, f"`{name}` is defined by itself", "a definition may only use others")
        if name in self.definition_errors:
            raise ExpressionError(*self.definition_errors[name])

        # After an error, `recovery_depth` is above 0 and the checker is lenient, to avoid follow-up errors.
        # A definition is checked once for all its uses, so that check must be strict.
        outer_recovery_depth = self.recovery_depth
        self.recovery_depth = 0
        self.depth += 1  # a definition takes as much of Python's stack as a level of an expression
        self.definition_stack.append(name)
        try:
            checked = self._check_definition(self.sources[name])
        except ExpressionError as error:
            self.definition_errors[name] = error.problems
            raise
        finally:
            self.definition_stack.pop()
            self.depth -= 1
            self.recovery_depth = outer_recovery_depth
        self.definitions[name] = checked
        return checked

    def _check_definition(self, written: Definition) -> CheckedDefinition:
        scope = Scope()
        types_by_slot = {}
        for name, type_name in written.given:
            type_, is_optional = self._resolve_type(type_name, written.given_at.get(name, written.place))
            slot = self.slot()
            types_by_slot[slot] = type_
            parameter = Term("variable", type_, optional=is_optional, tree=written.body, data=slot)
            scope = scope.with_variable(name, Variable(parameter))

        lets, body = self._check_body(written, scope)
        body = with_default_type(self._convert_to_replaced_type(written, body))
        self.limits.add_definition(written.name, body)

        return CheckedDefinition(
            written.name,
            number=len(self.definitions) + 1,
            slots=tuple(types_by_slot),
            kinds=tuple(types_by_slot.values()),
            body=body,
            lets=lets,
        )

    def _convert_to_replaced_type(self, written: Definition, body: Term) -> Term:
        """Give a replacement the type of what it replaces, because rules were written for that."""
        replaced_name = find_replaced(written.name, self.sources)
        if replaced_name is None:
            return body
        replaced = self.definition(replaced_name, written.body).body
        body = self.convert_to(body, replaced.type)
        return body if replaced.optional else self.require_present(body)

    def _check_body(self, written: Definition, scope: Scope) -> tuple[tuple[CheckedLet, ...], Term]:
        """Check the `let` and the `is` of a definition, and report the errors of both."""
        problems: list[Problem] = []
        lets, scope = self.check_lets(written.lets, scope, problems)
        try:
            body = self.term(written.body, scope)
        except ExpressionError as error:
            raise ExpressionError(*problems, *error.problems) from error
        if problems:
            raise ExpressionError(*problems)

        if lets:
            check_depth(lets, body)
        return lets, body

    def _resolve_type(self, words: str, place: Place) -> tuple[Type, bool]:
        """Return the type that words such as `optional list of text` name, and whether it is optional."""
        name = words.removeprefix("optional ")
        type_ = types.named(name, self.fact_schema.kinds)
        if type_ is None:
            element_name = name.rpartition(" of ")[2]
            hint = type_hint(element_name, [*types.BASIC, *self.fact_schema.kinds])
            raise ExpressionError(place.problem(f"`{name}` is not a type", hint, written=name))
        return type_, words.startswith("optional ")

    # Uses of definitions

    def apply(self, name: str, arguments: tuple[Term, ...], tree: Tree) -> Term:
        """Return the term of a definition applied to arguments; a constant is inlined."""
        written = self.sources[name]
        self.check_offered(name, written, tree.place)
        if written.replaces and self.definition_stack:
            name = resolve_name(name, self.sources, used_in=self.definition_stack[-1])
        definition = self.definition(name, tree)

        # Rules test whether the original is absent, and must stay valid if a replacement always has a value.
        may_be_absent = self.definition(find_original(name, self.sources), tree).body.optional
        is_constant = not self.sources[name].given and definition.body.operation == "constant"
        if is_constant and may_be_absent == definition.body.optional:
            return replace(definition.body, tree=tree)

        checked = self._check_arguments(name, arguments, definition, tree)
        return Term("apply", definition.body.type, optional=may_be_absent, tree=tree, parts=checked, data=name)

    def _check_arguments(
        self, name: str, arguments: tuple[Term, ...], definition: CheckedDefinition, tree: Tree
    ) -> tuple[Term, ...]:
        """Return the arguments for a definition, converted to the types of its parameters."""
        parameters = self.sources[name].given
        if len(arguments) != len(parameters):
            message = f"`{name}` takes {plural(len(parameters), 'value')}, not {len(arguments)}"
            names = ", ".join(parameter for parameter, _ in parameters)
            raise fail(tree, message, f"write `{name}({names})`" if names else f"write `{name}`")

        checked = []
        for argument, parameter_type, (_, type_name) in zip(arguments, definition.kinds, parameters, strict=True):
            converted = self.convert_to(argument, parameter_type)
            if not type_name.startswith("optional "):
                if definition.body.type == BOOL:  # any other result could carry the 0 of a request into `with`
                    converted = self.missing.complete(converted)
                converted = self.require_present(converted)
            checked.append(converted)
        return tuple(checked)

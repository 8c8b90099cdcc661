"""Generates the uses of definitions, and their bodies.

Depending on its :class:`Strategy`, definition 7 is applied to ``v1`` like this:

    MEMO                  m7[v1]
    CALL, OBJECT_CACHE    d7(e, v1)
    REQUEST_CACHE         (w1 if (w1 := e.cache[7].get(v1, e)) is not e else e.cache[7].setdefault(v1, d7(e, v1)))
    INLINE                its body, with v1 in place of the parameter

``e`` is the environment of the request, and ``w1`` a temporary variable. ``REQUEST_CACHE`` means:

    if v1 not in e.cache[7]:
        e.cache[7][v1] = d7(e, v1)
    return e.cache[7][v1]

A body must be a single expression, so it assigns its variables in a condition that always holds. If `twice(x)` is
`x + x`, then `twice(size(names))` becomes the following, where ``wrapped`` makes the sum overflow as an int64 does:

    (wrapped(w1 + w1) if (w1 := len(v1)) is w1 else None)    # w1 = len(v1); return wrapped(w1 + w1)

A `let` of a definition is lazy. That condition only marks it as not yet computed, and its first use computes it.
"""

from collections.abc import Iterable
from dataclasses import replace
from typing import NamedTuple

from podlaw.engine.checker.base import CheckedDefinition
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.generator import CodeGenerator
from podlaw.engine.codegen.loops import format_fold
from podlaw.engine.codegen.module import Strategy
from podlaw.engine.codegen.writer import format_call


class _Binding(NamedTuple):
    """How the body of a definition gets at a parameter or a `let`."""

    variable: str
    assignment: str = ""
    """An expression that sets the variable and is always true; "" if it is set already."""
    lazy_form: str = ""
    """For a `let`, the template of each use: ``{name}`` is the variable, and ``{value}`` the code that computes it."""


def format_application(code: CodeGenerator, term: Term) -> str:
    """Return the code that applies a definition to its arguments."""
    definition = code.module.definitions[term.data]
    arguments = [code.of(argument) for argument in term.parts]
    match code.module.strategies[definition.name]:
        case Strategy.MEMO:
            key = ", ".join(arguments) or "()"
            return f"m{definition.number}[{key}]"
        case Strategy.INLINE:
            return format_body(code, definition, arguments)
        case Strategy.REQUEST_CACHE:
            return _format_cached_call(code, definition.number, arguments)
        case Strategy.CALL | Strategy.OBJECT_CACHE:
            return format_call(f"d{definition.number}", arguments)


def _format_cached_call(code: CodeGenerator, number: int, arguments: list[str]) -> str:
    """Return the code that calls a definition, unless the environment has its result already."""
    uses = [code.reused(argument) for argument in arguments]
    first_uses = [first_use for first_use, _ in uses]
    later_uses = [later_use for _, later_use in uses]
    if arguments:
        cache = f"e.cache[{number}]"
        key = _format_key(first_uses)
        key_again = _format_key(later_uses)
    else:
        cache = "e.cache"
        key = key_again = str(number)

    # None is a valid result, so `e` serves as the marker of a missing one.
    result = code.temporary()
    is_cached = f"({result} := {cache}.get({key}, e)) is not e"
    call = format_call(f"d{number}", later_uses)
    return f"({result} if {is_cached} else {cache}.setdefault({key_again}, {call}))"


def _format_key(codes: list[str]) -> str:
    """Return the code of one value, or of a tuple of several."""
    if len(codes) == 1:
        return codes[0]
    return f"({', '.join(codes)})"


def format_statements(code: CodeGenerator, definition: CheckedDefinition) -> str:
    """Return the statements of the function that computes a definition."""
    code.module.begin_statement()
    if definition.body.loops and not definition.lets:
        return format_fold(code, definition.body)
    return f"    return {format_body(code, definition, definition.slots)}"


def format_body(code: CodeGenerator, definition: CheckedDefinition, arguments: Iterable[str]) -> str:
    """Return the body of a definition as an expression, with the arguments in place of its parameters."""
    bindings = {
        slot: _bind_argument(code, argument) for slot, argument in zip(definition.slots, arguments, strict=True)
    }

    # Loops are in helper functions, which can fill a list of their caller, but not assign its variable.
    has_loops = any(term.loops for term in definition.body.all())
    for let in definition.lets:
        bindings[let.slot] = _bind_lazy_list(let.slot) if has_loops else _bind_lazy_variable(code.temporary())

    within_definition = replace(
        code,
        variables={slot: binding.variable for slot, binding in bindings.items()},
        computed={},
        lazy_forms={let.slot: bindings[let.slot].lazy_form for let in definition.lets},
    )
    body = within_definition.of(definition.body)
    assignments = " and ".join(binding.assignment for binding in bindings.values() if binding.assignment)
    return f"({body} if {assignments} else None)" if assignments else body


def _bind_argument(code: CodeGenerator, argument: str) -> _Binding:
    """Compute an argument once, as in ``(w1 := len(v1)) is w1``, unless it is cheap enough to repeat."""
    first_use, later_use = code.reused(argument)
    if first_use == later_use:
        return _Binding(argument)
    return _Binding(later_use, assignment=f"{first_use} is {later_use}")


def _bind_lazy_variable(variable: str) -> _Binding:
    """Keep a `let` in a variable, which holds ``...`` until the first use.

    Each use means:

        if name is ...:
            name = value
        return name
    """
    return _Binding(
        variable,
        assignment=f"({variable} := ...)",
        lazy_form="({name} if {name} is not ... else ({name} := {value}))",
    )


def _bind_lazy_list(variable: str) -> _Binding:
    """Keep a `let` in a list, which is empty until the first use.

    Each use means:

        if not name:
            name.append(value)
        return name[0]
    """
    return _Binding(
        variable,
        assignment=f"not ({variable} := [])",
        lazy_form="({name}[0] if {name} else {name}.append({value}) or {name}[0])",
    )

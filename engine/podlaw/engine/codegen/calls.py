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

A `let` of a definition is lazy. That condition only gives it an empty list, to which its first use adds the value.
"""

from collections.abc import Iterable
from dataclasses import replace

from podlaw.engine.checker.base import CheckedDefinition
from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.generator import CodeGenerator, is_plain
from podlaw.engine.codegen.loops import format_fold
from podlaw.engine.codegen.module import Strategy
from podlaw.engine.codegen.writer import format_call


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
    values = [code.reused(argument) for argument in arguments]
    first_uses = [value.first_use for value in values]
    later_uses = [value.later_use for value in values]
    if arguments:
        cache = f"e.cache[{number}]"
        key = f"({', '.join(first_uses)})"  # one value, or a tuple of several
        key_again = f"({', '.join(later_uses)})"
    else:
        cache = "e.cache"
        key = key_again = str(number)

    # None is a valid result, so `e` serves as the marker of a missing one.
    result = code.module.new_temporary()
    is_cached = f"({result} := {cache}.get({key}, e)) is not e"
    call = format_call(f"d{number}", later_uses)
    return f"({result} if {is_cached} else {cache}.setdefault({key_again}, {call}))"


def format_statements(code: CodeGenerator, definition: CheckedDefinition) -> str:
    """Return the statements of the function that computes a definition."""
    code.module.begin_statement()
    if definition.body.loops and not definition.lets:
        return format_fold(code, definition.body)
    return f"    return {format_body(code, definition, definition.slots)}"


def format_body(code: CodeGenerator, definition: CheckedDefinition, arguments: Iterable[str]) -> str:
    """Return the body of a definition as an expression, with the arguments in place of its parameters."""
    variables = {}
    assignments = []
    for slot, argument in zip(definition.slots, arguments, strict=True):
        value = code.reused(argument)
        variables[slot] = value.later_use
        if not is_plain(argument):
            assignments.append(f"{value.first_use} is {value.later_use}")

    # Loops are in helper functions, which can fill a list of their caller, but not assign its variable.
    # They get slots as parameters, but no temporaries.
    has_loops = any(term.loops for term in definition.body.all())
    for let in definition.lets:
        variables[let.slot] = let.slot if has_loops else code.module.new_temporary()
        assignments.append(f"not ({variables[let.slot]} := [])")

    lazy_lets = frozenset(let.slot for let in definition.lets)
    within_definition = replace(code, variables=variables, computed={}, lazy_lets=lazy_lets)
    body = within_definition.of(definition.body)
    if not assignments:
        return body
    return f"({body} if {' and '.join(assignments)} else None)"

"""Generates the code of operators, which depends on the types of their operands.

    term               operands      code
    a + b              int64         wrapped(v1 + v2)        it overflows as in Go
    a + b              quantity      v1.add(v2)
    a > b              int64         (v1 > v2)
    a > b              quantity      (v1.compare(v2) > 0)
    a = b              facts         (v1 is v2)              a fact equals only itself
    a is absent        any           (v1 is None)

A *form* is a format string for the code of operands, such as ``{0}.add({1})``. ``code.strict`` fills one in, and makes
the result None if an operand is absent. A *shortcut* is faster code for a common case, with the same result.
"""

from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.generator import CodeGenerator
from podlaw.engine.syntax.types import EXACT, FLOAT64, INT64, QUANTITIES, QUANTITY, TEXT
from podlaw.engine.values.quantity import Quantity

ARITHMETIC = {
    ("+", INT64): "wrapped({0} + {1})",
    ("-", INT64): "wrapped({0} - {1})",
    ("*", INT64): "wrapped({0} * {1})",
    ("div", INT64): "divide_int64({0}, {1})",
    ("mod", INT64): "remainder_int64({0}, {1})",
    ("/", FLOAT64): "divide_float64({0}, {1})",
    ("/", EXACT): "divide_exact({0}, {1})",
    ("+", QUANTITY): "{0}.add({1})",
    ("-", QUANTITY): "{0}.subtract({1})",
    ("*", QUANTITY): "scaled({0}, {1})",
    ("/", QUANTITY): "divided({0}, {1})",
    ("+", QUANTITIES): "add_maps({0}, {1})",
}
"""The form for each operator and type of the result, where Python's own operator differs from Kubernetes'."""

_MAX_ADDED_TEXTS = 3
"""Up to this many texts, `+` is faster than `join`."""


def format_binary(code: CodeGenerator, operator: str, term: Term) -> str:
    """Return the code of arithmetic, or of a `+` that joins texts or lists."""
    if operator == "+" and term.type == TEXT:
        texts = _list_summands(term)
        placeholders = ["{}"] * len(texts)
        return code.strict(concatenate(placeholders), texts)
    if term.type.of:  # two lists are joined
        return code.strict("(*{0}, *{1})", term.parts)
    form = ARITHMETIC.get((operator, term.type), _infix("{0}", operator, "{1}"))
    return code.strict(form, term.parts)


def _list_summands(term: Term) -> tuple[Term, ...]:
    """Return the operands of `a + b + c`."""
    if term.operation != "binary":
        return (term,)
    left, right = term.parts
    return (*_list_summands(left), right)


def concatenate(texts: list[str]) -> str:
    """Return the code that joins the code of some texts."""
    if not texts:
        return "('')"
    if len(texts) <= _MAX_ADDED_TEXTS:
        return f"({' + '.join(texts)})"
    return f"''.join(({', '.join(texts)}))"


def format_otherwise(code: CodeGenerator, term: Term) -> str:
    """`labels["a"] otherwise "b"` becomes ``(w1 if (w1 := v1.get(k0)) is not None else k1)``."""
    value_term, default_term = term.parts
    value, default = code.format_or_absent(value_term), code.of(default_term)
    if value in code.present_variables:
        return value
    if term.type == QUANTITY:  # a shortcut, since even a quantity of 0 is true
        return f"({value} or {default})"
    first_use, later_use = code.reused(value)
    return f"({later_use} if {first_use} is not None else {default})"


def format_comparison(code: CodeGenerator, term: Term) -> str:
    """Return the code of `a > b`, `a in b` and the like."""
    operator = "==" if term.data == "=" else term.data
    left, right = term.parts
    if left.type.kind:
        operator = {"=": "is", "!=": "is not"}.get(term.data, operator)
    elif shortcut := _compare_with_constant(code, left, operator, right):
        return shortcut
    if left.type == right.type == QUANTITY:
        return code.strict(_infix("{0}.compare({1})", operator, "0"), term.parts)
    return code.strict(_infix("{0}", operator, "{1}"), term.parts)


def _compare_with_constant(code: CodeGenerator, left: Term, operator: str, right: Term) -> str | None:
    """Return a shortcut, if there is one: `limit > 0` reads only the sign, and `name in ["a", "b"]` uses a set."""
    if _is_zero(right):
        return code.strict(_infix("{0}.sign", operator, "0"), (left,))
    if operator == "in" and (texts := code.constant_texts(right)):
        return code.strict(_infix("{0}", "in", code.constant(frozenset(texts))), (left,))
    return None


def format_order(code: CodeGenerator, term: Term) -> str:
    """Return the code of how two amounts compare: -1, 0 or 1."""
    left, right = term.parts
    if _is_zero(right):
        return code.strict("{0}.sign", (left,))
    if left.type == QUANTITY:
        return code.strict("{0}.compare({1})", term.parts)
    if left.optional or right.optional:
        return code.strict("order({0}, {1})", term.parts)

    # The same as `order`, without the call.
    left_first, left_again = code.reused(code.of(left))
    right_first, right_again = code.reused(code.of(right))
    return f"(1 if {left_first} > {right_first} else -1 if {left_again} < {right_again} else 0)"


def format_test(code: CodeGenerator, term: Term) -> str:
    """Return the code of `a is empty`, `is absent` or `is present`."""
    test = term.data
    if test == "empty":
        return code.strict("(not {0})", term.parts)
    (value,) = term.parts
    if value.operation == "index" and not any(part.optional for part in value.parts):
        # A shortcut: `limits["cpu"] is absent` becomes `(k0 not in v1)`.
        form = "({1} not in {0})" if test == "absent" else "({1} in {0})"
        return code.strict(form, value.parts)
    operator = "is" if test == "absent" else "is not"
    return _infix(code.format_or_absent(value), operator, "None")


def _infix(left: str, operator: str, right: str) -> str:
    return f"({left} {operator} {right})"


def _is_zero(term: Term) -> bool:
    """Whether a term is a constant quantity of 0."""
    return isinstance(term.data, Quantity) and term.data.mantissa == 0

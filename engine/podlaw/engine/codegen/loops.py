"""Generates the loops of aggregates and quantifiers. Each such term gets a helper function.

    any container in pod.containers where container.name = "app"

With `pod` in ``t0``, this becomes the expression ``(part0(e, t0) if t0.f_containers else False)``, and:

    def part0(e, t0):
        for v1 in t0.f_containers:
            if not (v1.f_name == k0): continue
            return True
        return False

The two ``return`` statements are the *fold* of `any`. :func:`_choose_fold` has those of `sum`, `list` and the others.

Python calls a function with plain loops several times as fast as it runs a generator.
"""

from typing import NamedTuple

from podlaw.engine.checker.terms import Term
from podlaw.engine.codegen.generator import CodeGenerator, is_plain
from podlaw.engine.codegen.operators import ARITHMETIC
from podlaw.engine.codegen.writer import Writer, format_call
from podlaw.engine.syntax.expression_tree import Loop
from podlaw.engine.syntax.types import INT64, NUMBER, QUANTITIES, QUANTITY


class Fold(NamedTuple):
    """The code of a loop: ``start`` comes before it, ``step`` is its body, and ``result`` is returned after it."""

    start: str
    step: str
    result: str
    empty: str = ""
    """The result without elements, if it is simple; it saves the call."""


_FOLDS = {
    "any": Fold("", "return True", "False", "False"),
    "no": Fold("", "return False", "True", "True"),
    "every": Fold("", "if not {condition}: return False", "True", "True"),
    "first": Fold("", "return {element}", "None"),
    "last": Fold("last = None", "last = {element}", "last"),
    "count": Fold("count = 0", "count += 1", "count"),
    "map": Fold("entries = {}", "entries[{key}] = {element}", "entries"),
}
_RESULTS = {"list": "tuple(items)", "max": "largest(items)", "min": "min(items, default=None)"}
_SUMS_OF_ITEMS = {QUANTITY: ("sum_quantities(items)", ""), QUANTITIES: ("sum_by_resource(items)", "{}")}


def _choose_fold(term: Term) -> Fold:
    """Return how an aggregate or quantifier combines its elements."""
    if term.data in _FOLDS:
        return _FOLDS[term.data]
    if term.data == "sum" and term.type in _SUMS_OF_ITEMS:
        return Fold("items = []", "items.append({element})", *_SUMS_OF_ITEMS[term.type])
    if term.data == "sum":
        return Fold("total = 0", "total += {element}", "wrapped(total)" if term.type in (INT64, NUMBER) else "total")
    if term.type == QUANTITIES:  # `max of` resource lists
        return Fold("total = {}", "total = combined(total, {element}, larger)", "total", "{}")
    return Fold("items = []", "items.append({element})", _RESULTS[term.data], "()" if term.data == "list" else "")


def format_aggregate(code: CodeGenerator, term: Term) -> str:
    """Put the loops of a term into a helper function, and return its call."""
    with code.module.separate_temporaries():
        body = format_fold(code, term)
    helper = code.module.add_helper(body, assigned=_collect_slots(term.loops))
    call = format_call(helper.name, helper.parameters)

    # Skip the call for an empty list, if that is cheap to test.
    source = term.loops[0].source
    result_if_empty = _choose_fold(term).empty
    if result_if_empty and source.operation == "field":
        elements = code.of(source)
        if is_plain(elements):
            return f"({call} if {elements} else {result_if_empty})"
    return call


def format_fold(code: CodeGenerator, term: Term) -> str:
    """Return the body of the function for an aggregate or quantifier."""
    fold = _choose_fold(term)
    writer = Writer()
    writer.line(1, fold.start)
    # The `where` of `every` is its claim. All others use it to select elements.
    selection = None if term.data == "every" else term.where
    _write_loops(code, term.loops, selection, writer)
    for statement in _format_step(code, term, fold):
        writer.line(len(term.loops) + 1, statement)
    writer.line(1, f"return {fold.result}")
    return "\n".join(writer.lines)


def _format_step(code: CodeGenerator, term: Term, fold: Fold) -> list[str]:
    """Return the statements of the innermost loop."""
    keyword = term.data
    if keyword == "every":
        condition = code.of(term.where) if term.where is not None else "True"
        return [fold.step.format(condition=condition)]
    if term.operation == "quantifier" or keyword == "count":
        return [fold.step.format(element=term.loops[0].name)]

    *keys, element = term.parts  # only `map of` has a key
    value = code.of(element)
    key = code.of(keys[0]) if keys else None
    if element.optional:
        return [f"if (element := {value}) is None: continue", fold.step.format(element="element", key=key)]
    return [fold.step.format(element=value, key=key)]


def _write_loops(code: CodeGenerator, loops: tuple[Loop[Term], ...], where: Term | None, writer: Writer) -> None:
    """Write nested loops that skip the elements for which a condition does not hold."""
    for depth, loop in enumerate(loops, 1):
        if loop.running_of is not None:
            _write_running_total(code, loop, loop.running_of, writer, depth)
        else:
            inner_slots = _collect_slots(loops[depth:])
            source = code.format_source(loop.name, loop.source, where, inner_slots)
            writer.line(depth, f"for {loop.name} in {source}:")
    if where is not None:
        writer.line(len(loops) + 1, f"if not {code.of(where)}: continue")


def _write_running_total(code: CodeGenerator, loop: Loop[Term], amount: Term, writer: Writer, depth: int) -> None:
    """Write a loop that first adds the amount of each element to a total."""
    total = loop.running
    zero = {QUANTITIES: "{}", QUANTITY: "ZERO"}.get(amount.type, "0")
    is_counted = code.of(loop.running_where) if loop.running_where is not None else "True"
    new_total = ARITHMETIC.get(("+", amount.type), "{0} + {1}").format(total, "more")

    writer.line(depth, f"{total} = {zero}")
    writer.line(depth, f"for {loop.name} in {code.format_iterable(loop.source)}:")
    writer.line(depth + 1, f"if {is_counted} and (more := {code.of(amount)}) is not None: {total} = {new_total}")


def _collect_slots(loops: tuple[Loop[Term], ...]) -> frozenset[str]:
    """Return the variables that loops assign."""
    return frozenset(slot for loop in loops for slot in (loop.name, loop.running))

"""Finds arithmetic after `otherwise`, which is all fallback: `request otherwise 0 * 2.5` multiplies only the 0."""

from collections.abc import Iterable, Iterator

from podlaw.engine.checker.conversion_hints import as_operand, is_in_brackets
from podlaw.engine.errors import Problem
from podlaw.engine.syntax.expression_tree import Tree


def fallback_hints(roots: Iterable[Tree]) -> Iterator[Problem]:
    """Yield a hint for each chain of `otherwise` in which a fallback is a calculation without brackets."""
    nodes = [node for root in roots for node in root.walk() if _is_fallback(node)]
    continued = [node.parts[0] for node in nodes if _is_bare_operation(node.parts[0])]
    for node in nodes:
        if node not in continued:
            yield from _check_chain(node)


def _check_chain(chain: Tree) -> Iterator[Problem]:
    """Check all of `a otherwise b otherwise c`."""
    links = [chain]
    while _is_fallback(links[0].parts[0]) and _is_bare_operation(links[0].parts[0]):
        links.insert(0, links[0].parts[0])
    first_wrong = next((link for link in links if _is_bare_operation(link.parts[1])), None)
    if first_wrong is None:
        return

    # Each operand of the calculation that the author probably meant is a list of values, with `otherwise` between them.
    operands, operators = [[as_operand(links[0].parts[0])]], []
    for link in links:
        first, *rest = _flatten(link.parts[1])
        operands[-1].append(first)
        operators += rest[::2]
        operands += [[operand] for operand in rest[1::2]]

    texts = [f"({' otherwise '.join(values)})" if len(values) > 1 else values[0] for values in operands]
    meant = texts[0] + "".join(f" {operator} {text}" for operator, text in zip(operators, texts[1:], strict=True))
    if is_in_brackets(chain):
        meant = f"({meant})"
    value, fallback = first_wrong.parts
    message = f"hint: all of `{fallback}` is the fallback, so it is calculated only if `{value}` is absent"
    advice = f"write `{meant}`; if you do mean that fallback, put `{fallback}` into brackets"
    yield chain.place.problem(message, advice, written=chain)


def _flatten(calculation: Tree) -> list[str]:
    """Return the operands and operators of a calculation in turn. A part in brackets is one operand."""
    if not _is_bare_operation(calculation):
        return [as_operand(calculation)]
    left, right = calculation.parts
    return [*_flatten(left), calculation.word, *_flatten(right)]


def _is_fallback(node: Tree) -> bool:
    return node.form == "binary" and node.word == "otherwise"


def _is_bare_operation(node: Tree) -> bool:
    return node.form == "binary" and not is_in_brackets(node)

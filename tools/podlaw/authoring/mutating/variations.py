"""Variations of rules: copies with one change that a test should notice.

A rule is a tree of frozen dataclasses and tuples. ``_vary`` walks down it, and ``_vary_node`` changes
single nodes, such as ``a < b`` to ``a <= b``. On the way back up, each parent is copied with the changed child in it,
so that ``Variation.becomes`` grows from that node to the whole rule.

A variation removes or reorders parts of a rule, changes an operator, a number or a Kubernetes version, or swaps similar
fields such as ``requests`` and ``limits``. Explanatory texts stay unchanged.
"""

import re
from collections.abc import Iterator, Mapping
from dataclasses import is_dataclass, replace
from itertools import pairwise
from typing import Any, Final

from podlaw.engine.errors import Place
from podlaw.engine.syntax.effects import Conclude
from podlaw.engine.syntax.expression_tree import Tree, bare_names, expressions, list_fields
from podlaw.engine.syntax.facts import reached
from podlaw.engine.syntax.rule_tree import Binding, Definition, Rule
from podlaw.engine.values.records import Record

FLIPPED: Final = {"<": "<=", "<=": "<", ">": ">=", ">=": ">", "=": "!=", "!=": "="}
"""What each comparison becomes: one that gives the other result if both sides are equal."""
SWAPPED: Final = {"absent": "present", "present": "absent"}
"""The opposites of the tests `is absent` and `is present`."""
KEPT: Final = {"first": "last", "last": "first"}
"""The opposites of `keep: first` and `keep: last` in a conclusion."""
LEFT_ALONE: Final = frozenset(
    (
        *("about", "examples", "exceptions", "explain", "given", "given_at", "labels", "named", "on"),
        *("place", "since", "until", "written"),
    )
)
"""Fields that do not affect what a rule does (`explain` only adds details to a message), or are varied elsewhere."""

_AMOUNT: Final = re.compile(r"(-?)([0-9]+)((?:\.[0-9]+)?[A-Za-z]*)")
"""The sign, the whole part and the rest of an amount: ``-``, ``1`` and ``.5Gi``."""


Neighbours = Mapping[tuple[Place, str], tuple[str, ...]]
"""For each amount that is read, by place and text: similar fields or definitions declared next to it."""


class Variation(Record, frozen=True):
    """One change. ``change`` describes it for the author, and ``becomes`` is the changed copy of what was varied."""

    kind: str
    place: Place
    change: str
    becomes: Any
    minors: tuple[str, ...] | None = None
    """The Kubernetes versions that it affects; None for all."""


def of_rule(rule: Rule, neighbours: Neighbours) -> Iterator[Variation]:
    """Yield the variations of a rule, except for its version range."""
    yield from of_contents(rule, neighbours)
    if len(rule.cases) > 1:
        yield from _vary_cases(rule)


def of_value(value: Any) -> Iterator[Any]:
    """Yield the variations of a table value: one more, one less, or the opposite."""
    if isinstance(value, bool):
        yield not value
    elif isinstance(value, int):
        yield from (value + 1, value - 1)


def splice[Item](items: tuple[Item, ...], index: int, *replacements: Item) -> tuple[Item, ...]:
    """Return a tuple in which one item is replaced by any number of others."""
    return (*items[:index], *replacements, *items[index + 1 :])


def needed_lets(rule: Rule | Definition) -> set[str]:
    """Return the named values that affect a result, not those that only explanations or other versions use."""
    lets = dict(rule.lets)
    used_directly = bare_names(*trees(replace(rule, lets=())))
    return reached(used_directly, lambda name: bare_names(lets.get(name))) & lets.keys()


def trees(node: object) -> list[Tree]:
    """Return the expressions in a part of a rule that affect what it does."""
    return expressions(node, Tree, LEFT_ALONE)


def of_contents(owner: Rule | Definition, neighbours: Neighbours) -> Iterator[Variation]:
    """Yield the variations of what a rule or definition contains, one part at a time."""
    # The named values are varied separately, to skip those that affect no result.
    for variation in _vary(replace(owner, lets=()), neighbours):
        yield replace(variation, becomes=replace(variation.becomes, lets=owner.lets))

    needed = needed_lets(owner)
    for index, (name, expression) in enumerate(owner.lets):
        if name in needed:
            for variation in _vary(expression, neighbours):
                lets = splice(owner.lets, index, (name, variation.becomes))
                yield replace(variation, becomes=replace(owner, lets=lets))


def _vary_cases(rule: Rule) -> Iterator[Variation]:
    """Leave out each case, then swap each with the next."""
    for index, case in enumerate(rule.cases):
        remaining = splice(rule.cases, index)
        yield Variation("case", case.place, f"case {case.number} is left out", replace(rule, cases=remaining))

    for index, (first, second) in enumerate(pairwise(rule.cases)):
        cases = list(rule.cases)
        cases[index] = replace(second, number=first.number)
        cases[index + 1] = replace(first, number=second.number)
        change = f"case {second.number} comes before the one before it"
        yield Variation("order", second.place, change, replace(rule, cases=tuple(cases)))


def _vary(node: Any, neighbours: Neighbours) -> Iterator[Variation]:
    """Yield every copy of a node in which one part is changed."""
    if isinstance(node, tuple):
        for index, item in enumerate(node):
            for variation in _vary(item, neighbours):
                yield replace(variation, becomes=splice(node, index, variation.becomes))
    elif is_dataclass(node) and not isinstance(node, type):
        yield from _vary_node(node, neighbours)
        yield from _vary_fields(node, neighbours)


def _vary_fields(node: Any, neighbours: Neighbours) -> Iterator[Variation]:
    """Yield every copy of a dataclass in which something inside one field is changed."""
    for name in list_fields(node.__class__, LEFT_ALONE):
        for variation in _vary(getattr(node, name), neighbours):
            new_node = replace(node, **{name: variation.becomes})
            if isinstance(new_node, Tree):
                # Trees with equal text count as equal, so the text must change too.
                new_node = replace(new_node, written=f"{new_node.written} ({variation.change})")
            yield replace(variation, becomes=new_node)


def _vary_node(node: object, neighbours: Neighbours) -> Iterator[Variation]:
    """Yield the changes of a node itself, as opposed to those of its children."""
    match node:
        case Tree(form="compare" | "test") if node.word in FLIPPED:
            yield _flip_operator(node)
        case Tree(form="compare" | "test") if node.word in SWAPPED:
            yield _swap_presence_test(node)
        case Tree(form="compare" | "test"):  # it has no counterpart, as with `in`
            yield _negate(node)
        case Tree(form="field" | "call"):
            yield from _swap_amount(node, neighbours)
        case Tree(form="boolean"):
            opposite = "false" if node.word == "true" else "true"
            yield _rewrite("constant", node, opposite, word=opposite)
        case Tree(form="number" | "quantity"):
            yield from _count_up_and_down(node)
        case Binding(backwards=True):
            change = f"`{node.loop.name}` is taken first to last"
            yield Variation("order", node.place, change, replace(node, backwards=False))
        case Conclude(keep=keep) if keep in KEPT:
            change = f"`keep: {keep}` becomes `{KEPT[keep]}`"
            yield Variation("order", node.place, change, replace(node, keep=KEPT[keep]))


def _rewrite(kind: str, tree: Tree, written: str, **changes: Any) -> Variation:
    """Return the variation that gives an expression a new text, and the fields that go with it."""
    becomes = replace(tree, written=written, **changes)
    return Variation(kind, tree.named or tree.place, f"`{tree.written}` becomes `{written}`", becomes)


def _flip_operator(tree: Tree) -> Variation:
    """Turn ``a < b`` into ``a <= b``, for example."""
    operator = FLIPPED[tree.word]
    left = tree.parts[0].written
    left_end = tree.written.index(left) + len(left)  # the left side may contain the same operator
    written = tree.written[:left_end] + tree.written[left_end:].replace(tree.word, operator, 1)
    return _rewrite("comparison", tree, written, word=operator)


def _swap_presence_test(tree: Tree) -> Variation:
    """Turn ``a is absent`` into ``a is present``, or the reverse."""
    opposite = SWAPPED[tree.word]
    negation = "not " if _is_written_with_not(tree) else ""
    return _rewrite("comparison", tree, f"{tree.parts[0].written} is {negation}{opposite}", word=opposite)


def _negate(tree: Tree) -> Variation:
    """Wrap a comparison or test in ``not``. Its text gains that word, or loses it."""
    left = tree.parts[0].written
    negation = "" if _is_written_with_not(tree) else "not "
    if tree.form == "compare":
        written = f"{left} {negation}in {tree.parts[1].written}"
    else:
        written = f"{left} is {negation}{tree.word}"
    return _rewrite("comparison", tree, written, form="not", word="not", parts=(tree,))


def _is_written_with_not(tree: Tree) -> bool:
    left = tree.parts[0].written
    return tree.written.endswith(f" is not {tree.word}") or tree.written.startswith(f"{left} not in ")


def _swap_amount(tree: Tree, neighbours: Neighbours) -> Iterator[Variation]:
    """Read a similar field or definition instead, such as requests for limits."""
    for other in neighbours.get((tree.place, tree.written), ()):
        if tree.form == "field":
            yield _rewrite("amount", tree, f"{tree.parts[0].written}.{other}", word=other)
        else:
            yield _rewrite("amount", tree, tree.written.replace(tree.word, other, 1), word=other)


def _count_up_and_down(tree: Tree) -> Iterator[Variation]:
    """Turn 2Gi into 3Gi and 1Gi."""
    if match := _AMOUNT.fullmatch(tree.word):
        sign, digits, suffix = match.groups()
        for step in (1, -1):
            word = f"{int(sign + digits) + step}{suffix}"
            yield _rewrite("constant", tree, word, word=word)

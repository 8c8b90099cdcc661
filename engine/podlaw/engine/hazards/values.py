"""Abstract values: what is known about the value of a term without any object at hand.

A *term* is a checked expression. Nobody knows what the term `limit` will be, but an update can do four things to it.
Each is an *influence*: the term rises if the limit goes up or is added, and falls if it goes down or is removed.

The functions here build such values. A *fact* is a record that rules read, such as a Pod or one of its containers.

    term                    its value                                                        made by
    pod.containers          the facts at spec.containers; an added container lengthens it    read_field
    limit                   rises if the limit goes up or is added: DIRECT                   read_field
    limit + 1Gi             rises likewise, but is no longer the limit itself: COMPUTED      rising_with
    [limit, request]        an element has the influences of both                            merge
    value(limit) mod 2      each change counts ``both_ways``: as raising and as lowering     opaque
    limit > 8Gi             rises towards true with the limit: CONDITIONAL                   conditions.py
"""

from fractions import Fraction
from typing import Final, NamedTuple

from podlaw.engine.checker.terms import Term
from podlaw.engine.hazards.influences import (
    SAME_RESOURCE,
    Change,
    Dependence,
    Influence,
    Influences,
    both_ways,
    for_resource,
)
from podlaw.engine.syntax.facts import Field
from podlaw.engine.syntax.outline import ANY_RESOURCE, Move
from podlaw.engine.syntax.types import QUANTITIES, innermost

_ALL_MOVES: Final = Move.UP, Move.DOWN, Move.ADDED, Move.REMOVED
_NO_RESOURCE: Final = ""
ANY_CONSTANT: Final = frozenset([None])
"""Stands for any text or number."""


class FactPath(NamedTuple):
    """Where a fact is in an object, such as ``FactPath("Pod", ("spec", "containers"))``."""

    kind: str
    path: tuple[str, ...] = ()
    row: str = ""
    """The variable of `for each` that holds the fact, if any, such as `container`."""


class Value(NamedTuple):
    """What is known about the value of a term. For a list, it describes the elements and the length."""

    influences: Influences = frozenset()
    """What makes it higher or lower."""
    length_influences: Influences = frozenset()
    """What makes a list longer or shorter."""
    facts: frozenset[FactPath] = frozenset()
    """The facts of an object that it can be."""
    fields: frozenset[tuple[str, Value]] = frozenset()
    """The fields of a fact that a rule has made."""
    constants: frozenset[str | Fraction | None] = ANY_CONSTANT
    """The texts or numbers that it can be, such as {"cpu", "memory"}."""
    may_be_negative: bool = False

    @property
    def number(self) -> Fraction | None:
        """The number, if it is always the same one."""
        first, *others = self.constants
        return first if isinstance(first, Fraction) and not others else None

    @property
    def resources(self) -> list[str]:
        """The resources that it can name, as the key of a resource list."""
        return [text if isinstance(text, str) else ANY_RESOURCE for text in self.constants]

    def influenced_by(self, influences: Influences) -> Value:
        """Return a value with these further influences, which is therefore not known to be constant."""
        return merge(self, Value(influences=influences))

    def all_influences(self) -> Influences:
        """Return whatever can change anything about the value."""
        return self.influences.union(self.length_influences, *(value.all_influences() for _, value in self.fields))


def read_field(owner: FactPath, field: Field) -> Value:
    """Return the value of a field of an object. Like 0, an absent amount is lower than all others."""
    path = owner.path + field.steps

    def of_moves(resource: str, moves: tuple[str, ...], dependence: Dependence) -> Influences:
        changes = (Change(kind=owner.kind, path=path, resource=resource, move=move, row=owner.row) for move in moves)
        return frozenset(
            Influence(change, raises=change.move in (Move.UP, Move.ADDED), dependence=dependence) for change in changes
        )

    if field.type == QUANTITIES:  # `limits`; a later `["cpu"]` puts its resource in place of SAME_RESOURCE
        return Value(influences=of_moves(SAME_RESOURCE, _ALL_MOVES, Dependence.DIRECT))
    if field.type.numeric:
        return Value(influences=of_moves(_NO_RESOURCE, _ALL_MOVES, Dependence.DIRECT))
    if field.type.kind:  # one fact
        return Value(facts=frozenset([owner._replace(path=path)]))
    if innermost(field.type).kind:  # a list of facts
        length = of_moves(_NO_RESOURCE, (Move.ADDED, Move.REMOVED), Dependence.COMPUTED)
        return Value(length_influences=length, facts=frozenset([FactPath(owner.kind, path)]))
    return Value()


def merge(*values: Value) -> Value:
    """Return a value that is one of several."""
    if not values:
        return Value()
    return Value(
        influences=frozenset().union(*(value.influences for value in values)),
        length_influences=frozenset().union(*(value.length_influences for value in values)),
        facts=frozenset().union(*(value.facts for value in values)),
        fields=frozenset().union(*(value.fields for value in values)),
        constants=frozenset().union(*(value.constants for value in values)),
        may_be_negative=any(value.may_be_negative for value in values),
    )


def element_of(collection: Value, term: Term) -> Value:
    """Return the value of an element of the list or map ``term``, whose own value is ``collection``."""
    element_type = term.type.of or term.type.entry
    is_list_of_lists = element_type and element_type.of
    if is_list_of_lists:
        return collection  # the lengths of the two levels are not told apart
    return collection._replace(length_influences=frozenset())


def rising_with(*operands: Value) -> Value:
    """Return a value that rises with each of its operands."""
    value = merge(*operands)
    influences = frozenset(
        influence._replace(dependence=Dependence.COMPUTED) if influence.dependence is Dependence.DIRECT else influence
        for influence in value.influences
    )
    return value._replace(influences=influences, constants=ANY_CONSTANT)


def opaque(*operands: Value) -> Value:
    """Return a value that depends on its operands in an unknown way, and so assume the worst.

    For an unknown `f(limits)`, a change of any resource may raise, lower, lengthen or shorten the result. The result
    may also be negative, or contain the facts of the operands.
    """
    value = rising_with(*operands)
    of_any_resource = for_resource(value.all_influences(), ANY_RESOURCE)
    influences = both_ways(of_any_resource)
    return value._replace(influences=influences, length_influences=influences, may_be_negative=bool(influences))

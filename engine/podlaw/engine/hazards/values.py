"""Abstract values: what is known about the value of a term without any object at hand.

A *term* is a checked expression. Nobody knows what the term `limit` will be, but an update can do four things to it.
Each is an *influence*: a change (of the class ``Hazard``), whether it raises the value, and how it is linked to it.

    Value(influences={Influence(<limit goes up>,    raises=True,  link=DIRECT),
                      Influence(<limit is added>,   raises=True,  link=DIRECT),
                      Influence(<limit goes down>,  raises=False, link=DIRECT),
                      Influence(<limit is removed>, raises=False, link=DIRECT)})

The functions here build such values. A *fact* is a record that rules read, such as a Pod or one of its containers.

    term                    its value                                                        made by
    pod.containers          the facts at spec.containers; an added container lengthens it    read_field
    limit                   rises if the limit goes up or is added; the link is DIRECT       read_field
    limit + 1Gi             rises likewise, but is no longer the limit itself: COMPUTED      rising_with
    [limit, request]        an element has the influences of both                            merge
    value(limit) mod 2      each change counts ``both_ways``: as raising and as lowering     opaque
    limit > 8Gi             rises towards true with the limit; the link is TESTED            conditions.py
"""

from fractions import Fraction
from typing import Final, NamedTuple

from podlaw.engine.checker.terms import Term
from podlaw.engine.hazards.influences import SAME_RESOURCE, Influence, Influences, Link, both_ways, for_resource
from podlaw.engine.syntax.facts import Field
from podlaw.engine.syntax.outline import ANY_RESOURCE, Hazard, Move
from podlaw.engine.syntax.types import QUANTITIES, innermost

_ALL_MOVES: Final = Move.UP, Move.DOWN, Move.ADDED, Move.REMOVED
_NO_RESOURCE: Final = ""

_UNKNOWN: Final = None
ANY_CONSTANT: Final = frozenset([_UNKNOWN])
"""The ``constants`` of a value that can be any text or number."""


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
    fields: frozenset[tuple[str, "Value"]] = frozenset()
    """The fields of a fact that a rule has made."""
    constants: frozenset[str | Fraction | None] = ANY_CONSTANT
    """The texts or numbers that it can be, such as {"cpu", "memory"}. With ``_UNKNOWN``, it can be any other too."""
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

    def influenced_by(self, influences: Influences) -> "Value":
        """Return a value with these further influences, which is therefore not known to be constant."""
        return merge(self, Value(influences=influences))

    def all_influences(self) -> Influences:
        """Return whatever can change anything about the value."""
        return self.influences.union(self.length_influences, *(value.all_influences() for _, value in self.fields))


def read_field(owner: FactPath, field: Field) -> Value:
    """Return the value of a field of an object. Like 0, an absent amount is lower than all others."""
    path = owner.path if field.path == (".",) else owner.path + field.path

    def influences(resource: str, *moves: str, link: Link) -> Influences:
        changes = (Hazard(owner.kind, path, resource, move, row=owner.row) for move in moves)
        return frozenset(
            Influence(change, raises=change.move in (Move.UP, Move.ADDED), link=link) for change in changes
        )

    if field.type == QUANTITIES:  # `limits`; a later `["cpu"]` puts its resource in place of SAME_RESOURCE
        return Value(influences(SAME_RESOURCE, *_ALL_MOVES, link=Link.DIRECT))
    if field.type.numeric:
        return Value(influences(_NO_RESOURCE, *_ALL_MOVES, link=Link.DIRECT))
    if field.type.kind:  # one fact
        return Value(facts=frozenset([owner._replace(path=path)]))
    if innermost(field.type).kind:  # a list of facts
        length = influences(_NO_RESOURCE, Move.ADDED, Move.REMOVED, link=Link.COMPUTED)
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
        influence._replace(link=Link.COMPUTED) if influence.link is Link.DIRECT else influence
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


def with_any_fallback(value: Value) -> Value:
    """Return a value that another one replaces if it is absent. That one can be higher or lower.

    `limit otherwise 1Gi` rises if a limit of 2Gi is added, and falls if one of 512Mi is.
    """
    return value._replace(influences=value.influences | both_ways(presence_of(value)))


def is_lowest_when_absent(value: Value) -> bool:
    """Whether 0 in place of an absent value is the lowest it gets, as for `limit`, but not for `8 / limit`."""
    additions = [influence for influence in value.influences if influence.change.move == Move.ADDED]
    return not value.may_be_negative and all(addition.raises for addition in additions)


def presence_of(value: Value) -> Influences:
    """Return the influences on `value is present`.

    Adding a limit makes `limit` present. For a value that is computed from it, the direction is unknown. The size of
    the limit matters only if a condition tests it: `if limit > 8Gi then a else b` may select an absent value.
    """
    presence = set()
    for influence in value.influences:
        if influence.adds_or_removes and influence.link is Link.DIRECT:
            presence.add(influence)
        elif influence.adds_or_removes or influence.link is Link.TESTED:
            presence |= both_ways([influence])
    return frozenset(presence)

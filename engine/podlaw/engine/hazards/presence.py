"""Finds the changes that make a value present or absent.

This is how the changes of a container's memory limit act on some conditions. To *raise* a condition is to move it
towards true, and to *lower* it is the opposite; ``influences.py`` has the other words.

    condition                                         limit is added   is removed   goes up or down   marked
    limit is present                                  raises           lowers       nothing           yes
    limit is absent                                   lowers           raises       nothing           yes
    (limit + 1Gi) is present                          either           either       nothing           yes
    (max of limit for each container) is present      raises           lowers       nothing           no
    (if limit > 8Gi then a else b) is present         either           either       either            no

The mark is ``only_tests_presence``. It tells the webhook that the condition simply holds or does not: if it held before
an update too, nothing has become worse. In contrast, `limit > 8Gi` gets worse if 9Gi becomes 10Gi.
"""

from collections.abc import Iterable

from podlaw.engine.checker.terms import Term
from podlaw.engine.hazards.influences import Dependence, Influence, Influences, both_ways, for_resource, negate
from podlaw.engine.hazards.values import Value
from podlaw.engine.syntax.outline import ANY_RESOURCE, Move


def presence_of(value: Value) -> Influences:
    """Return the influences on `value is present`.

    Adding a limit makes `limit` present. For a value that is computed from it, the direction is unknown. The size of
    the limit matters only if a condition tests it: `if limit > 8Gi then a else b` may select an absent value.
    """
    presence: set[Influence] = set()
    for influence in value.influences:
        if not influence.adds_or_removes and influence.dependence is not Dependence.CONDITIONAL:
            continue  # an amount that only goes up or down stays present, and so does what is computed from it
        has_known_direction = influence.dependence is Dependence.DIRECT
        presence.update([influence] if has_known_direction else both_ways([influence]))
    return frozenset(presence)


def with_any_fallback(value: Value) -> Value:
    """Return a value that another one replaces if it is absent. That one can be higher or lower.

    `limit otherwise 1Gi` rises if a limit of 2Gi is added, and falls if one of 512Mi is.
    """
    return value._replace(influences=value.influences | both_ways(presence_of(value)))


def is_lowest_when_absent(value: Value) -> bool:
    """Whether 0 in place of an absent value is the lowest it gets, as for `limit`, but not for `8 / limit`."""
    additions = [influence for influence in value.influences if influence.change.move == Move.ADDED]
    return not value.may_be_negative and all(addition.raises for addition in additions)


def of_test(term: Term, value: Value) -> Influences:
    """Return the influences on `value is present`, `is absent` or `is empty`; the table above has examples.

    Only a test of one amount is marked. A maximum of limits is already present with one of them, yet adding a second
    one must still count. Whether a list is empty depends on its length, and for a resource list, on every resource.
    """
    test = term.data
    (operand,) = term.parts
    on_presence = for_resource(presence_of(value), ANY_RESOURCE) | value.length_influences
    is_about_one_amount = test != "empty" and is_plain_amount(on_presence, may_be_computed=operand.type.numeric)
    if is_about_one_amount:
        on_presence = _mark_as_presence_test(on_presence)
    return on_presence if test == "present" else negate(on_presence)


def is_plain_amount(influences: Influences, *, may_be_computed: bool = False) -> bool:
    """Whether a value is an amount, such as `limit`, or a computed one, such as a total. A maximum is neither."""
    allowed = {Dependence.DIRECT, Dependence.COMPUTED} if may_be_computed else {Dependence.DIRECT}
    return all(influence.dependence in allowed and not influence.via_max_or_min for influence in influences)


def of_nonzero_test(influences: Influences) -> Influences:
    """Return the influences on `amount > 0` where that only means `amount is present`."""
    return _mark_as_presence_test(influence for influence in influences if influence.adds_or_removes)


def has_upper_bounds(condition: Influences, conjunction: Influences) -> bool:
    """Whether a condition needs some amounts to be high, and the `and` around it needs each of them to be low.

    That is so for `request > 0` within `request > 0 and request < 100m`. There, it only asks whether the request is
    set, so the caller uses :func:`of_nonzero_test` for it: going up from 10m to 50m must not count as worse.
    """
    must_be_high = _find_raising_amounts(condition, Move.UP)
    return bool(must_be_high) and must_be_high <= _find_raising_amounts(conjunction, Move.DOWN)


def _find_raising_amounts(influences: Influences, move: str) -> set[tuple[str, tuple[str, ...], str]]:
    """Return the kind, path and resource of each amount that raises a condition if it makes this move."""
    changes = [influence.change for influence in influences if influence.raises]
    return {(change.kind, change.path, change.resource) for change in changes if change.move == move}


def _mark_as_presence_test(influences: Iterable[Influence]) -> Influences:
    return frozenset(influence.with_change(only_tests_presence=True) for influence in influences)

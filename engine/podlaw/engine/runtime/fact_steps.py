"""Finds where a fact is. Its ``path`` cannot say that, because it is a text and a key can contain dots."""

from collections.abc import Iterable
from typing import Any

from podlaw.engine.runtime.facts import FactRecord, Steps


def find_object(values: Iterable[Any], fact: FactRecord) -> FactRecord | None:
    """Return the whole object among the inputs that a fact belongs to, None for a fact that a rule has made."""
    for value in values:
        if isinstance(value, list):
            if whole := find_object(value, fact):
                return whole
        elif isinstance(value, FactRecord) and value.root == fact.root:
            return value
    return None


def steps_within(outer: FactRecord, fact: FactRecord) -> Steps | None:
    """Return the steps from one fact to another, such as ``("spec", "containers", 0)``; None if it is not in there."""
    if outer is fact:
        return ()

    # Most facts are directly in their object, and their position saves a search.
    for attribute, path in outer.nested:
        inner = getattr(outer, attribute)
        if inner is fact:
            return path
        if type(inner) is list and fact.position < len(inner) and inner[fact.position] is fact:
            return *path, fact.position

    for attribute, path in outer.nested:
        inner = getattr(outer, attribute)
        if isinstance(inner, FactRecord):
            if steps := steps_within(inner, fact):
                return *path, *steps
            continue
        for index, element in enumerate(inner or ()):
            if (steps := steps_within(element, fact)) is not None:
                return *path, index, *steps
    return None

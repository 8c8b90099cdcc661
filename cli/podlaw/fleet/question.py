"""What an audit asks: one answer about each object, or two that are compared."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Final

EVERYWHERE: Final = "*"
"""The namespace of LimitRanges that apply to all namespaces."""

Place = tuple[str, str]
"""A cluster, "" if there is only one, and a namespace."""


@dataclass(frozen=True, slots=True)
class Side:
    """One way to answer: with these rules and this Kubernetes version, "" for the default.

    ``limit_ranges`` are added to those of a namespace, or replace those with the same name.
    """

    rules: Path
    kubernetes: str = ""
    limit_ranges: Mapping[str, Mapping[str, Any]] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Question:
    """What an audit asks.

    ``time`` is the time of all requests. ``around`` contains the inputs for each namespace, such as its LimitRanges,
    and ``classes`` the PriorityClasses by cluster and name. ``versions`` are those of clusters; they count where a side
    names none.
    """

    sides: tuple[Side, ...]
    time: str
    around: Mapping[Place, Mapping[str, Any]] = field(default_factory=dict)
    classes: Mapping[Place, Any] = field(default_factory=dict)
    versions: Mapping[str, str] = field(default_factory=dict)

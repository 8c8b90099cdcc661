"""The records in which compiled rules say what their answers depend on."""

from collections.abc import Callable, Mapping
from typing import Any, Literal

from podlaw.engine.runtime.context import Environment
from podlaw.engine.values.records import Record

Source = tuple[str, str]
"""Where a value comes from: a field such as ``("Pod", "name")``, or an input such as ``("input", "time")``."""

TextUse = Literal["passed on", "shown", "tested"]
"""What rules do with a text. Only in the last case can its spelling decide something."""

TextTests = Callable[[Environment, str], Any]
"""A generated function that returns the results of all tests that rules make of a text."""


class DecisiveUse(Record, frozen=True):
    """A use of a name, such as that of a container, that can affect what a rule does and not just its message."""

    needed_inputs: frozenset[str]
    """The inputs without which the rule does not run."""
    equated_with: Source | None = None
    """The other field, if the rule only tests whether the two are equal."""


class CacheKeyFields(Record, frozen=True):
    """What an answer depends on. ``cache_key/derivation.py`` writes it, and ``cache_key/relevance.py`` applies it."""

    fields: frozenset[Source]
    """The inputs and fields that rules read or set."""
    texts: Mapping[str, TextTests]
    """For each input that is a text, such as the time, the function that tests it."""
    names: Mapping[str, tuple[tuple[str, ...], TextTests]]
    """For each input that is an object with a name, the path of the name and the function that tests it."""
    decisive: Mapping[Source, tuple[DecisiveUse, ...]]
    """For each field that is a name, the uses that do more than show it."""
    unused_without: Mapping[str, frozenset[Source]]
    """For each input, the fields that no rule uses without it."""
    untested_texts: Mapping[Source, TextUse]
    """The texts whose spelling decides nothing without a node."""

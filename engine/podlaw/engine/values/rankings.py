"""Rankings: sorted lists that know which key put one element before another.

A `rank` effect sorts by the *keys* under its `by`, such as:

    - {lowest: pod.priority, name: priority, says: "has priority {pod.priority}"}
    - {highest: usage, name: usage}

For two Pods of equal priority but different usage, :func:`key_between` returns "usage". For the name "priority",
:func:`ranking_key` returns a value and its *wording*, such as ``(0, "has priority 0")``. Generated code calls both, and
passes the ``environment`` of the current evaluation.
"""

from collections import Counter
from collections.abc import Sequence
from itertools import groupby
from operator import itemgetter
from typing import Any, Final

Keys = tuple[tuple[str, Any, str | None], ...]
"""The name, the value and the wording of each key of an element."""
RankEntry = tuple[Any, ...]
"""``(sort_keys, element, describe, *arguments)``, as generated code builds it for each element.

``describe(environment, *arguments)`` returns the element's ``Keys``. It runs only if a rule asks about them.
"""

_SORT_KEYS: Final = 0
_ELEMENT: Final = 1
_DESCRIBE: Final = 2
"""Positions in a ``RankEntry``."""
_get_sort_keys: Final = itemgetter(_SORT_KEYS)


class Ranking(list[Any]):
    """The result of a `rank` effect. It indexes its elements only if a rule asks about their keys."""

    __slots__ = ("_entries", "_index", "_key_names")

    def __init__(self, entries: list[RankEntry]) -> None:
        """Sort the entries in place, and keep them."""
        entries.sort(key=_get_sort_keys)
        super().__init__([entry[_ELEMENT] for entry in entries])
        self._entries = entries
        self._index: dict[Any, RankEntry] = {}
        self._key_names: dict[Any, list[str]] = {}

    def find_ties(self) -> list[list[Any]]:
        """Return each group of two or more elements with equal keys."""
        counts = Counter(map(_get_sort_keys, self._entries))
        if len(counts) == len(self._entries):
            return []
        tied = [entry for entry in self._entries if counts[entry[_SORT_KEYS]] > 1]
        return [[entry[_ELEMENT] for entry in group] for _, group in groupby(tied, key=_get_sort_keys)]

    def entry(self, element: Any) -> RankEntry | None:
        """Return the first entry of an element, None if it was not ranked."""
        if not self._index:
            # In reverse, so that the first entry of an element overwrites its later ones.
            self._index = {entry[_ELEMENT]: entry for entry in reversed(self._entries)}
        return self._index.get(element)

    def key_names(self, environment: Any, entry: RankEntry) -> list[str]:
        """Return the names of the keys that an entry is sorted by."""
        # All entries of a rule share their names and their ``describe`` function, so that serves as the cache key.
        describe = entry[_DESCRIBE]
        if describe not in self._key_names:
            self._key_names[describe] = [name for name, _, _ in _describe_keys(environment, entry)]
        return self._key_names[describe]


def _describe_keys(environment: Any, entry: RankEntry) -> Keys:
    _, _, describe, *arguments = entry
    keys: Keys = describe(environment, *arguments)
    return keys


def key_between(environment: Any, ranking: Sequence[Any], one: Any, other: Any) -> str | None:
    """Return the name of the first key in which two elements differ; None if they are equal or not ranked."""
    if not isinstance(ranking, Ranking):
        return None
    entry = ranking.entry(one)
    other_entry = ranking.entry(other)
    if entry is None or other_entry is None:
        return None

    names = ranking.key_names(environment, entry)
    for name, key, other_key in zip(names, entry[_SORT_KEYS], other_entry[_SORT_KEYS], strict=False):
        if key != other_key:
            return name
    return None


def ranking_key(environment: Any, ranking: Sequence[Any], element: Any, name: str) -> tuple[Any, str | None]:
    """Return the value and the wording of an element's key; both are None if it has no such key."""
    entry = ranking.entry(element) if isinstance(ranking, Ranking) else None
    if entry is not None:
        for key_name, value, wording in _describe_keys(environment, entry):
            if key_name == name:
                return value, wording
    return None, None

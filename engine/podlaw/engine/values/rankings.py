"""Rankings: sorted lists that know which key put one element before another."""

from collections.abc import Sequence
from typing import Any

Keys = tuple[tuple[str, Any, str | None], ...]
"""The name, the value and the wording of each key of an element."""
RankEntry = tuple[Any, ...]
"""What an element is sorted by, the element, a function that describes its keys, and its arguments after the first."""


class Ranking(list[Any]):
    """The result of a `rank` effect. It indexes its elements only if a rule asks about their keys."""

    __slots__ = ("_entries", "_index", "names")

    def __init__(self, entries: list[RankEntry]) -> None:
        super().__init__([entry[1] for entry in entries])
        self._entries = entries
        self._index: dict[Any, RankEntry] = {}
        self.names: dict[Any, list[str]] = {}  # of the keys of each rule

    def entry(self, element: Any) -> RankEntry | None:
        """Return the first entry of an element, None if it was not ranked."""
        if not self._index:
            self._index = {entry[1]: entry for entry in reversed(self._entries)}
        return self._index.get(element)


def _describe_keys(environment: Any, entry: RankEntry) -> Keys:
    _, _, describe, *arguments = entry
    keys: Keys = describe(environment, *arguments)
    return keys


def key_between(environment: Any, ranking: Sequence[Any], one: Any, other: Any) -> str | None:
    """Return the name of the first key in which two elements differ; absent if they are equal or not ranked."""
    if not isinstance(ranking, Ranking):
        return None
    entry = ranking.entry(one)
    other_entry = ranking.entry(other)
    if entry is None or other_entry is None:
        return None

    # All entries of a rule have the same function, and the same names for their keys.
    sort_keys, _, describe = entry[:3]
    if describe not in ranking.names:
        ranking.names[describe] = [name for name, _, _ in _describe_keys(environment, entry)]
    for name, key, other_key in zip(ranking.names[describe], sort_keys, other_entry[0], strict=False):
        if key != other_key:
            return name
    return None


def ranking_key(environment: Any, ranking: Sequence[Any], element: Any, name: str) -> tuple[Any, str | None]:
    """Return the value and the wording of an element's key; both are absent if it has no such key."""
    entry = ranking.entry(element) if isinstance(ranking, Ranking) else None
    if entry is not None:
        for key_name, value, wording in _describe_keys(environment, entry):
            if key_name == name:
                return value, wording
    return None, None

"""Delta debugging: makes a JSON value as small as possible while a condition holds."""

from collections.abc import Callable, Iterator, Mapping
from typing import Any, Final

from podlaw.engine.values.records import Record
from podlaw.manifests import json_path

Path = tuple[str | int, ...]
Condition = Callable[[Any], bool]

MAX_ROUNDS: Final = 5
_ABSENT: Final = object()


def reduced(
    value: Any, condition: Condition, twins: Mapping[str, str] | None = None, *, shortens_texts: bool = True
) -> Any:
    """Return the smallest value found for which a condition holds; it must hold for ``value``.

    Keys and elements are dropped, the outermost first. With ``shortens_texts``, texts are shortened too. ``twins``
    pairs top-level keys with similar contents, such as ``{"pod": "oldPod"}``: if a change under the first breaks the
    condition, it is tried under both at once.
    """
    reducer = _Reducer(condition, twins or {}, shortens_texts)
    for _ in range(MAX_ROUNDS):
        smaller = reducer.reduce(value, ())
        if smaller == value:
            break
        value = smaller
    return value


class _Reducer(Record, frozen=True):
    condition: Condition
    twins: Mapping[str, str]
    shortens_texts: bool

    def reduce(self, root: Any, path: Path) -> Any:
        """Return the root with the part at a path reduced."""
        part = json_path.at(root, path)
        if isinstance(part, str):
            return self._shorten(root, path, part) if self.shortens_texts else root
        keys = [key for key, _ in json_path.children(part)]
        if isinstance(part, list):
            keys.reverse()  # from the end, so that the indices of the others stay

        for key in keys:
            child_path = (*path, key)
            smaller = self._try_change(root, child_path, None)
            root = self.reduce(root, child_path) if smaller is None else smaller
        return root

    def _shorten(self, root: Any, path: Path, text: str) -> Any:
        for shorter in _list_shorter_texts(text):
            smaller = self._try_change(root, path, shorter)
            if smaller is not None:
                return self._shorten(smaller, path, shorter)
        return root

    def _try_change(self, root: Any, path: Path, new: Any) -> Any:
        """Return the root with a part replaced, alone or in both twins; None if the condition holds for neither."""
        candidate = json_path.changed(root, path, new)
        if self.condition(candidate):
            return candidate

        top_key = str(path[0])
        if top_key not in self.twins or len(path) == 1:
            return None
        twin_path = (self.twins[top_key], *path[1:])
        if json_path.at(root, twin_path, _ABSENT) != json_path.at(root, path):
            return None
        candidate = json_path.changed(candidate, twin_path, new)
        return candidate if self.condition(candidate) else None


def _list_shorter_texts(text: str) -> Iterator[str]:
    """Yield shorter texts: one letter, then the text without one part of it, the largest parts first."""
    if len(text) > 1:
        yield "a"
    size = len(text) // 2
    while size:
        yield from (text[:at] + text[at + size :] for at in range(0, len(text), size))
        size //= 2

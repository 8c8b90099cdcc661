"""Makes the input of a case as small as possible while a condition holds, down to the letters of its texts."""

from collections.abc import Callable, Iterator, Mapping
from typing import Any, Final, override

from podlaw.authoring.diff.reducing import Reducer
from podlaw.manifests.json_path import Steps, at, changed

_ABSENT: Final = object()


class CaseReducer(Reducer):
    """Also shortens texts, and changes twins together.

    ``twins`` pairs top-level keys with similar contents, such as ``{"pod": "oldPod"}``. If a change under the first
    breaks the condition, it is tried under both at once.
    """

    def __init__(self, condition: Callable[[Any], bool], twins: Mapping[str, str] | None = None) -> None:
        super().__init__(condition)
        self._twins = twins or {}

    @override
    def _reduce_part(self, root: Any, path: Steps) -> Any:
        part = at(root, path)
        if not isinstance(part, str):
            return super()._reduce_part(root, path)
        for shorter in _list_shorter_texts(part):
            smaller = self._try_change(root, path, shorter)
            if smaller is not None:
                return self._reduce_part(smaller, path)
        return root

    @override
    def _try_change(self, root: Any, path: Steps, new: Any) -> Any:
        alone = super()._try_change(root, path, new)
        top_key = str(path[0])
        if alone is not None or top_key not in self._twins or len(path) == 1:
            return alone
        twin_path = (self._twins[top_key], *path[1:])
        if at(root, twin_path, _ABSENT) != at(root, path):
            return None
        return super()._try_change(changed(root, path, new), twin_path, new)


def _list_shorter_texts(text: str) -> Iterator[str]:
    """Yield shorter texts: one letter, then the text without one part of it, the largest parts first."""
    if len(text) > 1:
        yield "a"
    size = len(text) // 2
    while size:
        yield from (text[:start] + text[start + size :] for start in range(0, len(text), size))
        size //= 2

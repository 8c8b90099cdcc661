"""Delta debugging: makes a JSON value as small as possible while a condition holds."""

from collections.abc import Callable
from typing import Any, Final

from podlaw.manifests.json_path import Steps, at, changed, children

_MAX_ROUNDS: Final = 5


class Reducer:
    """Drops keys and elements, the outermost first."""

    def __init__(self, condition: Callable[[Any], bool]) -> None:
        self._condition = condition

    def reduce(self, value: Any) -> Any:
        """Return the smallest value found for which the condition holds; it must hold for ``value``."""
        for _ in range(_MAX_ROUNDS):
            smaller = self._reduce_part(value, ())
            if smaller == value:
                break
            value = smaller
        return value

    def _reduce_part(self, root: Any, path: Steps) -> Any:
        """Return the root with the part at a path reduced."""
        part = at(root, path)
        keys = [key for key, _ in children(part)]
        if isinstance(part, list):
            keys.reverse()  # from the end, so that the indices of the others stay

        for key in keys:
            child_path = (*path, key)
            smaller = self._try_change(root, child_path, None)
            root = self._reduce_part(root, child_path) if smaller is None else smaller
        return root

    def _try_change(self, root: Any, path: Steps, new: Any) -> Any:
        """Return the root with a part replaced, or dropped if ``new`` is None; None if that breaks the condition."""
        candidate = changed(root, path, new)
        return candidate if self._condition(candidate) else None

"""Decides whether a text that occurs at several paths of a request can get a stand-in at all of them.

Each Pod has a token volume with a random name, which its mounts repeat. A rule that tests ``mount.name = volume.name``
cannot tell if both are renamed together, but one that tests ``volume.name = "data"`` can.
"""

from collections.abc import Collection, Mapping
from typing import Any, Final

from podlaw.engine.cache_key.field_usage import FieldUsage, Path
from podlaw.engine.cache_key.follow_ups import FollowUps
from podlaw.engine.runtime.cache_key_fields import Source

_EVERY_REQUEST: Final = frozenset[str]()
"""An empty set of inputs, which every request has."""


class RepeatedTexts:
    """Caches that decision for each combination of paths."""

    def __init__(self, usage: FieldUsage, follow_ups: FollowUps) -> None:
        self._usage = usage
        self._follow_ups = follow_ups
        self._decisive_inputs: dict[tuple[Path, ...], list[frozenset[str]]] = {}

    def is_only_shown(self, inputs: Mapping[str, Any], *paths: Path) -> bool:
        """Whether no rule that runs for these inputs would notice if a text were renamed at all the paths."""
        if paths not in self._decisive_inputs:
            self._decisive_inputs[paths] = self._find_decisive_inputs(paths)
        return not any(needed <= inputs.keys() for needed in self._decisive_inputs[paths])

    def _find_decisive_inputs(self, paths: Collection[Path]) -> list[frozenset[str]]:
        """Return, for each rule that would notice the renaming, the inputs without which it does not run."""
        sources: list[Source | None] = []
        for path in paths:
            if path[0] not in self._usage.schema.inputs or self._follow_ups.is_tested(path):
                return [_EVERY_REQUEST]
            sources += self._usage.find_sources(path)

        decisive_inputs = []
        for source in sources:
            if source is None or source not in self._usage.cache_key.decisive:
                return [_EVERY_REQUEST]  # the compiler has not examined its uses
            for use in self._usage.cache_key.decisive[source]:
                # Two fields that are renamed together are equal afterwards only if they were before.
                is_unaffected = use.equated_with is not None and use.equated_with in sources
                if not is_unaffected:
                    decisive_inputs.append(use.needed_inputs)
        return decisive_inputs

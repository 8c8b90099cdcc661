"""Decides whether a text that occurs at several paths of a request can be renamed at all of them.

Each Pod has a token volume with a random name, which its mounts repeat. A rule that tests ``mount.name = volume.name``
cannot tell if both are renamed together, but one that tests ``volume.name = "data"`` can.

If no rule can tell, the cache key gets a fixed name instead, and Pods that differ only in that name share an answer.
A use of a field is *decisive* if it can affect what a rule does, and not just the wording of its message.
"""

from collections.abc import Collection, Mapping
from functools import cache
from typing import Any

from podlaw.engine.cache_key.field_usage import FieldUsage, Path
from podlaw.engine.cache_key.follow_ups import FollowUps
from podlaw.engine.runtime.cache_key_fields import DecisiveUse, Source


class RepeatedTexts:
    """Caches that decision for each combination of paths."""

    def __init__(self, usage: FieldUsage, follow_ups: FollowUps) -> None:
        """``follow_ups`` are the further questions whose answers are cached under the same key."""
        self._usage = usage
        self._follow_ups = follow_ups
        self._affected_uses = cache(self._find_affected_uses)

    def can_rename(self, inputs: Mapping[str, Any], *paths: Path) -> bool:
        """Whether no rule that runs for these inputs would notice if a text were renamed at all the paths."""
        uses = self._affected_uses(paths)
        if uses is None:
            return False
        # A rule runs only if the request has all the inputs that it needs.
        return not any(use.needed_inputs <= inputs.keys() for use in uses)

    def _find_affected_uses(self, paths: Collection[Path]) -> list[DecisiveUse] | None:
        """Return the uses that would notice the renaming, or None if it is never safe."""
        renamed_fields: list[Source] = []
        uses_by_field = self._usage.cache_key.decisive
        for path in paths:
            input_name = path[0]
            if input_name not in self._usage.schema.inputs or self._follow_ups.is_tested(path):
                return None
            for read in self._usage.find_reads(path):
                if read.is_nested or read.source not in uses_by_field:
                    return None  # the compiler has not examined its uses
                renamed_fields.append(read.source)

        # Two fields that are renamed together are equal afterwards only if they were before.
        uses = [use for field in renamed_fields for use in uses_by_field[field]]
        return [use for use in uses if use.equated_with not in renamed_fields]

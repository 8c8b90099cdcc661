"""Lists the names that a shipped policy has had ever since it could be extended.

They are older than any folder, so an author repeats one only on purpose. Any other shipped name may be newer than a
folder, which can then have the same name by accident.
"""

from collections.abc import Collection
from dataclasses import dataclass

from podlaw.engine.syntax.records import Record

_ORIGINAL_NAMES = Record[dict[str, dict[str, list[str]]]]("original_names.json")
"""The content of :class:`OriginalNames` for each policy. Never add a name to it."""


@dataclass(frozen=True, slots=True)
class OriginalNames:
    """The original names of one policy or subpolicy."""

    inputs: Collection[str] = ()
    notes: Collection[str] = ()
    memories: Collection[str] = ()
    conclusions: Collection[str] = ()
    definitions: Collection[str] = ()
    kinds: Collection[str] = ()
    fields: Collection[str] = ()
    """Each as ``Kind.field``."""

    def has_field(self, kind: str, name: str) -> bool:
        """Whether a kind has always had a field."""
        return f"{kind}.{name}" in self.fields


def read_original_names(policy: str) -> OriginalNames:
    """Return the original names of a policy or subpolicy. One that is not shipped has none."""
    return OriginalNames(**_ORIGINAL_NAMES.content.get(policy, {}))

"""The mode of a namespace: what its label says, within what the operator allows."""

from typing import Final

from podlaw.engine.values.records import Record

MODE_LABEL: Final = "podlaw.dev/mode"
WARN, DENY, OFF = "warn", "deny", "off"
MODES: Final = (OFF, WARN, DENY)
"""From the loosest to the strictest."""


class Modes(Record, frozen=True):
    """The mode of namespaces without a label, and whether a label may choose a looser one."""

    default: str = WARN
    ignores_looser_labels: bool = False
    ignored_mutators: tuple[str, ...] = ()
    """The names of the mutators that excuse no workload under ``deny``, besides those of providers."""

    def of(self, label: str) -> str:
        """Return the mode for the value of a label, "" for none. A misspelt one loosens nothing, and is not silent."""
        if label not in MODES:
            return _stricter(self.default, WARN) if label else self.default
        return _stricter(self.default, label) if self.ignores_looser_labels else label


def _stricter(one: str, other: str) -> str:
    return max(one, other, key=MODES.index)

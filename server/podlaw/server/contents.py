"""What a server logs about the rules folders that it has loaded."""

import logging
from collections.abc import Sequence
from dataclasses import dataclass

from podlaw.server.log import log_event


@dataclass(frozen=True, slots=True)
class Contents:
    """A summary of a loaded folder. ``skipped`` are paths that gave no rules, ``unparsed`` the errors in those."""

    folder: str
    house_rules: int
    rule_sets: frozenset[str]
    skipped: tuple[str, ...]
    unparsed: tuple[str, ...]
    simulations: tuple[str, ...] = ()
    """The folder's changes to the rules that say what Kubernetes does."""
    version: str = ""
    disabling_replacements: tuple[str, ...] = ()
    """A message for each replacement that switches rules off."""
    partial_edits: tuple[str, ...] = ()
    """A message for each edit that reaches only some of the rules that it concerns."""
    digest: str = ""
    pathless_fields: tuple[str, ...] = ()
    """A message for each field that a rule reads, but that has no path."""


def log_losses(now: Sequence[Contents], before: Sequence[Contents]) -> None:
    """Warn about unparsed files, simulations, and rules that are off or gone.

    ``now`` has the folders just loaded; ``before`` has those of the previous load.
    """
    earlier_rule_sets = {contents.folder: contents.rule_sets for contents in before}
    for contents in now:
        for message in contents.unparsed:
            log_event("file not parsed", logging.WARNING, message=message)
        if contents.simulations:
            log_event("simulation", logging.WARNING, folder=contents.folder, changes=", ".join(contents.simulations))
        for message in contents.disabling_replacements:
            log_event("rules switched off", logging.WARNING, message=message)
        for message in contents.partial_edits:
            log_event("partial edit", logging.WARNING, message=message)
        for message in contents.pathless_fields:
            log_event("field without path", logging.WARNING, message=message)

        if removed := earlier_rule_sets.get(contents.folder, frozenset()) - contents.rule_sets:
            log_event("rule sets removed", logging.WARNING, folder=contents.folder, ruleSets=", ".join(sorted(removed)))

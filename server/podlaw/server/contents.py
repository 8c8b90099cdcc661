"""What a server logs about the rules folders that it has loaded.

If another folder has a version that the default folder lists under ``also serves``, the log gets the event
``version collision``, whose ``answeredBy`` names the folder that is used.
"""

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
    also_serves: tuple[str, ...] = ()
    """The earlier policy versions whose callers this folder answers, too."""
    disabling_replacements: tuple[str, ...] = ()
    """A message for each replacement that switches rules off."""
    partial_edits: tuple[str, ...] = ()
    """A message for each edit that reaches only some of the rules that it concerns."""
    digest: str = ""
    lock_mismatches: tuple[str, ...] = ()
    """A message for each difference between the folder and its lock file."""
    pathless_fields: tuple[str, ...] = ()
    """A message for each field that a rule reads, but that has no path."""


def log_losses(now: Sequence[Contents], before: Sequence[Contents]) -> None:
    """Warn about unparsed files, simulations, locks, versions that two folders serve, and rules that are off or gone.

    ``now`` has the folders just loaded, the default one first; ``before`` has those of the previous load.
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
        for message in contents.lock_mismatches:
            log_event("lock mismatch", logging.WARNING, message=message)

        default = now[0]
        if contents is not default and contents.version in default.also_serves:
            answering = default if contents.simulations and not default.simulations else contents
            fields = {"folder": contents.folder, "version": contents.version, "answeredBy": answering.folder}
            log_event("version collision", logging.WARNING, **fields)

        if removed := earlier_rule_sets.get(contents.folder, frozenset()) - contents.rule_sets:
            log_event("rule sets removed", logging.WARNING, folder=contents.folder, ruleSets=", ".join(sorted(removed)))

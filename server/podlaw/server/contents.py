"""What a server logs about the rules folders that it has loaded."""

import logging
from collections.abc import Mapping, Sequence

from podlaw.engine.values.records import Record
from podlaw.server.log import log_event


class Contents(Record, frozen=True):
    """A summary of a loaded folder. ``skipped`` are paths that gave no rules."""

    folder: str
    version: str
    digest: str
    house_rules: int
    rule_sets: frozenset[str]
    skipped: tuple[str, ...]
    simulations: tuple[str, ...]
    """The folder's changes to the rules that say what Kubernetes does."""
    warnings: Mapping[str, Sequence[str]]
    """The messages about its files and rules, by the event under which they are logged."""


def log_losses(now: Sequence[Contents], before: Sequence[Contents]) -> None:
    """Warn about unparsed files, simulations, and rules that are off or gone.

    ``now`` has the folders just loaded; ``before`` has those of the previous load.
    """
    earlier_rule_sets = {contents.folder: contents.rule_sets for contents in before}
    for contents in now:
        if contents.simulations:
            log_event("simulation", logging.WARNING, folder=contents.folder, changes=", ".join(contents.simulations))
        for event, messages in contents.warnings.items():
            for message in messages:
                log_event(event, logging.WARNING, message=message)

        if removed := earlier_rule_sets.get(contents.folder, frozenset()) - contents.rule_sets:
            log_event("rule sets removed", logging.WARNING, folder=contents.folder, ruleSets=", ".join(sorted(removed)))

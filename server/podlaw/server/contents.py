"""What a server logs about the rules folders that it has loaded."""

import logging
from collections.abc import Sequence
from dataclasses import dataclass

from podlaw.server.log import log_event


@dataclass(frozen=True, slots=True)
class Contents:
    """What a folder gave. ``skipped`` are the paths that gave nothing, ``unparsed`` the errors in such files."""

    folder: str
    house_rules: int
    rule_sets: frozenset[str]
    skipped: tuple[str, ...]
    unparsed: tuple[str, ...]
    simulations: tuple[str, ...] = ()
    version: str = ""
    also_serves: tuple[str, ...] = ()


def log_losses(now: Sequence[Contents], before: Sequence[Contents]) -> None:
    """Warn of what may be missing in each folder, of the rules of Kubernetes that it changes, and of its version."""
    earlier = {contents.folder: contents.rule_sets for contents in before}
    for contents in now:
        for message in contents.unparsed:
            log_event("file not parsed", logging.WARNING, message=message)
        if contents.simulations:
            log_event("simulation", logging.WARNING, folder=contents.folder, changes=", ".join(contents.simulations))
        if contents is not now[0] and contents.version in now[0].also_serves:
            answering = now[0] if contents.simulations and not now[0].simulations else contents
            fields = {"folder": contents.folder, "version": contents.version, "answeredBy": answering.folder}
            log_event("version collision", logging.WARNING, **fields)
        if removed := earlier.get(contents.folder, frozenset()) - contents.rule_sets:
            log_event("rule sets removed", logging.WARNING, folder=contents.folder, ruleSets=", ".join(sorted(removed)))

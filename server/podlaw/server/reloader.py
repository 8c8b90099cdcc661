"""Keeps a server answering with the latest rules that have no errors.

At a reload, the service compiles only the rules that earlier calls have needed before it switches, so a new kind of
call can take seconds until the event ``prepared``. With ``--control-plane``, it also compiles all rules of that version
first. The webhook compiles all that it needs before it switches.
"""

import asyncio
import logging
from collections import Counter
from collections.abc import Callable, Sequence
from typing import Final

from podlaw.engine import PolicyError
from podlaw.server.dispatcher import Dispatcher
from podlaw.server.jobs import Contents, LoadRequest
from podlaw.server.log import log_event
from podlaw.server.rule_watcher import RuleWatcher
from podlaw.server.worker_handles import LoaderProcess, RulesLostError

_LOAD_AGAIN_SECONDS: Final = 2.0


class Reloader:
    """Loads each edition of the rules in a new process, the *loader*, from which the dispatcher forks its workers."""

    def __init__(
        self,
        command: tuple[str, ...],
        request: LoadRequest,
        dispatcher: Dispatcher,
        observers: Sequence[Callable[[bytes], None]],
    ) -> None:
        """``request`` has the settings of each load. ``observers`` get the pickled rule files before each switch."""
        self._command = command
        self._request = request
        self._dispatcher = dispatcher
        self._observers = observers
        self.watcher = RuleWatcher()
        self.cluster_version: Callable[[], str] = lambda: ""
        """Returns the version of the cluster that all calls are about; "" if they can be about any version."""
        self.is_prepared = False
        """Whether everything has been compiled once; a reload does not take that back."""
        self.is_loading = False
        self.reloads: Counter[bool] = Counter()
        """How often rules that had changed were loaded (true), and how often they had errors (false)."""
        self.load_error: Exception | None = None
        """Why the latest reload failed, so that earlier rules still answer; None if it succeeded."""

    async def load(self) -> LoaderProcess:
        """Load the rules, and switch to them; raise :class:`PolicyError` or :class:`RulesLostError`."""
        self.is_loading = True
        try:
            rules = await LoaderProcess.load(self._command, self._build_request, self.watcher.note_load)
        finally:
            self.is_loading = False

        self.load_error = None
        if rules.loaded.problems:  # some folders have loaded, and the others keep their earlier files
            self._report_failure(PolicyError(rules.loaded.problems))
        self._switch_to(rules)
        return rules

    async def follow_changes(self, look_seconds: float) -> None:
        """Load the rules after each change of their files and each request, one load at a time."""
        while True:
            await self.watcher.wait_for_change(look_seconds)
            try:
                await self.load()
                self.reloads[True] += 1
            except (PolicyError, RulesLostError, OSError) as error:  # OSError: the process cannot start now
                self._report_failure(error)
                # Errors in rules need an edit. But if no loader is left, the folder is tried again all the same.
                can_wait_for_edit = isinstance(error, PolicyError) and self._dispatcher.has_rules
                if not can_wait_for_edit:
                    await asyncio.sleep(_LOAD_AGAIN_SECONDS)
                    self.watcher.request_reload()

    def _build_request(self) -> LoadRequest:
        served = self._dispatcher.rules
        return self._request._replace(
            served=served.loaded if served else None,
            in_use=frozenset(served.in_use if served else ()),
            # If nothing answers meanwhile, slow answers are better than none.
            prepares_all=self._request.prepares_all and self._dispatcher.can_answer,
            cluster_version=self.cluster_version(),
        )

    def _switch_to(self, rules: LoaderProcess) -> None:
        def replace_workers() -> None:
            """Fork the workers again, so that they share everything that has been compiled since."""
            self._dispatcher.use(rules)
            self.is_prepared = True
            log_event("prepared", policyDigest=rules.loaded.digest)

        previous = self._dispatcher.rules
        if previous is not None:
            rules.in_use = previous.in_use  # shared, because the old workers go on adding to it
        log_rule_warnings(rules.loaded.contents, previous.loaded.contents if previous else ())
        for observer in self._observers:
            observer(rules.loaded.files)
        rules.listen(replace_workers, on_end=self.watcher.request_reload)
        self._dispatcher.use(rules)

        skipped = (path for contents in rules.loaded.contents for path in contents.skipped)
        log_event(
            "serving",
            policyVersion=rules.loaded.version,
            policyDigest=rules.loaded.digest,
            policies=[{"version": contents.version, "digest": contents.digest} for contents in rules.loaded.contents],
            houseRules=rules.loaded.contents[0].house_rules,
            skippedFiles=", ".join(skipped),  # unlike a list, a long text is shortened
        )

    def _report_failure(self, error: Exception) -> None:
        self.reloads[False] += 1
        self.load_error = error
        log_event("rules not loaded", logging.ERROR, message=str(error))


def log_rule_warnings(now: Sequence[Contents], before: Sequence[Contents]) -> None:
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

"""``podlaw webhook``: warns in a cluster about workloads whose Pods it will reject."""

import argparse
import asyncio
import sys
from typing import TYPE_CHECKING

from podlaw.cli.commands.serve import decision_log, logged
from podlaw.cli.connecting import connection_for
from podlaw.cli.rules_folder import rules_folder
from podlaw.cluster.errors import ClusterError
from podlaw.installation import missing_extra
from podlaw.server.calls import Call, CallLog
from podlaw.server.jobs import LoadRequest, Locks
from podlaw.server.log import log_to
from podlaw.server.process import Settings
from podlaw.server.tls import https_context
from podlaw.webhook.modes import Modes

if TYPE_CHECKING:
    from podlaw.webhook.process import Webhook


def run(options: argparse.Namespace) -> int:
    """Serve until a signal arrives, then return 0; return 2 if options, address, cluster or rules do not allow it."""
    rules = rules_folder(options.rules)
    try:
        webhook = _create_webhook(options)
        log = decision_log(options)
    except (ClusterError, OSError, ValueError) as error:
        sys.stderr.write(f"podlaw: {error}\n")
        return 2

    webhook.decisions = log
    settings = Settings(
        listen="",  # no gRPC address: the webhook has its own HTTPS server
        workers=options.workers,
        waiting=options.waiting,
        delay_seconds=options.delay,
        grace_seconds=options.grace,
        observers=(_log_failure, webhook.metrics.observe),
        loading=LoadRequest(
            cache_mib=options.remember,
            locks=Locks.REQUIRE if options.locked else Locks.ENFORCE,
            simulates=False,
            prepares_all=True,  # a review has no time to compile rules, and its object could pass unchecked
        ),
    )
    with log_to(sys.stderr, options.log_level.upper()):
        return asyncio.run(logged(rules, settings, webhook, log))


def _log_failure(call: Call) -> None:
    """Log a call of the workers only if it failed: each review has a line of its own."""
    if call.code != "OK" or "fault" in call.answer.logged:
        CallLog()(call)


def _create_webhook(options: argparse.Namespace) -> Webhook:
    """Return the webhook; raise :class:`ValueError` if its packages are missing, which are optional."""
    try:
        from podlaw.webhook.process import Webhook
    except ModuleNotFoundError:
        raise ValueError(missing_extra("this command", "webhook")) from None
    tls = https_context(options.tls_cert, options.tls_key)
    modes = Modes(options.default_mode, options.ignore_looser_labels, tuple(options.ignore_mutator))
    cluster = connection_for(options)
    return Webhook(options.listen, tls, cluster, modes, log_every=options.log_every, registration=options.registration)

"""The record of each review: a line in the log, counters, and its verdicts in the decision log.

If the object could not be checked, the line has a ``reason``, and also ``"failed": true`` after an HTTP 500.
"""

import logging
from typing import Final

from prometheus_client import Counter

from podlaw.http_api.metrics import Metrics
from podlaw.manifests.objects.names import controller_references
from podlaw.manifests.units.subjects import POD
from podlaw.server.decision_log import DecisionLog
from podlaw.server.log import log_event
from podlaw.webhook.messages import AdmissionResponse, Review

_MAX_NAMES: Final = 20
_MAX_TEXT: Final = 253
_NOTABLE_RESULTS: Final = ("denied", "unchecked")


class DeniedPods:
    """Counts the new Pods of controllers that are denied. No user sees these denials, so an alert has to."""

    def __init__(self, metrics: Metrics) -> None:
        """Register the counter. It names no namespace, because any Pod can read the metrics."""
        self._counter = Counter(
            "podlaw_controller_pods_denied", "New Pods of controllers that were denied.", registry=metrics.registry
        )

    def add(self, review: Review, answer: AdmissionResponse) -> None:
        """Count the answer to a review if it denies such a Pod."""
        if not answer.denied or review.kind != POD or review.old is not None or review.is_dry_run:
            return
        if controller_references(review.value):
            self._counter.inc()


class ReviewRecorder:
    """Records the reviews of the validating or the mutating webhook."""

    def __init__(self, metrics: Metrics, every: int, decisions: DecisionLog | None, *, is_mutating: bool) -> None:
        """Register the counters.

        Of the uneventful reviews, only one in ``every`` is logged.
        """
        self._metrics = metrics
        self._log_every = every
        self._decisions = decisions
        self._event = "mutation" if is_mutating else "review"

        description = "Mutating reviews by result." if is_mutating else "Reviews by result."
        self._results = Counter(f"podlaw_{self._event}s", description, ("result",), registry=metrics.registry)
        for result in ("admitted", "patched" if is_mutating else "warned", *_NOTABLE_RESULTS):
            self._results.labels(result)  # so that the series exists from the start
        self._uneventful_reviews = 0

    def add(self, review: Review, answer: AdmissionResponse, seconds: float) -> None:
        """Record the answer to a review, which took ``seconds``."""
        self._results.labels(answer.result).inc()
        self._metrics.count_findings(answer.names)
        if self._decisions and answer.decided:  # the evaluations behind the answer count as one batch call
            self._decisions.add("BatchEvaluate", review.uid, *answer.decided)
        self._log_line(review, answer, seconds)

    def _log_line(self, review: Review, answer: AdmissionResponse, seconds: float) -> None:
        """Write the line of a review. It has names, and no other text of the object."""
        is_notable = answer.result in _NOTABLE_RESULTS
        if not (is_notable or answer.names):
            self._uneventful_reviews += 1
            if self._uneventful_reviews % self._log_every:
                return

        fields = {
            "requestId": review.uid,
            "operation": review.operation,
            "kind": review.kind,
            "namespace": review.namespace,
            "name": review.name[:_MAX_TEXT],
            "user": review.user[:_MAX_TEXT],
            "mode": answer.mode,
            "result": answer.result,
            "findings": [*dict.fromkeys(answer.names)][:_MAX_NAMES],
            "milliseconds": round(seconds * 1000, 3),
        }
        optional = {"reason": answer.reason, "failed": bool(answer.error), "dryRun": review.is_dry_run}
        fields |= {name: value for name, value in optional.items() if value}
        log_event(self._event, logging.WARNING if is_notable else logging.INFO, **fields)

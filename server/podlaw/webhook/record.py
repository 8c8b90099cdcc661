"""The record of each review: a line in the log, counters, and its verdicts in the decision log."""

import logging
from collections.abc import Callable
from typing import Final

from prometheus_client import Counter

from podlaw.server.calls import Call
from podlaw.server.log import log_soon
from podlaw.web.metrics import Metrics
from podlaw.webhook.messages import AdmissionResponse, Review

_MAX_NAMES: Final = 20
_MAX_TEXT: Final = 253
_NOTABLE: Final = ("denied", "unchecked")


class Record:
    """Records the reviews of the validating or the mutating webhook."""

    def __init__(
        self, metrics: Metrics, every: int, decisions: Callable[[Call], None] | None, *, is_mutating: bool
    ) -> None:
        """Of the reviews without a finding, only every N-th gets a line."""
        self._metrics, self._every, self._decisions = metrics, every, decisions
        self._event = "mutation" if is_mutating else "review"
        about = "Mutating reviews by result." if is_mutating else "Reviews by result."
        self._results = Counter(f"podlaw_{self._event}s", about, ("result",), registry=metrics.registry)
        for result in ("admitted", "patched" if is_mutating else "warned", *_NOTABLE):
            self._results.labels(result)
        self._plain = 0

    def add(self, review: Review, answer: AdmissionResponse, seconds: float) -> None:
        """Record an answer. The line has names, and no other text of the object."""
        self._results.labels(answer.result).inc()
        self._metrics.count_findings(answer.names)
        if self._decisions and answer.decided:
            request, response = answer.decided
            call = Call(
                method="BatchEvaluate",
                request_id=review.uid,
                caller="webhook",
                code="OK",
                seconds=seconds,
                waited=0.0,
                logged={},
                request=request,
                response=response,
            )
            self._decisions(call)
        is_notable = answer.result in _NOTABLE
        if not (is_notable or answer.names):
            self._plain += 1
            if self._plain % self._every:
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
        more = {"reason": answer.reason, "failed": bool(answer.error), "dryRun": review.is_dry_run}
        fields |= {name: value for name, value in more.items() if value}
        log_soon(self._event, logging.WARNING if is_notable else logging.INFO, fields)

"""Metrics for Prometheus. Of several policy versions, they name only the one given with ``--rules``."""

import ssl
from collections.abc import Callable, Iterable, Iterator
from typing import Final

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, disable_created_metrics
from prometheus_client.exposition import choose_encoder
from prometheus_client.metrics_core import CounterMetricFamily, GaugeMetricFamily, InfoMetricFamily, Metric
from prometheus_client.registry import Collector
from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import BaseRoute, Route

from podlaw.server.calls import Call
from podlaw.server.log import lost_lines
from podlaw.server.process import Server
from podlaw.server.tls import HttpsContext
from podlaw.v1 import policy_pb2 as pb

_SECONDS: Final = (0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30)
_OUTCOMES: Final = {number: name.removeprefix("ADMISSION_").lower() for name, number in pb.Admission.items()}

MAX_FINDING_NAMES: Final = 500
"""Rules give the names, never a request; but each reload can bring new ones. Further names count as "other"."""


class Metrics(Collector):
    """Counts calls: the server passes each one to :meth:`observe`."""

    def __init__(self, tls: ssl.SSLContext | None = None) -> None:
        """Begin to count; ``tls`` has the certificate of the server."""
        disable_created_metrics()  # type: ignore[no-untyped-call] # they would double the number of metrics
        self.registry = CollectorRegistry()
        """Where other modules add their metrics."""
        self._calls = Counter(
            "podlaw_calls",
            "Calls that have ended, by gRPC status; errors also have a reason, such as BUSY.",
            ("method", "code", "reason"),
            registry=self.registry,
        )
        self._evaluations = Counter(
            "podlaw_evaluations",
            "Requested evaluations; those whose response was remembered were not necessary.",
            ("remembered",),
            registry=self.registry,
        )
        self.lost_decisions: Callable[[], int] = lambda: 0
        """Returns how many calls are missing in the decision log."""

        self._total = self._histogram("podlaw_call_duration_seconds", "How long calls took.")
        self._waiting = self._histogram("podlaw_call_waiting_seconds", "How long calls waited to be evaluated.")
        self._evaluating = self._histogram("podlaw_call_evaluation_seconds", "How long workers evaluated.")

        self._outcomes = Counter("podlaw_outcomes", "Objects by outcome.", ("outcome",), registry=self.registry)
        self._findings = Counter("podlaw_findings", "Findings by name.", ("name",), registry=self.registry)
        self._by_finding: dict[str, Counter] = {}

        if isinstance(tls, HttpsContext):
            name = "podlaw_certificate_expiry_timestamp_seconds"
            Gauge(name, "When the server's certificate expires.", registry=self.registry).set_function(tls.expiry)

    def observe_answers(self, call: Call) -> None:
        """Count the outcomes and findings of a call. The webhook does not: one review makes several calls."""
        if call.code == "OK":  # the first items of a batch that failed have reached nobody
            for outcome in call.answer.outcomes:
                self._outcomes.labels(_OUTCOMES[outcome]).inc()
            self.count_findings(call.answer.findings)

    def count_findings(self, names: Iterable[str]) -> None:
        """Count findings by their names."""
        for name in names:
            if name not in self._by_finding and len(self._by_finding) < MAX_FINDING_NAMES:
                self._by_finding[name] = self._findings.labels(name)
            counter = self._by_finding.get(name) or self._findings.labels("other")
            counter.inc()

    def observe(self, call: Call) -> None:
        """Count a call."""
        self._calls.labels(call.method, call.code, call.answer.logged.get("reason", "")).inc()
        self._evaluations.labels("yes").inc(call.answer.hits)
        self._evaluations.labels("no").inc(call.answer.misses)
        self._total.labels(call.method).observe(call.seconds)
        self._waiting.labels(call.method).observe(call.waited)
        self._evaluating.labels(call.method).observe(call.answer.seconds)

    def routes(self, server: Server) -> tuple[BaseRoute, ...]:
        """Return the route ``/metrics``, which also reports on the server."""
        self._server = server
        self.registry.register(self)
        ready = Gauge("podlaw_ready", "1 while /readyz reports the server as ready, else 0.", registry=self.registry)

        async def metrics(request: Request) -> Response:
            ready.set(await server.is_ready())
            encode, content_type = choose_encoder(request.headers.get("accept", ""))
            return Response(encode(self.registry), headers={"content-type": content_type})

        return (Route("/metrics", metrics),)

    def _histogram(self, name: str, text: str) -> Histogram:
        return Histogram(name, text, ("method",), buckets=_SECONDS, registry=self.registry)

    def collect(self) -> Iterator[Metric]:
        """Yield the metrics that are read from the server at each scrape."""
        dispatcher = self._server.dispatcher
        yield GaugeMetricFamily("podlaw_calls_waiting", "Calls that wait for a worker now.", len(dispatcher))
        yield GaugeMetricFamily(
            "podlaw_remembered_node_bytes", "About how much all workers keep of nodes.", dispatcher.node_bytes
        )
        yield CounterMetricFamily(
            "podlaw_worker_restarts", "Workers that were replaced: crashed, hung or too large.", dispatcher.restarts
        )
        yield CounterMetricFamily("podlaw_log_lines_lost", "Log lines that could not be written.", lost_lines())
        yield CounterMetricFamily(
            "podlaw_decisions_not_logged", "Calls that are missing in the decision log.", self.lost_decisions()
        )

        reloads = CounterMetricFamily("podlaw_reloads", "Attempts to load changed rules.", labels=("result",))
        for result, succeeded in (("success", True), ("failure", False)):
            reloads.add_metric((result,), self._server.reloader.reloads[succeeded])
        yield reloads
        yield GaugeMetricFamily(
            "podlaw_last_reload_successful",
            "0 while the rules in a folder are not those that answer, else 1.",
            self._server.reloader.load_error is None,
        )
        if (rules := dispatcher.rules) is not None:
            labels = {"version": rules.loaded.version, "digest": rules.loaded.digest}
            yield InfoMetricFamily("podlaw_policy", "The rules that answer.", labels)

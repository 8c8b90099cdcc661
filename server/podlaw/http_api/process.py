"""The HTTP server: its port, its routes and its stop. It runs in the event loop of the gRPC server."""

import asyncio
import logging
import math
import re
import socket
import ssl
from collections.abc import Callable, Iterable
from contextlib import AbstractContextManager, nullcontext
from functools import partial
from typing import Final

import uvicorn
from starlette.applications import Starlette
from starlette.middleware import Middleware
from starlette.middleware.trustedhost import TrustedHostMiddleware
from starlette.requests import Request
from starlette.responses import PlainTextResponse
from starlette.routing import BaseRoute, Mount, Route

from podlaw.http_api.connection import IDLE_SECONDS, MAX_CONNECTIONS, Connection
from podlaw.http_api.gatekeeper import gatekeeper_route
from podlaw.http_api.metrics import Metrics
from podlaw.http_api.policy import PATH, PolicyApplication
from podlaw.server.jobs import METHODS, places_of
from podlaw.server.log import log_event
from podlaw.server.process import ListenError, Server, require_free

_ADDRESS: Final = re.compile(r"\[?(?P<host>[\w.:%-]+?)\]?:(?P<port>\d+)", re.ASCII)
_MAX_PORT: Final = 65535


Routes = Callable[[Server], Iterable[BaseRoute]]


def policy_routes(server: Server, further_methods: Iterable[str] = ()) -> tuple[BaseRoute, ...]:
    """Return the routes of the same calls as over gRPC, and of further ones that the server's workers know."""
    application = PolicyApplication(server.calls, (*METHODS, *further_methods))
    return (Mount(PATH, application), gatekeeper_route(server.calls))


def _health_routes(server: Server) -> tuple[BaseRoute, ...]:
    """Return the probes: ``/healthz`` answers while the server runs; ``/readyz`` is the health as in gRPC."""

    async def healthz(_: Request) -> PlainTextResponse:
        return PlainTextResponse("ok\n")

    async def readyz(_: Request) -> PlainTextResponse:
        if await server.is_ready():
            return PlainTextResponse("ok\n")
        return PlainTextResponse("the server is loading, stopping or cut off from the cluster\n", 503)

    return Route("/healthz", healthz), Route("/readyz", readyz)


class Web:
    """Serves health, metrics and other routes over HTTP; it stops together with the gRPC server."""

    def __init__(
        self,
        address: str,
        routes: Routes = policy_routes,
        tls: ssl.SSLContext | None = None,
        hosts: tuple[str, ...] = ("*",),
    ) -> None:
        """Prepare to serve ``routes`` on a ``host:port``, over HTTPS if there is a ``tls`` context.

        Only requests to ``hosts`` are answered; "*" stands for any.
        """
        self._address = address
        self._hosts = Middleware(TrustedHostMiddleware, allowed_hosts=hosts)
        self._routes = routes
        self._tls = tls
        self.metrics = Metrics(tls)

    def start(self, server: Server, closes_idle: Callable[[], bool] = lambda: False) -> str:
        """Listen, and return the URL; raise :class:`ListenError`. While ``closes_idle``, no idle connection is kept."""
        listening = _listen(self._address)
        _log_warnings()
        routes = (*self._routes(server), *_health_routes(server), *self.metrics.routes(server))
        application = Starlette(routes=routes, middleware=(self._hosts,))
        server.transports.append(_Uvicorn(application, listening, self._tls, closes_idle))

        scheme = "https" if self._tls else "http"
        host, port = listening.getsockname()[:2]
        if ":" in host:  # IPv6
            host = f"[{host}]"
        return f"{scheme}://{host}:{port}"


class _Uvicorn(uvicorn.Server):
    """Serves an application in the running event loop, and leaves signals to the command."""

    def __init__(
        self,
        application: Starlette,
        listening: socket.socket,
        tls: ssl.SSLContext | None,
        closes_idle: Callable[[], bool],
    ) -> None:
        config = uvicorn.Config(
            application,
            http=partial(Connection, tls=tls),  # type: ignore[arg-type] # uvicorn only needs a callable
            backlog=2 * MAX_CONNECTIONS,  # this many are accepted at once
            ws="none",
            lifespan="off",
            log_config=None,
            access_log=False,
            workers=1,
            proxy_headers=False,
            server_header=False,
            timeout_keep_alive=IDLE_SECONDS,
        )
        super().__init__(config)
        self._closes_idle = closes_idle
        self._serving = asyncio.create_task(self.serve([listening]))

    async def on_tick(self, counter: int) -> bool:
        """Close idle connections if that is wanted; uvicorn calls this ten times a second."""
        if self._closes_idle():
            for connection in self.server_state.connections:
                if isinstance(connection, Connection):
                    connection.close_if_idle()
        return await super().on_tick(counter)

    def capture_signals(self) -> AbstractContextManager[None]:  # type: ignore[override] # a generator there
        """Keep uvicorn from installing its signal handlers."""
        return nullcontext()

    async def stop(self, grace: float) -> None:
        """Take no new calls, and return when the running ones have ended; end them after ``grace`` seconds."""
        self.config.timeout_graceful_shutdown = math.ceil(grace)
        self.should_exit = True
        await self._serving


def _listen(address: str) -> socket.socket:
    match = _ADDRESS.fullmatch(address)
    if match is None or int(match["port"]) > _MAX_PORT:
        raise ListenError(f"cannot listen on {address}: it is not host:port")
    require_free(address)

    family = socket.AF_INET6 if ":" in match["host"] else socket.AF_INET
    try:
        listening = socket.create_server((match["host"], int(match["port"])), family=family)
    except (OSError, UnicodeError) as error:
        raise ListenError(f"cannot listen on {address}: {error}") from None
    # Connections inherit it. Without it, the last part of an answer can wait for 40 ms.
    listening.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    return listening


class _ServerLog(logging.Handler):
    """Writes what uvicorn logs to the log of the server."""

    def emit(self, record: logging.LogRecord) -> None:
        """Write a line, with the traceback if the record has one."""
        fields = {"message": record.getMessage().strip()}
        error = record.exc_info[1] if record.exc_info else None
        if error:
            fields["fault"] = places_of(error)
        log_event("http", record.levelno, **fields)


def _log_warnings() -> None:
    logger = logging.getLogger("uvicorn.error")
    logger.handlers = [_ServerLog()]
    logger.propagate = False
    logger.setLevel(logging.WARNING)

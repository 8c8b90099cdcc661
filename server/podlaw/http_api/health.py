"""Health checks over HTTP, for Kubernetes' probes."""

from starlette.requests import Request
from starlette.responses import PlainTextResponse
from starlette.routing import BaseRoute, Route

from podlaw.server.process import Server


def health_routes(server: Server) -> tuple[BaseRoute, ...]:
    """Return the routes ``/healthz``, which answers while the server runs, and ``/readyz``, the health as in gRPC."""

    async def healthz(_: Request) -> PlainTextResponse:
        return PlainTextResponse("ok\n")

    async def readyz(_: Request) -> PlainTextResponse:
        if await server.is_ready():
            return PlainTextResponse("ok\n")
        return PlainTextResponse("the server is loading, stopping or cut off from the cluster\n", 503)

    return Route("/healthz", healthz), Route("/readyz", readyz)

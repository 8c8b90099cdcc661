"""Serves the files of the page."""

from functools import partial
from pathlib import Path
from typing import Final

from starlette.requests import Request
from starlette.responses import Response
from starlette.routing import BaseRoute, Route

FOLDER: Final = Path(__file__).parent
_TYPES: Final = {
    ".html": "text/html",
    ".css": "text/css",
    ".js": "text/javascript",
    ".svg": "image/svg+xml",
    ".yaml": "text/plain",
}
_HEADERS: Final = {
    "Content-Security-Policy": "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; "
    "connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
    "Cache-Control": "no-cache",
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
}


def page_routes() -> tuple[BaseRoute, ...]:
    """Return a route for each file; the page itself is at ``/``."""
    routes = []
    for file in sorted(FOLDER.rglob("*")):
        if file.suffix in _TYPES:
            path = "/" if file.name == "index.html" else f"/{file.relative_to(FOLDER).as_posix()}"
            routes.append(Route(path, partial(_send_file, file)))
    return tuple(routes)


async def _send_file(file: Path, _: Request) -> Response:
    return Response(file.read_bytes(), media_type=_TYPES[file.suffix], headers=_HEADERS)

"""Serves the API as JSON over HTTP, with health checks and metrics. It needs the extra ``podlaw[web]``.

Start reading at :mod:`.process`, which has the routes.
"""

"""The gRPC server, which authenticates callers, runs worker processes and reloads rules. It contains no policy."""

import _podlaw_moved  # noqa: F401 - keeps the old names of moved modules

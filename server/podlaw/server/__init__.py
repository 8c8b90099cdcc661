"""The gRPC server: who may call, which process evaluates, new rules, graceful stop. It contains no policy."""

import _podlaw_moved  # noqa: F401 - keeps the old names of moved modules

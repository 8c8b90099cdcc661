"""Evaluates the objects of manifests."""

import _podlaw_moved  # noqa: F401 - keeps the old names of moved modules

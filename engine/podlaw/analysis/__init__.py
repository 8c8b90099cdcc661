"""Analyses that run the rules many times: finding fixes, trying each order of LimitRanges, and reporting on a node."""

import _podlaw_moved  # noqa: F401 - keeps the old names of moved modules

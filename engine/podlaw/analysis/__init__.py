"""Answers that take many evaluations: fixes, orders of LimitRanges, the report on a node."""

import _podlaw_moved  # noqa: F401 - keeps the old names of moved modules

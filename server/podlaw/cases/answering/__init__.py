"""Computes podlaw's answer to each facet of a case. Start at :mod:`.facets`."""

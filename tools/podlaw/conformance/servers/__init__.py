"""Judges the responses of another server beyond what a case records. Start at :mod:`.cross_checks`."""

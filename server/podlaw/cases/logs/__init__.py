"""Writes a server's decision log, whose lines are cases with masked values. Start at :mod:`.logged`."""

"""Reads recorded cases, and selects the shipped ones. Start at :mod:`.format`."""

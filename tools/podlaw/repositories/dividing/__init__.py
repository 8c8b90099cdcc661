"""Divides a repository into units, and reads each one. Start at :mod:`.units`."""

"""Holds what was read from manifests that are deployed together. Start at :mod:`.contents`."""

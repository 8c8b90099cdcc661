"""Writes the response about admission, and decides its outcome. Start at :mod:`.verdict`."""

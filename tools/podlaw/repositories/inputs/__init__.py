"""Reads a repository's files and settings, and runs programs. Start at :mod:`.sources`."""

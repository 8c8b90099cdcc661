"""Parses, checks and compiles rules only if the cache on disk lacks the result.

``keys.py`` names the entries and says what they depend on. ``source.py`` stores parsed files, ``checks.py`` the rules
that have passed a check, and ``modules.py`` compiled code. ``engine/cache.py`` reads and writes the entries.

The parser and the compiler are imported where they are used, because a command with a warm cache needs neither.
"""

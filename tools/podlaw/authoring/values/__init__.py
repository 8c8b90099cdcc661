"""Follows written values through lists, tables and definitions, to where a rule uses them.

Start with ``hints_in`` in :mod:`.hints`.
"""

"""Recorded cases: their format, their facets, and how answers are compared with the recorded ones."""

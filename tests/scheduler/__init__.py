"""Compares podlaw's answers about nodes with a real scheduler: see tests/README.md."""

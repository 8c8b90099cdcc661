"""Compares ``podlaw serve`` with other policy services."""

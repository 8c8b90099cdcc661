"""Collects the input of ``podlaw audit``, and prints its results."""

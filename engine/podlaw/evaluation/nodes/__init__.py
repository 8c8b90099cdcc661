"""Writes the answer about a node, and about each Pod on it. Start at :mod:`.node_report`."""

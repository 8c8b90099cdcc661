"""Finds the reasons to doubt what the rules have answered. Start at :mod:`.withdrawal`, which applies them."""

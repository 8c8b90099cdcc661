"""Locates fields in the text of a manifest, and changes them. Start at :mod:`.edits`."""

"""The inputs that the search for a fix supplies. They are here so that ``rules check`` need not import the search."""

from typing import Final

FIX_INPUTS: Final = ("written", "change", "rejection", "fix", "edit")

"""Finds the definitions that a folder has replaced.

A replacement takes the name, and what it replaces stays under a hidden one. If two folders replace `rank` in turn:

    rank      the second replacement, which rules use
    rank_     the first replacement
    rank__    the original
"""

from collections.abc import Container

from podlaw.engine.values.own_names import REPLACED


def find_replaced(name: str, definitions: Container[str]) -> str | None:
    """Return the hidden name of what a definition replaces, None if it replaces nothing."""
    hidden_name = name + REPLACED
    return hidden_name if hidden_name in definitions else None


def find_original(name: str, definitions: Container[str]) -> str:
    """Return the name of the definition that came before all replacements."""
    while replaced := find_replaced(name, definitions):
        name = replaced
    return name


def resolve_name(name: str, definitions: Container[str], *, used_in: str) -> str:
    """Return the definition that a name means: within the replacement `rank`, `rank` means `rank_`."""
    if written_name(used_in) != name:
        return name
    return find_replaced(used_in, definitions) or name


def written_name(name: str) -> str:
    """Return a name as the author wrote it, even if it is now hidden."""
    return name.rstrip(REPLACED)

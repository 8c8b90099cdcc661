"""The qualified names that tell a folder's declarations from those of the policy that it extends."""

from collections.abc import Container

_PREFIX = "own__"


def qualified(name: str) -> str:
    """Return the name of a folder's declaration, for the case that the extended policy has the name too."""
    return _PREFIX + name


def unqualified(name: str) -> str:
    """Return a name as its author wrote it."""
    return name.removeprefix(_PREFIX)


def resolved(name: str, declared: Container[str]) -> str:
    """Return the declaration that a folder means by a name: its own, if there is one."""
    return qualified(name) if qualified(name) in declared else name

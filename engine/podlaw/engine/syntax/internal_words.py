"""Internal words: definitions, tables, facts, fields and stages that belong to the folder which declares them.

Each declaration has ``internal_to``, the name of that folder; it is empty for a public word.
"""

from collections.abc import Mapping as ByName
from typing import Final, Protocol

from podlaw.engine.errors import Place, Problem
from podlaw.engine.syntax.records import Record
from podlaw.engine.syntax.yaml_nodes import EMPTY, Mapping, as_text
from podlaw.engine.values.own_names import unqualified

RELEASED: Final = Record[dict[str, list[str]]]("released_words.json")
"""The words that releases of a policy offered; ``python -m scripts.released_rules`` writes them."""
VISIBILITY: Final = frozenset({"internal_to", "is_offered", "Table.written"})
"""The fields that are ignored in deciding whether one declaration is a copy of another."""


class Declaration(Protocol):
    """Anything that can be internal."""

    @property
    def internal_to(self) -> str:
        """The folder that may use it; empty for all."""


def owner_of(declaration: Mapping, file: Mapping = EMPTY) -> str:
    """Return the ``internal_to`` of a declaration; without ``internal``, it has the default of its file."""
    node = declaration.get("internal") or file.get("internal")
    return folder_of(node.place.file) if node and as_text(node) == "true" else ""


def is_offered(declaration: Mapping, file: Mapping) -> bool:
    """Whether a declaration, or else its file, says ``internal: false``. Its own folder then need not use it."""
    return as_text(declaration.get("internal") or file.get("internal")) == "false"


def folder_of(file: str) -> str:
    """Return the name of a file's rules folder: ``team`` for ``team/node/costs.yaml``."""
    return file.partition("/")[0]


def is_shown(internal_to: str, file: str) -> bool:
    """Whether completion and hints offer a word in a file."""
    return internal_to in ("", folder_of(file))


def shown(declarations: ByName[str, Declaration], file: str) -> list[str]:
    """Return the names that hints may offer in a file."""
    return [name for name, declared in declarations.items() if is_shown(declared.internal_to, file)]


def misuse(word: str, internal_to: str, place: Place) -> Problem | None:
    """Return the problem with using a word at a place, if any. A field is `Kind.name`, a stage `stage NAME`."""
    if is_shown(internal_to, place.file):
        return None
    if word in RELEASED.content.get(internal_to, ()):
        return None  # it was public in a release, whose folders must keep working

    name = unqualified(word.rpartition(".")[2].removeprefix("stage "))
    hint = "it can change in any version: use a word of `podlaw rules vocabulary`, or declare your own"
    return place.problem(f"`{name}` is internal to {internal_to}", hint, written=name)

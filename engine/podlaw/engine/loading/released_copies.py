"""Recognizes the definitions that a folder has copied from some release, and has not edited.

To replace a rule, an author copies its file, with the definitions. In that release, these copies meant the shipped
definitions, so a replacement reached all rules. That must stay so after the shipped text has been rewritten.

- The copy of a public definition is dropped, so its name means the shipped one.
- The copy of an internal one stays for the copied rules, because the shipped one may mean something else by now.
"""

import json
from collections.abc import Iterable, Iterator, Mapping, Set
from dataclasses import replace
from enum import Enum, auto
from functools import cache
from pathlib import Path
from typing import Final, TypeVar

from podlaw.engine.loading.digest_format import published_digest
from podlaw.engine.loading.parsed_files import ParsedFile
from podlaw.engine.loading.shadowing import Shadows, used_words
from podlaw.engine.syntax.internal_words import folder_of
from podlaw.engine.syntax.rule_tree import Definition, RuleSet
from podlaw.engine.syntax.tables import Table
from podlaw.engine.values.own_names import unqualified

RELEASED: Final = Path(__file__).parents[1] / "syntax" / "schema" / "released_definitions.json"
"""The fingerprints of all releases, by policy and name; ``python -m scripts.released_rules`` writes them."""

_ADAPTED: Final = frozenset(("countedLimits", "limitOfMemory", "memoryCap", "memoryLimit"))
"""Internal definitions that keep their meaning only in their new text, because a word in the old one has changed."""

Files = Mapping[str, ParsedFile]
Declared = TypeVar("Declared", Definition, Table)


class Dropping(Enum):
    """Which unedited copies are dropped. Evaluations drop the public ones; ``lock_digests.py`` needs the other ways."""

    NONE = auto()
    PUBLIC = auto()
    ALL = auto()


def list_declarations(rule_sets: Iterable[RuleSet | None]) -> Iterator[tuple[RuleSet, Definition | Table]]:
    """Yield the tables, and each version of the definitions under ``define``."""
    for rule_set in filter(None, rule_sets):
        yield from ((rule_set, definition) for definition in rule_set.definitions if not definition.replaces)
        yield from ((rule_set, table) for table in rule_set.tables)


def fingerprint(rule_set: RuleSet, declared: Definition | Table) -> str:
    """Return a short digest of a table, or of one version of a definition, and of the name of its rule set."""
    versions = (declared.since, declared.until) if isinstance(declared, Definition) else ()
    return published_digest(rule_set.name, declared, declared.about, versions)[:12]


def is_released(rule_set: RuleSet, declared: Definition | Table) -> bool:
    """Whether a release had this very definition or table."""
    known = [digest for by_name in _load_released().values() for digest in by_name.get(declared.name, ())]
    return bool(known) and fingerprint(rule_set, declared) in known


def is_released_name(name: str) -> bool:
    """Whether a release had a definition or table of this name."""
    return any(name in by_name for by_name in _load_released().values())


@cache
def _load_released() -> dict[str, dict[str, list[str]]]:
    fingerprints: dict[str, dict[str, list[str]]] = json.loads(RELEASED.read_bytes())
    return fingerprints


def sort_copies(base: Files, written: Files, shadows: Shadows, edited_before: Set[str]) -> tuple[set[str], set[str]]:
    """Return the names of a folder's unedited copies, and the shipped names to which it gives another meaning.

    :param written: the files of the folder, before anything in them is renamed.
    :param edited_before: the second result for the folders that this one extends.
    """
    declarations = list(list_declarations(file.rule_set for file in written.values()))
    names = {declared.name for _, declared in declarations}
    current = {fingerprint(*entry) for entry in _list_shipped(base, shadows) if entry[1].name in names}
    released = _load_released().get(shadows.policy, {})

    copies = set(names)
    for rule_set, declared in declarations:
        has_original = fingerprint(rule_set, declared) in current.union(released.get(declared.name, ()))
        if not has_original or rule_set.name in shadows.rule_sets:
            copies.discard(declared.name)

    # An edited helper counts even if no shipped definition has its name any more.
    clashing = set(map(unqualified, shadows.kinds.union(*shadows.words.values())))
    clashing |= names & released.keys()
    edited = (clashing - copies) | edited_before

    while True:
        copies -= edited
        remaining = (declared for _, declared in declarations if declared.name in copies)
        users = {declared.name for declared in remaining if not edited.isdisjoint(used_words(declared))}
        if not users:
            return copies, edited
        edited |= users


def _list_shipped(base: Files, shadows: Shadows) -> Iterator[tuple[RuleSet, Definition | Table]]:
    for rule_set, declared in list_declarations(file.rule_set for file in base.values()):
        if folder_of(declared.place.file) == shadows.root:
            yield rule_set, declared


def drop_copies(
    base: Files, added: Files, shadows: Shadows, copies: Set[str], dropping: Dropping
) -> dict[str, ParsedFile]:
    """Return the files of a folder without the unedited ``copies`` that mean the shipped definitions."""
    dropped = set(copies)
    if dropping is Dropping.PUBLIC:
        shipped = [declared for _, declared in _list_shipped(base, shadows)]
        dropped &= {declared.name for declared in shipped if not declared.internal_to or declared.name in _ADAPTED}

    files = dict(added)
    for path, file in added.items():
        if rule_set := file.rule_set:
            definitions = tuple(_keep_declarations(rule_set.definitions, copies, dropped))
            tables = tuple(_keep_declarations(rule_set.tables, copies, dropped))
            files[path] = replace(file, rule_set=replace(rule_set, definitions=definitions, tables=tables))
    return files


def _keep_declarations(declarations: Iterable[Declared], copies: Set[str], dropped: Set[str]) -> Iterator[Declared]:
    for declared in declarations:
        name = unqualified(declared.name)
        if name not in copies or (isinstance(declared, Definition) and declared.replaces):
            yield declared
        elif name not in dropped:
            # Its users may be dropped, or be in other shipped files, so `rules check` must not call it unused.
            yield replace(declared, is_offered=True)

"""Recognizes the definitions that a folder has copied from some release, and has not edited.

To replace a rule, an author copies its file, with the definitions. In that release, these copies meant podlaw's own
definitions, so a replacement reached all rules. That must stay so after those have been rewritten. *Shipped* means
today's rules, and *released* those of any release.

For example, a copied file may have these four definitions:

    definition              its original   its text     result
    `total`                 is public      is the same  unedited; dropped, so the name means the shipped `total`
    `helper`                is internal    is the same  unedited; kept, as the shipped one may mean something else
    `limit`                 is either      differs      edited; kept as the folder's own, see ``shadowing.py``
    `fits`, using `limit`   is either      is the same  edited, because `limit` is
"""

from collections.abc import Iterable, Iterator, Set
from dataclasses import replace
from enum import Enum, auto
from typing import Final, NamedTuple

from podlaw.engine.loading.declarations import list_definitions
from podlaw.engine.loading.digest_format import published_digest
from podlaw.engine.loading.parsed_files import Files
from podlaw.engine.loading.shadowing import Shadows
from podlaw.engine.loading.word_usage import find_dependents
from podlaw.engine.syntax.records import Record
from podlaw.engine.syntax.rule_tree import Definition, RuleSet
from podlaw.engine.syntax.tables import Table
from podlaw.engine.values.own_names import unqualified

RELEASED: Final = Record[dict[str, dict[str, list[str]]]]("released_definitions.json")
"""The fingerprints of all releases, by policy and name; ``python -m scripts.released_rules`` writes them."""

_DROPPED_ALTHOUGH_INTERNAL: Final = frozenset(("countedLimits", "limitOfMemory", "memoryCap", "memoryLimit"))
"""A word in the old text of these definitions has changed its meaning, so only their new text does what that did."""


class Dropping(Enum):
    """Which unedited copies are dropped."""

    NONE = auto()
    """For a folder that does not extend the shipped rules, and for some locks; see ``legacy_locks.py``."""
    PUBLIC = auto()
    """For evaluations, as in the example above."""
    ALL = auto()
    """Only for ``legacy_locks.py``."""


class Copies(NamedTuple):
    """The shipped names that a folder repeats."""

    unedited: Set[str]
    edited: Set[str]
    """The folder, or one that it extends, gives these another meaning."""


def fingerprint(rule_set: RuleSet, declared: Definition | Table) -> str:
    """Return a short digest of a table, or of one version of a definition, and of the name of its rule set."""
    versions = (declared.since, declared.until) if isinstance(declared, Definition) else ()
    return published_digest(rule_set.name, declared, declared.about, versions)[:12]


def is_released(rule_set: RuleSet, declared: Definition | Table) -> bool:
    """Whether a release had this very definition or table."""
    known = [digest for by_name in RELEASED.content.values() for digest in by_name.get(declared.name, ())]
    return bool(known) and fingerprint(rule_set, declared) in known


def is_released_name(name: str) -> bool:
    """Whether a release had a definition or table of this name."""
    return any(name in by_name for by_name in RELEASED.content.values())


def classify_copies(
    written: list[RuleSet],
    shipped: Iterable[tuple[RuleSet, Definition | Table]],
    policy: str,
    shadows: Shadows,
    edited_before: Set[str],
) -> Copies:
    """Find out which of a folder's definitions and tables are unedited copies.

    :param written: the rule sets of the folder, before anything in them is renamed.
    :param shipped: today's definitions and tables of the ``policy``, each with its rule set.
    :param shadows: the names that the folder and today's rules both declare, with different meanings.
    :param edited_before: the names that the extended folders have edited.
    """
    declarations = [declared for _, declared in list_definitions(written)]
    names = {declared.name for declared in declarations}
    past_fingerprints = RELEASED.content.get(policy, {})
    todays_fingerprints = {fingerprint(rule_set, declared) for rule_set, declared in shipped if declared.name in names}

    # A definition is declared once for each range of Kubernetes versions, and all of those must be unchanged.
    same_text = set(names)  # in the example, these remain: total, helper, fits
    for rule_set, declared in list_definitions(written):
        known = todays_fingerprints.union(past_fingerprints.get(declared.name, ()))
        if rule_set.name in shadows.rule_sets or fingerprint(rule_set, declared) not in known:
            same_text.discard(declared.name)

    # An edited helper counts even if no shipped definition has its name any more.
    same_name = {unqualified(word) for word in shadows.words}
    same_name.update(name for name in names if name in past_fingerprints)

    edited = (same_name - same_text) | edited_before  # limit
    copies = [declared for declared in declarations if declared.name in same_text]
    edited |= {user.name for user in find_dependents(copies, edited)}  # fits
    return Copies(unedited=same_text - edited, edited=edited)


def drop_copies(folder: Files, shipped: Iterable[Definition | Table], unedited: Set[str], dropping: Dropping) -> Files:
    """Return the files of a folder without those ``unedited`` copies that mean the shipped definitions."""
    dropped = unedited
    if dropping is Dropping.PUBLIC:
        dropped = unedited & {declared.name for declared in shipped if _keeps_its_meaning(declared)}

    files = dict(folder)
    for path, file in folder.items():
        if rule_set := file.rule_set:
            definitions = tuple(_keep_declarations(rule_set.definitions, unedited, dropped))
            tables = tuple(_keep_declarations(rule_set.tables, unedited, dropped))
            files[path] = replace(file, rule_set=replace(rule_set, definitions=definitions, tables=tables))
    return files


def _keeps_its_meaning(shipped: Definition | Table) -> bool:
    return not shipped.internal_to or shipped.name in _DROPPED_ALTHOUGH_INTERNAL


def _keep_declarations[Declared: (Definition, Table)](
    declarations: Iterable[Declared], unedited: Set[str], dropped: Set[str]
) -> Iterator[Declared]:
    for declared in declarations:
        name = unqualified(declared.name)
        is_replacement = isinstance(declared, Definition) and declared.replaces
        if is_replacement or name not in unedited:
            yield declared
        elif name not in dropped:
            # Its users may be dropped, or be in other shipped files, so `rules check` must not call it unused.
            yield replace(declared, is_offered=True)

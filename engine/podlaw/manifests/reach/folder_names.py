"""Decides which environment a path names, and how similar two paths are.

Compare folder names only through this module, so that ``production`` is ``prod`` everywhere.
"""

import re
from collections.abc import Iterable
from typing import Final

_SYNONYMS: Final = {"development": "dev", "stage": "staging", "production": "prod"}
ENVIRONMENTS: Final = frozenset({"dev", "qa", "uat", "staging", "prod"})
FOR_ALL: Final = frozenset({"all", "base", "common", "default", "global", "shared"})
"""The names of folders that are no environment or cluster, even beside one that is."""
_ENVIRONMENT: Final = re.compile(rf"(?<!non-|pre-)\b(?:{'|'.join([*ENVIRONMENTS, *_SYNONYMS])})\b")
_SYNONYM: Final = re.compile(rf"(?<![a-z])(?:{'|'.join(_SYNONYMS)})(?![a-z])")
_BETWEEN_WORDS: Final = re.compile(r"(?<!\bnon|\bpre)-")
"""A hyphen, except in ``non-prod`` and ``pre-prod``, which have nothing in common with ``prod``."""


def differ_in_environment(path: str, other: str) -> bool:
    """Whether each of two paths names an environment that the other does not, as ``web/dev`` and ``shop-prod`` do."""
    first = environments_in(path)
    second = environments_in(other)
    return bool(first - second and second - first)


def is_environment(name: str) -> bool:
    """Whether the whole name of a folder is that of an environment: ``dev``, but not ``dev-portal``."""
    return bool(_ENVIRONMENT.fullmatch(name))


def environments_in(path: str) -> set[str]:
    """Return the environments that a path names."""
    return set(_ENVIRONMENT.findall(without_synonyms(path)))


def without_synonyms(path: str) -> str:
    """Return ``web/prod`` for ``web/production``."""
    return _SYNONYM.sub(lambda match: _SYNONYMS[match[0]], path)


def split_path(path: str) -> list[str]:
    """Return the names in ``limits/production.yaml`` or ``charts/web:prod``; the last is ``prod`` in both."""
    without_suffix = re.sub(r"\.(ya?ml|json)$", "", path)
    return re.split("[/:]", without_synonyms(without_suffix))


def find_common_prefix(paths: Iterable[str]) -> list[str]:
    """Return the names that all paths begin with."""
    prefix, *others = map(split_path, paths)
    for names in others:
        while names[: len(prefix)] != prefix:
            prefix.pop()
    return prefix


def closeness(path: str, other: str, *, counts_words: bool = False) -> int:
    """Return how many folder names two paths have in common: ``web/prod`` belongs with ``limits/production``.

    :param counts_words: also count the parts of names, so that ``web-prod`` belongs with ``api-production``.
    """
    names_in = words_in if counts_words else _folder_names
    return len(names_in(path) & names_in(other))


def _folder_names(path: str) -> set[str]:
    return set(without_synonyms(path).split("/"))


def words_in(path: str) -> set[str]:
    """Return the names in a path, and their parts."""
    return {word for name in split_path(path) for word in (name, *_BETWEEN_WORDS.split(name))}

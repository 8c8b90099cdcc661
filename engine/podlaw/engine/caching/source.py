"""Loads the tree of a policy when it is first needed, and parses only the files that have changed."""

import gc
from collections.abc import Callable
from functools import cached_property
from typing import TYPE_CHECKING

from podlaw.engine.cache import Cache
from podlaw.engine.caching.keys import PolicyKeys, file_key, parsed_additions_key, parsed_root_key
from podlaw.engine.syntax.rule_files import RuleFile, RuleFiles

if TYPE_CHECKING:
    from podlaw.engine.loading.parsed_files import ParsedFile
    from podlaw.engine.loading.policy_tree import PolicyTree
    from podlaw.engine.loading.released_copies import Dropping


class RuleSource:
    """Where the results about a policy or subpolicy come from: the cache, or else its tree."""

    def __init__(self, load_tree: Callable[[], PolicyTree], cache: Cache, keys: PolicyKeys) -> None:
        self.cache = cache
        self.keys = keys
        self._load_tree = load_tree

    @cached_property
    def tree(self) -> PolicyTree:
        """The tree of rules."""
        return self._load_tree()


def load_tree(files: RuleFiles, cache: Cache, dropping: Dropping | None = None) -> PolicyTree:
    """Return what ``tree_of`` does, but take the unchanged files from the cache."""
    from podlaw.engine.loader import tree_of
    from podlaw.engine.loading.released_copies import Dropping

    root = _ParsedFiles(cache, parsed_root_key(files))
    additions = _ParsedFiles(cache, parsed_additions_key(files))

    def parse(file: RuleFile) -> ParsedFile:
        is_in_root = not files.extends or file.name.startswith(f"{files.extends}/")
        return root.parse(file) if is_in_root else additions.parse(file)

    tree = tree_of(files, parse, dropping=dropping or Dropping.PUBLIC)
    root.save()
    additions.save()

    if not gc.get_freeze_count():  # move the tree to the oldest generation, which the collector rarely visits
        gc.freeze()
        gc.unfreeze()
    return tree


class _ParsedFiles:
    """An entry of the cache that holds the files of the last load, each packed on its own."""

    def __init__(self, cache: Cache, key: str) -> None:
        self._cache = cache
        self._key = key
        self._stored: dict[bytes, bytes] = cache.read(key) or {}
        self._used: dict[bytes, ParsedFile] = {}

    def parse(self, file: RuleFile) -> ParsedFile:
        """Return a file from the entry, or parse it."""
        from podlaw.engine.loading.packing import unpack
        from podlaw.engine.loading.parsed_files import parse_file

        if file.examples_of:  # it is parsed only when the examples run, so there is nothing to store
            return parse_file(file)
        key = file_key(file)
        parsed: ParsedFile = unpack(self._stored[key]) if key in self._stored else parse_file(file)
        if not parsed.problems:
            self._used[key] = parsed
        return parsed

    def save(self) -> None:
        """Replace the entry with the files of this load, if they are different ones."""
        if self._used.keys() != self._stored.keys():
            self._cache.write(self._key, self._pack_used)

    def _pack_used(self) -> dict[bytes, bytes]:
        from podlaw.engine.loading.packing import pack

        return {key: self._stored.get(key) or pack(parsed) for key, parsed in self._used.items()}

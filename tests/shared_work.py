"""Work that the tests of a run do only once: reading, parsing, checking and compiling the shipped rules.

If a test copies the built-in rules, name the copy ``rules``, and do not set ``XDG_CACHE_HOME``. The test then finds the
compiled rules in the cache that the tests share, and need not compile them again.
"""

import contextlib
import fcntl
import subprocess
import sys
from collections.abc import Callable, Iterator, Sequence
from functools import cache, lru_cache, wraps
from pathlib import Path
from typing import Any

import pytest

from podlaw.authoring.editing import open_folder
from podlaw.engine import Policy, PolicyError, rules
from podlaw.engine import cache as compiled
from podlaw.engine.cache import Cache
from podlaw.engine.caching.keys import file_key, parsed_root_key
from podlaw.engine.loader import tree_of
from podlaw.engine.loading.packing import pack, unpack
from podlaw.engine.loading.parsed_files import ParsedFile, parse_file
from podlaw.engine.loading.policy_tree import PolicyTree
from podlaw.engine.loading.released_copies import Dropping
from podlaw.engine.precompilation import precompile
from podlaw.engine.syntax import rule_files as reading
from podlaw.engine.syntax.rule_files import RuleFile, RuleFiles, rule_files
from podlaw.messages.description import policy_message
from tests.places import ROOT, RULES
from tests.serving import environment

_MANY_RULES = 50
"""Fewer rules and definitions are checked each time: that is quick."""


class CacheOfTests(Cache):
    """Reads podlaw's cache, and writes to a folder of its own.

    Otherwise the small policies of the tests would push the shipped rules out of the cache that servers use.
    """

    def __init__(self, shared: Cache, folder: Path) -> None:
        super().__init__(folder, compiled.code_digest(Path(compiled.__file__).parent))
        self._shared = shared
        self._outlines: dict[str, Any] = {}
        self._checked: dict[bytes, Any] = {}
        """The rules that passed a check, by digest; podlaw keeps only those of the last folder with the same name."""
        for part in ("", *(f"/{file.parent.name}" for file in RULES.glob("*/policy.yaml"))):
            self._checked |= shared.read(f"checked {RULES.name}{part}") or {}

    def kept(self, name: str, make: Callable[[], Any], use: Callable[[Any], Any]) -> Any:
        """Keep the last outline in memory: many tests run several commands with one folder of rules."""
        if "outline/" not in name:
            return super().kept(name, make, use)
        outlines = self._outlines
        if name not in outlines:
            outlines = self._outlines = {name: super().kept(name, make, use)}
        return outlines[name]

    def read(self, name: str) -> Any:
        """Return the data of an entry in either folder."""
        if name.startswith("checked "):
            return self._checked
        found = self._shared.read(name)
        return super().read(name) if found is None else found

    def write(self, name: str, make: Callable[[], Any]) -> None:
        """Store an entry for the tests alone."""
        if not name.startswith("checked "):
            super().write(name, make)
        elif len(passed := make()) > _MANY_RULES:
            self._checked |= passed


def compile_shipped_rules(folder: Path) -> None:
    """Fill the cache in a folder with everything that a server needs when it starts; two processes share the work."""
    with pytest.MonkeyPatch.context() as changed, contextlib.suppress(PolicyError):  # the tests report such errors
        changed.setenv("XDG_CACHE_HOME", str(folder))
        policy = Policy.from_files(rule_files(RULES))
        command = [sys.executable, "-m", __name__, *policy.minors[1::2]]
        with subprocess.Popen(command, cwd=ROOT, env=environment()):
            policy_message(policy)
            _compile(policy, policy.minors[::2])


def _compile(policy: Policy, minors: Sequence[str]) -> None:
    policy.minors = tuple(minors)
    list(precompile(policy))


@contextlib.contextmanager
def sharing(folder: Path) -> Iterator[None]:
    """Keep the cache in a folder, and let all copies and extensions of the shipped rules share the unchanged files.

    A test that names another cache, and every other process, loads rules as podlaw does for its users.
    """
    of_user, tree, files_of = Cache.of_user, rules.load_tree, reading._read_consistently  # noqa: SLF001
    shipped = {file.data for file in rule_files(RULES).files}

    @cache
    def shipped_files(name: str) -> RuleFiles:
        return files_of(RULES, name, {})

    @cache
    def parsed(file: RuleFile) -> ParsedFile:
        key = file_key(file)
        if key in known:
            return unpack(known.pop(key))
        return entries.kept(f"file {file.path} {key.hex()}", lambda: pack(parse_file(file)), unpack)

    def shared_files(path: Path, name: str, unsaved: dict[Path, bytes]) -> RuleFiles:
        return shipped_files(name) if path == RULES and not unsaved else files_of(path, name, unsaved)

    parse_other = lru_cache(256)(parse_file)  # many tests start from the same small policy

    def shared_parse(file: RuleFile) -> ParsedFile:
        return parsed(file) if file.data in shipped else parse_other(file)

    def shared_tree(files: RuleFiles, given: Cache, dropping: Dropping = Dropping.PUBLIC) -> PolicyTree:
        if given is not entries:
            return tree(files, given, dropping)
        return tree_of(files, shared_parse, dropping=dropping)

    with pytest.MonkeyPatch.context() as changed:
        changed.setenv("XDG_CACHE_HOME", str(folder))
        usual, entries = compiled.user_folder(), CacheOfTests(of_user(), folder / "tests")
        known = of_user().read(parsed_root_key(rule_files(RULES))) or {}
        changed.setattr(Cache, "of_user", lambda: entries if compiled.user_folder() == usual else of_user())
        changed.setattr(compiled, "remove_oldest", wraps(compiled.remove_oldest)(lambda *_: None))
        changed.setattr(rules, "load_tree", shared_tree)
        changed.setattr(tree_of, "__defaults__", (shared_parse,))
        changed.setattr(open_folder, "parse_file", shared_parse)
        changed.setattr(reading, "_read_consistently", shared_files)
        yield
    compiled.remove_oldest(folder / "tests", ".compiled", 5000)  # those of about three versions of podlaw


@contextlib.contextmanager
def locked(path: Path) -> Iterator[None]:
    """Wait until no other process has locked a file, and lock it."""
    with path.open("rb") as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        yield


if __name__ == "__main__":
    _compile(Policy.load(RULES), sys.argv[1:])

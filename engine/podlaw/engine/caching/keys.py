"""The keys of the entries in the cache on disk: what each depends on, and why that is enough.

An entry is never invalidated. When something changes that it depends on, its key must change. ``Cache.of_user`` adds
the engine's code and the JSON files that it reads to every key, so those here cover only rules. The entries about the
shipped rules suit every Python, except for bytecode.

There are two kinds of entries:

- A *result*, such as a compiled module, has a digest of its inputs in its key.
- A *collection*, such as the parsed files of a folder, has only the folder's name in its key, so that it survives an
  edit. Each item in it is stored under a digest of its own inputs. Two folders with the same name replace each other's
  items, which costs only time.

For example, the folder ``house`` extends the *shipped* rules, which come with podlaw. The two form a *chain*, whose
*root* is the one that extends no other. The keys of :class:`PolicyKeys` use three digests:

    digest           changes with an edit of                    is in the keys of
    shipped_digest   a shipped rule                             the rules of a subpolicy that `house` leaves alone
    rules_digest     a shipped rule, or a rule of `house`       compiled modules, and other results about rules
    folder_digest    any of these, or a file with only tests    results about the whole folder, such as its mistakes

So an edited test compiles nothing again, and a new house rule about Pods does not recompile the subpolicy ``node``.

When you add a key, add an edit that must change it to ``tests/engine/test_stale_cache.py``.
"""

import hashlib
import marshal
import sys
from collections.abc import Iterable
from dataclasses import replace
from functools import cached_property, lru_cache
from importlib.util import MAGIC_NUMBER
from typing import TYPE_CHECKING

from podlaw.engine.loading.plain_data import meaning, to_data
from podlaw.engine.shipped_record import affects_answers, files_match_release, read_release_record
from podlaw.engine.syntax.outline import Question
from podlaw.engine.syntax.rule_files import RuleFile, RuleFiles, rule_files, shipped_folder
from podlaw.engine.values.records import Record

if TYPE_CHECKING:
    from podlaw.engine.loading.policy_tree import PolicyTree


class PolicyKeys(Record, frozen=True):
    """The keys of one policy or subpolicy."""

    folder: str
    """The name of its folder, such as ``house`` or ``house/node``."""
    rules_digest: str
    """Covers everything from which its rules are built."""
    folder_digest: str
    """Covers all files of the chain, including tests and the files of other subpolicies."""
    shipped_digest: str = ""
    """Covers the shipped rules, if the folder extends them."""
    is_shipped: bool = False
    """Whether this is the shipped folder itself, and not a copy of it."""
    is_untouched: bool = False
    """Whether this is a shipped subpolicy that the folder does not change."""

    @classmethod
    def of(cls, files: RuleFiles) -> PolicyKeys:
        """Return the keys of the main policy of a folder.

        They cover the name and the bytes of each file, rather than its meaning, because answers name files and lines.
        The loader builds the tree from these very bytes, so an edit during a command cannot get under an old key.
        """
        chain = *files.extended, files
        tests = [file for folder in chain for file in folder.files if file.has_only_tests]
        test_names = {file.name for file in tests}
        digests = [_digest_files(file for file in folder.files if file.name not in test_names) for folder in chain]

        # Besides the files, three things decide which rules the loader builds.
        has_shipped_root = files.is_shipped or files.extends_shipped
        baseline = () if has_shipped_root else _digest_baseline(root=chain[0])
        may_replace_shipped_rules = files.simulates
        # A user's rules can have any character, and Python's version decides which are letters.
        python = sys.version if files.extends or baseline else ""
        rules_digest = meaning(digests, baseline, files.extends_shipped, may_replace_shipped_rules, python).hex()
        return cls(
            folder=files.folder,
            rules_digest=rules_digest,
            folder_digest=rules_digest + _digest_files(tests),
            shipped_digest=digests[0] if files.extends_shipped else "",
            is_shipped=files.is_shipped,
        )

    def of_subpolicy(self, name: str, *, is_untouched: bool) -> PolicyKeys:
        """Return the keys of a subpolicy.

        The rules of an untouched one come from shipped files alone (see ``_is_untouched`` in ``loader.py``).
        All folders therefore share the entries about these rules, and no edit of a folder changes their keys.
        """
        is_untouched = is_untouched and bool(self.shipped_digest)
        rules_digest = self.shipped_digest if is_untouched else self.rules_digest
        return PolicyKeys(
            folder=f"{self.folder}/{name}",
            rules_digest=f"{rules_digest}/{name}",
            folder_digest=f"{self.folder_digest}/{name}",
            is_untouched=is_untouched,
        )

    def module(self, name: str) -> str:
        """Return the key of compiled code. The compiler reads the rules, and the name has its other arguments."""
        return f"{self.rules_digest}/compiled/{name}"

    def about_rules(self, result: str) -> str:
        """Return the key of a result that reads only the facts, stages and rule sets, and has nothing from tests."""
        return f"{self.rules_digest}/{result}"

    def about_folder(self, result: str) -> str:
        """Return the key of a result that may read all of the tree, such as the mistakes in its tests."""
        return f"{self.folder_digest}/{result}"

    def about_simulations(self, result: str) -> str:
        """Return the key of a result that says which of Kubernetes' rules a user has changed.

        Checksums from the release reveal an edit of the shipped folder itself. A copy can have the same files, but does
        not count as edited in place, so it needs another key.
        """
        return f"{self.folder_digest}/{result}/{meaning(read_release_record(), self.is_shipped).hex()}"

    def checked_rules(self) -> str:
        """Return the key of the collection of rules and definitions that have passed a check.

        Each is stored under its digest from ``checker/rule_digests.py``. That covers all that the checker can look up
        from it: the definitions that it uses, the facts with the definitions that they name, the tables and stages,
        the folder that it is written in, and whether its file replaces something.
        """
        return f"checked {self.folder}"

    def passed_examples(self) -> str:
        """Return the key of the collection of examples that have passed.

        Each is stored as a digest of itself and of all rules that can affect it.
        ``authoring/testing/influences.py`` finds those rules.
        The caller adds the code that runs examples, with ``Cache.made_by``.
        """
        return f"examples {self.folder}"


class SharedModuleKeys:
    """The keys of the modules in which none of a folder's own rules takes part.

    If ``house`` only adds a rule for CREATE, its module for UPDATE has shipped rules alone. That code depends only on
    those rules, the merged facts and the order of the rule sets, so folders that agree on these can share it. Unlike
    :meth:`PolicyKeys.module`, this key needs the parsed rules, which are slow to load.
    """

    def __init__(self, tree: PolicyTree) -> None:
        self._tree = tree

    def module(self, minor: str, question: Question | None, operation: str) -> str | None:
        """Return the key of compiled code, or None if the folder can affect that code."""
        sources = self._tree.sources(minor, question, operation)
        if any(self._tree.is_added(source.rule.place.file) for source in sources):
            return None
        if self._extended_digest is None:  # asked last, because it is costly
            return None

        order = [(source.stage, source.rule_set.name) for source in sources]
        without_stages = question and replace(question, stages=())  # a stage without rules has no code
        digest = meaning(self._extended_digest, order, without_stages).hex()
        return f"{digest}/shared/{minor}/{operation}"

    @cached_property
    def _extended_digest(self) -> bytes | None:
        """The digest of the extended rules; None if the folder changes them."""
        tree = self._tree
        root_is_edited_copy = bool(tree.unshipped)
        if not tree.extends or root_is_edited_copy or tree.replacing_files:
            return None
        extended = [rule_set for rule_set in tree.visible_rule_sets if not tree.is_added(rule_set.place.file)]
        if any(map(tree.has_added_declarations, extended)):  # the folder has replaced something within one
            return None

        # Compiled code names the file and line of each rule, so these count. Examples are not compiled.
        rules = to_data(extended, left_out=frozenset(("Example",)))
        # Version 2 of the format has no references to shared objects, so equal data gives equal bytes.
        return hashlib.sha256(marshal.dumps(rules, 2) + _digest_settings(tree)).digest()


def bytecode_key(module_key: str) -> str:
    """Return the key of a module's bytecode for this Python. The module's own key is that of its text."""
    return f"{module_key}/{MAGIC_NUMBER.hex()}"


def parsed_root_key(files: RuleFiles) -> str:
    """Return the key of the collection of parsed files of a chain's root. Each is stored under its ``file_key``."""
    return f"parsed {files.extends or files.folder}"


def parsed_additions_key(files: RuleFiles) -> str:
    """Like :func:`parsed_root_key`, for all other files. An edit of these need not write the large root again."""
    return f"parsed additions/{files.folder}"


@lru_cache(maxsize=512)  # a load asks twice for each file
def file_key(file: RuleFile) -> bytes:
    """Return the digest of a file's name and bytes. The parser reads nothing else, not even other files."""
    data = file.data if isinstance(file.data, bytes) else str(file.data).encode()
    return hashlib.sha256(f"{file.name}\0".encode("utf-8", "surrogateescape") + data).digest()


def kinds_key(text: str) -> str:
    """Return the key of the parsed ``kinds.yaml``, which is made from its text alone."""
    return f"kinds/{text}"


def _digest_files(files: Iterable[RuleFile]) -> str:
    return hashlib.sha256(b"".join(map(file_key, files))).hexdigest()


def _digest_settings(tree: PolicyTree) -> bytes:
    """Return a digest of what the compiler reads from ``facts.yaml`` and ``policy.yaml``, whatever their layout."""
    inputs_of_stages = [(stage.name, stage.of) for stage in tree.policy.stages if stage.of]
    # A handover says how an admitted object gets to a subpolicy, as a Pod joins those of a node.
    handovers = [subpolicy.policy.handover for subpolicy in (tree, *tree.parts.values())]
    return meaning(tree.fact_schema, inputs_of_stages, handovers)


def _digest_baseline(root: RuleFiles) -> tuple[str, ...]:
    """Return the digest of the shipped rules, unless a folder is an exact copy of the unedited ones.

    The loader compares a folder without ``extends`` with the shipped rules, to tell which rules and fields are its own.
    An exact copy has none, so it can use the entries of the shipped folder.
    """
    shipped = _list_files_affecting_answers(rule_files(shipped_folder()))
    is_exact_copy = _list_files_affecting_answers(root) == shipped
    if is_exact_copy and files_match_release(shipped):
        return ()
    return (_digest_files(shipped),)


def _list_files_affecting_answers(folder: RuleFiles) -> list[RuleFile]:
    return [file for file in folder.files if affects_answers(file.path)]

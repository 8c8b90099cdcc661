"""Checks a policy and its subpolicies, but not the rules that have passed an earlier check.

The cache on disk has two kinds of entries for this:

- The *passed rules* of a policy: ``{digest of a rule: (the fields that it reads, those that it writes)}``. After an
  edit, only the rules with a new digest are checked.
- ``True`` for a shipped subpolicy that has passed as a whole. All folders that leave it untouched share this entry.

The result of a check is a ``SoundPolicy``: a policy without errors.
"""

from collections import ChainMap
from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING, Final

from podlaw.engine.caching.keys import PolicyKeys
from podlaw.engine.caching.source import RuleSource
from podlaw.engine.errors import PolicyError
from podlaw.engine.syntax.rule_files import RuleFile

if TYPE_CHECKING:
    from podlaw.engine.compiler import SoundPolicy

MAIN: Final = ""
"""Stands for the main policy among the names of subpolicies."""


class Checks:
    """The checks of one folder. Its methods raise ``PolicyError`` with every problem that they find."""

    def __init__(self, source: RuleSource) -> None:
        self.files: Sequence[RuleFile] = ()
        """The files that the rules were read from, if any. Hints take into account how they are written."""
        self._source = source
        self._results: dict[str, SoundPolicy] = {}

    def check(self, names: Sequence[str]) -> dict[str, SoundPolicy]:
        """Check the named policies, and return them by name."""
        if unchecked := [name for name in names if name not in self._results]:
            self._results |= self._check_changed_rules(unchecked)
        return {name: self._results[name] for name in names}

    def check_affected(self) -> dict[str, SoundPolicy]:
        """Check everything, but return only the main policy and the subpolicies that the folder touches.

        For an untouched subpolicy it is enough to know that it has passed before, which is much faster to look up.
        """
        cache = self._source.cache
        names = MAIN, *self._source.tree.parts
        affected = [name for name in names if not self._keys_of(name).is_untouched]
        untouched = [name for name in names if name not in affected]
        never_passed = [name for name in untouched if not cache.read(self._has_passed_key(name))]

        results = self.check([*affected, *never_passed])
        for name in never_passed:
            cache.write(self._has_passed_key(name), lambda: True)
        return {name: results[name] for name in affected}

    def _check_changed_rules(self, names: Sequence[str]) -> dict[str, SoundPolicy]:
        from podlaw.engine.compiler import check_trees

        cache = self._source.cache
        trees = {MAIN: self._source.tree, **self._source.tree.parts}
        passed_before = {name: cache.read(self._keys_of(name).checked_rules()) or {} for name in names}
        try:
            policies = check_trees([trees[name] for name in names], ChainMap(*passed_before.values()))
        except PolicyError as error:
            from podlaw.engine.syntax.pasted_hints import with_pastable_hints

            raise PolicyError(with_pastable_hints(error.problems, self.files)) from None
        results = dict(zip(names, policies, strict=True))

        for name, policy in results.items():
            if policy.touched.keys() != passed_before[name].keys():
                cache.write(self._keys_of(name).checked_rules(), partial(dict, policy.touched))
        return results

    def _has_passed_key(self, name: str) -> str:
        return self._keys_of(name).about_rules("is sound")

    def _keys_of(self, name: str) -> PolicyKeys:
        if name == MAIN:
            return self._source.keys
        return self._source.keys.of_subpolicy(name, is_untouched=self._source.tree.parts[name].is_untouched)

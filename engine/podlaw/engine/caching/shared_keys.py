"""The cache keys under which several folders share compiled code. ``keys.py`` has all other keys."""

import hashlib
import marshal
from dataclasses import replace
from functools import cached_property
from typing import TYPE_CHECKING

from podlaw.engine.loading.plain_data import meaning, to_data
from podlaw.engine.syntax.outline import Question

if TYPE_CHECKING:
    from podlaw.engine.loading.policy_tree import PolicyTree


class SharedModuleKeys:
    """The keys of the modules in which none of a folder's own rules takes part.

    If ``house`` only adds a rule for CREATE, its module for UPDATE has shipped rules alone. That code depends only on
    those rules, the merged facts and the order of the rule sets, so folders that agree on these can share it. Unlike
    :meth:`PolicyKeys.module`, this key needs the parsed rules, which are slow to load.
    """

    def __init__(self, tree: "PolicyTree") -> None:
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


def _digest_settings(tree: "PolicyTree") -> bytes:
    """Return a digest of what the compiler reads from ``facts.yaml`` and ``policy.yaml``, whatever their layout."""
    inputs_of_stages = [(stage.name, stage.of) for stage in tree.policy.stages if stage.of]
    # A handover says how an admitted object gets to a subpolicy, as a Pod joins those of a node.
    handovers = [subpolicy.policy.handover for subpolicy in (tree, *tree.parts.values())]
    return meaning(tree.fact_schema, inputs_of_stages, handovers)
